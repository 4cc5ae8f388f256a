"""A lesson's page, its steps and their runs, and the way from its playground to the stage."""

import gzip
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import pairwise
from pathlib import Path

from django.contrib.auth.views import redirect_to_login
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.middleware.gzip import re_accepts_gzip
from django.shortcuts import redirect
from django.utils.cache import patch_cache_control
from django.utils.translation import gettext_noop as N_

from simulator.course import library
from simulator.course.document import Lesson, Step
from simulator.course.errors import LessonError
from simulator.course.parser import LANGUAGES
from simulator.course.playground import playground_scenario
from simulator.runs import Mistake, Phrase
from simulator.runs.access import Who
from simulator.runs.course import lesson_cache, lesson_prefetch, outlines
from simulator.runs.runs.creation import create_run
from simulator.web import shown
from simulator.web.course import lesson_context
from simulator.web.course.pages import LINKS, YEAR_S, render_with_progress
from simulator.web.page import page
from simulator.web.page_limits import limits_itself
from simulator.web.throttling import sender
from simulator.web.who import remembered, who_of


@page("GET")
def lesson(request: HttpRequest, chapter: str) -> HttpResponse:
    """The lesson of a chapter."""
    who = remembered(request)
    with _opened(chapter, shown.language()) as found:
        _throttle_build(request, who, found, found.steps[0])
        outline = outlines.outline(who)
        is_pending = _may_load_steps_later(request, found) and not lesson_cache.is_ready(found)
        lesson_prefetch.start(found, _following(chapter, outline), shown.language())
        if is_pending:
            context = lesson_context.pending_lesson(found, outline, LINKS)
        else:
            context = lesson_context.lesson(lesson_cache.built(found), outline, LINKS)
    return render_with_progress(request, who, "course/lesson.html", context)


@page("GET")
def late_step(request: HttpRequest, chapter: str, language: str, step: str) -> HttpResponse:
    """A step that was not built when its page was rendered. The response waits for it."""
    with _opened(chapter, language) as found:
        _require_version(request, found.digest)
        wanted = _step(found, step)
        _throttle_build(request, who_of(request), found, wanted)
        return JsonResponse(lesson_context.late_step(found, lesson_cache.built_step(found, wanted), LINKS))


@limits_itself
@page("GET")
def runs(request: HttpRequest, chapter: str, language: str, step: str) -> HttpResponse:
    """The runs of a step. They are the same for everyone, so everyone is counted as a visitor."""
    sender(request, Who()).throttle("read")
    with _opened(chapter, language) as found:
        wanted = _step(found, step)
        _throttle_build(request, Who(), found, wanted)
        version, body = lesson_cache.step_runs(found, wanted)
    _require_version(request, version)
    response = HttpResponse(body, content_type="application/json", headers={"Vary": "Accept-Encoding"})
    if re_accepts_gzip.search(request.headers.get("Accept-Encoding", "")):
        response["Content-Encoding"] = "gzip"
    else:
        response.content = gzip.decompress(body)
    if request.GET.get("v"):
        patch_cache_control(response, public=True, max_age=YEAR_S, immutable=True)
    return response


@page("POST")
def start(request: HttpRequest, chapter: str, language: str, index: int) -> HttpResponse:
    """Open a run of the playground on the stage."""
    who = remembered(request)
    if not who.may_create:
        return redirect_to_login(f"{LINKS.lesson(chapter)}#playground")
    with _opened(chapter, language) as found:
        _throttle_build(request, who, found, found.playground)
        built = lesson_cache.built(found)
        _require_version(request, lesson_cache.built_step(found, found.playground)["version"])
    if index >= len(built["playground"]["runs"]):
        raise Http404
    return redirect("run", create_run(playground_scenario(built, index), who).pk)


@contextmanager
def _opened(chapter: str, language: str) -> Iterator[Lesson]:
    """The parsed lesson. An error in its file, also in the block, becomes an error page that names the file without its folder."""
    try:
        found = library.shown_lesson(chapter, language) if language in LANGUAGES else None
        if found is None:
            raise Http404
        yield found
    except LessonError as error:
        sentence = N_("This lesson has an error in {file}, line {line}: {message}")
        raise Mistake("", Phrase(sentence, file=Path(error.file).name, line=error.line, message=error.message), status=409) from None


def _step(found: Lesson, key: str) -> Step:
    for step in found.sections:
        if step.key == key:
            return step
    raise Http404


def _throttle_build(request: HttpRequest, who: Who, found: Lesson, step: Step) -> None:
    if not lesson_cache.is_cached(found, step):
        sender(request, who).throttle("heavy")


def _may_load_steps_later(request: HttpRequest, found: Lesson) -> bool:
    """Only a browser does. The author of a custom lesson reloads it after each edit, to see any error and to keep their place."""
    return library.is_builtin(found) and "text/html" in request.headers.get("Accept", "") and "wait" not in request.GET


def _following(chapter: str, outline: outlines.Outline) -> str | None:
    return dict(pairwise(known.key for known in outline.chapters)).get(chapter)


def _require_version(request: HttpRequest, version: str) -> None:
    """The runs of an edited lesson may not match the controls and the text of a page that is still open."""
    if request.GET.get("v", "") not in ("", version):
        raise Mistake("", N_("This lesson has changed. Reload its page."), status=409)
