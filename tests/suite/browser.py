"""A pytest plugin that launches the machine's Chromium, and keeps Playwright from disturbing other tests."""

import asyncio
import os
from functools import partial

import pytest
from playwright.sync_api import Error

from tests.tools import chromium

ARGUMENTS = [
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--js-flags=--wasm-tiering-budget=1000000000",  # optimising Pyodide costs more than a short test gains from it
]

BROWSER_FILES = pytest.StashKey[set]()
HIDDEN_LOOP = pytest.StashKey[asyncio.AbstractEventLoop]()


@pytest.fixture(scope="session")
def browser(launch_browser):
    """Without a Chromium that opens a page, the tests that need it skip, unless it is required."""
    give_up = pytest.fail if chromium.required() else pytest.skip
    path = chromium.find()
    if path is None:
        give_up(chromium.SENTENCE)
    try:
        launched = launch_browser(executable_path=path, args=ARGUMENTS)
        launched.new_page().close()
    except Error:
        give_up(chromium.SENTENCE)
    yield launched
    launched.close()


@pytest.fixture(scope="session")
def django_db_setup(django_db_setup):
    """Let the test database be dropped while Playwright's event loop is still registered."""
    yield
    os.environ["DJANGO_ALLOW_ASYNC_UNSAFE"] = "1"


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Say in one line what was skipped, and how to run it."""
    skipped = [report for report in terminalreporter.stats.get("skipped", ()) if chromium.SENTENCE in report.longrepr[-1]]
    if skipped:
        terminalreporter.line(f"Skipped {len(skipped)} browser tests. {chromium.SENTENCE}", yellow=True)


def pytest_collection_finish(session: pytest.Session) -> None:
    session.stash[BROWSER_FILES] = {item.path for item in session.items if item.get_closest_marker("browser")}


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    """Hide Playwright's event loop from files without browser tests.

    It is suspended between Playwright's calls but stays registered as running, so `asyncio.run` and Django's ORM would refuse to work.
    """
    stash = item.session.stash
    if item.path in stash[BROWSER_FILES]:
        if HIDDEN_LOOP in stash:
            asyncio._set_running_loop(stash[HIDDEN_LOOP])
    elif loop := asyncio._get_running_loop():
        stash[HIDDEN_LOOP] = loop
        asyncio._set_running_loop(None)
        item.session.addfinalizer(partial(asyncio._set_running_loop, loop))  # runs before the browser's fixtures are torn down
