"""A pytest plugin that records the product's lines that each test executes, in its own process and in Chromium. Needs Python 3.12.

Child processes and compiled kernels are not seen.
"""

import os
import pickle
import re
import sys
from array import array
from collections import defaultdict
from collections.abc import Generator, Iterator
from contextlib import suppress
from functools import cache
from pathlib import Path
from types import CodeType

import pytest
from playwright.sync_api import Browser, BrowserContext, CDPSession, Error

ROOT = Path(__file__).resolve().parents[2]
FOLDER = ROOT / "var" / "executed"
PRODUCT = (f"{ROOT}/simulator/", f"{ROOT}/distviz/")
MODULE = re.compile(r"http://[^/]+/static/(?:\w+/)?(distviz/[\w/]+\.js)")

Executed = dict[str, tuple[float, dict[str, array]]]
"""For each test that passed: its duration, and its lines by file."""


def read() -> Executed:
    """What all processes of the last run recorded."""
    return {test: found for file in sorted(FOLDER.glob("*.pickle")) for test, found in pickle.loads(file.read_bytes()).items()}


class Recorder:
    """Python reports each line once per test, and then runs it at full speed."""

    def __init__(self) -> None:
        self.tests: Executed = {}
        self.lines: dict[str, set[int]] = defaultdict(set)
        self.sessions: list[CDPSession] = []
        sys.monitoring.use_tool_id(sys.monitoring.COVERAGE_ID, __name__)
        sys.monitoring.register_callback(sys.monitoring.COVERAGE_ID, sys.monitoring.events.LINE, self._line)
        for owner in (Browser, BrowserContext):
            owner.new_page = self._profiled(owner.new_page)

    def pytest_collection_finish(self) -> None:
        sys.monitoring.set_events(sys.monitoring.COVERAGE_ID, sys.monitoring.events.LINE)

    def pytest_runtest_logstart(self) -> None:
        self.lines.clear()
        sys.monitoring.restart_events()

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_makereport(self, item: pytest.Item) -> Generator[None, pytest.TestReport, pytest.TestReport]:
        report = yield
        if report.when == "call" and item.get_closest_marker("browser"):
            self.sessions = [session for session in self.sessions if self._take(session, "sandbox_database" in item.fixturenames)]
        if report.when == "call" and report.passed:
            self.tests[item.nodeid] = report.duration, {file: array("H", lines) for file, lines in list(self.lines.items())}
        return report

    def pytest_sessionfinish(self) -> None:
        sys.monitoring.set_events(sys.monitoring.COVERAGE_ID, sys.monitoring.events.NO_EVENTS)
        FOLDER.mkdir(parents=True, exist_ok=True)
        (FOLDER / f"{os.getpid()}.pickle").write_bytes(pickle.dumps(self.tests))

    def _line(self, code: CodeType, line: int) -> object:
        if code.co_filename.startswith(PRODUCT):
            self.lines[code.co_filename.removeprefix(f"{ROOT}/")].add(line)
        return sys.monitoring.DISABLE

    def _profiled(self, new_page):
        def opened(owner, **options):
            page = new_page(owner, **options)
            session = page.context.new_cdp_session(page)
            session.send("Profiler.enable")
            session.send("Profiler.startPreciseCoverage", {"callCount": True, "detailed": True})
            self.sessions.append(session)
            return page

        return opened

    def _take(self, session: CDPSession, sandboxed: bool) -> bool:
        with suppress(Error):  # the page is closed
            for script in session.send("Profiler.takePreciseCoverage")["result"]:
                if (match := MODULE.match(script["url"])) and (ROOT / "static" / match[1]).is_file():
                    self.lines[f"static/{match[1]}"].update(_lines_of(_line_starts(match[1], sandboxed), script["functions"]))
            return True
        return False


def _lines_of(starts: list[int], functions: list[dict]) -> Iterator[int]:
    """The lines whose first character ran. The innermost range decides."""
    ran = bytearray(starts[-1] + 1)
    for span in sorted((span for function in functions for span in function["ranges"]), key=lambda span: span["startOffset"]):
        start, end = span["startOffset"], min(span["endOffset"], len(ran))
        ran[start:end] = bytes([span["count"] > 0]) * (end - start)
    return (number for number, start in enumerate(starts, 1) if ran[start])


@cache
def _line_starts(name: str, sandboxed: bool) -> list[int]:
    from tests.front.sandbox.visitor import static_file  # needs Django to be set up

    source = static_file(name).body if sandboxed else (ROOT / "static" / name).read_bytes()  # the sandbox rewrites some lines
    starts, offset = [], 0
    for line in source.decode().split("\n"):
        starts.append(offset + len(line) - len(line.lstrip()))
        offset += len(line.encode("utf-16-le")) // 2 + 1  # V8 counts UTF-16 units
    return starts


def pytest_configure(config: pytest.Config) -> None:
    if not hasattr(sys, "monitoring"):
        raise pytest.UsageError("Recording the executed lines needs Python 3.12 or newer.")
    if not hasattr(config, "workerinput"):
        for file in FOLDER.glob("*.pickle"):
            file.unlink()
    config.pluginmanager.register(Recorder())
