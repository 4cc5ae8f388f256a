"""Former names of scenarios/experiments: `ranking`, `sizing` and `server_groups`."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from simulator.reports.experiment import experiment_report, headlines
from simulator.reports.experiment_grid import Configuration, Grid
from simulator.reports.experiment_sizing import NONE_PROVEN as NONE_PROVEN
from simulator.reports.experiment_sizing import TOTAL, size_sentence
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.experiments import axes, ranking
from simulator.scenarios.experiments.results import (
    CellFacts,
    ExperimentAnswer,
    MetricAnswer,
    MetricCell,
    Plan,
    PoolSize,
    Size,
)
from simulator.scenarios.experiments.server_groups import pool_size
from simulator.scenarios.mistake import Phrase


class Name(NamedTuple):
    """The label of a value as the first item of a list and as a later item."""

    first: Phrase
    later: Phrase


def grid_headlines(
    document: ScenarioDocument, plan: Plan, answer: ExperimentAnswer, facts: Iterable[CellFacts | None]
) -> dict[str, Phrase]:
    """The headline for each metric, from the statistics of all cells in order."""
    positions = axes.cells([dict(axis) for axis in plan["axes"]])
    cells = [Configuration(number, *cell) for number, cell in enumerate(zip(positions, facts, strict=True))]
    return headlines(Grid(document, plan, cells, answer))


def conclusion(document: ScenarioDocument, plan: Plan, stored: Iterable[MetricCell]) -> tuple[MetricAnswer, dict[str, Phrase]]:
    """The result of a metric grid, and its headline for each metric."""
    cells = list(stored)
    answer = ranking.answer(document, plan, cells)
    return answer, grid_headlines(document, plan, answer, [cell["facts"] for cell in cells])


def said(plan: Plan, size: Size, pool: PoolSize | None = None) -> str:
    """What a sizing has found at one point."""
    target = plan["sizing"]
    assert target is not None, "only a sizing has sizes"
    return size_sentence(target, {**size, "pool": pool} if pool else size)


def sentence(document: ScenarioDocument, plan: Plan, found: Sequence[Size]) -> str:
    """The headline of a sizing."""
    sizes = [size.copy() for size in found]
    for size in sizes:
        size.pop("pool", None)
        if pool := pool_size(document, plan, size["at"], size["servers"]):
            size["pool"] = pool
    is_unfinished = not all(size["over"] for size in found)
    return experiment_report(Grid(document, plan, [], {"sizes": sizes}, is_unfinished)).headline


def total_note(pool: PoolSize) -> Phrase:
    """The sentence that follows a count of the sized group."""
    return Phrase(TOTAL, **pool)
