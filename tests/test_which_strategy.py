"""The manual's typical pools have the numbers of today's stress test, and their sentences follow from them."""

import pytest

from simulator.scenarios.document import parse
from simulator.studies.stress.study import StressStudy
from simulator.studies.stress.tasks import SETUP
from simulator.studies.stress.verdict.measures import FAILED_OR_LATE
from tests.studies.computing import compute_stage, perform, plan_study
from tests.tools import doc_tables
from tests.tools.which_strategy import (
    DIGITS,
    PAGES,
    POOLS,
    SEEDS,
    Row,
    build_scenario,
    explain_pool,
    list_unsolved,
    load_numbers,
    read_conditions,
)

pytestmark = pytest.mark.slow

STALE = "run python -m tests.tools.which_strategy"


@pytest.mark.parametrize("index", range(len(POOLS)), ids=[pool.title for pool in POOLS])
def test_the_stored_numbers_are_up_to_date(index):
    """Each pool recomputes one cell of every row, on a diagonal of its own."""
    pool, stored = POOLS[index], load_numbers()[POOLS[index].title]
    document = parse(build_scenario(pool))
    study = plan_study(StressStudy, document, {"strategies": list(pool.strategies), "seeds": SEEDS})
    results, tests = {SETUP: perform(study, SETUP)}, len(stored["conditions"]["tests"])
    compute_stage(study, results, [task for task in study.list_tasks(results).tasks if task.test == (task.row + index) % tests])
    result = study.conclude(results)
    assert read_conditions(result) == stored["conditions"], STALE
    assert {row.key: row.title for row in result.rows} == {key: row["title"] for key, row in stored["rows"].items()}, STALE
    for row in result.rows:
        ((test, cell),) = ((test, cell) for test, cell in enumerate(row.cells) if cell.state != "pending")
        expected = stored["rows"][row.key]
        assert round(cell.values[FAILED_OR_LATE].value, DIGITS) == expected["shares"][test], STALE
        assert (cell.state == "pass") == expected["passes"][test], STALE


@pytest.mark.parametrize("file", PAGES, ids=[file.stem for file in PAGES])
def test_the_page_has_the_stored_numbers(file):
    page = file.read_text(encoding="utf-8")
    assert doc_tables.generated(page) == page, "run make docs"


def test_the_sentences_name_the_best_offered_strategy_its_worst_test_and_what_beats_it():
    rows = {
        "own": Row(title="Round robin", shares=[0.02, 0.05], passes=[False, False]),
        "a": Row(title="A", shares=[0.001, 0.3], passes=[True, False]),
        "b": Row(title="B", shares=[0.001, 0.2], passes=[True, False]),
    }
    numbers = {"conditions": {"tests": ["Crash", "Errors"]}, "rows": rows}
    assert list_unsolved(numbers) == ["Errors"]
    rows["peak_ewma"] = Row(title="Peak EWMA", shares=[0, 0], passes=[True, True])
    best, worst, better = explain_pool(numbers)
    assert "B and a pass 1 of 2" in best and "Peak EWMA (2)" in better
    assert all(part in worst for part in ("“Errors”: 20 %", "against 5.0 %"))
