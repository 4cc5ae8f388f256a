"""Runs a branch once, and keeps both what its report is made from and the trace that the report is checked against."""

from collections.abc import Sequence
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


def record(document: ScenarioDocument, seed: int | None = None, journal: Sequence[Action] = ()) -> Branch:
    """Simulate the branch."""
    playing, table, blocks = play.prepare(document, seed, journal), EXPORTS.get(document.system), []
    simulation = playing._simulation  # `Playing.columns` drops the segments, and a second run would double the cost
    if table:
        simulation.trace.watch(table, lambda rows: blocks.append(rows.copy()))
    with rare_collections():
        segments = list(playing.segments())
    for segment in segments:
        for name in UNUSED_TABLES:
            segment.tables.pop(name, None)
    columns = simulation.columns(table, np.concatenate([*blocks, simulation.unfinished(table)])) if table else {}
    exported = {name: _array(name, values) for name, values in columns.items()}
    return Branch(document, journal, playing.summary(), playing.timeline(), segments, exported)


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
