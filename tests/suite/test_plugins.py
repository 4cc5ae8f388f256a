"""The suite's pytest plugins for markers, the soak and the browser, on small projects."""

import shutil

import pytest

from tests.suite.small_project import list_passed, run
from tests.tools import chromium

__all__ = ["run"]

pytestmark = pytest.mark.slow

BROWSER = ("-ppytest_playwright.pytest_playwright", "-ptests.suite.browser")

ROWS = """
@pytest.mark.quick_rows("b")
@pytest.mark.parametrize("row", "abc")
def test_rows(row): pass

@pytest.mark.proof_rows("b")
@pytest.mark.parametrize("row", "ab")
def test_other_rows(row): pass
"""

SEEDS = """
from tests.proof import seeds

@pytest.mark.parametrize("batch", seeds(2, 5, soak=10))
def test_seeds(batch):
    for seed in batch:
        assert seed != 507
"""


def test_only_the_named_rows_are_quick(run):
    assert list_passed(run({"a": ROWS}, "-m", "not proof")) == ["test_rows[b]", "test_other_rows[a]"]


def test_only_the_named_rows_stay_out_of_the_soak(run):
    source = ROWS.replace('quick_rows("b")', 'quick_rows("b")\n@pytest.mark.soak_except("b", "c")')
    assert list_passed(run({"a": source}, "-m", "proof")) == ["test_rows[c]", "test_other_rows[b]"]


def test_a_file_without_quick_tests_is_not_imported(run):
    files = {"a": "pytestmark = pytest.mark.slow\nraise SystemExit", "b": "def test_b(): pass"}
    assert list_passed(run(files, "-ptests.suite.quick_files")) == ["test_b"]


def test_a_misspelt_row_is_an_error(run):
    assert "quick_rows of test_rows names rows that do not exist: ['z']" in run({"a": ROWS.replace('"b"', '"z"')})


@pytest.mark.proof
def test_the_soak_runs_only_with_a_seed_and_names_the_one_that_failed(run, monkeypatch):
    assert list_passed(run({"a": SEEDS})) == ["test_seeds[2 seeds]", "test_seeds[seeds 1-5]"]
    assert "`make soak`" in run({}, "-msoak")
    monkeypatch.setenv("SOAK_SEED", "500")
    command = "SOAK_SEED=500 .venv/bin/python -m pytest 'tests/test_a.py::test_seeds[fresh seeds 500-509]'"
    assert f"Failed at seed 507; repeat with: {command}" in run({}, "-pxdist", "--numprocesses=1", "-msoak")


@pytest.mark.proof
def test_a_browser_that_does_not_start_is_reported_in_one_line(run, monkeypatch):
    monkeypatch.setenv("CHROMIUM", shutil.which("true"))
    output = run({"a": "def test_a(page): pass\ndef test_b(page): pass\ndef test_c(): pass"}, *BROWSER)
    assert "1 passed, 2 skipped" in output
    assert [line for line in output.splitlines() if "Chromium" in line] == [f"Skipped 2 browser tests. {chromium.SENTENCE}"]


@pytest.mark.proof
def test_files_with_and_without_a_browser_can_alternate(run, browser):
    with_page = "def test_page(page): assert page.evaluate('1 + 1') == 2"
    with_loop = "def test_loop(): asyncio.run(asyncio.sleep(0))"
    assert " 4 passed in " in run({"a": with_page, "b": with_loop, "c": with_page, "d": with_loop}, *BROWSER)
