"""Several pools, routes and guessed inputs on the pages of a stress test and a search."""

import re
from dataclasses import replace
from pathlib import Path

import pytest
from playwright.sync_api import Locator, Page, expect

from simulator.studies.stress.verdict.model import Input, RouteResult, Value
from tests.front import fix_results, stress_results
from tests.front.fix_results import FIX_A, FIX_B, make_row, record_posts
from tests.front.site import Answer, Site
from tests.front.stress_results import FINISHED, describe, open_page, record_starts
from tests.front.traffic_guesses import GUESSES, RATE, WORKERS

pytestmark = pytest.mark.slow

FAILING, PASSING = (("pass", 0), ("fail", 8), ("fail", 9)), (("pass", 0),) * 3
POOLS = replace(
    FINISHED,
    subject="pools",
    rows=tuple(make_row(f"pool-{number}", f"<b>{'long_' * 20}{number}", *FAILING) for number in range(1, 101)),
    more=None,
    focus=("pool-1", "slow"),
    untested=("No route uses old.",),
)
FIXED_POOLS = replace(
    fix_results.FINISHED,
    subject="pools",
    rows=(
        make_row("pool-1", "shop", *FAILING),
        make_row("pool-1.settings", "shop with new settings", *PASSING),
        make_row("pool-2", "admin", *FAILING),
        make_row("pool-2.settings", "admin with new settings", *FAILING),
        make_row("pool-2.servers", "admin with more servers", ("pass", 0), ("fail", 8), ("pass", 0)),
    ),
    fixes=tuple(replace(fix, config={"pool-1": {}, "pool-2": {}}) for fix in (FIX_A, FIX_B)),
    checks=(),
    check_rows=(),
)


def find_button(page: Page, name: str) -> Locator:
    return page.get_by_role("button", name=name, exact=True)


def test_the_last_of_100_pools_opens_with_a_way_back_and_the_whole_goes_on(page: Page, site: Site) -> None:
    page.set_viewport_size({"width": 390, "height": 844})
    test, bodies = describe(POOLS, "running"), record_starts(site)
    cancelled = record_posts(site, "/api/experiments/1/cancel/")
    open_page(page, site, test)
    expect(page.get_by_role("list", name="Pools that are not tested")).to_have_text("No route uses old.")
    assert page.evaluate("document.documentElement.scrollWidth") == 390
    assert page.locator(".stress-table").bounding_box()["height"] < 844
    expect(page.locator(".stress-table button:not([tabindex='-1'])")).to_have_count(2)
    find_button(page, POOLS.rows[-1].title).click()
    page.wait_for_url("**/experiments/2/#from=1")
    assert (bodies, cancelled) == ([{"load": 2, "stress_test": "1", "upstream": "pool-100"}], [])


@pytest.mark.parametrize(("source", "links"), [("7", 1), ("../accounts", 0)])
def test_the_way_back_leads_only_to_an_experiment(page: Page, site: Site, source: str, links: int) -> None:
    open_page(page, site, describe(FINISHED), f"#from={source}")
    expect(page.get_by_role("link", name="All pools")).to_have_count(links)


def test_the_settings_of_several_pools_have_nothing_that_belongs_to_one(page: Page, site: Site) -> None:
    open_page(page, site, describe(POOLS))
    find_button(page, "Configure").click()
    expect(page.locator("dialog input, dialog select")).to_have_count(2)
    expect(find_button(page, "Edit the scenario…")).to_have_count(0)


def test_a_fix_has_a_row_in_each_pool_and_the_selected_pool_is_watched(page: Page, site: Site) -> None:
    bodies = record_posts(site, f"{fix_results.API}1/watch/")
    fix_results.open_page(page, site, fix_results.describe(FIXED_POOLS))
    expect(page.locator(".is-outlined th")).to_have_text(["shop with new settings", "admin with new settings"])
    find_button(page, "Fix B").click()
    expect(page.locator("#fix-changes")).to_contain_text("Fix B")
    expect(page.locator(".is-outlined th")).to_have_text(["shop with new settings", "admin with more servers"])
    find_button(page, "admin with more servers").click()
    find_button(page, "Watch admin before and after").click()
    page.wait_for_url("**/experiments/2/")
    assert bodies == [{"row": "pool-2.servers", "test": "errors"}]


