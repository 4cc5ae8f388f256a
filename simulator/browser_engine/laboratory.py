"""The runs that a page has asked about, and the order in which they are computed.

The id of a run or a comparison is its link, and that of a lane is the comparison's followed by `.<number>`.
"""

from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from simulator.browser_engine import budget, computation
from simulator.browser_engine.computation import LinkedRun, Steps
from simulator.browser_engine.failures import NEEDS_RECORDING, as_mistake
from simulator.browser_engine.links import DAMAGED, with_lane
from simulator.challenges.hidden_bug import RunWithHiddenBug
from simulator.engine.simulation import plan
from simulator.engine.words import N_
from simulator.inputs.documents import checked_journal
from simulator.inputs.simulation_inputs import Inputs
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, kept
from simulator.scenarios.program_replay import recording_of
from simulator.stage.data import ComparisonData, RunData, as_json

if TYPE_CHECKING:
    from simulator.browser_engine.studies.computation import Computation
    from simulator.maelstrom.recording import ProgramRecording

KEPT = 16
"""The number of runs whose results are cached."""


@dataclass(slots=True)
class _Job:
    run: LinkedRun
    next_segment: int
    need: int
    steps: Steps | None = None


class Laboratory:
    """`on_segment(run, number, payload)` is called for each new segment of a watched run, and `on_end(run)` when it has ended."""

    def __init__(self, on_segment: Callable[[LinkedRun, int, bytes], None], on_end: Callable[[LinkedRun], None]) -> None:
        self._on_segment, self._on_end = on_segment, on_end
        self._runs: dict[str, LinkedRun] = {}
        self._jobs: dict[str, _Job] = {}
        self.recordings: dict[str, ProgramRecording] = {}
        """The recorded programs that a link may name, by key."""
        self.studies: dict[str, Computation] = {}
        """By id, the most recently used last; see studies/routes.py."""

    def run(self, run_id: str) -> LinkedRun:
        """The run as far as it is computed. One that was cancelled or failed starts over. Raises Mistake for an invalid id."""
        if run_id in self._jobs:
            return self._jobs[run_id].run
        run = self._runs.pop(run_id, None)
        if run is None or run.data.state in ("cancelled", "failed"):
            run = linked_run(run_id, self.recordings)
            budget.check_budget(run.inputs)
        self._runs[run_id] = run
        for oldest in [key for key in self._runs if key not in self._jobs][:-KEPT]:
            del self._runs[oldest]
        return run

    def lanes(self, link_id: str) -> tuple[list[LinkedRun], ComparisonData | None]:
        """The runs on the stage of `link_id`, and their comparison if there are several."""
        link, lane = with_lane(link_id)
        if link.lanes is None or lane is not None:
            return [self.run(link_id)], None
        document, parent = as_json(link.document()), link.parent()
        comparison = ComparisonData(link_id, document["title"], document)
        if parent:
            comparison.parent_id, comparison.branch_at_ns = parent.encoded(), link.actions[-1].at_ns
        return [self.run(f"{link_id}.{number}") for number in range(len(link.lanes))], comparison

    def watch(self, run_id: str, first: int, need: int = 0) -> None:
        """Begin to compute the run for a page that has its segments before number `first`, and waits for number `need`."""
        run = self.run(run_id)
        data = run.data
        if data.state == "running":
            data.segment_count, data.progress_ns = first, min(first * data.window_ns, data.duration_ns)
        elif first >= data.segment_count:
            self._on_end(run)
            return
        self._jobs[run_id] = _Job(run, first, need)

    def unwatch(self, run_id: str) -> None:
        """Stop computing the run. It starts again when it is watched."""
        self._jobs.pop(run_id, None)

    def cancel(self, run_id: str) -> LinkedRun:
        """End the run where it is."""
        run = self.run(run_id)
        if run.data.state == "running" and run_id in self._jobs:
            del self._jobs[run_id]
            run.data.state = "cancelled"
            self._on_end(run)
        return run

    def rename(self, run_id: str, new_id: str) -> None:
        """Give what is computed of a run, and its job, to a run that differs only in its title or positions."""
        new, run = linked_run(new_id, self.recordings), self._runs.pop(run_id, None)
        if run is None:
            return
        self._runs |= {run_id: replace(run, data=replace(run.data)), new_id: run}
        run.link, run.inputs = new.link, new.inputs  # in place, because the job's steps refer to it
        run.data.id, run.data.parent_id, run.data.document = new_id, new.data.parent_id, new.data.document
        if run_id in self._jobs:
            self._jobs[new_id] = self._jobs.pop(run_id)
        elif run.data.state != "running":
            self._on_end(run)  # the page may have missed the end under the former id

    def finished(self, run_id: str) -> LinkedRun:
        """The run once it has ended. The worker answers nothing meanwhile."""
        run = self.run(run_id)
        if run.data.state == "running" and run_id not in self._jobs:
            self.watch(run_id, plan(run.data.duration_ns).count)
        while run.data.state == "running":
            self._advance(run_id)
        return run

    def finish_lanes(self, link_id: str) -> list[LinkedRun]:
        """The runs on the stage of `link_id` once they have ended."""
        lanes, _comparison = self.lanes(link_id)
        return [self.finished(str(lane.data.id)) for lane in lanes]

    def step(self) -> bool:
        """Advance the run that is furthest behind, because the cursor waits for every lane. Returns whether any is unfinished."""
        if self._jobs:
            self._advance(min(self._jobs, key=lambda run_id: self._jobs[run_id].next_segment))
        return bool(self._jobs)

    def _advance(self, run_id: str) -> None:
        job = self._jobs[run_id]
        # The job is left without steps if one raises, and so starts again once the worker has loaded a missing package.
        steps, job.steps = job.steps or computation.steps(job.run, job.next_segment, job.need), None
        try:
            segment = next(steps)
        except StopIteration:
            pass
        except Exception as error:
            job.run.data.state, job.run.data.error = "failed", kept(as_mistake(error).sentence)
        else:
            job.steps = steps
            if segment:
                job.next_segment += segment[0] == job.next_segment  # others are computed ahead
                self._on_segment(job.run, *segment)
            return
        self._on_end(job.run)
        del self._jobs[run_id]


