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


def test_lanes_are_added_up_to_four_and_removed_and_back_and_undo_return(page):
    before = open_comparison(page, RANDOM)["runs"]
    choose(page, "Add a strategy", "Peak EWMA")
    runs = expect_lanes(page, "Round robin", "Random", "Peak EWMA")
    assert [run["digest"] for run in runs[:2]] == [run["digest"] for run in before]
    assert (runs[2]["config"]["strategy"]["name"], runs[2]["seed"], runs[2]["journal"]) == ("peak_ewma", 5, before[0]["journal"])
    choose(page, "Add a strategy", "All strategies…", "Least connections")
    expect_lanes(page, "Round robin", "Random", "Peak EWMA", "Least connections")
    expect(page.get_by_role("button", name="Add a strategy")).to_have_count(0)
    choose(page, "Random", "Remove this lane")
    expect_lanes(page, "Round robin", "Peak EWMA", "Least connections")
    page.go_back()
    expect_lanes(page, "Round robin", "Random", "Peak EWMA", "Least connections")

    undo = page.get_by_role("button", name="Undo the lane change")
    page.keyboard.press("u")
    expect_lanes(page, "Round robin", "Random", "Peak EWMA")
    undo.click()
    expect_lanes(page, "Round robin", "Random")
    expect(undo).to_have_count(0)
    page.get_by_role("button", name="Go to the parent run").click()
    expect(page.locator(".branch-chip")).to_have_count(0)


def test_a_strategy_is_switched_by_keyboard_and_the_menu_loads_on_demand(page):
    requested = []
    page.on("request", lambda request: requested.append(request.url))
    open_comparison(page, RANDOM)
    title = page.locator(".lane-head").get_by_role("button", name="Random")
    title.focus()
    assert not [url for url in requested if "lane_menu" in url]
    page.keyboard.press("Enter")
    expect(page.get_by_role("menuitem").locator("span")).to_have_text(
        ["Power of two choices", "Least connections", "Peak EWMA", "All strategies…"]
    )
    expect(page.get_by_role("menuitem", name="Remove this lane")).to_have_count(0)
    page.keyboard.press("Escape")
    expect(title).to_be_focused()
    page.keyboard.press("Enter")
    expect(page.get_by_role("menuitem", name="Power of two choices")).to_be_focused()
    page.keyboard.press("ArrowDown")
    page.keyboard.press("Enter")
    assert expect_lanes(page, "Round robin", "Least connections")[1]["config"]["strategy"]["name"] == "least_connections"


def test_on_a_phone_a_switched_lane_keeps_its_other_options_and_their_title(page):
    page.set_viewport_size({"width": 390, "height": 844})
    open_comparison(page, {"title": "Six servers, random", "config": RANDOM["config"] | {"servers": [{"count": 6}]}})
    expect(page.get_by_role("button", name="Add a strategy")).to_be_in_viewport(ratio=1)
    choose(page, "Six servers, random", "Round robin")
    assert expect_lanes(page, "Round robin", "Six servers, Round robin")[1]["config"]["servers"][0]["count"] == 6


def test_an_embed_has_no_controls(page):
    made = open_comparison(page, RANDOM)
    page.evaluate(POST.replace('"POST"', '"PATCH"'), [f"{made['id']}/", {"visibility": "unlisted"}])
    page.goto(f"/embed/compare/{made['id']}/?t=4.5")
    expect(page.locator(".lane-head h2")).to_have_text(["Round robin", "Random"])
    expect(page.locator(".lane-head button, .add-strategy")).to_have_count(0)
