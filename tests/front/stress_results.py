"""Made-up states of a stress test, built from the real model, and its page on the test server."""

from dataclasses import replace

from playwright.sync_api import Page

from simulator.reports.model import Report, Severity
from simulator.studies.stress.suite import Parameter
from simulator.studies.stress.verdict.model import (
    CellChart,
    Line,
    Measure,
    Offer,
    Slo,
    State,
    StressCell,
    StressResult,
    StressRow,
    StressTest,
    Value,
)
from tests.front import pages
from tests.front.site import Answer, Site, told
from tests.front.study_feed import StudyFeed

API = "/api/stress-tests/"
STYLES = '<link rel="stylesheet" href="/static/distviz/style/stress.css"><div id="stress"></div>'
PENDING = StressCell("pending")
TESTS = (
    StressTest("none", "No fault", "70 % load"),
    StressTest("slow", "Slow", "1 server, 5×", "Health checks miss it.", (Parameter("factor", "Slowdown", 5, 1, 100),)),
    StressTest("errors", "Errors", "HTTP 500", "It fails fast.", (Parameter("share", "Error rate", 1, 0, 1, "share"),)),
)
CHART = CellChart(
    "Share of requests sent to server-3",
    "share",
    1.0,
    (Line("Least connections", (0.1,) * 10 + (0.26,) * 40 + (0.1,) * 10, "least"), Line("Round robin", (0.1,) * 60, "own")),
    10,
    50,
    "server-3 returns 500",
)


def make_cell(state: State, percent: int) -> StressCell:
    """A computed cell, whose texts all contain its number."""
    values = {"bad": Value(percent / 100, f"{percent} %"), "p99": Value(percent * 100, f"{percent}00 ms")}
    return StressCell(state, values, cause=f"Cause {percent}", chart=CHART, watch="Watch beside your setup")


OWN = StressRow("own", "Round robin", (make_cell("pass", 1), make_cell("fail", 8), make_cell("fail", 7)), "your setup", "round_robin", True)
WORSE = replace(make_cell("fail", 17), mark="worse", is_worse=True)
LEAST = StressRow("least", "Least connections", (make_cell("pass", 0), make_cell("pass", 2), WORSE), passed=2, passes="2 of 3")
RANDOM = StressRow("random", "Random", (make_cell("near", 4), make_cell("fail", 11), make_cell("fail", 10)), passes="0 of 3")
FINISHED = StressResult(
    "strategies",
    "Stress test: <shop>.conf",
    {"load": 2.0},
    (Measure("bad", "Failed or late", "Requests that failed or were late", "share"), Measure("p99", "p99", "p99 latency", "ms")),
    TESTS,
    (OWN, LEAST, RANDOM),
    Slo("SLO: 99 % succeed within 400 ms", {"percentile": 0.99, "below_ms": 400, "failure_share": 0.01}, True),
    (StressTest("crash", "Crash", "1 server"),),
    legend={"pass": "meets the SLO", "near": "up to 5 %", "fail": "more"},
    report=Report("experiment", Severity.WARNING, "Least connections passes 2 of 3 tests, your round robin 1", warnings=("Few requests.",)),
    names={"least": "Least connections", "own": "round robin"},
    more=Offer("21 more strategies", {"all_strategies": True}),
    focus=("least", "errors"),
)
STARTED = replace(
    FINISHED, rows=(OWN, *(replace(row, cells=(PENDING,) * 3, passes="") for row in (RANDOM, LEAST))), report=None, focus=None
)


def describe(result: StressResult, state: str = "done", **fields: object) -> dict[str, object]:
    """A stress test as the API returns it."""
    entry = {"id": "1", "url": "/experiments/1/", "state": state, "done": 3, "total": 9, "mine": True, "visibility": "private"}
    colours = {"own": "--series-1", "least": "--series-3", "random": "--series-5"}
    return entry | {"stress": result.document(str), "document": pages.document(), "colours": colours} | fields


def open_page(page: Page, site: Site, test: dict[str, object], fragment: str = "", may_create: bool = True) -> StudyFeed:
    """Open the page of `test`. Any other experiment is an empty page."""
    site.answer("/experiments/", lambda _: Answer(pages.GONE))
    data = {"stress_test": test, "who": {"may_create": may_create}, "system": {"key": "load_balancer"}}
    site.answer("/experiments/1/", lambda _: Answer(pages.html("stress", data, STYLES)))
    site.answer("/api/systems/load_balancer/", lambda _: told(pages.system()))
    feed = StudyFeed(page, site, test)
    page.goto(f"{site}/experiments/1/{fragment}")
    page.wait_for_selector(".stress-table" if test["stress"]["tests"] else ".stress-verdict")
    return feed


def record_starts(site: Site) -> list[dict[str, object]]:
    """Accept new stress tests, and return the list to which their bodies are added."""
    bodies: list[dict[str, object]] = []
    site.answer(f"{API}$", lambda asked: bodies.append(asked.json()) or told({"url": "/experiments/2/"}, 201))
    return bodies
