"""The head of the stage has a title on one line and labelled buttons; Crash and Restart are one click away from a selected node."""

import pytest
from playwright.sync_api import expect

from tests.front.branch_samples import CHANGE, SLOWER
from tests.front.fake_stage import FakeStage
from tests.front.hands import choose_from
from tests.front.synthetic import S
from tests.front.test_stage import PLAIN, box_of
from tests.stack import wait_until

pytestmark = pytest.mark.proof

TITLE = "Round robin with one slow server, health checks, retries and a title that goes on and on"
SCENARIO = {"watch_for": [], "text": "", "url": "/scenarios/slow/", "compare_url": "/compare/new/?scenario=slow"}
CRASH = {"at_ns": S, "kind": "crash", "target": "server-2", "params": {}}


def show(page, site, size, fake, **data):
    page.set_viewport_size({"width": size[0], "height": size[1]})
    page.emulate_media(reduced_motion="reduce")
    fake.open(page, site, t_ns=S // 2, **data)
    expect(page.locator("caption").first).to_be_attached()


def test_a_long_title_stays_on_one_line_beside_labelled_buttons(page, site):
    fake = FakeStage([("", PLAIN)], title=TITLE, parent="1", branch_at_ns=S, journal=[CRASH])
    show(page, site, (1280, 720), fake, scenario=SCENARIO, system=fake.data()["system"] | {"experiments": True})
    expect(page.locator(".stage-tools > :not([aria-label=Help])")).to_have_text(["Compare", "Stress test", "Configure", "Share", "More"])
    expect(page.locator(".stage-head")).not_to_contain_text("seed")
    expect(page.locator("h1")).to_have_attribute("title", TITLE)
    assert page.locator("h1").bounding_box()["height"] < 30
    assert page.locator(".branch-chip .link-button").evaluate("(action) => action.scrollWidth <= action.clientWidth")
    more = page.get_by_role("button", name="More", exact=True)
    more.click()
    expect(page.get_by_role("menuitem", name="Find a fix")).to_be_focused()
    more.click()
    expect(page.get_by_role("menu")).to_have_count(0)


@pytest.mark.soak_except("size1")
@pytest.mark.parametrize("size", [(1440, 900), (390, 844)])
def test_the_hint_leads_to_a_crash_in_one_click(page, site, size):
    fake = FakeStage([("", PLAIN)])
    show(page, site, size, fake)
    expect(page.locator(".fault-hint:visible")).to_have_text("Inject a fault: click a server, then Crash.")
    expect(page.locator(".verdict-strip")).to_contain_text("Healthy")

    def is_drawn():
        page.mouse.move(0, 0)
        page.mouse.move(*box_of(page, "server-3"))
        return page.locator(".on-thing").count()

    wait_until(is_drawn, what="the picture")
    page.mouse.click(*box_of(page, "server-3"))
    crash = page.locator(".inspector").get_by_role("button", name="Crash server-3")
    expect(crash).to_be_in_viewport(ratio=1)
    crash.click()
    expect(page.locator(".inspector").get_by_role("button", name="Restart server-3")).to_be_focused()
    assert fake.acts() == [{"kind": "crash", "target": "server-3", "params": {}}]
    page.get_by_role("button", name="Overview").click()
    expect(page.locator(".fault-hint")).to_have_count(0)


def test_without_the_inspector_the_status_line_offers_the_crash(page, site):
    show(page, site, (1440, 900), FakeStage([("", PLAIN)]))
    choose_from(page, "More", "Hide the inspector")
    for _ in range(3):
        page.keyboard.press("n")
    expect(page.locator(".verdict-strip").get_by_role("button", name="Crash server-0")).to_be_visible()


def test_the_impact_table_of_a_comparison_is_not_cut_off(page, site):
    wide = SLOWER | {"title": "Throughput of the successful requests", "unit": "requests a second", "before": 12_345, "after": 10_987}
    change = CHANGE | {"measures": [wide]}
    show(page, site, (1280, 720), FakeStage([("A", PLAIN), ("B", PLAIN)], parent="1", branch_at_ns=S, journal=[CRASH], change=change))
    page.locator(".inspector").get_by_role("button", name="server-2").first.click()
    expect(page.locator(".inspector h2")).to_have_text("server-2")
    boxes = page.locator(".inspector-body, .inspector .table-wrap")
    assert boxes.evaluate_all("(boxes) => boxes.map((box) => box.scrollWidth <= box.clientWidth)") == [True] * 3
