"""The page of a search for a fix in made-up states, and the ways to it. See also tests/browser/test_fix_page.py."""

from dataclasses import replace

import pytest
from playwright.sync_api import Locator, Page, expect

from simulator.studies.fix.request import read_request
from tests.front import stress_results
from tests.front.fix_results import API, FINISHED, FIX_A, STARTED, describe, make_row, open_page, record_posts
from tests.front.site import Site, told

pytestmark = pytest.mark.slow

NEXT_PAGE = "**/experiments/2/"


def find_button(page: Page, name: str) -> Locator:
    return page.get_by_role("button", name=name, exact=True)


def test_a_row_or_a_cell_selects_its_fix_and_the_address_restores_it(page: Page, site: Site) -> None:
    open_page(page, site, describe(FINISHED))
    heading = page.locator("#fix-changes")
    expect(heading).to_have_text("Fix A: what to change")
    expect(page.locator(".fix-diff > *")).to_have_text(["upstream <shop> {", "random;", "least_conn;", "…"])
    expect(page.locator(".fix-changes").get_by_role("list", name="Warnings")).to_have_text("Errors gets worse.")
    find_button(page, "B. With more servers").press("Enter")
    expect(heading).to_have_text("Fix B: what to change")
    page.reload()
    expect(heading).to_have_text("Fix B: what to change")
    page.locator('[data-cell="own/slow"]').click()
    expect(page.locator(".fix-cell")).to_contain_text("Your setup · Slow")
    expect(heading).to_have_text("Fix B: what to change")
    page.locator('[data-cell="servers/none"]').press("ArrowUp")
    expect(page.locator('[data-cell="settings/none"]')).to_be_focused()
    expect(heading).to_have_text("Fix A: what to change")


@pytest.mark.soak_except("clicks0-wanted0", "clicks3-wanted3")
@pytest.mark.parametrize(
    ("clicks", "wanted"),
    [
        (["text=Watch before and after"], {"row": "settings", "test": "slow"}),
        (["text=Show me"], {"row": "rejected-0", "test": "errors"}),
        (['[data-cell="own/errors"]', ".fix-cell button"], {"row": "own", "test": "errors"}),
        (["#fix-checks", '[data-cell="settings/all_slow"]', ".fix-cell button"], {"row": "settings", "test": "all_slow"}),
    ],
)
def test_each_claim_opens_its_run(page: Page, site: Site, clicks: list[str], wanted: dict[str, str]) -> None:
    bodies = record_posts(site, f"{API}1/watch/")
    open_page(page, site, describe(FINISHED))
    for selector in clicks:
        page.locator(selector).click()
    page.wait_for_url(NEXT_PAGE)
    assert bodies == [wanted]


def test_locks_and_permissions_start_a_search_with_the_rest_of_the_request(page: Page, site: Site) -> None:
    bodies = record_posts(site, API)
    open_page(page, site, describe(FINISHED))
    find_button(page, "Lock “Strategy” and search again").click()
    page.wait_for_url(NEXT_PAGE)
    page.go_back()
    find_button(page, "Configure").click()
    for title in ("retries.budget", "Timeouts", "Retry unsafe requests"):
        page.get_by_role("checkbox", name=title).click()
    find_button(page, "Search again").click()
    page.wait_for_url(NEXT_PAGE)
    assert [body.pop("fix") for body in bodies] == ["1", "1"]
    requests = [(request.load, request.locks, request.allow) for request in map(read_request, bodies)]
    assert requests == [(2, ["retries.budget", "strategy"], []), (2, ["timeouts"], ["unsafe_retries"])]


def test_a_stopped_search_keeps_its_best_fix_but_has_no_patch(page: Page, site: Site) -> None:
    states = [describe(STARTED, "running")]
    site.answer(f"{API}1/", lambda _: told(states[-1]))
    site.answer("/api/experiments/1/cancel/", lambda _: states.append(describe(STARTED, "cancelled")) or told({}))
    open_page(page, site, states[0])
    expect(page.get_by_role("progressbar")).to_have_attribute("value", "0.4")
    find_button(page, "Stop").click()
    expect(page.locator(".stress-verdict h2")).to_have_text("The search was stopped")
    expect(page.locator(".fix-changes")).to_contain_text("not confirmed")
    expect(page.locator(".fix-buttons > *")).to_have_text(["Watch before and after", "Download scenario", "Use as my setup"])


