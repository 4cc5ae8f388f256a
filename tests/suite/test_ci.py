"""What `.ci/run` and the hosted workflow ask of make, and what make asks of pytest."""

import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest
import yaml

from tests.suite.repository import commit, git

pytestmark = pytest.mark.slow

ROOT = Path(__file__).resolve().parents[2]
SHARES = list(range(1, 1 + int(re.search(r"--splits=(\d+)", (ROOT / "Makefile").read_text(encoding="utf-8"))[1])))
FAKE_MAKE = '#!/bin/sh\necho "make $*"\n[ "$1" != "$FAILING" ]\n'


@pytest.fixture
def run_ci(tmp_path):
    """run_ci(**environment) runs the script in a small repository, with a make that prints its arguments."""
    shutil.copytree(ROOT / ".ci", tmp_path / ".ci")
    (tmp_path / "make").write_text(FAKE_MAKE)
    (tmp_path / "make").chmod(0o755)
    git(tmp_path, "init")
    commit(tmp_path, "first")

    def run(**environment: str) -> subprocess.CompletedProcess:
        environment |= {"PATH": f"{tmp_path}:{os.environ['PATH']}", "HOME": str(tmp_path)}
        return subprocess.run(["sh", tmp_path / ".ci/run"], env=environment, capture_output=True, text=True, check=False)

    return run


def read_share(done: subprocess.CompletedProcess) -> int:
    return int(re.search(r"make proof SHARE=(\d)", done.stdout)[1])


def test_six_changes_of_two_commits_each_run_every_share(run_ci, tmp_path):
    shares = []
    for change in range(6):
        commit(tmp_path, f"{change}-a")
        commit(tmp_path, f"{change}-b")
        shares.append(read_share(run_ci()))
    assert sorted(shares) == SHARES


def test_the_change_begins_at_the_last_commit_that_passed(run_ci, tmp_path):
    passed = commit(tmp_path, "good")
    run_ci()
    commit(tmp_path, "bad")
    failed = run_ci(FAILING="proof")
    commit(tmp_path, "fixed")
    again = run_ci()
    assert f"BASE={passed}" in again.stdout
    assert read_share(again) == read_share(failed)


@pytest.mark.parametrize("step", ["-j3", "test", "test-slow", "system-python", "proof"])
def test_each_step_can_fail_the_run(run_ci, step):
    assert run_ci(FAILING=step).returncode == 1


def test_the_workflow_runs_every_share_and_schedules_the_soak():
    jobs = yaml.safe_load((ROOT / ".github/workflows/ci.yml").read_text(encoding="utf-8"))["jobs"]
    assert jobs["proofs"]["strategy"]["matrix"]["share"] == SHARES
    assert "'schedule'" in jobs["soak"]["if"]
    assert jobs["soak"]["steps"][-1]["run"] == "make soak"


def print_commands(*arguments: str) -> subprocess.CompletedProcess:
    command = ["make", "--dry-run", *arguments]
    return subprocess.run(command, cwd=ROOT, env={"PATH": os.environ["PATH"]}, capture_output=True, text=True, check=False)


@pytest.mark.parametrize("target", ["test", "test-slow", "proof"])
def test_only_selects_tests_and_a_misspelt_path_is_an_error(target):
    assert " tests/terminal -k 'raft or edge'" in print_commands(target, "ONLY=tests/terminal,raft,edge").stdout
    assert "ONLY: tests/termnal does not exist" in print_commands(target, "ONLY=tests/termnal").stderr


def test_transcripts_are_recorded_only_for_files_that_have_them():
    assert "test_recorded_stages.py" in print_commands("transcripts", "ONLY=raft").stdout
    assert "no test file with transcripts" in print_commands("transcripts", "ONLY=tests/samplers").stderr
