"""Made-up states of a search for a fix, built from the real model, and its page on the test server."""

from dataclasses import replace

from playwright.sync_api import Page

from simulator.reports.model import Report, Severity
from simulator.studies.fix.verdict.model import OWN, SERVERS, SETTINGS, Change, Choice, DiffLine, Fix, FixResult, Rejected
from simulator.studies.stress.verdict.model import State, StressRow, StressTest
from tests.front import pages, stress_results
from tests.front.site import Answer, Site, told
from tests.front.stress_results import TESTS, make_cell
from tests.front.study_feed import StudyFeed

API = "/api/fixes/"
STYLES = f'<link rel="stylesheet" href="/static/distviz/style/fix.css">{stress_results.STYLES}'
SUITE = {name: stress_results.FINISHED.document(str)[name] for name in ("title", "tests", "unused_tests", "fault_s")}


def make_row(key: str, title: str, *cells: tuple[State, int]) -> StressRow:
    passed = sum(state == "pass" for state, _percent in cells)
    return StressRow(key, title, tuple(make_cell(*cell) for cell in cells), passed=passed, passes=f"{passed} of {len(cells)}")


STRATEGY = Change("least", "strategy", "Least connections", "Without it, Slow fails.")
LINES = (DiffLine("context", "upstream <shop> {"), DiffLine("remove", "    random;"), DiffLine("add", "    least_conn;"), DiffLine("gap"))
FIX_A = Fix(SETTINGS, "Fix A", (STRATEGY,), {}, LINES, ("Errors gets worse.",), ("No more load.",), ("Only GETs.",), focus="slow")
FIX_B = Fix(SERVERS, "Fix B", (STRATEGY, Change("more", "servers", "2 more servers")), {}, LINES, focus="errors")
FINISHED = FixResult(
    "balancer",
    "Stress test: <shop>.conf",
    {"load": 2.0, "locks": ["retries.budget"]},
    "One change passes 2 of 3 tests",
    stress_results.FINISHED.measures[0],
    tests=TESTS,
    rows=(
        make_row(OWN, "Your setup", ("pass", 1), ("fail", 8), ("fail", 7)),
        make_row(SETTINGS, "A. Settings only", ("pass", 0), ("pass", 1), ("fail", 17)),
        make_row(SERVERS, "B. With more servers", ("pass", 0), ("pass", 0), ("pass", 1)),
    ),
    checks=(StressTest("all_slow", "All slow"),),
    check_rows=(make_row(OWN, "Your setup", ("fail", 50)), make_row(SETTINGS, "A. Settings only", ("fail", 40))),
    fixes=(FIX_A, FIX_B),
    best=SETTINGS,
    rejected=(Rejected("rejected-0", "errors", "Two retries cause a retry storm."),),
    slo=stress_results.FINISHED.slo,
    locks=(Choice("strategy", "Strategy", False), Choice("timeouts", "Timeouts", False), Choice("retries.budget", "retries.budget", True)),
    permissions=(Choice("unsafe_retries", "Retry unsafe requests", False),),
    report=Report("experiment", Severity.OK, "One change passes 2 of 3 tests", assumptions=("A default SLO",), warnings=("Few requests.",)),
    passed=False,
    is_solved=True,
    product="NGINX",
    progress=1.0,
)
STARTED = replace(FINISHED, headline="Best so far", report=None, fixes=(FIX_A,), rows=FINISHED.rows[:2], rejected=(), progress=0.4)


def describe(result: FixResult, state: str = "done", **fields: object) -> dict[str, object]:
    """A search as the API returns it."""
    entry = {"id": "1", "url": "/experiments/1/", "state": state, "mine": True, "visibility": "private", "counterpart": None}
    return entry | {"fix": result.document(str), "document": pages.document()} | fields


def open_page(page: Page, site: Site, search: dict[str, object], may_create: bool = True) -> None:
    """Open the page of `search`. Any other experiment is an empty page."""
    data = {"search": search, "suite": SUITE, "who": {"may_create": may_create}, "system": {"key": "load_balancer"}}
    site.answer("/experiments/", lambda _: Answer(pages.GONE))
    site.answer("/experiments/1/", lambda _: Answer(pages.html("fix", data, STYLES)))
    site.answer("/api/systems/load_balancer/", lambda _: told(pages.system()))
    StudyFeed(page, site, search)
    page.goto(f"{site}/experiments/1/")
    page.wait_for_selector(".stress-verdict")


def record_posts(site: Site, route: str) -> list[dict[str, object]]:
    """Accept requests to `route`, and return the list to which their bodies are added."""
    bodies: list[dict[str, object]] = []
    site.answer(f"{route}$", lambda asked: bodies.append(asked.json()) or told({"url": "/experiments/2/"}, 201))
    return bodies