def test_without_a_fix_nothing_is_proposed(page: Page, site: Site) -> None:
    open_page(page, site, describe(replace(FINISHED, fixes=(), best="", rejected=(), rows=FINISHED.rows[:1], is_solved=False)))
    expect(page.locator(".fix-changes")).to_have_count(0)
    expect(page.locator(".fix-consequences li")).to_have_text(["A default SLO.", "Few requests."])
    find_button(page, "Allow more changes…").click()
    expect(page.get_by_role("group", name="Permissions")).to_be_visible()


def test_an_alternative_is_shown_only_when_chosen_and_is_marked_as_harmful(page: Page, site: Site) -> None:
    alternative = replace(FIX_A, key="alternative", title="Alternative", warnings=("Streams fail.",))
    rows = (*FINISHED.rows, make_row("alternative", "Alternative", ("pass", 0), ("pass", 0), ("pass", 0)))
    open_page(page, site, describe(replace(FINISHED, alternative=alternative, rows=rows, withheld=("A check needs a path.",))))
    expect(page.locator(".fix-consequences")).to_contain_text("A check needs a path.")
    expect(page.locator("#fix-changes")).to_have_text("Fix A: what to change")
    expect(page.locator(".fix-changes .tag.failed")).to_have_count(0)
    find_button(page, "Alternative").click()
    expect(page.locator(".fix-changes .tag.failed")).to_have_count(1)
    expect(page.locator(".fix-changes").get_by_role("list", name="Warnings")).to_have_text("Streams fail.")


def test_a_failed_search_shows_its_error_before_it_has_a_table(page: Page, site: Site) -> None:
    open_page(page, site, describe(replace(STARTED, tests=(), rows=(), fixes=(), best="", slo=None), "failed", error="Out of memory."))
    expect(page.locator(".stress-verdict.is-failure")).to_contain_text("Out of memory.")
    expect(page.locator(".stress-card")).to_have_count(1)


def test_a_viewer_who_cannot_create_gets_nothing_that_would_be_refused(page: Page, site: Site) -> None:
    open_page(page, site, describe(FINISHED, mine=False), may_create=False)
    expect(page.locator(".fix-buttons > *")).to_have_text(["Download scenario"])
    expect(page.locator(".stress-tabs, .fix-lock, .fix-show")).to_have_count(0)
    stress_results.open_page(page, site, stress_results.describe(replace(stress_results.FINISHED, passed=False)), may_create=False)
    expect(page.locator(".stress-tabs").or_(find_button(page, "Find a fix"))).to_have_count(0)


@pytest.mark.parametrize(("name", "existing"), [("Find a fix", None), ("Fixes", "/experiments/2/")])
def test_a_stress_test_starts_a_search_unless_there_is_one_by_now(page: Page, site: Site, name: str, existing: str | None) -> None:
    test = stress_results.describe(replace(stress_results.FINISHED, passed=False))
    site.answer(f"{stress_results.API}1/", lambda _: told(test | {"counterpart": existing}))
    bodies = record_posts(site, API)
    stress_results.open_page(page, site, test)
    find_button(page, name).click()
    page.wait_for_url(NEXT_PAGE)
    assert bodies == ([] if existing else [{"stress_test": "1"}])


def test_an_adopted_fix_opens_the_stress_test_of_the_saved_scenario(page: Page, site: Site) -> None:
    site.answer(f"{API}1/scenario/", lambda _: told({"key": "fixed", "url": "/scenarios/fixed/"}, 201))
    bodies = record_posts(site, "/api/stress-tests/")
    open_page(page, site, describe(FINISHED))
    find_button(page, "Use as my setup").click()
    page.wait_for_url(NEXT_PAGE)
    assert bodies == [{"scenario": "fixed"}]


def test_an_adopted_fix_of_a_diagram_opens_its_canvas(page: Page, site: Site) -> None:
    site.answer(f"{API}1/scenario/", lambda _: told({"key": "fixed", "url": "/scenarios/fixed/"}, 201))
    runs, stress_tests = record_posts(site, "/api/runs/"), record_posts(site, "/api/stress-tests/")
    open_page(page, site, describe(replace(FINISHED, subject="diagram")))
    find_button(page, "Use as my setup").click()
    page.wait_for_url(NEXT_PAGE)
    assert (runs, stress_tests) == ([{"scenario": "fixed"}], [])
