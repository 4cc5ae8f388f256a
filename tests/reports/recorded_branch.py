"""Runs a branch once, and keeps both what its report is made from and the trace that the report is checked against."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass

import numpy as np

from simulator.engine.action import Action
from simulator.engine.runtime.garbage import rare_collections
from simulator.engine.simulation import Segment
from simulator.reports.result import Result
from simulator.scenarios import play
from simulator.scenarios.document import ScenarioDocument, with_config
from simulator.scenarios.mistake import Mistake
from tests.reports.random_branches import random_journal

EXPORTS = {"load_balancer": "requests", "architecture": "calls"}
UNUSED_TABLES = ("messages", "bodies", "timers", "writes", "disk", "display", "requests", "attempts")


@dataclass
class Branch:
    """exported: every request or call of a system under load, by column. A time that was not reached is infinite."""

    document: ScenarioDocument
    journal: Sequence[Action]
    summary: dict
    timeline: object
    segments: list[Segment]
    exported: dict[str, np.ndarray]

    def result(self) -> Result:
        """The input of a report."""
        return Result(self.document, self.summary, self.timeline, self.journal)


class Recorder:
    """Keeps the trace of a simulation that has not started yet."""

    def __init__(self, playing: play.Playing, system: str):
        self.playing = playing
        self._simulate = playing.segments
        self._simulation = playing._simulation  # `Playing.columns` drops the segments, and a second run would double the cost
        self._table = EXPORTS.get(system)
        self._segments: list[Segment] = []
        self._blocks: list[np.ndarray] = []
        if self._table:
            self._simulation.trace.watch(self._table, lambda rows: self._blocks.append(rows.copy()))

    def record_segments(self, first: int = 0, lived: Callable[[], None] | None = None) -> Iterator[Segment]:
        """Like `Playing.segments`. A segment is complete only until the next one is taken."""
        with rare_collections():
            for segment in self._simulate(first, lived):
                yield segment
                for name in UNUSED_TABLES:
                    segment.tables.pop(name, None)
                self._segments.append(segment)

    def finish(self, document: ScenarioDocument, journal: Sequence[Action]) -> Branch:
        """The branch, once all its segments have been taken."""
        exported = {}
        if self._table:
            rows = np.concatenate([*self._blocks, self._simulation.unfinished(self._table)])
            exported = {name: _array(name, values) for name, values in self._simulation.columns(self._table, rows).items()}
        return Branch(document, journal, self.playing.summary(), self.playing.timeline(), self._segments, exported)


def record(document: ScenarioDocument, seed: int | None = None, journal: Sequence[Action] = ()) -> Branch:
    """Simulate the branch."""
    recorder = Recorder(play.prepare(document, seed, journal), document.system)
    for _segment in recorder.record_segments():
        pass
    return recorder.finish(document, journal)


def record_lanes(document: ScenarioDocument, seed: int) -> dict[str, Branch]:
    """The suggested comparison with random actions, by lane title. It uses the first seed from `seed` on whose actions suit every lane."""
    lanes = {lane["title"]: with_config(document, lane["config"]) for lane in document.lanes("en")}
    for attempt in range(seed, seed + 20):
        journal = random_journal(next(iter(lanes.values())), attempt)
        try:
            for lane in lanes.values():
                play.prepare(lane, attempt, journal, keep=False)
            return {title: record(lane, attempt, journal) for title, lane in lanes.items()}
        except Mistake:
            continue
    raise AssertionError("no random actions suit every lane")


def _array(name: str, values: list) -> np.ndarray:
    if name.endswith("_ns"):
        return np.nan_to_num(np.array(values, float), nan=np.inf)
    return np.array(["" if value is None else value for value in values])
