"""Remembers how each proof last ended on this machine. The file is in the user's cache, so that a fresh clone finds it too."""

import json
import os
from contextlib import suppress
from pathlib import Path

import pytest
from platformdirs import user_cache_path

from tests.suite.deadline import is_left_out

FAILED, NEVER = -1, 0
"""Any other outcome is the number of the run in which the proof passed or was skipped."""


def read() -> dict[str, int]:
    """The last outcome of each proof, by its id."""
    try:
        return json.loads(_find_file().read_bytes())
    except (OSError, ValueError):
        return {}


class Recorder:
    """A pytest plugin for the process that gets all reports."""

    def __init__(self) -> None:
        self._failed: set[str] = set()
        self._ended: set[str] = set()

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if report.failed:
            self._failed.add(report.nodeid)
        elif (report.when == "call" or report.skipped) and not is_left_out(report):
            self._ended.add(report.nodeid)

    def pytest_sessionfinish(self) -> None:
        outcomes = read()
        number = 1 + max([NEVER, *outcomes.values()])
        outcomes |= dict.fromkeys(self._ended, number)
        outcomes |= dict.fromkeys(self._failed, FAILED)
        file = _find_file()
        draft = file.with_suffix(f".{os.getpid()}")
        with suppress(OSError):  # only the order of the next run depends on it
            file.parent.mkdir(parents=True, exist_ok=True)
            draft.write_text(json.dumps(outcomes), encoding="utf-8")
            draft.replace(file)


def _find_file() -> Path:
    return user_cache_path("distviz", appauthor=False) / "proofs.json"
