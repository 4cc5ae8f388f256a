"""The home page: a demo plays, a click injects a fault, and a real run continues from that point."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import run_id, wait_until_done

pytestmark = pytest.mark.proof


@pytest.mark.usefixtures("autoplay")
def test_crashing_a_server_on_home_page_opens_a_branch(page):
    page.goto("/")
    page.get_by_role("region", name="Round robin").get_by_role("button", name="Crash server-4").click()
    page.wait_for_url(re.compile("/compare/[0-9a-f-]{36}/"))
    expect(page.get_by_role("button", name="Pause", exact=True)).to_be_visible()  # playback continues automatically
    expect(page.get_by_role("slider", name="Time")).to_be_visible()
    branch = wait_until_done(page, f"/api/comparisons/{run_id(page)}/")
    journals = [[(action["kind"], action["target"]) for action in lane["journal"]] for lane in branch["runs"]]
    assert journals == [[("crash", "server-4")], [("crash", "server-4")]] and branch["parent"]


def test_folded_scenarios_are_reached_by_search_filters_and_all(page):
    page.goto("/")
    raft, bridge = page.locator("#system-raft li:visible"), page.get_by_label("Run: Raft: partial partition with a bridge node")
    expect(page.locator(".player")).to_be_visible()
    expect(raft).to_have_count(3)
    assert page.evaluate("document.documentElement.scrollHeight") < 4000
    page.get_by_role("searchbox").fill("bridge")
    expect(bridge).to_be_visible()
    page.get_by_role("searchbox").fill("")
    expect(raft).to_have_count(3)
    for control, count in ((page.locator("[data-system=raft]"), 13), (page.get_by_label("planted bug", exact=True), 3)):
        control.click()
        expect(raft).to_have_count(count)
        expect(page.get_by_label("Run: Raft: find the split-brain bug")).to_be_visible()
        control.click()
        expect(bridge).to_be_hidden()
    page.get_by_label("All 13: Raft").press("Enter")
    expect(raft).to_have_count(13)
    bridge.click()
    page.wait_for_url(re.compile("/runs/[0-9a-f-]{36}/"))
    page.go_back()
    expect(raft).to_have_count(13)


def test_all_works_without_javascript(browser, stack):
    with browser.new_context(base_url=stack.url, java_script_enabled=False) as context:
        page = context.new_page()
        page.goto("/#system-raft")
        page.locator("#system-raft").get_by_text("All 13").click()
        page.get_by_role("button", name="Raft: partial partition with a bridge node").click()
        page.wait_for_url(re.compile("/runs/[0-9a-f-]{36}/"))


def test_a_question_runs_its_scenario(page):
    page.goto("/")
    expect(page.locator(".player")).to_be_visible()
    page.get_by_role("article").filter(has_text="Two leaders at once").click()
    page.wait_for_url(re.compile("/runs/[0-9a-f-]{36}/"))
    expect(page.get_by_role("heading", level=1)).to_have_text("Raft: leader in a minority partition")


@pytest.mark.parametrize("size", [{"width": 1440, "height": 900}, {"width": 390, "height": 844}])
def test_tools_menu_works_with_mouse_and_keyboard(page, size):
    page.set_viewport_size(size)
    page.goto("/runs/")
    menu = page.get_by_role("navigation", name="Main").locator("summary")
    expect(page.get_by_role("navigation", name="Main").get_by_role("link")).to_have_text(
        ["Explore", "Test a config", "Learn", "Draw", "My work"]
    )
    menu.press("Enter")
    page.keyboard.press("Tab")
    expect(page.get_by_role("link", name="Challenges")).to_be_focused()
    page.keyboard.press("Escape")
    expect(menu).to_be_focused()
    expect(page.get_by_role("link", name="Hunts")).to_be_hidden()
    menu.click()
    page.get_by_role("link", name="Check a history").click()
    expect(page).to_have_url(re.compile("/judge/"))


def test_run_button_is_near_top_on_mobile(page):
    page.set_viewport_size({"width": 390, "height": 844})
    page.goto("/scenarios/raft-isolated-leader/")
    button = page.get_by_role("button", name="Run", exact=True).first
    assert button.bounding_box()["y"] < 300
    page.get_by_label("Seed", exact=True).fill("7")
    button.click()
    page.wait_for_url(re.compile("/runs/[0-9a-f-]{36}/"))
    assert page.request.get(f"/api/runs/{run_id(page)}/").json()["seed"] == 7
