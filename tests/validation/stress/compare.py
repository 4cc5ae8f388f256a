"""Compares the product's table with the real runs: the verdict of each cell, and the order of every two strategies in each test.

These definitions were fixed before any result was known.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import combinations
from statistics import fmean
from typing import NamedTuple

from simulator.judges.ordering import Verdict
from simulator.judges.paired import difference
from simulator.judges.shares import relate_within
from tests.validation.services.store import ObsoleteRunError
from tests.validation.stress import store
from tests.validation.stress.cases import SLO, TABLES, TESTS, Table
from tests.validation.stress.simulated import Cell, SimulatedTable, simulate_table
from tests.validation.stress.trial import Counts

WANTED_AGREEMENT = 0.9
ALLOWED_SHARE = round(1 - SLO["percentile"], 9)


class Order(NamedTuple):
    """How one strategy compares with another. lead: by how much its share is lower. is_clear: by the rule of the product's reports."""

    lead: float
    is_clear: bool


class Pair(NamedTuple):
    """Two strategies in one test."""

    test: str
    first: str
    second: str
    real: Order
    simulated: Order

    @property
    def is_clear_in_both(self) -> bool:
        return self.real.is_clear and self.simulated.is_clear

    @property
    def is_opposed(self) -> bool:
        """One table has a clear order, and the other has the opposite one, however slightly."""
        return (self.real.is_clear or self.simulated.is_clear) and self.real.lead * self.simulated.lead < 0

    @property
    def is_reversed(self) -> bool:
        return self.is_clear_in_both and self.is_opposed


@dataclass(frozen=True)
class Comparison:
    """real, simulated: by the keys of row and test."""

    table: Table
    real: Mapping[tuple[str, str], Cell]
    simulated: Mapping[tuple[str, str], Cell]

    @property
    def disagreeing(self) -> list[tuple[str, str]]:
        """The cells that pass in one table and fail in the other."""
        return [place for place, cell in self.real.items() if cell.passes != self.simulated[place].passes]

    @property
    def pairs(self) -> list[Pair]:
        return [self._pair(test, first, second) for test in TESTS for first, second in combinations(self.table.directives, 2)]

    @property
    def meets_targets(self) -> bool:
        agreement = (len(self.real) - len(self.disagreeing)) / len(self.real)
        return agreement >= WANTED_AGREEMENT and not any(pair.is_reversed for pair in self.pairs)

    def _pair(self, test: str, first: str, second: str) -> Pair:
        real, simulated = (find_order(cells[first, test], cells[second, test]) for cells in (self.real, self.simulated))
        return Pair(test, first, second, real, simulated)


def compare_tables(measurements: Mapping[str, store.Measurement]) -> list[Comparison]:
    return [compare_table(table, simulate_table(table), measurements) for table in TABLES.values()]


def compare_table(table: Table, simulated: SimulatedTable, measurements: Mapping[str, store.Measurement]) -> Comparison:
    """Raises ObsoleteRunError if a cell was not measured as the product runs it now."""
    real = {}
    for row, test in simulated.cells:
        name = store.name_cell(table, row, test)
        if name not in measurements or measurements[name]["fingerprint"] != store.take_fingerprint(table, row, simulated.trials[test]):
            raise ObsoleteRunError(f"{name} was not measured as it is defined now. Run: make validate ONLY={table.name}")
        real[row, test] = pool_runs([Counts(*run) for run in measurements[name]["runs"]])
    return Comparison(table, real, simulated.cells)


def pool_runs(runs: Sequence[Counts]) -> Cell:
    """Each request counts once. The verdict does not use the product's checker."""
    share = sum(run.failed + run.late for run in runs) / sum(run.total for run in runs)
    return Cell(share, share <= ALLOWED_SHARE, tuple((run.failed + run.late) / run.total for run in runs))


def find_order(first: Cell, second: Cell) -> Order:
    """The two cells had the same requests, run by run."""
    noise = difference(first.shares, second.shares).half
    is_clear = relate_within(first.shares, second.shares, noise) in (Verdict.BETTER, Verdict.WORSE)
    return Order(fmean(second.shares) - fmean(first.shares), is_clear)
