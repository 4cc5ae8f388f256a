"""Starting and ending errors and unreachability on the stage, and scheduling them in the setup form."""

import pytest
from playwright.sync_api import expect

from simulator.scenarios.document import parse
from tests.front.balancer_form import load_balancer
from tests.front.balancer_requests import document
from tests.front.fake_cluster import FakeCluster
from tests.front.setup_form import STARTED, submitted
from tests.front.test_setup import form, shown  # noqa: F401 (a fixture)

pytestmark = pytest.mark.proof

S = 1_000_000_000
LANES = [("Round robin", {}), ("Least connections", {"strategy": {"name": "least_connections"}})]


@pytest.fixture
def stage(page, site):
    """A paused comparison of three servers, with server-0 selected."""
    page.set_viewport_size({"width": 1440, "height": 900})
    page.emulate_media(reduced_motion="reduce")
    runs = FakeCluster(document(2, 30, 20, [{"count": 3}]), LANES)
    runs.open(page, site, t_ns=S)
    runs.wait_until_loaded(page)
    for _node in ("clients", "balancer-0", "server-0"):
        page.keyboard.press("n")
    expect_state(page, "up")
    return runs


def expect_state(page, state: str) -> None:
    """The selected server is in `state` in both lanes."""
    expect(page.locator(".inspector").get_by_role("row", name=f"state {state} {state}", exact=True)).to_be_visible()


def press(page, name: str) -> None:
    page.locator(".inspector").get_by_role("button", name=name, exact=True).click()


def test_one_click_or_key_starts_or_ends_each_fault(page, stage):
    press(page, "Return errors")
    expect_state(page, "100 % errors, HTTP 500")
    expect(page.locator(".branch-chip")).to_contain_text("100 % errors on server-0 (HTTP 500)")
    expect(page.locator(".story-title").filter(has_text="100 % errors on server-0")).to_be_visible()
    expect(page.locator("[aria-live=polite]").filter(has_text="server-0 100 % errors, HTTP 500")).to_have_count(2)
    for key, state in [("e", "up"), ("x", "unreachable")]:
        page.keyboard.press(key)
        expect_state(page, state)
    press(page, "Make reachable")
    expect_state(page, "up")


def test_the_palette_starts_and_ends_errors_on_all_servers(page, stage):
    for command, state in [("return errors all", "100 % errors, HTTP 500"), ("stop errors all", "up")]:
        page.keyboard.press("Control+k")
        page.get_by_role("dialog").get_by_role("combobox").fill(command)
        page.keyboard.press("Enter")
        expect_state(page, state)
    assert [action["target"] for action in stage.acts(2)] == ["", ""]


def test_the_form_schedules_errors_on_all_servers(shown):  # noqa: F811
    page, asked = form(shown, STARTED, system=load_balancer())
    page.get_by_role("button", name="Add an action").click()
    row = page.locator(".action-row").last
    row.get_by_label("Action type").select_option("errors")
    row.get_by_label("Target").fill("")
    row.get_by_label("When").select_option(label="after the work")
    submitted(page, asked)
    action = parse(asked[-1][2]["document"]).deeds()[-1]
    assert (action.kind, action.target, action.params["when"]) == ("errors", "", "after_work")


def test_the_form_sets_statuses_as_integers_and_the_other_options(shown):  # noqa: F811
    page, asked = form(shown, STARTED, system=load_balancer())
    page.get_by_text("More options").click()
    page.locator("#field-config-retries-retries").fill("1")
    page.locator("#field-config-retries-statuses").get_by_label("503").check()
    page.locator("#field-config-retries-connect_timeout_ms").fill("250")
    page.locator("#field-config-outliers-on").check()
    page.locator("#field-config-outliers-statuses").get_by_label("500").uncheck()
    page.locator("#field-config-health-on").check()
    page.locator("#field-config-health-queued").check()
    page.locator("#field-config-sources-population").fill("100")
    page.locator("#field-config-sessions-max_age_s").fill("30")
    page.locator("#field-config-server_cache-on").check()
    config = submitted(page, asked)
    assert (config.retries.statuses, config.outliers.statuses) == ([503], [501, 502, 503, 504])
    assert (config.retries.connect_timeout_ms, config.sessions.max_age_s) == (250, 30)
    assert config.health.queued and config.server_cache.on


def test_the_thumbnail_marks_faults_that_end_later(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    draw = """async (actions) => {
      const { Sketch } = await import("/static/distviz/systems/load_balancer/thumbnail_traffic.js");
      const { html, render } = await import("/static/distviz/lib/html.js");
      render(html`<${Sketch} card=${{ key: "one", duration_s: 9, config: { servers: [{ count: 3 }] }, actions }} />`, document.body);
      return [...document.querySelectorAll(".sketch-server:has(path)")].map(({ classList }) => classList[1]);
    }"""
    actions = [{"kind": "errors", "target": ""}, *({"kind": kind, "target": "server-1"} for kind in ("unreachable", "reachable"))]
    assert page.evaluate(draw, actions) == ["errors", "unreachable", "errors"]
