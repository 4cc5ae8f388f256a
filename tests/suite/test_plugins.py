"""The suite's pytest plugins, on small projects."""

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.suite.repository import commit, git
from tests.suite.selection import LIMIT_S
from tests.tools import chromium

pytestmark = pytest.mark.slow

ROOT = Path(__file__).resolve().parents[2]
SELECTION = ("-pxdist", "-ppytest_split.plugin", "-ptests.suite.selection", "-mproof")
BROWSER = ("-ppytest_playwright.pytest_playwright", "-ptests.suite.browser")

ROWS = """
@pytest.mark.quick_rows("b")
@pytest.mark.parametrize("row", "abc")
def test_rows(row): pass

@pytest.mark.proof_rows("b")
@pytest.mark.parametrize("row", "ab")
def test_other_rows(row): pass
"""

SYSTEMS = """
@pytest.mark.proof
@pytest.mark.parametrize("system", ["raft", "paxos", "edge"])
def test_system(system): pass
"""

SEEDS = """
from tests.proof import seeds

@pytest.mark.parametrize("batch", seeds(2, 5, soak=10))
def test_seeds(batch):
    for seed in batch:
        assert seed != 507
"""


@pytest.fixture
def run(tmp_path, monkeypatch):
    """run(files, *options) -> pytest's output in a project with these test files."""
    (tmp_path / "pytest.ini").touch()
    (tmp_path / ".test_durations").write_text("{}")
    (tmp_path / ".gitignore").write_text("tests\n")
    (tmp_path / "tests").mkdir()
    for name in ("SOAK_SEED", "PYTEST_ADDOPTS", "REQUIRE_CHROMIUM"):
        monkeypatch.delenv(name, raising=False)

    def run_pytest(files: dict[str, str], *options: str) -> str:
        for name, source in files.items():
            (tmp_path / f"tests/test_{name}.py").write_text(f"import asyncio, pytest\n{source}")
        command = [sys.executable, "-m", "pytest", "-ptests.suite.markers", "-ptests.suite.soak", "-Wignore", "-rp", *options]
        environment = os.environ | {"PYTHONPATH": str(ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
        done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False, env=environment)
        return done.stdout + done.stderr

    return run_pytest


def list_passed(output: str) -> list[str]:
    return re.findall(r"^PASSED tests/\w+\.py::(.+)", output, re.MULTILINE)


def test_only_the_named_rows_are_quick(run):
    assert list_passed(run({"a": ROWS}, "-m", "not proof")) == ["test_rows[b]", "test_other_rows[a]"]


def test_a_misspelt_row_is_an_error(run):
    assert "quick_rows of test_rows names rows that do not exist: ['z']" in run({"a": ROWS.replace('"b"', '"z"')})


def test_a_change_adds_the_proofs_of_its_system_to_the_share(run, tmp_path):
    git(tmp_path, "init")
    commit(tmp_path, "first")
    (tmp_path / "simulator/systems/edge").mkdir(parents=True)
    (tmp_path / "simulator/systems/edge/roles.py").touch()
    assert list_passed(run({"a": SYSTEMS}, *SELECTION)) == ["test_system[edge]"]
    assert list_passed(run({}, *SELECTION, "--splits=3", "--group=1")) == ["test_system[raft]", "test_system[edge]"]


def test_without_git_the_proofs_fill_the_time_limit_and_the_rest_is_named(run, tmp_path):
    (tmp_path / ".test_durations").write_text(json.dumps({"tests/test_a.py::test_system[raft]": LIMIT_S - 3}))
    output = run({"a": SYSTEMS, "b": SYSTEMS}, *SELECTION, "--numprocesses=2")
    assert " 3 passed" in output and "every proof counts as affected" in output
    assert "\nmake proof ONLY=tests/test_a.py\n" in output


def test_the_soak_runs_only_with_a_seed_and_names_the_one_that_failed(run, monkeypatch):
    assert list_passed(run({"a": SEEDS})) == ["test_seeds[2 seeds]", "test_seeds[seeds 1-5]"]
    assert "`make soak`" in run({}, "-msoak")
    monkeypatch.setenv("SOAK_SEED", "500")
    command = "SOAK_SEED=500 .venv/bin/python -m pytest 'tests/test_a.py::test_seeds[fresh seeds 500-509]'"
    assert f"Failed at seed 507; repeat with: {command}" in run({}, "-pxdist", "--numprocesses=1", "-msoak")


def test_a_browser_that_does_not_start_is_reported_in_one_line(run, monkeypatch):
    monkeypatch.setenv("CHROMIUM", shutil.which("true"))
    output = run({"a": "def test_a(page): pass\ndef test_b(page): pass\ndef test_c(): pass"}, *BROWSER)
    assert "1 passed, 2 skipped" in output
    assert [line for line in output.splitlines() if "Chromium" in line] == [f"Skipped 2 browser tests. {chromium.SENTENCE}"]


def test_files_with_and_without_a_browser_can_alternate(run, browser):
    with_page = "def test_page(page): assert page.evaluate('1 + 1') == 2"
    with_loop = "def test_loop(): asyncio.run(asyncio.sleep(0))"
    assert " 4 passed in " in run({"a": with_page, "b": with_loop, "c": with_page, "d": with_loop}, *BROWSER)
