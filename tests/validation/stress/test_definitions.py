"""What counts as agreement and as a reversed order, on made-up tables."""

from statistics import fmean

import pytest

from tests.validation.stress.cases import OWN, TABLES, TESTS
from tests.validation.stress.compare import Comparison, pool_runs
from tests.validation.stress.simulated import Cell
from tests.validation.stress.trial import Counts

TABLE = TABLES["stress-nginx"]
USUAL = (0.05, 0.05, 0.05)
BETTER, WORSE = (0.02, 0.021, 0.022), (0.2, 0.21, 0.22)
NOISILY_WORSE, SLIGHTLY_WORSE = (0.02, 0.05, 0.2), (0.052, 0.052, 0.052)


def make_cells(changed: dict[tuple[str, str], tuple[float, ...]]) -> dict[tuple[str, str], Cell]:
    shares = {(row, test): USUAL for row in TABLE.directives for test in TESTS} | changed
    return {place: Cell(fmean(runs), fmean(runs) <= 0.01, runs) for place, runs in shares.items()}


@pytest.mark.parametrize(("late", "passes"), [(6, True), (7, False)])
def test_a_real_cell_pools_its_requests(late, passes):
    assert pool_runs([Counts(100, 4, 0), Counts(900, 0, late)]).passes == passes


@pytest.mark.parametrize(("count", "is_met"), [(4, True), (5, False)])
def test_a_tenth_of_the_cells_may_disagree(count, is_met):
    passing = {(OWN, test): (0.0, 0.0, 0.0) for test in TESTS[:count]}
    comparison = Comparison(TABLE, make_cells(passing), make_cells({}))
    assert (comparison.disagreeing, comparison.meets_targets) == (list(passing), is_met)


@pytest.mark.parametrize(
    ("real", "simulated", "opposed", "reversed_"),
    [
        (BETTER, BETTER, 0, 0),
        (BETTER, WORSE, 4, 4),
        (BETTER, NOISILY_WORSE, 4, 0),
        (SLIGHTLY_WORSE, BETTER, 4, 0),
        (SLIGHTLY_WORSE, NOISILY_WORSE, 0, 0),
    ],
)
def test_an_order_is_reversed_if_both_tables_are_clear_about_it(real, simulated, opposed, reversed_):
    comparison = Comparison(TABLE, make_cells({(OWN, "slow"): real}), make_cells({(OWN, "slow"): simulated}))
    assert sum(pair.is_opposed for pair in comparison.pairs) == opposed
    assert sum(pair.is_reversed for pair in comparison.pairs) == reversed_
    assert comparison.meets_targets == (not reversed_)
