"""The recorded costs fit their budgets. These tests read a table, so a slow machine cannot fail them."""

import pytest

from tests.suite import rotation, table
from tests.suite.cases import QUICK
from tests.suite.selection import COLLECTED, MISSING_ROWS

ADVICE = "run `make costs`; if that is not enough, make tests cheaper (docs/internals/testing.md)"


@pytest.fixture
def costs(pytestconfig):
    """The committed table, plus an estimate for each collected case that is not recorded in it."""
    if pytestconfig.option.record_costs:
        pytest.skip("the table is being rewritten; `make costs` prints the new sums")
    return table.estimated(table.read(pytestconfig.rootpath), pytestconfig.stash[COLLECTED])


def test_the_quick_tests_fit_their_budget(costs):
    total_s = round(table.quick_total(costs))
    largest = sorted(((round(cost.seconds), group.test) for group, cost in costs.items() if group.tier == QUICK), reverse=True)[:5]
    assert 0 < total_s <= table.QUICK_BUDGET_S, f"{ADVICE}; the most expensive files: {largest}"


def test_every_share_of_the_proofs_fits_its_budget(costs):
    assert 0 < max(rotation.share_totals(costs)) <= table.SHARE_BUDGET_S, ADVICE


def test_the_proofs_of_every_subject_fit_their_budget(costs):
    assert {subject: total for subject, total in table.subject_totals(costs).items() if total > table.SUBJECT_BUDGET_S} == {}, ADVICE


def test_forty_commits_run_every_case(costs):
    missed = [
        group
        for group, cost in costs.items()
        if {case for share in range(rotation.SHARES) for case in rotation.due(cost, share)} != set(range(cost.cases))
    ]
    assert missed == []


def test_every_recorded_file_exists(costs, pytestconfig):
    files = {group.test.partition("::")[0] for group in costs}
    assert [file for file in files if not (pytestconfig.rootpath / file).is_file()] == [], "run `make costs`"


def test_every_id_in_quick_rows_exists(pytestconfig):
    assert pytestconfig.stash[MISSING_ROWS] == []
