"""A pytest plugin that makes long runs resumable by deselecting tests that have passed: `python -m pytest -p tests.tools.journal ...`

`var/proof/` stores the names of the passed tests, in one file per state of the code, so any change restarts the run.
"""

import hashlib
import sys
from pathlib import Path

import pytest

UNREAD = {"var", "__pycache__"}
"""Directories excluded from the digest, besides those whose names begin with a dot."""


def digest(root: Path) -> str:
    """A hash of the Python version and of every file below `root` that may affect a test result."""
    found = hashlib.sha256(sys.version.encode())
    for path in sorted(_files(root)):
        found.update(f"\0{path.relative_to(root)}\0".encode())
        found.update(path.read_bytes())
    return found.hexdigest()[:16]


def _files(folder: Path) -> list[Path]:
    files = []
    for path in folder.iterdir():
        if path.name.startswith(".") or path.name in UNREAD:
            continue
        files += _files(path) if path.is_dir() else [path]
    return files


class Journal:
    """The tests that passed, one per line."""

    def __init__(self, path: Path, writes: bool):
        self.path, self.writes = path, writes
        self.passed = set(path.read_text(encoding="utf-8").splitlines()) if path.exists() else set()
        self.failed: set[str] = set()

    @pytest.hookimpl(trylast=True)
    def pytest_collection_modifyitems(self, config: pytest.Config, items: list[pytest.Item]) -> None:
        """Deselect the tests that have passed."""
        left = [item for item in items if item.nodeid not in self.passed]
        config.hook.pytest_deselected(items=[item for item in items if item.nodeid in self.passed])
        items[:] = left

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        """Record a test after teardown if every phase passed. Skipped tests run again."""
        if not report.passed:
            self.failed.add(report.nodeid)
        elif report.when == "teardown" and report.nodeid not in self.failed and self.writes:
            self.path.parent.mkdir(parents=True, exist_ok=True)
            with self.path.open("a", encoding="utf-8") as lines:
                lines.write(report.nodeid + "\n")

    def pytest_report_header(self) -> str:
        """Report how many tests have already passed."""
        return f"{len(self.passed)} tests have passed before with this code ({self.path})"

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        """Having no tests left to run is not a failure."""
        if session.exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED and self.passed:
            session.exitstatus = pytest.ExitCode.OK


def pytest_configure(config: pytest.Config) -> None:
    """Every process deselects passed tests; only the controller writes the journal."""
    path = config.rootpath / "var" / "proof" / f"{digest(config.rootpath)}.txt"
    config.pluginmanager.register(Journal(path, writes=not hasattr(config, "workerinput")), "journal")
