"""Accessibility audit of every page with axe: light and dark themes, desktop and mobile."""

import re
from itertools import cycle, product

import pytest
from playwright.sync_api import expect

from tests.browser.accessibility import VIEWS, barriers
from tests.browser.conftest import run_scenario, wait_until_done
from tests.browser.forms import post
from tests.browser.test_judge import STALE, file_of

MAIN_PAGES = ["/", "/scenarios/one-slow-server/", "/experiments/new/?scenario=one-slow-server"]
OTHER_PAGES = [
    "/compare/new/?scenario=one-slow-server",
    "/systems/load_balancer/",
    "/hunts/new/?scenario=raft-bug-to-find",
    "/accounts/login/",
    "/challenges/zone-loss/",
    "/?q=raft",
    "/test/",
    "/runs/",
    "/scenarios/raft-isolated-leader/",
    "/systems/sharded_files/",
    "/hunts/",
    "/experiments/",
    "/experiments/new/?scenario=calm&kind=sizing",
    "/judge/",
    "/recordings/",
    "/accounts/forgotten/",
    "/follow/",
    "/nowhere/",
    "/challenges/",
    "/challenges/new/",
    "/assignments/new/",
    "/classes/",
]
ADMIN_PAGES = [
    "/admin/",
    "/admin/runs/scenario/",
    "/admin/runs/scenario/add/",
    "/admin/runs/scenario/home/",
    "/admin/runs/scenario/import/",
    "/admin/runs/run/",
    "/admin/runs/comparison/",
    "/admin/runs/hunt/",
    "/admin/runs/experiment/",
    "/admin/runs/recording/",
    "/admin/auth/user/",
    "/admin/auth/user/add/",
    "/admin/auth/user/1/change/",
    "/admin/auth/user/1/history/",
    "/admin/auth/user/1/password/",
    "/admin/auth/group/add/",
    "/admin/password_change/",
    "/admin/auth/user/import/",
    "/admin/runs/course/",
    "/admin/runs/courseclass/",
    "/accounts/",
    "/accounts/password/",
]
MAIN_STAGES = ["Round robin with one slow server"]
OTHER_STAGES = [
    "Raft: leader in a minority partition",
    "Paxos: duelling proposers cause a livelock",
    "Multi-Paxos: leader failover",
    "2PC: the blocking problem",
    "CAP theorem: choosing availability (AP)",
    "HDFS: rack failure and re-replication",
]


def pair_with_views(main: list[str], others: list[str]) -> list:
    """Pages share most of their styles, so the main ones take turns at the views. The soak has all other combinations."""
    proofs = set(zip(main, cycle(VIEWS)))
    rows = []
    for subject, view in product(main + others, VIEWS):
        mark = pytest.mark.proof if (subject, view) in proofs else pytest.mark.soak
        width, _height, theme = view
        rows.append(pytest.param(subject, view, id=f"{subject}-{width}-{theme}", marks=mark))
    return rows


@pytest.mark.parametrize(("path", "view"), pair_with_views(MAIN_PAGES, OTHER_PAGES))
def test_page_has_no_accessibility_violations(page, path, view):
    page.goto(path)
    assert list(barriers(page, views=[view])) == []
    page.troubles.clear()  # the expected 404 for /nowhere/


@pytest.mark.proof
def test_the_audit_finds_planted_violations_in_each_view(browser):
    with browser.new_page() as page:
        style = "html { background: white } @media (prefers-color-scheme: dark) { h1 { color: #eee } }"
        page.set_content(f"<html lang=en><title>Test</title><style>{style}</style><main><h1>Title</h1><button></button></main>")
        found = [line.split(": ") for line in barriers(page)]
    assert sorted((view.removeprefix("about:blank "), target) for view, _rule, target in found) == [
        ("1440 dark", "h1"),
        ("1440 light", "button"),
        ("390 dark", "button"),
        ("390 dark", "h1"),
    ]


