"""What `.ci/run` and the hosted workflow ask of make, and what make asks of pytest."""

import os
import shutil
import subprocess
from pathlib import Path

import pytest
import yaml

from tests.suite.repository import commit, git

pytestmark = pytest.mark.slow

ROOT = Path(__file__).resolve().parents[2]
FAKE_MAKE = """#!/bin/sh
echo "make $*"
echo $(($(date) + ${STEP_S:-0})) > "$HOME/clock"
[ "$1" != "$FAILING" ]
"""
FAKE_DATE = '#!/bin/sh\ncat "$HOME/clock"\n'


@pytest.fixture
def run_ci(tmp_path):
    """run_ci(**environment) runs the script in a small repository, with a make that prints its arguments and takes STEP_S."""
    shutil.copytree(ROOT / ".ci", tmp_path / ".ci")
    for name, script in (("make", FAKE_MAKE), ("date", FAKE_DATE)):
        (tmp_path / name).write_text(script)
        (tmp_path / name).chmod(0o755)
    git(tmp_path, "init")
    commit(tmp_path, "first")

    def run(**environment: str) -> subprocess.CompletedProcess:
        (tmp_path / "clock").write_text("0")
        environment |= {"PATH": f"{tmp_path}:{os.environ['PATH']}", "HOME": str(tmp_path)}
        return subprocess.run(["sh", tmp_path / ".ci/run"], env=environment, capture_output=True, text=True, check=False)

    return run


@pytest.mark.parametrize(("step_minutes", "deadline_minutes"), [(0, 28), (5, 28), (10, 43)])
def test_the_proofs_get_the_time_that_the_other_steps_leave(run_ci, step_minutes, deadline_minutes):
    *steps, proofs = run_ci(STEP_S=str(60 * step_minutes)).stdout.splitlines()
    assert steps == ["make -j3 lint proof-tools", "make test", "make test-slow", "make system-python"]
    assert proofs == f"make proof FULL=1 BASE= UNTIL={60 * deadline_minutes}"


def test_a_full_run_has_no_deadline(run_ci):
    assert run_ci(FULL="1").stdout.endswith(" UNTIL=\n")


def test_the_change_begins_at_the_last_commit_that_passed(run_ci, tmp_path):
    passed = commit(tmp_path, "good")
    run_ci()
    commit(tmp_path, "bad")
    run_ci(FAILING="proof")
    commit(tmp_path, "fixed")
    assert f"BASE={passed} " in run_ci().stdout
    assert "BASE=main " in run_ci(BASE="main").stdout


@pytest.mark.parametrize("step", ["-j3", "test", "test-slow", "system-python", "proof"])
def test_each_step_can_fail_the_run(run_ci, step):
    assert run_ci(FAILING=step).returncode == 1


def test_the_workflow_runs_every_proof_and_schedules_the_soak():
    jobs = yaml.safe_load((ROOT / ".github/workflows/ci.yml").read_text(encoding="utf-8"))["jobs"]
    assert jobs["proofs"]["steps"][-1]["run"] == "make proof FULL=1"
    assert "'schedule'" in jobs["soak"]["if"]
    assert jobs["soak"]["steps"][-1]["run"] == "make soak"


def print_commands(*arguments: str) -> subprocess.CompletedProcess:
    command = ["make", "--dry-run", *arguments]
    return subprocess.run(command, cwd=ROOT, env={"PATH": os.environ["PATH"]}, capture_output=True, text=True, check=False)


@pytest.mark.parametrize("target", ["test", "test-slow", "proof"])
def test_only_selects_tests_and_a_misspelt_path_is_an_error(target):
    assert " tests/terminal -k 'raft or edge'" in print_commands(target, "ONLY=tests/terminal,raft,edge").stdout
    assert "ONLY: tests/termnal does not exist" in print_commands(target, "ONLY=tests/termnal").stderr


def test_make_proof_runs_only_the_affected_proofs_unless_others_are_named():
    assert "'--changed-since=main' --affected-only" in print_commands("proof", "BASE=main").stdout
    assert "--affected-only" not in print_commands("proof", "ONLY=raft").stdout
    filling = print_commands("proof", "FULL=1", "UNTIL=60").stdout
    assert "--until=60" in filling and "--affected-only" not in filling


def test_transcripts_are_recorded_only_for_files_that_have_them():
    assert "test_recorded_stages.py" in print_commands("transcripts", "ONLY=raft").stdout
    assert "no test file with transcripts" in print_commands("transcripts", "ONLY=tests/samplers").stderr
