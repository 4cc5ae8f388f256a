"""Two tabs do not overwrite each other, and forms keep what was typed."""

import re
from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, BrowserContext, Locator, Page, WebError, expect

from tests.browser.conftest import run_id, wait_until_done
from tests.browser.page_api import posted
from tests.conftest import PATIENCE_MS
from tests.stack import Stack
from tests.web.work_samples import LANES

pytestmark = pytest.mark.proof

DOCUMENT = {"format": "distviz-scenario/1", "system": "load_balancer", "title": "Pool", "duration_s": 2, "config": {}}
POOL = {"servers": 2, "rate_per_s": 5, "service_ms": 50}


@pytest.fixture(scope="module")
def window(browser: Browser, stack: Stack) -> Iterator[BrowserContext]:
    """The tests share it, since a new browser context loads and compiles every module again."""
    with browser.new_context(base_url=stack.url, viewport={"width": 1440, "height": 900}, reduced_motion="reduce") as context:
        context.set_default_timeout(PATIENCE_MS)
        yield context


@pytest.fixture
def tab(window: BrowserContext) -> Iterator[Page]:
    """A new visitor's page that can open others. The browser logs a 409 to the console, so only exceptions fail the test."""
    errors: list[object] = []

    def note(error: WebError) -> None:
        errors.append(error.error)

    window.on("weberror", note)
    window.clear_cookies()
    page = window.new_page()
    page.goto("/accounts/login/")
    page.evaluate("localStorage.clear()")
    yield page
    for opened in window.pages:
        opened.close()
    window.remove_listener("weberror", note)
    assert errors == []


def find_button(place: Page | Locator, name: str) -> Locator:
    return place.get_by_role("button", name=name, exact=True)


def test_a_stale_scenario_form_keeps_its_input_and_asks(tab: Page) -> None:
    scenario = posted(tab, "/api/scenarios/", {"document": DOCUMENT})
    other = tab.context.new_page()
    for page, seed in ((tab, "2"), (other, "3")):
        page.goto(scenario["url"])
        page.locator("#field-seed").fill(seed)

    def stored() -> int:
        return tab.request.get(f"/api{scenario['url']}").json()["seed"]

    for seed in ("4", "5"):  # its own save is no conflict
        other.locator("#field-seed").fill(seed)
        find_button(other, "Save").click()
        expect(find_button(other, "Save")).to_be_disabled()
    for _attempt in range(2):
        find_button(tab, "Save").click()  # Playwright declines a dialog
        expect(tab.get_by_role("alert")).to_be_visible()
        tab.reload()
        expect(tab.locator("#field-seed")).to_have_value("2")
    assert stored() == 5
    tab.once("dialog", lambda dialog: dialog.accept())
    find_button(tab, "Save").click()
    expect(find_button(tab, "Save")).to_be_disabled()
    assert stored() == 2


def test_a_comparison_is_saved_with_its_lanes(tab: Page) -> None:
    comparison = posted(tab, "/api/comparisons/", {"document": DOCUMENT, "lanes": LANES})
    tab.goto(f"/new/load_balancer/?comparison={comparison['id']}")
    find_button(tab, "Save as scenario…").click()
    find_button(tab.get_by_role("dialog"), "Save").click()
    tab.wait_for_url(re.compile("/scenarios/"))
    expect(tab.locator(".carried-lanes b")).to_have_text([lane["title"] for lane in LANES])
    expect(find_button(tab, "Save")).to_be_disabled()
    find_button(tab.locator("#form"), "Run").click()
    tab.wait_for_url(re.compile("/compare/[0-9a-f-]{36}/"))
    runs = tab.request.get(f"/api/comparisons/{run_id(tab)}/").json()["runs"]
    assert [run["config"] for run in runs] == [run["config"] for run in comparison["runs"]]


@pytest.mark.soak_except("5")
@pytest.mark.parametrize("seed", ["1", "5"])
def test_a_form_that_is_filled_in_from_a_run_asks_before_it_replaces_a_newer_version(tab: Page, seed: str) -> None:
    scenario = posted(tab, "/api/scenarios/", {"document": DOCUMENT})
    api = f"/api{scenario['url']}"

    def run() -> None:
        find_button(tab.locator("#form"), "Run").click()
        tab.wait_for_url(re.compile("/runs/"))

    def configure() -> None:
        tab.get_by_role("link", name="Configure").click()
        expect(tab.locator("#field-duration_s")).to_have_value("2")

    tab.goto(scenario["url"])
    tab.locator("#field-seed").fill(seed)
    run()
    other = tab.context.new_page()
    other.goto(scenario["url"])
    other.locator("#field-duration_s").fill("3")
    find_button(other, "Save").click()
    expect(find_button(other, "Save")).to_be_disabled()
    tab.reload()
    configure()
    find_button(tab, "Save").click()  # Playwright declines a dialog
    expect(tab.get_by_role("alert")).to_be_visible()
    assert tab.request.get(api).json()["duration_s"] == 3

    tab = other  # it has seen the stored version, so there is no question
    tab.locator("#field-seed").fill("6")
    tab.locator("#field-duration_s").fill("2")
    run()
    configure()
    find_button(tab, "Save").click()
    expect(find_button(tab, "Save")).to_be_disabled()
    assert tab.request.get(api).json()["seed"] == 6


