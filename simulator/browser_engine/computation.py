"""Computes a run in short steps, between which the worker can answer the page."""

import gc
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from time import monotonic
from typing import TYPE_CHECKING

from simulator.browser_engine.budget import Budget
from simulator.browser_engine.links import Link
from simulator.engine.runtime.garbage import rare_collections
from simulator.inputs.simulation_inputs import Inputs
from simulator.scenarios import play
from simulator.scenarios.action_effect import effect_steps
from simulator.scenarios.mistake import Mistake, kept
from simulator.stage import codec
from simulator.stage.data import JsonObject, RunData
from simulator.stage.summary import has_history, partial_summary, stage_summary

if TYPE_CHECKING:
    from simulator.studies.causes.verdict import Causes

STEP_S = 0.02
"""A step ends with the first sample after this time."""
MIN_AHEAD = 15
"""A segment that is fewer windows away is reached as soon as it could be computed ahead."""
SEGMENTS_AHEAD = 4
"""Playback continues with these while the run catches up."""
MAX_AHEAD_EVENTS = 1_000_000
"""Beyond this, the workbench has stopped waiting and shows the run from its start."""

Steps = Iterator[tuple[int, bytes] | None]
"""After each step, the number and payload of the segment that it completed, if any."""


@dataclass(slots=True)
class LinkedRun:
    """The run of a link, or one of its lanes. history: the clients' operations once it is done, if a checker applies.

    causes: those of its problem, once a page has asked for them.
    """

    link: Link
    inputs: Inputs
    data: RunData
    history: list[JsonObject] | None = None
    causes: "Causes | None" = None

    def prepare(self) -> play.Playing:
        """A new execution, at its beginning."""
        return play.prepare(self.inputs.document, self.inputs.seed, self.inputs.journal, self.inputs.replayed)


def steps(run: LinkedRun, first: int, need: int = 0) -> Steps:
    """Compute the segments from number `first` on, and the results unless `run` has them. Raises Mistake if an action is refused.

    need: the segment at the cursor. If there is a quick way to it, it follows the first one, and comes again in its turn.
    """
    samples = _samples(run, first, need)
    while True:
        deadline = monotonic() + STEP_S
        with rare_collections():
            for segment in samples:
                if segment or monotonic() >= deadline:
                    break
            else:
                return
        yield segment


def _samples(run: LinkedRun, first: int, need: int) -> Steps:
    data, budget, playing = run.data, Budget(run.inputs.document.system), run.prepare()
    for segment in playing.steps(first):
        if segment is None:
            yield None
        else:
            payload = codec.pack(segment)
            budget.trace_bytes += len(payload)
            data.segment_count, data.progress_ns = max(data.segment_count, segment.number + 1), max(data.progress_ns, segment.until_ns)
            yield segment.number, payload
            if segment.number == first:
                if first + MIN_AHEAD <= need < playing.plan.count and playing.events * need / (first + 1) <= MAX_AHEAD_EVENTS:
                    yield from _ahead(run, need)
                gc.collect()  # earlier runs are cycles that hold large arrays; by now the page has something to show
        if playing.now_ns < data.duration_ns and (limit := budget.exceeded(playing.events)):
            data.summary = partial_summary(run.inputs, playing, playing.summary())
            data.state, data.error = "budget", kept(limit)
            return
    if data.state != "done":
        yield from _conclude(run, playing)


def _ahead(run: LinkedRun, need: int) -> Steps:
    if run.inputs.document.system != "architecture":
        return
    budget, playing = Budget(run.inputs.document.system), run.prepare()
    with suppress(Mistake):  # the run itself reports it, after the segments before it
        for segment in playing.steps(need) if playing.skip_to(need) else ():
            yield (segment.number, codec.pack(segment)) if segment else None
            is_last = segment and segment.number == need + SEGMENTS_AHEAD - 1
            if is_last or playing.events > MAX_AHEAD_EVENTS or budget.exceeded(playing.events):
                return


def _conclude(run: LinkedRun, playing: play.Playing) -> Steps:
    inputs, data = run.inputs, run.data
    summary = stage_summary(inputs, playing, playing.summary())
    run.history = playing.told if has_history(inputs.document) else None
    playing.close()
    if inputs.journal and (effect := (yield from effect_steps(inputs.document, data.seed, inputs.journal, inputs.recordings))):
        summary["change"] = effect
    data.state, data.summary, data.digest = "done", summary, summary["digest"]
