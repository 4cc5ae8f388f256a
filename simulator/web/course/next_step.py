"""The course's part of a stage's page data, for a run of a built-in scenario.

story_of    the scenario's key, which the stage records when the story is finished
next        {"title", "url", "kind": "scenario" | "concept" | "challenge", "post": whether the URL takes a POST, which starts a run}
concept     {"key", "title", "url"} of the concept page named by ?concept=, if it opens the scenario | null
"""

from collections.abc import Callable
from urllib.parse import urlencode

from django.http import HttpRequest
from django.urls import reverse

from simulator.rendering import told
from simulator.runs.access import Who
from simulator.runs.course import content, outlines
from simulator.runs.course.lesson_steps import lesson_steps
from simulator.runs.course.outlines import Outline
from simulator.runs.course.sequence import Step, after_challenge, next_step, opens
from simulator.runs.models import Scenario
from simulator.web.course.links import ServerLinks


def stage_data(request: HttpRequest, scenario: Scenario | None, who: Who) -> dict[str, object]:
    """The fields above. Empty for anything but a built-in scenario."""
    if scenario is None or not scenario.builtin:
        return {}
    concept = _concept(request, scenario)
    step = next_step(scenario.key, outlines.outline(who), _same_system(scenario), concept)
    return {"story_of": scenario.key, **describe_offer(step, concept, ServerLinks(), _scenario_title)}


def describe_offer(step: Step, concept: str, links: ServerLinks, title_of: Callable[[str], str]) -> dict[str, object]:
    """`next` and `concept`, on a server or on the static site. `title_of` names a scenario."""
    if step.kind == "scenario":
        link = {"title": title_of(step.key), "url": links.scenario(step.key) + _query(step.concept)}
    elif step.kind == "challenge":
        link = {"title": content.challenge(step.key).title, "url": links.challenge(step.key)}
    else:
        link = _concept_link(step.key, links)
    return {
        "next": {"kind": step.kind, "post": step.kind == "scenario" and not links.static, **link},
        "concept": {"key": concept, **_concept_link(concept, links)} if concept else None,
    }


def after_solving(challenge: str, course: Outline) -> dict[str, str]:
    """Where a solved challenge leads: {"url", "chapter": the title of the next chapter, or "" for the course's overview}."""
    chapter = after_challenge(challenge, course)
    if chapter is None:
        return {"url": reverse("learn"), "chapter": ""}
    return {"url": ServerLinks().chapter(chapter, lesson_steps(chapter.key)), "chapter": content.chapter(chapter.key).title}


def concept_query(request: HttpRequest, scenario: Scenario) -> str:
    """The query string that passes the request's concept on to the stage of `scenario`, or ""."""
    return _query(_concept(request, scenario))


def _concept(request: HttpRequest, scenario: Scenario) -> str:
    concept: str = request.GET.get("concept") or request.POST.get("concept", "")
    return concept if opens(concept, scenario.key) else ""


def _query(concept: str) -> str:
    return f"?{urlencode({'concept': concept})}" if concept else ""


def _same_system(scenario: Scenario) -> list[str]:
    rows = Scenario.objects.filter(builtin=True, document__system=scenario.document["system"]).values_list("document__order", "key")
    return [key for _order, key in sorted((order or 0, key) for order, key in rows)]


def _concept_link(key: str, links: ServerLinks) -> dict[str, str]:
    return {"title": content.listed(key).title, "url": links.concept(key)}


def _scenario_title(key: str) -> str:
    """Read from the database, which also lists the scenarios of custom systems as built-in."""
    document = Scenario.objects.filter(key=key, builtin=True).values_list("document", flat=True).first()
    return told.in_language(document["title"]) if document else key
