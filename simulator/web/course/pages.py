"""The course's pages: the overview, the glossary and a page for each concept and exercise."""

from urllib.parse import urlencode

from django.contrib.auth.views import redirect_to_login
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.cache import patch_cache_control

from simulator.course.library import unusable_files
from simulator.runs.access import Who
from simulator.runs.course import content, learners, live, outlines
from simulator.runs.course.sequence import opens
from simulator.runs.runs.creation import create_comparison, create_run
from simulator.web import lookup, shown
from simulator.web.course import contexts
from simulator.web.course.contexts import Context
from simulator.web.course.links import ServerLinks
from simulator.web.page import page
from simulator.web.page_limits import limits_itself
from simulator.web.throttling import sender
from simulator.web.who import remembered

LINKS = ServerLinks()
YEAR_S = 365 * 24 * 3600


@page("GET")
def overview(request: HttpRequest) -> HttpResponse:
    """The chapters, with the learner's progress."""
    who = remembered(request)
    context = contexts.overview(outlines.outline(who), LINKS) | {"unusable_files": unusable_files()}
    return render_with_progress(request, who, "course/overview.html", context)


@page("GET")
def glossary(request: HttpRequest) -> HttpResponse:
    """Every concept with its definition."""
    who = remembered(request)
    return render_with_progress(request, who, "course/glossary.html", contexts.glossary(outlines.outline(who), LINKS))


@page("GET")
def concept(request: HttpRequest, key: str) -> HttpResponse:
    """The page of a concept or an exercise."""
    who = remembered(request)
    if key in content.exercise_keys():
        return render_with_progress(request, who, "course/exercise.html", contexts.exercise(key, outlines.outline(who), LINKS))
    return render_with_progress(request, who, "course/concept.html", contexts.concept(_known(key), outlines.outline(who), LINKS))


@limits_itself
@page("GET")
def trace(request: HttpRequest, key: str, lane: int) -> HttpResponse:
    """The trace of one lane of a concept's live picture. It is the same for everyone, so everyone is counted as a visitor."""
    reader = sender(request, Who())
    reader.throttle("read")
    runs = live.question_runs(_known(key), "en")
    if lane >= len(runs):
        raise Http404
    if not live.is_cached(runs[lane]):
        reader.throttle("heavy")
    response = HttpResponse(live.question_trace(runs[lane]), content_type="application/octet-stream")
    if request.GET.get("v") == live.trace_name(runs[lane]):
        patch_cache_control(response, public=True, max_age=YEAR_S, immutable=True)
    return response


@page("POST")
def start(request: HttpRequest, key: str) -> HttpResponse:
    """Open the posted `scenario` of the page. Without one, open the live picture's run at the time of its question."""
    who, found = remembered(request), None if key in content.exercise_keys() else content.page(_known(key))
    if not who.may_create:
        return redirect_to_login(LINKS.concept(key))
    chosen = request.POST.get("scenario", "")
    if chosen or found is None:
        if not opens(key, chosen):
            raise Http404
        row = lookup.scenario(chosen, who)
        return redirect(f"{reverse('run', args=[create_run(row.document, who, scenario=row).pk])}?{urlencode({'concept': key})}")
    row = lookup.scenario(found.scenario, who)
    query = urlencode({"concept": key, "t": f"{int(str(found.question['pause_ns'])) / 1e9:.6f}"})
    lanes = content.question_lanes(key)
    if len(lanes) > 1:
        return redirect(f"{reverse('compare', args=[create_comparison(row.document, lanes, who, row).pk])}?{query}")
    document = live.question_runs(key, shown.language())[0].document if lanes else row.document
    return redirect(f"{reverse('run', args=[create_run(dict(document), who, scenario=row).pk])}?{query}")


def _known(key: str) -> str:
    if key not in content.concept_keys():
        raise Http404
    return key


def render_with_progress(request: HttpRequest, who: Who, template: str, context: Context) -> HttpResponse:
    """Add the learner's progress. A visitor who may store nothing here keeps it in the browser."""
    done, data = learners.progress(who), context["page_data"]
    assert isinstance(data, dict)
    progress = {"answers": done.answers, "scenarios": sorted(done.scenarios), "challenges": sorted(done.challenges)}
    return render(request, template, context | {"page_data": data | {"progress": progress if who.may_create else None}})
