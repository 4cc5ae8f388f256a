"""A pytest plugin that derives markers from a test's fixtures and from the ids of its rows."""

import pytest

MARKER_OF_FIXTURE = {"playwright": "browser", "product": "stack"}

ROW_MARKERS = {"quick_rows": ("proof", False), "proof_rows": ("proof", True), "soak_except": ("soak", False)}
"""The tier that each assigns, and whether to the rows that it names or to all others."""


@pytest.hookimpl(wrapper=True)
def pytest_pycollect_makeitem():
    """Mark the cases of one function. This hook sees all of its rows, even if the command line names only one."""
    collected = yield
    if isinstance(collected, list) and collected:
        _mark_fixtures(collected)
        _mark_rows(collected)
    return collected


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter, exitstatus: int) -> None:
    """The tests that were named may all have another marker, or a word may be misspelt."""
    if exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:
        terminalreporter.line("No test of this command matches. Check the spelling, or try another of these commands:")
        terminalreporter.line("`make test`, `make test-slow`, `make proof`, `make soak`.")


def _mark_fixtures(cases: list[pytest.Function]) -> None:
    for case in cases:
        for fixture, marker in MARKER_OF_FIXTURE.items():
            if fixture in case.fixturenames:
                case.add_marker(marker)


def _mark_rows(cases: list[pytest.Function]) -> None:
    for name, (tier, marks_named_rows) in ROW_MARKERS.items():
        mark = cases[0].get_closest_marker(name)
        if mark is None:
            continue
        rows = {case.callspec.id.removeprefix("chromium-").removesuffix("-chromium"): case for case in cases}
        if unknown := sorted(set(mark.args) - set(rows)):  # a misspelt id would silently move its row to the other tier
            pytest.fail(f"{name} of {cases[0].originalname} names rows that do not exist: {unknown}", pytrace=False)
        for row in set(mark.args) if marks_named_rows else set(rows) - set(mark.args):
            rows[row].add_marker(tier)
