"""An interrupted test run resumes where it stopped."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parent.parent
TESTS = """
import os

def test_first(): pass
def test_second(): assert "BROKEN" not in os.environ
def test_third(): pass
"""


@pytest.fixture
def play(tmp_path):
    """play(*options, **environment) runs pytest on a small project and returns the counts by outcome and the exit code."""
    (tmp_path / "pytest.ini").touch()
    (tmp_path / "test_small.py").write_text(TESTS)

    def played(*options: str, **environment: str) -> tuple[dict[str, int], int]:
        command = [sys.executable, "-m", "pytest", "-p", "xdist", "-p", "tests.tools.journal", "-p", "no:cacheprovider", *options]
        alone = {"PYTHONPATH": str(ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}  # importing all plugins takes longer than the tests
        result = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False, env=os.environ | alone | environment)
        said = result.stdout.splitlines()[-1]
        return {word: int(count) for count, word in re.findall(r"(\d+) (passed|failed|deselected)", said)}, result.returncode

    return played


@pytest.mark.proof
def test_passed_tests_are_skipped_until_the_code_changes(play, tmp_path):
    assert play("--exitfirst", BROKEN="1") == ({"passed": 1, "failed": 1}, 1)
    assert play() == ({"passed": 2, "deselected": 1}, 0)
    assert play() == ({"deselected": 3}, 0), "all of it is done, and that is no failure"
    (tmp_path / "product.py").write_text("changed = True")
    assert play() == ({"passed": 3}, 0)


@pytest.mark.proof
def test_workers_share_the_journal(play):
    assert play("--numprocesses=2", BROKEN="1") == ({"passed": 2, "failed": 1}, 1)
    assert play("--numprocesses=2") == ({"passed": 1}, 0)
