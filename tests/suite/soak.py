"""A pytest plugin that runs the soak only if SOAK_SEED is set, and reports the seed of each failure."""

import os
import shlex
import traceback
from collections.abc import Generator

import pytest

from tests.proof import SOAK_SEED


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """The soak takes hours, so naming a folder or another marker must not start it."""
    if os.environ.get("SOAK_SEED"):
        return
    config.hook.pytest_deselected(items=[item for item in items if item.get_closest_marker("soak")])
    items[:] = [item for item in items if not item.get_closest_marker("soak")]


def pytest_report_header() -> list[str]:
    """Print the seed first, in case the run is killed."""
    return [f"soak: SOAK_SEED={SOAK_SEED}"] if os.environ.get("SOAK_SEED") else []


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Item, call: pytest.CallInfo) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """Note the seed that a test had reached: the outermost variable of that name. After a loop, that is its last one."""
    report = yield
    if call.excinfo and item.get_closest_marker("soak"):
        values = (frame.f_locals.get("seed") for frame, _line in traceback.walk_tb(call.excinfo.tb))
        report.user_properties.append(("seed", next((value for value in values if type(value) is int), None)))
    return report


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Print the command that repeats each failure."""
    for report in [*terminalreporter.stats.get("failed", ()), *terminalreporter.stats.get("error", ())]:
        if "soak" not in getattr(report, "keywords", ()):
            continue
        seed = dict(report.user_properties).get("seed")
        what = "Failed" if seed is None else f"Failed at seed {seed}"
        terminalreporter.line(f"{what}; repeat with: SOAK_SEED={SOAK_SEED} .venv/bin/python -m pytest {shlex.quote(report.nodeid)}")
