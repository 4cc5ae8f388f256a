"""Walks the pages with the connection cut: old results are dimmed, a notice appears, and both end when it is back."""

import re
from collections.abc import Iterator

import pytest
from playwright.sync_api import Page, Route, WebSocketRoute, expect

from tests.browser.conftest import wait_until_done
from tests.browser.page_api import post
from tests.conftest import PATIENCE_MS

pytestmark = pytest.mark.proof

OUTDATED = "[data-outdated]"
NOTICE = ".connection-notice"
LOG = "time,first,second\n" + "".join(f"{1_700_000_000 + row},0.01,0.02\n" for row in range(50))
STUDIES = {
    "experiments": {"scenario": "calm", "seeds": 2, "duration_s": 10, "axes": [{"path": "arrivals.rate_per_s", "values": [20, 30]}]},
    "hunts": {"scenario": "paxos-duel", "seeds": 2},
    "stress-tests": {"scenario": "calm", "tests": ["none"], "seeds": 2, "strategies": ["random"]},
}


class Network:
    """Lets a test cut a page's connection. Scripts and styles still load, as they would from the cache."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.is_cut = False
        self.held: list[Route] | None = None
        page.route(re.compile(r"^(?!.*\.(js|css)$)"), self._handle)
        page.route_web_socket("**/ws/", self._connect)

    def restore(self) -> None:
        """Expect the notice, bring the connection back, and expect the page to catch up by itself."""
        expect(self.page.locator(NOTICE)).to_be_visible()
        self.is_cut = False
        expect(self.page.locator(f"{NOTICE}, {OUTDATED}")).to_have_count(0)

    def _handle(self, route: Route) -> None:
        is_call = route.request.resource_type in ("fetch", "xhr")
        if is_call and self.held is not None:
            self.held.append(route)
        elif is_call and self.is_cut:
            route.abort()
        else:
            route.continue_()

    def _connect(self, socket: WebSocketRoute) -> None:
        socket.on_message(lambda _message: socket.close())  # with no socket at all, only REST can end the outage


@pytest.fixture
def network(page: Page) -> Iterator[Network]:
    """The network of a new tab, whose console may report failed requests but no exception."""
    tab = page.context.new_page()
    tab.set_default_timeout(PATIENCE_MS)
    tab.emulate_media(reduced_motion="reduce")
    errors = []
    tab.on("pageerror", lambda error: errors.append(error.message))
    yield Network(tab)
    tab.unroute_all(behavior="ignoreErrors")
    assert not errors


def test_the_home_page_the_stage_my_work_and_the_form_catch_up(network: Network) -> None:
    page = network.page
    network.is_cut = True
    run = post(page, "/api/runs/", {"scenario": "calm"})
    network.restore()
    expect(page.locator(".player")).to_be_visible()

    wait_until_done(page, f"/api/runs/{run['id']}/")
    network.is_cut = True
    page.goto(run["url"])
    network.restore()

    page.goto("/runs/", wait_until="networkidle")
    network.is_cut = True
    page.get_by_role("searchbox").fill("no such title")
    expect(page.locator(f"{OUTDATED} article")).to_have_count(1)
    network.restore()
    expect(page.locator("[data-part=rows] article")).to_have_count(0)

    page.goto("/scenarios/calm/", wait_until="networkidle")
    network.is_cut = True
    page.locator("input[id*=rate_per_s]").first.fill("33")
    network.restore()


@pytest.mark.parametrize("kind", STUDIES)
def test_a_running_study_reports_the_outage_and_then_its_end(network: Network, kind: str) -> None:
    page = network.page
    study = post(page, f"/api/{kind}/", STUDIES[kind], home="/judge/")
    wait_until_done(page, f"/api/{kind}/{study['id']}/")
    finished = page.request.get(study["url"]).text()
    running = finished.replace('"state": "done"', '"state": "running"').replace('data-phase=""', 'data-phase="search"')
    page.route(f"**{study['url']}", lambda route: route.fulfill(body=running, content_type="text/html"), times=1)
    network.is_cut = True
    page.goto(study["url"])
    unfinished = page.locator(".experiment-answer.running, [data-phase=search], .is-running")
    expect(unfinished).to_have_count(1)
    network.restore()
    expect(unfinished).to_have_count(0)


def test_a_verdict_is_that_of_the_chosen_history_and_settings(network: Network) -> None:
    page = network.page
    page.goto("/judge/")
    network.held = []
    with page.expect_request("**/api/**"):
        page.get_by_role("button", name="Show a transaction example").click()
    network.held = None
    page.get_by_role("button", name="Show an example").click()
    expect(page.get_by_label("Data type")).to_have_value("register")

    network.is_cut = True
    page.get_by_label("Data type").select_option("counter")
    expect(page.get_by_role("alert")).to_be_visible()
    expect(page.locator(f".judged{OUTDATED}")).to_be_visible()
    network.is_cut = False
    page.get_by_label("Data type").select_option("register")
    expect(page.locator(f".judged:not({OUTDATED})")).to_be_visible()


def test_a_preview_is_that_of_the_settings_in_the_form(network: Network) -> None:
    page = network.page
    page.goto("/recordings/")
    page.locator("#file").set_input_files({"name": "log.csv", "mimeType": "text/csv", "buffer": LOG.encode()})
    demand, submit = page.locator("#mapping-demand"), page.get_by_role("button", name="Import", exact=True)
    expect(submit).to_be_enabled()
    network.held = held = []
    with page.expect_request("**/preview/"):
        demand.select_option("first")
    expect(page.locator(OUTDATED)).to_have_count(2)
    demand.select_option("second")
    network.held, network.is_cut = None, True
    held[0].continue_()

    retry = page.get_by_role("button", name="Try again")
    expect(retry).to_be_visible()
    expect(demand).to_have_value("second")
    expect(submit).to_be_disabled()
    expect(page.locator(OUTDATED)).to_have_count(2)
    network.is_cut = False
    retry.click()
    expect(page.locator(OUTDATED)).to_have_count(0)
    expect(page.locator(".first-rows th", has_text="second").locator(".tag")).to_be_visible()