@pytest.mark.soak
def test_api_docs_have_no_accessibility_violations(page):
    page.goto("/api/docs/")
    assert list(barriers(page, rules={"color-contrast": {"enabled": False}})) == []
    # Checking the contrast of all text takes minutes, and the sections are all alike.
    assert list(barriers(page, {"include": [["header"], ["details[open]:first-of-type"]]})) == []


@pytest.mark.parametrize(("title", "view"), pair_with_views(MAIN_STAGES, OTHER_STAGES))
def test_stage_has_no_accessibility_violations(page, title, view):
    run_scenario(page, title)
    wait_until_done(page, f"/api{re.search('/runs/[^/]+/', page.url).group()}")
    found = []
    for tab in page.get_by_role("tab").all():
        tab.click()
        expect(page.get_by_role("tabpanel")).not_to_be_empty()
        found += barriers(page, views=[view])
    assert found == []


@pytest.mark.soak
def test_comparison_has_no_accessibility_violations(page):
    page.goto("/runs/")
    names = "round_robin", "random", "least_connections", "peak_ewma"
    lanes = [{"title": name, "config": {"strategy": {"name": name}}} for name in names]
    made = post(page, "/api/comparisons/", scenario="one-slow-server", lanes=lanes)
    wait_until_done(page, f"/api/comparisons/{made['id']}/")
    page.goto(f"/compare/{made['id']}/?t=30")
    found = []
    for tab in page.get_by_role("tab").all():
        tab.click()
        expect(page.get_by_role("tabpanel")).not_to_be_empty()
        found += barriers(page)
    assert found == []


@pytest.mark.soak
def test_result_pages_have_no_accessibility_violations(page):
    page.goto("/runs/")
    axes = [
        {"path": "strategy", "values": [{"name": "random"}, {"name": "least_connections"}]},
        {"path": "arrivals.rate_per_s", "values": [60, 110]},
    ]
    sizing = {"servers": "servers.0.count", "low": 2, "high": 8, "percentile": 0.99, "below_ms": 500, "lost": 1}
    made = [
        ("experiments", post(page, "/api/experiments/", scenario="one-slow-server", seeds=3, duration_s=10, axes=axes)),
        ("experiments", post(page, "/api/experiments/", scenario="calm", kind="sizing", seeds=3, duration_s=10, sizing=sizing)),
        ("hunts", post(page, "/api/hunts/", scenario="paxos-duel", seeds=20, config={"faulty": "accepts_below_promise"})),
    ]
    found = []
    for kind, created in made:
        wait_until_done(page, f"/api/{kind}/{created['id']}/")
        page.goto(f"/{kind}/{created['id']}/")
        expect(page.get_by_role("heading", level=1)).to_be_visible()
        found += barriers(page)
    for path in ("/runs/", "/experiments/", "/hunts/"):
        page.goto(path)
        found += barriers(page)
    assert found == []


@pytest.mark.soak
def test_upload_pages_have_no_accessibility_violations(page):
    page.goto("/recordings/")
    log = "time,work_ms\n" + "".join(f"{at / 10},{20 + at % 7}\n" for at in range(600))
    page.locator("#file").set_input_files(file_of(log, "a-minute.csv"))
    expect(page.get_by_role("button", name="Import", exact=True)).to_be_enabled()
    found = list(barriers(page))
    page.get_by_role("button", name="Import", exact=True).click()
    page.wait_for_url(re.compile("/recordings/[0-9a-f]{16}/"))
    found += barriers(page)
    page.goto("/judge/")
    page.locator("input[type=file]").set_input_files(file_of(STALE))
    expect(page.get_by_role("region", name="Verdict for each consistency model")).to_be_visible()
    found += barriers(page)
    assert found == []


@pytest.mark.soak
def test_admin_has_no_accessibility_violations(staff):
    found = []
    for path in ADMIN_PAGES:  # sign in only once: the rate limit is ten sign-ins a minute
        staff.goto(path)
        assert staff.troubles == []
        found += barriers(staff)
        staff.troubles.clear()  # axe copies the calendar's styles, which only scripts may set here
    assert found == []
