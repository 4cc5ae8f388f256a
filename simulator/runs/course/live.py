"""Runs of built-in scenarios that are computed without being stored: the course's live pictures and the static site's stages.

They need no database, worker or session, so anyone can watch them.
"""

from dataclasses import dataclass
from datetime import UTC, datetime
from itertools import islice
from math import ceil
from uuid import UUID

from simulator.engine import compiled
from simulator.engine.words import N_
from simulator.judges.consistency.history import of_rows
from simulator.runs import Mistake
from simulator.runs.access import Who
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Run, State
from simulator.runs.runs import worker
from simulator.runs.runs.bundle import bundle_payloads
from simulator.runs.runs.creation import unasked
from simulator.runs.runs.explanation import explanations_of_unsaved
from simulator.runs.runs.identity import trace_key
from simulator.scenarios.content import in_language
from simulator.scenarios.course import library
from simulator.scenarios.document import ScenarioDocument, with_config
from simulator.scenarios.library import builtin
from simulator.standalone import codec
from simulator.standalone.histories.verdicts import verdicts_on
from simulator.standalone.single_flight import SingleFlight

PICTURE_BYTES = 300_000
STAGE_BYTES = 600_000
"""Target sizes of a compressed trace. Larger ones keep a sample of their requests or messages."""

EPOCH = datetime(1970, 1, 1, tzinfo=UTC)

_traces: SingleFlight[str, bytes] = SingleFlight(128)


@dataclass(frozen=True, slots=True)
class Recorded:
    """A finished run with its trace (bundle.py), the explanations of its notable events and the checkers' verdicts."""

    run: Run
    trace: bytes
    explanations: list[dict[str, object]]
    verdicts: dict[str, object] | None


def question_runs(concept: str, language: str) -> list[Run]:
    """The lanes of a concept's question, up to its end. They have no summary, which would give the answer away."""
    question = library.page(concept).question
    document = builtin()[question.scenario]
    lanes = question.resolved_lanes(document.compare)
    runs = [_unsaved(with_config(document, lane.config)) for lane in lanes] or [_unsaved(document)]
    for lane, run in enumerate(runs):
        run.lane, run.lane_title = lane, in_language(lanes[lane].title, language) if lanes else ""
        run.segment_count = min(question.until_ns // run.window_ns + 1, run.segment_count)
        run.progress_ns = min(run.segment_count * run.window_ns, run.duration_ns)
    return runs


def trace_name(run: Run) -> str:
    """A name that changes whenever the trace of one of these runs does."""
    return f"{run.pk.hex[:16]}-{run.segment_count}"


def question_trace(run: Run) -> bytes:
    """The trace of one of `question_runs`, computed in a job and cached. Raises Mistake (503) while its kernel is being compiled."""
    return web_jobs.shared(_traces, trace_name(run), _question_trace, run)


def recorded(scenario: str) -> Recorded:
    """Simulate a built-in scenario to its end."""
    document = builtin()[scenario]
    run = _unsaved(document)
    playing = worker.prepare(run)
    payloads = [codec.pack(segment) for segment in playing.segments()]
    run.summary, run.digest = worker.final_summary(run, playing), playing.digest()
    checked = document.facts.kernel == "actors" and not document.facts.unjudged
    return Recorded(
        run,
        bundle_payloads(lambda: payloads, STAGE_BYTES).block,
        explanations_of_unsaved(run, [beat.at_ns for beat in document.beats or ()]),
        verdicts_on(of_rows(playing.told)) if checked else None,
    )


def _unsaved(document: ScenarioDocument) -> Run:
    """A run that looks finished. Its id and date are fixed, so that equal code gives equal pages."""
    run = unasked(document, Who())
    run.pk, run.created, run.state = UUID(trace_key(run)[:32]), EPOCH, State.DONE
    run.segment_count, run.progress_ns = ceil(run.duration_ns / run.window_ns), run.duration_ns
    run.__dict__["secret"] = None  # no challenge grades its bug; see challenges/secret.py
    return run


def _question_trace(run: Run) -> bytes:
    try:
        payloads = [codec.pack(segment) for segment in islice(worker.prepare(run).segments(), run.segment_count)]
    except compiled.NotCompiled:
        raise Mistake("", N_("The simulator is still being compiled. Try again in a minute."), status=503) from None
    return bundle_payloads(lambda: payloads, PICTURE_BYTES).block