def test_edited_lanes_survive_back_and_can_be_saved(tab: Page) -> None:
    lanes = [{"title": name, "config": {"strategy": {"name": name}}} for name in ("random", "peak_ewma", "round_robin")]
    scenario = posted(tab, "/api/scenarios/", {"document": DOCUMENT | {"compare": lanes, "compare_by_default": True}})
    titles = tab.locator(".carried-lanes b")
    tab.goto(scenario["url"])
    tab.locator("#field-seed").fill("8")
    find_button(tab, "Edit the lanes…").click()
    find_button(tab, "Remove lane 3").click()
    tab.get_by_label("Title of lane 1").fill("First")
    tab.locator("#field-duration_s").fill("3")
    tab.go_back()
    expect(titles).to_have_text(["First", "peak_ewma"])
    find_button(tab, "Edit the lanes…").click()
    tab.get_by_label("Title of lane 2").fill("Second")
    find_button(tab, "Save to the scenario").click()
    expect(titles).to_have_text(["First", "Second"])
    expect(find_button(tab, "Save")).to_be_disabled()
    stored = tab.request.get(f"/api{scenario['url']}").json()
    assert (stored["seed"], stored["duration_s"]) == (8, 3)


def test_stale_lanes_do_not_replace_a_newer_version(tab: Page) -> None:
    scenario = posted(tab, "/api/scenarios/", {"document": DOCUMENT | {"compare": LANES, "compare_by_default": True}})
    other = tab.context.new_page()
    for page in (tab, other):
        page.goto(scenario["url"])
    other.locator("#field-seed").fill("4")
    find_button(other, "Save").click()
    expect(find_button(other, "Save")).to_be_disabled()
    find_button(tab, "Edit the lanes…").click()
    tab.get_by_label("Title of lane 1").fill("First")
    find_button(tab, "Save to the scenario").click()
    expect(tab.get_by_role("alert")).to_be_visible()
    tab.go_back()
    find_button(tab, "Save").click()
    expect(tab.get_by_role("alert")).to_be_visible()
    assert tab.request.get(f"/api{scenario['url']}").json()["seed"] == 4


def test_a_stale_workbench_does_not_revert_a_title(tab: Page) -> None:
    parts = [{"kind": "clients", "name": "users"}, {"kind": "service", "name": "api"}]
    run = posted(tab, "/api/runs/", {"document": DOCUMENT | {"system": "architecture", "config": {"parts": parts}}})
    other = tab.context.new_page()

    def rename(page: Page, title: str) -> int:
        find_button(page, "Rename the diagram").click()
        page.locator(".workbench-title").fill(title)
        with page.expect_response(lambda response: title in (response.request.post_data or "")) as sent:
            page.keyboard.press("Enter")
        return sent.value.status

    for page in (tab, other):
        page.goto(run["url"])
        expect(page.locator("h1")).to_have_text("Pool")
    assert (rename(other, "First"), rename(tab, "Second")) == (200, 409)
    expect(tab.locator("h1")).to_contain_text("Second")
    tab.reload()
    expect(tab.locator("h1")).to_have_text("First")
    assert rename(tab, "Third") == rename(tab, "Fourth") == 200


def test_the_forms_of_a_stress_test_keep_what_was_typed(tab: Page) -> None:
    slo = {"percentile": 0.99, "below_ms": 900, "failure_share": 0.01}
    body = {"pool": POOL, "tests": ["none", "slow"], "seeds": 2, "fault_s": 10, "objective": slo}
    tab.goto(posted(tab, "/api/stress-tests/", body)["url"])
    dialog = tab.get_by_role("dialog")

    def wait() -> dict:
        request = wait_until_done(tab, f"/api/stress-tests/{tab.url.split('/')[4]}/")["stress"]["request"]
        expect(tab.locator(".stress-chart svg")).to_be_visible()
        return request

    def start() -> dict:
        with tab.expect_navigation():
            find_button(dialog, "Run the stress test").click()
        return wait()

    wait()
    tab.locator(".stress-slo").click()
    tab.route("**/api/stress-tests/", lambda route: route.abort(), times=1)
    dialog.locator('[id$="below_ms"]').fill("x")
    find_button(dialog, "Use the original SLO").click()
    expect(dialog.get_by_role("alert")).to_be_visible()
    dialog.locator('[id$="below_ms"]').fill("777")
    assert start()["objective"]["below_ms"] == 777

    find_button(tab, "Edit faults").click()
    dialog.get_by_role("group", name="Slow").get_by_role("textbox", name="Slowdown factor").fill("7")
    find_button(dialog, "Add a custom test").click()
    dialog.get_by_role("textbox", name="Title").fill("Mine")
    for name in ("Slow", "Mine"):
        dialog.get_by_role("checkbox", name=name, exact=True).uncheck()
    assert [test["key"] for test in start()["tests"]] == ["none"]
    find_button(tab, "Edit faults").click()
    for name in ("Slow", "Mine"):
        dialog.get_by_role("checkbox", name=name, exact=True).check()
    _none, slow, custom = start()["tests"]
    assert ([*slow["params"].values()], custom["title"], len(custom["actions"])) == ([7], "Mine", 1)

    find_button(tab, "Configure").click()
    dialog.get_by_role("textbox", name="Load factor").fill("1.5")
    find_button(dialog, "Edit the scenario…").click()
    expect(dialog.get_by_label("Title", exact=True)).to_be_visible()
    assert start()["load"] == 1.5
