"""The recorded costs fit their budgets. These tests read a table, so neither a slow machine nor a new test can fail them."""

import pytest

from tests.suite import rotation, table
from tests.suite.cases import LINT, QUICK, STATIC_CHECKS
from tests.suite.plan import plan
from tests.suite.selection import COLLECTED, MISSING_ROWS, PROOFS

ADVICE = "make tests cheaper, or turn expensive quick cases into proofs (docs/internals/testing.md)"


@pytest.fixture
def costs(pytestconfig):
    if pytestconfig.option.record_costs:
        pytest.skip("the table is being rewritten; `make costs` prints the new sums")
    return table.read(pytestconfig.rootpath)


def test_the_quick_tests_fit_their_budget(costs):
    largest = sorted(((round(cost.seconds), group.test) for group, cost in costs.items() if group.tier == QUICK), reverse=True)[:5]
    assert 0 < table.quick_total(costs) <= table.QUICK_BUDGET_S, f"{ADVICE}; the most expensive files: {largest}"


def test_no_cheap_test_is_a_proof(costs, pytestconfig):
    proofs = {proof.function for proof in pytestconfig.stash[PROOFS]}
    # Those of tests/released need an unpacked and upgraded archive, which is charged only to the first of them.
    cheap = [function for function in table.cheap_proofs(costs) if function in proofs and not function.startswith("tests/released/")]
    assert cheap == [], "remove the marker"


def test_every_test_folder_has_a_quick_case(costs, pytestconfig):
    def folders(*tiers: str) -> set[str]:
        groups = [group for group in {*costs, *pytestconfig.stash[COLLECTED]} if not tiers or group.tier in tiers]
        return {group.test.partition("::")[0].rpartition("/")[0] for group in groups}

    assert folders() == folders(QUICK)


def test_every_share_of_the_proofs_fits_its_budget(costs, pytestconfig):
    shares = [plan(pytestconfig.stash[PROOFS], share, [], 0)[0] for share in range(rotation.SHARES)]
    assert max(sum(proof.seconds for proof in share) for share in shares) <= table.SHARE_BUDGET_S, ADVICE


def test_the_proofs_of_every_subject_fit_their_budget(costs):
    assert {subject: total for subject, total in table.subject_totals(costs).items() if total > table.SUBJECT_BUDGET_S} == {}, ADVICE


def test_the_static_checks_exist_and_make_lint_runs_them(pytestconfig):
    assert [file for file in STATIC_CHECKS if not (pytestconfig.rootpath / file).is_file()] == []
    assert f"-m {LINT}" in (pytestconfig.rootpath / "Makefile").read_text(encoding="utf-8").partition("\nlint:")[2]


def test_every_id_in_a_marker_exists(pytestconfig):
    assert pytestconfig.stash[MISSING_ROWS] == []
