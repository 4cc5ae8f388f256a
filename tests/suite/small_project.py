"""Runs pytest with the suite's plugins on a project of a few files."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]


@pytest.fixture
def run(tmp_path, monkeypatch):
    """run(files, *options, **environment) -> pytest's output in a project with these test files."""
    (tmp_path / "pytest.ini").touch()
    (tmp_path / ".gitignore").write_text("tests\nhome\n")
    (tmp_path / "tests").mkdir()
    (tmp_path / "tests/durations.json").write_text("{}")
    for name in ("SOAK_SEED", "PYTEST_ADDOPTS", "REQUIRE_CHROMIUM"):
        monkeypatch.delenv(name, raising=False)

    def run_pytest(files: dict[str, str], *options: str, **variables: str) -> str:
        for name, source in files.items():
            (tmp_path / f"tests/test_{name}.py").write_text(f"import asyncio, pytest\n{source}")
        command = [sys.executable, "-m", "pytest", "-ptests.suite.markers", "-ptests.suite.soak", "-Wignore", "-rp", *options]
        environment = os.environ | {"PYTHONPATH": str(ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"} | variables
        done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False, env=environment)
        return done.stdout + done.stderr

    return run_pytest


def list_passed(output: str) -> list[str]:
    return re.findall(r"^PASSED tests/\w+\.py::(.+)", output, re.MULTILINE)
