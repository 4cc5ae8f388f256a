"""The plugins as `make test`, `make proof` and `make costs` use them, on a small project with its own cost table."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests.suite import table
from tests.suite.cases import PROOF, QUICK, Group
from tests.suite.rotation import share_of_case
from tests.suite.test_changes import commit, git
from tests.tools import chromium

ROOT = Path(__file__).resolve().parents[2]
PLUGINS = ["xdist", "tests.suite.selection", "tests.suite.scheduling", "tests.suite.recording"]
TESTS = """
import subprocess, sys
import pytest

@pytest.mark.quick_rows("b")
@pytest.mark.parametrize("row", "abc")
def test_rows(row): pass

@pytest.mark.proof_rows("b")
@pytest.mark.parametrize("row", "ab")
def test_other_rows(row): pass

@pytest.mark.proof
@pytest.mark.parametrize("system", ["raft", "paxos"])
@pytest.mark.parametrize("number", range(40))
def test_seeds(system, number): assert (system, number) != ("raft", 7)

@pytest.mark.proof
def test_a_child_works(): subprocess.run([sys.executable, "-c", "import time\\nwhile time.process_time() < 1: pass"])
"""


@pytest.fixture
def run(tmp_path):
    """run(*options) -> pytest's output in the small project."""
    (tmp_path / "pytest.ini").write_text("[pytest]\ntestpaths = tests\nmarkers =\n  proof\n  lint\n  quick_rows\n  proof_rows\n")
    (tmp_path / "tests").mkdir()
    (tmp_path / "tests/test_small.py").write_text(TESTS)
    table.write(tmp_path, {Group(PROOF, "tests/test_small.py::test_a_child_works", "project"): table.Cost(1, 100)})

    def output_of(*options: str) -> str:
        command = [sys.executable, "-m", "pytest", *(f"-p{plugin}" for plugin in PLUGINS), "-v", *options]
        environment = os.environ | {"PYTHONPATH": str(ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
        done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False, env=environment)
        return done.stdout + done.stderr

    return output_of


def ran(output: str) -> list[str]:
    return re.findall(r"^tests/test_small.py::(\S+) (?:PASSED|FAILED)", output, re.MULTILINE)


@pytest.mark.proof
def test_share_runs_its_cases_and_prints_rerun_commands(run):
    output = run("-m", "proof", f"--share={share_of_case('tests/test_small.py::test_seeds', 14)}")
    assert ran(output) == ["test_seeds[7-raft]", "test_seeds[27-raft]"]
    assert "\n.venv/bin/python -m pytest 'tests/test_small.py::test_seeds[7-raft]'\n" in output


@pytest.mark.proof
def test_a_change_runs_the_proofs_of_its_system_and_the_share(run, tmp_path):
    git(tmp_path, "init")
    commit(tmp_path, "first")
    (tmp_path / "simulator/systems/paxos").mkdir(parents=True)
    (tmp_path / "simulator/systems/paxos/roles.py").touch()
    output = run("-m", "proof", "--changed-since=", f"--share={share_of_case('tests/test_small.py::test_seeds', 14)}")
    assert set(ran(output)) == {"test_seeds[7-raft]", "test_seeds[27-raft]", *(f"test_seeds[{number}-paxos]" for number in range(40))}
    assert "affecting consensus, paxos" in output and "did not fit" not in output


@pytest.mark.proof
def test_without_git_the_proofs_fill_the_time_limit_and_the_rest_is_named(run, tmp_path):
    table.write(tmp_path, {Group(PROOF, "tests/test_small.py::test_seeds", "raft"): table.Cost(40, 40 * table.PROOF_BUDGET_S)})
    output = run("-m", "proof", "--changed-since=", "--numprocesses=2")
    assert " 44 passed" in output and "every proof counts as affected" in output
    assert "40 affected cases did not fit" in output and "\nmake proof ONLY=raft\n" in output


@pytest.mark.proof
def test_a_subject_runs_all_of_its_proofs_and_nothing_else(run):
    assert ran(run("-m", "proof", "--only=paxos")) == [f"test_seeds[{number}-paxos]" for number in range(40)]
    assert "neither a path below tests/ nor a subject" in run("--only=rafts")
    assert "There is no share 40" in run("--share=40")
    assert "whole files" in run("--record-costs=all", "tests/test_small.py::test_rows")


@pytest.mark.proof
def test_only_the_named_rows_are_quick(run, tmp_path):
    (tmp_path / table.CHEAP_ROWS).write_text("tests/test_small.py::test_seeds[3-paxos]\ntests/test_gone.py::test_gone\n")
    assert ran(run("-m", "not proof")) == ["test_rows[b]", "test_other_rows[a]", "test_seeds[3-paxos]"]


@pytest.mark.proof
def test_recorded_costs_include_child_processes_and_skip_failures(run, tmp_path):
    output = run("--record-costs=all")
    assert "Not recorded, because it failed: tests/test_small.py::test_seeds" in output
    cheap = output.partition("remove the marker")[2].splitlines()
    assert "tests/test_small.py::test_rows[c]" in cheap and "tests/test_small.py::test_a_child_works" not in cheap
    costs = {(group.tier, group.test.rpartition("::")[2], group.subject): cost for group, cost in table.read(tmp_path).items()}
    assert {group: cost.cases for group, cost in costs.items()} == {
        (QUICK, "tests/test_small.py", ""): 2,
        (PROOF, "test_other_rows", "project"): 1,
        (PROOF, "test_rows", "project"): 2,
        (PROOF, "test_seeds", "paxos"): 40,
        (PROOF, "test_a_child_works", "project"): 1,
    }
    assert 100 > costs[PROOF, "test_a_child_works", "project"].seconds > costs[PROOF, "test_rows", "project"].seconds
    assert {name.partition("[")[0] for name in ran(run("--record-costs=changed"))} == {"test_seeds"}


@pytest.mark.parametrize(("variable", "status"), [("REQUIRE_CHROMIUM", 1), ("CI", 1), ("UNRELATED", 0)])
def test_a_missing_chromium_fails_in_ci(monkeypatch, variable, status):
    for name in ("REQUIRE_CHROMIUM", "CI"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv(variable, "1")
    monkeypatch.setattr(chromium, "find", lambda: None)
    monkeypatch.setattr(chromium, "get", lambda: None)
    assert chromium.main() == status
    assert "export REQUIRE_CHROMIUM=1" in (ROOT / ".ci/run").read_text(encoding="utf-8")


PHASES = """
import pytest

@pytest.fixture
def fails_before(): raise ValueError
@pytest.fixture
def fails_after(): yield; raise ValueError
@pytest.fixture(autouse=True)
def _django_set_urlconf(): pass

def test_setup(fails_before): pass
def test_teardown(fails_after): pass
def test_call(): assert False
@pytest.mark.skip
def test_skipped(): pass
def test_idle_fixture(request): assert "_django_set_urlconf" not in request.fixturenames
@pytest.mark.urls
def test_needed_fixture(request): assert "_django_set_urlconf" in request.fixturenames
"""


def test_low_overhead_reports_a_failure_in_every_phase(run, tmp_path):
    (tmp_path / "tests/test_small.py").write_text(PHASES)
    assert "1 failed, 3 passed, 1 skipped, 2 errors" in run("-ptests.suite.overhead", "--low-overhead", "-Wignore")
