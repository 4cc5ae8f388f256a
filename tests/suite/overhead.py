"""A pytest plugin that halves what pytest spends on each test. That is a tenth of `make test`, because most tests take milliseconds."""

import pytest
from _pytest.runner import runtestprotocol

NEEDED_BY = {
    "_django_db_marker": "django_db",
    "_django_isolate_apps": "django_isolate_apps",
    "_django_set_urlconf": "urls",
    "_template_string_if_invalid_marker": "ignore_template_errors",
    "_live_server_helper": "live_server",
    "_pw_trace_api_requests": "playwright",
}
"""Autouse fixtures of other plugins, and the marker or fixture without which each does nothing."""


def pytest_addoption(parser: pytest.Parser) -> None:
    """Not the default: `--durations`, `--verbose` and the journal need every report."""
    parser.addoption("--low-overhead", action="store_true", help="skip idle fixtures, and report no setup or teardown that passed")


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_protocol(item: pytest.Item, nextitem: pytest.Item | None) -> bool | None:
    """Run a test. If it passes, an xdist worker sends one report and not five."""
    if not (item.config.option.low_overhead and isinstance(item, pytest.Function)):
        return None
    used = {*item.fixturenames, *(mark.name for mark in item.iter_markers())}
    item.fixturenames = [name for name in item.fixturenames if NEEDED_BY.get(name, name) in used]
    for report in runtestprotocol(item, log=False, nextitem=nextitem):
        if report.when == "call" or not report.passed:
            item.ihook.pytest_runtest_logreport(report=report)
    return True