def refuse_proxy(document: ScenarioDocument) -> None:
    """Raise Mistake if the scenario came from a proxy configuration. Its warnings need the importers, which only the editor gets."""
    if document.proxy:
        raise Mistake("proxy", N_("Reading a proxy configuration needs an installed distviz."))


def linked_run(run_id: str, recordings: "dict[str, ProgramRecording]") -> LinkedRun:
    """The run with this id, of which nothing is computed yet. Raises Mistake."""
    link, lane = with_lane(run_id)
    if link.lanes and lane is None:
        raise Mistake("link", DAMAGED)
    document = link.document(lane)
    refuse_proxy(document)
    if document.facts.replays_program:
        recording_of(document, recordings)
    elif document.recordings():
        raise Mistake("config.arrivals.recording", NEEDS_RECORDING)
    journal = checked_journal(document, link.journal())
    data = (RunWithHiddenBug if link.hides_bug() else RunData).of(document, link.seed, journal)
    data.id, data.state, data.segment_count, data.progress_ns = run_id, "running", 0, 0
    if parent := link.parent():
        data.parent_id, data.branch_at_ns = parent.encoded() + ("" if lane is None else f".{lane}"), journal[-1].at_ns
    if link.lanes and lane is not None:
        data.comparison_id, data.lane, data.lane_title = run_id.rpartition(".")[0], lane, link.lanes[lane].title
    programs = {key: recordings[key] for key in document.recordings()}
    return LinkedRun(link, Inputs(document, journal=journal, seed=link.seed, programs=programs), data)