def test_a_patch_is_asked_for_with_a_folder_but_without_its_keys_and_logs(page: Page, site: Site, tmp_path: Path) -> None:
    for name in ("nginx.conf", "site.key", "access.log", ".env"):
        (tmp_path / name).write_text(f"content of {name}")
    bodies: list[bytes] = []
    site.answer(f"{fix_results.API}1/patch/", lambda asked: bodies.append(asked.body) or Answer("--- a/nginx.conf"))
    fix_results.open_page(page, site, fix_results.describe(FIXED_POOLS))
    find_button(page, "Download patch").click()
    page.get_by_label("Choose a folder").set_input_files(tmp_path)
    expect(page.locator(".fix-file strong")).to_have_text(tmp_path.name)
    with page.expect_download():
        find_button(page, "Download").click()
    assert (bodies[0].count(b"content of"), b"content of nginx.conf" in bodies[0]) == (1, True)


@pytest.mark.soak_except("2")
@pytest.mark.parametrize("omitted", [0, 2])
def test_the_dialog_warns_of_a_patch_that_leaves_out_pools(page: Page, site: Site, omitted: int) -> None:
    site.answer(f"{fix_results.API}1/patch/", lambda _: Answer("--- a/nginx.conf", headers=(("Distviz-Omitted-Pools", str(omitted)),)))
    fix_results.open_page(page, site, fix_results.describe(FIXED_POOLS))
    find_button(page, "Download patch").click()
    page.get_by_label("Choose files").set_input_files({"name": "nginx.conf", "mimeType": "text/plain", "buffer": b"events {}"})
    find_button(page, "Download").click()
    expect(page.locator(".fix-command")).to_be_visible()
    expect(page.locator(".fix-omissions")).to_have_text([re.compile(str(omitted))] if omitted else [])


def test_both_pages_show_the_routes_of_the_selected_cell(page: Page, site: Site) -> None:
    routes = (
        RouteResult(0, "GET", "GET /", 400, 900, "pass", {"bad": Value(0, "0 %")}),
        RouteResult(1, "POST", "POST /<i>/", 2000, 90, "fail", {"bad": Value(0.3, "30 %")}),
    )
    row = make_row("own", "Own", *FAILING)
    rows = (replace(row, cells=(row.cells[0], replace(row.cells[1], routes=routes), row.cells[2])),)
    for module in (stress_results, fix_results):
        module.open_page(page, site, module.describe(replace(module.FINISHED, rows=rows)))
        table = page.get_by_role("region", name="By route and method")
        page.locator('[data-cell="own/slow"]').click()
        expect(table.get_by_role("rowheader")).to_have_text(["GET /", "POST /<i>/"])
        expect(table.locator(".is-route-fail td")).to_contain_text(["30 %", "2 s"])
        page.locator('[data-cell="own/none"]').click()
        expect(table).to_have_count(0)


@pytest.mark.soak_except("stress")
@pytest.mark.parametrize("module", [stress_results, fix_results], ids=["stress", "fix"])
def test_entering_a_guess_starts_again_with_only_that_number(page: Page, site: Site, module) -> None:
    bodies = record_posts(site, module.API)
    module.open_page(page, site, module.describe(replace(module.FINISHED, **GUESSES)))
    expect(page.locator(".stress-verdict")).not_to_contain_text("--workers")
    expect(page.locator(".stress-traffic .field:has(.tag)")).to_have_count(1)
    expect(page.get_by_label("Requests per second")).to_have_value("30")
    page.locator(".stress-traffic button").click()
    expect(page.locator(".is-missing input")).to_be_focused()
    for text in ("0", "4"):
        page.get_by_label("Workers per server").fill(text)
        page.evaluate("new Promise(requestAnimationFrame)")
        page.keyboard.press("Enter")
    page.wait_for_url("**/experiments/2/")
    assert [body["traffic"] for body in bodies] == [{"workers": 4}]


@pytest.mark.soak_except("one pool without requests")
@pytest.mark.parametrize("examples", [(), (RATE,)], ids=["all logged", "one pool without requests"])
def test_workers_that_a_log_does_not_show_lead_to_its_import(page: Page, site: Site, examples: tuple[Input, ...]) -> None:
    open_page(page, site, describe(replace(FINISHED, **GUESSES | {"inputs": (WORKERS, *examples)})))
    expect(page.locator(".stress-traffic a")).to_have_attribute("href", "/recordings/")
    expect(page.locator(".stress-traffic input")).to_have_count(len(examples))
