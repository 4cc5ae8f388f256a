"""Builds the HTML file of a stage from unsaved models. Only processes that call `stage_process.set_up_django` import this module."""

import sys
import sysconfig
from hashlib import sha256
from typing import cast
from uuid import UUID

from django.http import HttpResponseNotFound
from django.urls import path

from simulator.python_api.notebook_systems import import_systems
from simulator.python_api.stage_request import JsonObject, Lane, Request
from simulator.runs.advice.summary import advice_for
from simulator.runs.course.live import EPOCH
from simulator.runs.models import Comparison, Recording, Run, State
from simulator.runs.owners.owned import Visibility
from simulator.runs.runs import worker
from simulator.runs.runs.bundle import bundle_payloads
from simulator.runs.runs.explanation import explanations_of_unsaved
from simulator.scenarios.play import Playing
from simulator.standalone.custom_systems import folder
from simulator.standalone.histories.verdicts import verdicts_of
from simulator.web.runs.beats import stage_beats
from simulator.web.sharing import display, html_file

ZLIB_LEVEL = 4
"""The server's level 9 takes several times as long for a slightly smaller file."""
MAX_EXPLAINED_EVENTS = 50_000
"""Explanations need another simulation, so a longer run gets them only if it has a violation."""
MAX_PROGRAM_EVENTS = {False: 20_000, True: 60_000}
"""The same for a recorded program, by whether it has a violation. Every test writes this file, wanted or not."""

urlpatterns = [
    path("runs/<uuid:id>/", HttpResponseNotFound, name="run"),
    path("compare/<uuid:id>/", HttpResponseNotFound, name="compare"),
    path("systems/<str:key>/", HttpResponseNotFound, name="system"),
]
"""The page data has these URLs, which a file does not use. Loading the server's own would import every view."""


def page(request: Request) -> str:
    """The HTML of the file."""
    if request.folder:
        folder.refresh(request.folder)
    _import_fresh(request.systems)
    runs = [unsaved_run(lane, number) for number, lane in enumerate(request.lanes)]
    comparison = _comparison(runs) if len(runs) > 1 else None
    max_bytes = html_file.MAX_BLOCKS // len(runs)
    blocks = [bundle_payloads(lane.payloads.copy, max_bytes, ZLIB_LEVEL).block for lane in request.lanes]
    beats_ns = [int(str(beat["at_ns"])) for beat in stage_beats(runs, comparison, display.ANONYMOUS)]
    explanations = [_explanations(run, lane, beats_ns) for run, lane in zip(runs, request.lanes, strict=True)]
    verdicts = [lane_verdicts(run, lane) for run, lane in zip(runs, request.lanes, strict=True)]
    return html_file.assemble(comparison or runs[0], runs, "", blocks, (explanations, verdicts), request.at_ns)


def _import_fresh(systems: bytes) -> None:
    """Define the caller's systems. The user's own modules that they import are not kept, because the user may edit and reload them."""
    before = set(sys.modules)
    import_systems(systems)
    installed = (*(sysconfig.get_path(name) for name in ("stdlib", "purelib", "platlib")), *sys.modules["simulator"].__path__)
    for name in sys.modules.keys() - before:
        file = getattr(sys.modules[name], "__file__", None) or ""
        if file.endswith(".py") and not file.startswith(installed) and "site-packages" not in file:
            del sys.modules[name]


def unsaved_run(lane: Lane, number: int) -> Run:
    """A finished run. Its id and date are fixed, so that executing a notebook again gives the same output."""
    digest = str(lane.summary["digest"])
    run = Run(
        id=_id(digest, number),
        created=EPOCH,
        state=State.DONE,
        document=lane.document,
        seed=lane.seed,
        journal=lane.journal,
        lane=number,
        lane_title=lane.label,
        engine_version=folder.engine_of(lane.document),
        digest=digest,
        duration_ns=lane.plan.duration_ns,
        window_ns=lane.plan.window_ns,
        sample_ns=lane.plan.sample_ns,
        segment_count=len(lane.payloads),
        progress_ns=lane.plan.duration_ns,
    )
    flags = worker.flagged(run, cast(Playing, lane), lane.summary)  # it reads only `told` and `quorums`
    run.summary = lane.summary | flags | advice_for(run)
    unredacted(run)
    return run


def _comparison(runs: list[Run]) -> Comparison:
    document = next((run.document for run in runs if run.document.get("beats")), runs[0].document)
    comparison = Comparison(id=_id(*(run.digest for run in runs)), created=EPOCH, title=document["title"], document=document)
    for run in runs:
        run.comparison = comparison
    unredacted(comparison)
    return comparison


def unredacted(item: Run | Comparison) -> None:
    """Fill the caches that redaction would query: no challenge grades the bug, and the recording is the user's own file."""
    item.__dict__.update(secret=None, recordings_of=[Recording(visibility=Visibility.PUBLIC)])


def _explanations(run: Run, lane: Lane, beats_ns: list[int]) -> list[JsonObject]:
    events, violated = run.summary["events"], bool(run.summary.get("breaches"))
    wanted = events <= MAX_PROGRAM_EVENTS[violated] if lane.programs else violated or events <= MAX_EXPLAINED_EVENTS
    return explanations_of_unsaved(run, beats_ns, lane.programs) if wanted else []


def lane_verdicts(run: Run, lane: Lane) -> JsonObject | None:
    """What the checkers say about the history, or None if none applies."""
    return None if lane.told is None else verdicts_of(run, lane.told.copy)


def _id(*parts: object) -> UUID:
    return UUID(sha256(repr(parts).encode()).hexdigest()[:32])
