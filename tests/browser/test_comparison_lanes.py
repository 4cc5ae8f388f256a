"""Add, switch and remove the strategies of a load balancer comparison in the running product."""

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import run_id, wait_until_done

pytestmark = pytest.mark.proof

POST = """async ([path, body]) => {
  const { ask } = await import(new URL("lib/rest.js", document.querySelector("script[src*=main]").src));
  return ask("POST", `/api/comparisons/${path}`, body);
}"""
DOCUMENT = {
    "format": "distviz-scenario/1",
    "system": "load_balancer",
    "title": "Test",
    "duration_s": 6,
    "seed": 5,
    "config": {"arrivals": {"law": "poisson", "rate_per_s": 30}, "servers": [{"count": 4}], "strategy": {"name": "round_robin"}},
}
RANDOM = {"title": "Random", "config": {"strategy": {"name": "random"}}}


def open_comparison(page: Page, second: dict) -> dict:
    """Open round robin beside the lane `second` at 4.5 s, with a server crashed at 2 s."""
    page.goto("/runs/")
    made = page.evaluate(POST, ["", {"document": DOCUMENT, "lanes": [{"title": "Round robin"}, second]}])
    wait_until_done(page, f"/api/comparisons/{made['id']}/")
    made = page.evaluate(POST, [f"{made['id']}/branch/", {"at_ns": 2 * 10**9, "action": {"kind": "crash", "target": "server-1"}}])
    page.goto(f"{made['url']}?t=4.5")
    return wait_until_done(page, f"/api/comparisons/{made['id']}/")


def expect_lanes(page: Page, *titles: str) -> list[dict]:
    """The finished runs on the stage, which must have `titles` and be at 4.5 s."""
    expect(page.locator(".lane-head h2")).to_have_text(list(titles))
    expect(page.locator(".transport-now")).to_contain_text("4.50")
    return wait_until_done(page, f"/api/comparisons/{run_id(page)}/")["runs"]


def choose(page: Page, button: str, *entries: str) -> None:
    page.locator(".stage-tools, .lane-head").get_by_role("button", name=button, exact=True).click()
    for entry in entries:
        page.get_by_role("menuitem").filter(has=page.get_by_text(entry, exact=True)).click()


def test_a_lane_is_switched_by_keyboard_and_keeps_its_other_options(page):
    open_comparison(page, {"title": "Six servers, random", "config": RANDOM["config"] | {"servers": [{"count": 6}]}})
    title = page.locator(".lane-head").get_by_role("button", name="Six servers, random")
    entries = page.get_by_role("menuitem")
    title.press("Enter")
    expect(entries.first).to_be_focused()
    expect(page.get_by_role("menuitem", name="Remove this lane")).to_have_count(0)
    page.keyboard.press("Escape")
    expect(title).to_be_focused()
    page.keyboard.press("Enter")
    expect(entries.first).to_be_focused()
    page.keyboard.press("ArrowDown")
    expect(entries.nth(1)).to_be_focused()
    entries.filter(has=page.get_by_text("Round robin", exact=True)).press("Enter")
    config = expect_lanes(page, "Round robin", "Six servers, Round robin")[1]["config"]
    assert (config["strategy"]["name"], config["servers"][0]["count"]) == ("round_robin", 6)


def test_a_lane_is_added_with_the_same_faults_and_its_removal_is_undone(page):
    before = open_comparison(page, RANDOM)["runs"]
    choose(page, "Add a strategy", "All strategies…", "Peak EWMA")
    runs = expect_lanes(page, "Round robin", "Random", "Peak EWMA")
    assert [run["digest"] for run in runs[:2]] == [run["digest"] for run in before]
    assert (runs[2]["config"]["strategy"]["name"], runs[2]["seed"], runs[2]["journal"]) == ("peak_ewma", 5, before[0]["journal"])
    choose(page, "Random", "Remove this lane")
    expect_lanes(page, "Round robin", "Peak EWMA")
    page.get_by_role("button", name="Undo the lane change").click()
    expect_lanes(page, "Round robin", "Random", "Peak EWMA")
