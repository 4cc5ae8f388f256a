"""The template contexts of the static site's scenarios, in the active language."""

from simulator.rendering.told import in_language
from simulator.runs.course import content
from simulator.runs.course.live import Recorded
from simulator.runs.course.outlines import builtin_outline
from simulator.runs.course.sequence import next_step, opens
from simulator.stage.explanation import in_words
from simulator.stage.page_data import read_only_data
from simulator.web import shown
from simulator.web.course.contexts import Context, Link
from simulator.web.course.links import SiteLinks
from simulator.web.course.next_step import describe_offer
from simulator.web.histories.api import told as told_verdicts
from simulator.web.sharing import display
from simulator.web.site import stages


def scenario_list(links: SiteLinks) -> Context:
    """All built-in scenarios by system."""
    titles = {system["key"]: system["title"] for system in shown.systems()}
    return {
        "groups": [
            (titles[system], [Link(content.scenario(key), links.scenario(key)) for key in keys])
            for system, keys in content.scenario_keys().items()
        ]
    }


def stage(key: str, recorded: Recorded, trace_url: str, links: SiteLinks) -> Context:
    """The stage of a scenario; see static/distviz/course/site_stage.js."""
    story: Context = {"story_of": key, "offers": offers(key, str(recorded.run.document["system"]), links)}
    return recorded_stage(recorded, trace_url, story, links, key)


def offers(key: str, system: str, links: SiteLinks) -> dict[str, Context]:
    """What next_step.py adds on a server, for each concept page that can lead to the scenario, and under "" for none."""
    concepts = ["", *(concept for concept in (*content.concept_keys(), *content.exercise_keys()) if opens(concept, key))]
    return {concept: _offer(key, system, concept, links) for concept in concepts}


def back_to_lesson(chapter: str, links: SiteLinks) -> dict[str, str]:
    """Takes the place of the concept on the stage of a playground."""
    return {"key": f"lesson-{chapter}", "title": content.chapter(chapter).title, "url": f"{links.lesson(chapter)}#playground"}


def recorded_stage(recorded: Recorded, trace_url: str, page_data: Context, links: SiteLinks, scenario: str | None = None) -> Context:
    """The stage of any recorded run, with additional `page_data`. scenario: the built-in one that it is derived from."""
    run = recorded.run
    if links.interactive:
        data = stages.recorded_data(run, scenario)
    else:
        data = display.with_urls(read_only_data([run])) | {"original": "server.html", "serverless": True}
    return {
        "title": in_language(run.document["title"]),
        "page_data": {
            **data,
            "trace": trace_url,
            "explanations": {why["event"]: in_words(why) for why in recorded.explanations},
            "verdicts": recorded.verdicts and told_verdicts(recorded.verdicts),
            **page_data,
        },
    }


def _offer(scenario: str, system: str, concept: str, links: SiteLinks) -> Context:
    step = next_step(scenario, builtin_outline(), content.scenario_keys()[system], concept)
    return describe_offer(step, concept, links, lambda key: content.scenario(key).title)
