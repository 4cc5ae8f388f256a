"""Computes a run in short steps, between which the worker can answer the page."""

from collections.abc import Iterator
from dataclasses import dataclass

from simulator.engine.words import N_
from simulator.scenarios import play
from simulator.scenarios.action_effect import effect_steps
from simulator.scenarios.limits import Limits, check_limits
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.size import expected_work
from simulator.standalone import codec
from simulator.standalone.advice.simulation_advice import advice_for
from simulator.standalone.browser.links import Link
from simulator.standalone.inputs.simulation_inputs import Inputs
from simulator.standalone.stage.data import JsonObject, RunData
from simulator.standalone.stage.run_json import CHANGE
from simulator.standalone.stage.run_reports import TIMELINE
from simulator.standalone.stage.summary import has_history, stage_summary
from simulator.standalone.told import kept

MAX_EVENTS = 3_000_000
MAX_TRACE_BYTES = 48_000_000
"""Less than a page keeps of one run (trace/store.js), so that it never asks for a segment again."""
LIMITS = Limits(1024, 600)

Steps = Iterator[tuple[int, bytes] | None]
"""After each step, the number and payload of the segment that it completed, if any."""


@dataclass(slots=True)
class LinkedRun:
    """The run of a link, or one of its lanes. history: the clients' operations once it is done, if a checker applies."""

    link: Link
    inputs: Inputs
    data: RunData
    history: list[JsonObject] | None = None

    def prepare(self) -> play.Playing:
        """A new execution, at its beginning."""
        return play.prepare(self.inputs.document, self.inputs.seed, self.inputs.journal, self.inputs.replayed)


def check_budget(inputs: Inputs) -> None:
    """Raise Mistake if the run is expected to be too large for a browser."""
    document = inputs.document
    expected = expected_work(document, [*document.deeds(), *inputs.journal], inputs.replayed)
    if expected > MAX_EVENTS:
        sentence = N_(
            "This run needs about {count:,} events, but the limit in the browser is {most:,}. Reduce the load or the duration, or use an "
            "installed distviz."
        )
        raise Mistake("duration_s", Phrase(sentence, count=round(expected), most=MAX_EVENTS), status=413)
    check_limits(document, inputs.replayed, LIMITS, bool(inputs.journal))


def steps(run: LinkedRun, first: int) -> Steps:
    """Compute the segments from number `first` on, and the results unless `run` has them. Raises Mistake if an action is refused."""
    data, playing, size = run.data, run.prepare(), 0
    for segment in playing.segments(first):
        payload = codec.pack(segment)
        size += len(payload)
        data.segment_count, data.progress_ns = max(data.segment_count, segment.number + 1), max(data.progress_ns, segment.until_ns)
        yield segment.number, payload
        if playing.now_ns < data.duration_ns and (limit := _reached_limit(playing.events, size)):
            data.summary = playing.summary() | advice_for(run.inputs, playing).stored() | {TIMELINE: playing.timeline()}
            data.state, data.error = "budget", kept(limit)
            return
    if data.state != "done":
        yield from _conclude(run, playing)


def _conclude(run: LinkedRun, playing: play.Playing) -> Steps:
    inputs, data = run.inputs, run.data
    summary = stage_summary(inputs, playing, playing.summary())
    run.history = playing.told if has_history(inputs.document) else None
    if inputs.journal and (effect := (yield from effect_steps(inputs.document, data.seed, inputs.journal, inputs.recordings))):
        summary[CHANGE] = effect
    data.state, data.summary, data.digest = "done", summary, str(summary["digest"])


def _reached_limit(events: int, size: int) -> Phrase | None:
    if events > MAX_EVENTS:
        return Phrase(N_("Limit reached: {most:,} events."), most=MAX_EVENTS)
    return Phrase(N_("Trace size limit reached: {most:,} bytes."), most=MAX_TRACE_BYTES) if size > MAX_TRACE_BYTES else None
