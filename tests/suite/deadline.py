"""A pytest plugin that starts no test after a time on the clock, and names those that it left out."""

from collections import Counter
from time import time

import pytest

LEFT_OUT = "left out"
REASON = "the time for proofs is up"


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--until", type=float, metavar="SECONDS", help="start no test after this time, in seconds since 1970")


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    until = item.config.option.until
    if until is not None and time() >= until:
        pytest.skip(REASON)


def is_left_out(report: pytest.TestReport) -> bool:
    """Whether the test did not start because of the deadline."""
    return report.skipped and isinstance(report.longrepr, tuple) and report.longrepr[-1].endswith(REASON)


@pytest.hookimpl(tryfirst=True)
def pytest_report_teststatus(report: pytest.TestReport) -> tuple[str, str, str] | None:
    return (LEFT_OUT, "-", LEFT_OUT.upper()) if is_left_out(report) else None


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter, config: pytest.Config) -> None:
    """List the files in the order in which they would have run."""
    if config.option.until is None:
        return
    counts = Counter(report.nodeid.partition("::")[0] for report in terminalreporter.stats.get(LEFT_OUT, ()))
    if not counts:
        terminalreporter.line("No proof was left out for lack of time.")
        return
    terminalreporter.section(f"left out for lack of time: {counts.total()} proofs in {len(counts)} files")
    for file, count in counts.items():
        terminalreporter.line(f"{count:5} {file}")
    terminalreporter.line("`make proof ONLY=FILE,FILE` runs some of them, and `make proof FULL=1` all proofs.")
