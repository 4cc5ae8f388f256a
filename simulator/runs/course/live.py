"""Runs of built-in scenarios that are computed without being stored: the course's live pictures and the static site's stages.

They need no database, worker or session, so anyone can watch them.
"""

from dataclasses import dataclass
from itertools import islice

from simulator.inputs.simulation_inputs import Inputs
from simulator.runs.jobs import web_jobs
from simulator.runs.runs.identity import program
from simulator.scenarios.content import in_language
from simulator.scenarios.course import library
from simulator.scenarios.document import ScenarioDocument, parse, with_config
from simulator.scenarios.library import builtin_named
from simulator.stage import codec
from simulator.stage.bundle import bundle_payloads
from simulator.stage.data import RunData, fixed_id, prepare
from simulator.stage.lanes import play_lane
from simulator.stage.page_data import beat_times_ns
from simulator.studies.single_flight import SingleFlight

PICTURE_BYTES = 300_000
STAGE_BYTES = 600_000
"""Target sizes of a compressed trace. Larger ones keep a sample of their requests or messages."""

_traces: SingleFlight[str, bytes] = SingleFlight(256)
"""Large enough for the whole course, so that a process computes each trace once."""


@dataclass(frozen=True, slots=True)
class Recorded:
    """A finished run with its trace (bundle.py), the explanations of its notable events and the checkers' verdicts."""

    run: RunData
    trace: bytes
    explanations: list[dict[str, object]]
    verdicts: dict[str, object] | None


def question_runs(concept: str, language: str) -> list[RunData]:
    """The lanes of a concept's question, up to its end. They have no summary, which would give the answer away."""
    question = library.page(concept).question
    document = builtin_named(question.scenario)
    lanes = question.resolved_lanes(document.compare)
    runs = [_identified(RunData.of(setup)) for setup in [with_config(document, lane.config) for lane in lanes] or [document]]
    for lane, run in enumerate(runs):
        run.lane, run.lane_title = lane, in_language(lanes[lane].title, language) if lanes else ""
        run.segment_count = min(question.until_ns // run.window_ns + 1, run.segment_count)
        run.progress_ns = min(run.segment_count * run.window_ns, run.duration_ns)
    return runs


def trace_name(run: RunData) -> str:
    """A name that changes whenever the trace of one of these runs does."""
    return f"{str(run.id).replace('-', '')[:16]}-{run.segment_count}"


def is_cached(run: RunData) -> bool:
    """Whether this process has the trace of one of `question_runs`, or is computing it."""
    return trace_name(run) in _traces


def question_trace(run: RunData) -> bytes:
    """The trace of one of `question_runs`, computed in a job and cached."""
    return web_jobs.shared(_traces, trace_name(run), _question_trace, run)


def recorded(scenario: str) -> Recorded:
    """Simulate a built-in scenario to its end."""
    return _record(builtin_named(scenario))


def recorded_json(scenario: str) -> Recorded:
    """Simulate a scenario, given as JSON, to its end."""
    return _record(parse(scenario))


def _record(document: ScenarioDocument) -> Recorded:
    lane = play_lane(Inputs(document))
    trace = bundle_payloads(lane.payloads.copy, STAGE_BYTES).block
    return Recorded(_identified(lane.run), trace, lane.explanations(beat_times_ns([lane.run])), lane.verdicts())


def _identified(run: RunData) -> RunData:
    """`run` with an id that changes with its setup and with the code, because browsers cache its trace under that name."""
    run.id = fixed_id(program(), run.document)
    return run


def _question_trace(run: RunData) -> bytes:
    payloads = [codec.pack(segment) for segment in islice(prepare(run).segments(), run.segment_count)]
    return bundle_payloads(lambda: payloads, PICTURE_BYTES).block
