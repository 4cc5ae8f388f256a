"""The verdict, the table and the playback of an edit, with the results of a real comparison."""

from copy import deepcopy

import pytest
from playwright.sync_api import Locator, Page, expect

from simulator.studies.edit.editor.session import Session
from simulator.studies.edit.verdict.result import describe_comparison
from tests.front.edit_results import list_calls, open_results, show
from tests.studies.edit.comparing import SHOP, read_base, run_comparison

pytestmark = pytest.mark.proof

EDITED = SHOP.replace("upstream shop {", "upstream shop {\n    least_conn;").replace("listen 80;", "listen 80;\n    gzip on;")
COUNT_FRAMES = """async () => {
  const original = requestAnimationFrame.bind(window);
  const wait = () => new Promise((resolve) => original(() => setTimeout(resolve)));
  for (let frame = 0; frame < 5; frame++) await wait();
  let count = 0;
  window.requestAnimationFrame = (callback) => (count++, original(callback));
  for (let frame = 0; frame < 5; frame++) await wait();
  window.requestAnimationFrame = original;
  return count;
}"""
DOT_DISTANCES = """() => [...document.querySelectorAll(".edit-dot")].map((dot) => {
  const box = dot.getBoundingClientRect();
  const points = [...dot.closest(".edit-wires").querySelectorAll("path")].flatMap((path) =>
    Array.from({ length: 400 }, (_, i) => path.getPointAtLength((path.getTotalLength() * i) / 399).matrixTransform(path.getScreenCTM())));
  return Math.min(...points.map(({ x, y }) => Math.hypot(x - box.x - box.width / 2, y - box.y - box.height / 2)));
})"""


@pytest.fixture(scope="module")
def session() -> Session:
    session = Session()
    session.comparison = run_comparison(read_base(SHOP, tests=["none", "hang", "errors"]), EDITED)
    return session


@pytest.fixture
def result(page: Page, site, session: Session) -> dict:
    """The final result, and a page that shows nothing yet. Its playback starts paused."""
    page.emulate_media(reduced_motion="reduce")
    open_results(page, site, session)
    return describe_comparison(session.comparison).document(str)


def make_provisional(result: dict) -> dict:
    early = deepcopy(result) | {"stage": "table", "headline": "", "detail": "", "findings": [], "unsimulated": [], "focus": None}
    for cell in early["rows"][0]["cells"]:
        cell.update(is_provisional=True, change="", cause="", detail="")
    return early


def find_cell(page: Page, result: dict, test: str) -> Locator:
    return page.locator(f'[data-cell="{result["rows"][0]["key"]}/{test}"]')


def test_verdict_links_its_lines_and_shows_what_is_not_simulated(page: Page, result: dict) -> None:
    show(page, result=result)
    expect(page.get_by_role("status")).to_have_text(result["headline"])
    page.locator(".stress-verdict-text .edit-line").click()
    page.locator(".edit-unsimulated .edit-line").click()
    assert list_calls(page, "line") == [["main.conf", 2], ["main.conf", 9]]
    cell = find_cell(page, result, "errors")
    expect(cell).to_have_attribute("aria-pressed", "true")
    expect(cell).to_contain_text(f"▲ was {result['rows'][0]['cells'][2]['before']['text']}")
    page.locator("[data-fold=better]").click()
    expect(page.locator(".edit-fold li")).to_have_count(sum(finding["change"] == "better" for finding in result["findings"]))


def test_search_for_a_fix_keeps_the_focus_and_can_be_cancelled(page: Page, result: dict) -> None:
    show(page, result=result)
    page.get_by_role("button", name="Find a fix").click()
    show(page, fix={"isRunning": True, "progress": {"done": 3, "total": 9}})
    expect(page.get_by_role("progressbar")).to_have_js_property("value", 3)
    page.keyboard.press("Enter")
    assert (list_calls(page, "fix"), list_calls(page, "cancel")) == ([[]], [[]])


def test_next_edit_moves_nothing_and_plays_only_once_its_table_is_final(page: Page, result: dict) -> None:
    show(page, result=result)
    expect(page.locator(".edit-lane")).to_have_count(2)
    cell = find_cell(page, result, "errors")
    box, changed = cell.bounding_box(), {"input": "newer"}
    show(page, result=make_provisional(result) | changed)
    expect(cell).to_contain_text("first run")
    expect(cell).to_have_attribute("aria-pressed", "true")
    expect(page.get_by_role("status")).to_have_text(result["headline"])
    page.evaluate(COUNT_FRAMES)
    assert (cell.bounding_box(), len(list_calls(page, "play"))) == (box, 1)
    for stage in ("checks", "lines", "done"):
        show(page, result=result | changed | {"stage": stage})
        expect(page.locator(".edit-playback")).to_have_attribute("aria-busy", "false")
    assert len(list_calls(page, "play")) == 2
    show(page, isStale=True)
    expect(page.locator(".edit-table")).to_have_css("opacity", "0.5")
    expect(page.get_by_role("button", name="Open the stage")).to_be_disabled()


def test_lanes_show_the_counts_of_the_run_at_the_cursor(page: Page, result: dict) -> None:
    show(page, result=result)
    original, edited = (page.locator(".edit-lane").nth(index) for index in range(2))
    expect(original.locator(".edit-server b")).to_have_text(["10.0.1.1", "10.0.1.2", "10.0.1.3"])
    shares = [int(lane.locator(".edit-server[data-fault=errors] > span").inner_text().split()[0]) for lane in (original, edited)]
    assert shares[0] == pytest.approx(33, abs=4)
    assert shares[1] > 40
    assert int(edited.locator(".edit-harm b").inner_text().split()[0]) == pytest.approx(shares[1], abs=8)
    assert max(page.evaluate(DOT_DISTANCES)) < 1
    page.get_by_role("slider").fill("5")
    expect(page.locator("[data-fault], .edit-dot.is-failed")).to_have_count(0)


def test_keyboard_breaks_a_server_in_both_lanes_and_the_stage_gets_it(page: Page, result: dict) -> None:
    show(page, result=result)
    find_cell(page, result, "errors").press("Home")
    expect(page.locator(".edit-server")).to_have_count(6)
    expect(page.locator("[data-fault]")).to_have_count(0)
    server = page.locator(".edit-server").nth(1)
    server.press("Enter")
    expect(page.locator("[data-add=crash]")).to_be_focused()
    for key in ("ArrowDown", "ArrowDown", "Enter"):
        page.keyboard.press(key)
    expect(page.locator(".edit-server[data-fault=hang] b")).to_have_text(["10.0.1.2"] * 2)
    expect(server).to_be_focused()
    page.get_by_label("Load").select_option("2")
    page.evaluate(COUNT_FRAMES)
    expect(page.locator(".edit-playback")).to_have_attribute("aria-busy", "false")
    page.get_by_role("button", name="Open the stage").click()
    ((body,),) = list_calls(page, "stage")
    assert (body["test"], body["load"], [(action["server"], action["fault"]) for action in body["actions"]]) == ("none", 2, [(1, "hang")])
    assert body["actions"][0]["at_ns"] < body["at_ns"]
    page.get_by_role("button", name="Reset").click()
    expect(page.locator("[data-fault]")).to_have_count(0)


def test_playback_asks_for_frames_only_while_it_plays_in_view(page: Page, result: dict) -> None:
    show(page, result=result)
    expect(page.locator(".edit-lane")).to_have_count(2)
    assert page.evaluate(COUNT_FRAMES) == 0
    page.get_by_role("button", name="Play", exact=True).click()
    assert page.evaluate(COUNT_FRAMES) > 0
    page.locator("main").evaluate("(main) => (main.hidden = true)")
    assert page.evaluate(COUNT_FRAMES) == 0


@pytest.mark.parametrize("width", [320, 700])
def test_a_narrow_table_shows_every_test_of_a_pool_without_scrolling(page: Page, result: dict, width: int) -> None:
    page.set_viewport_size({"width": width, "height": 1200})
    (row,) = result["rows"]
    tests = [test | {"key": test["key"] + suffix} for suffix in ("", "-2", "-3") for test in result["tests"]]
    show(page, result=result | {"tests": tests, "rows": [row | {"cells": row["cells"] * 3}]})
    expect(page.locator(".edit-test")).to_have_text([test["title"] for test in tests])
    for cell in page.locator(".stress-cell, .edit-test").all():
        expect(cell).to_be_in_viewport(ratio=0.99)


@pytest.mark.soak
def test_fifty_pools_scroll_inside_the_table_on_a_phone(page: Page, result: dict) -> None:
    page.set_viewport_size({"width": 320, "height": 844})
    (row,) = result["rows"]
    page.locator("main").evaluate("(main) => (main.hidden = true)")
    show(page, result=result | {"rows": [row, *(row | {"key": f"other-{number}", "title": "<b>" * 30} for number in range(49))]})
    page.locator("main").evaluate("(main) => (main.hidden = false)")
    expect(page.locator(".edit-lane")).to_have_count(2)
    assert page.locator(".stress-table").bounding_box()["height"] <= 844 / 2
    assert page.evaluate("document.documentElement.scrollWidth") == 320
    for _ in range(20):
        page.locator(".stress-cell[aria-pressed=true]").press("ArrowDown")
    expect(page.locator('[data-cell="other-19/errors"]')).to_be_in_viewport()
    expect(page.get_by_role("alert")).to_be_visible()  # the session has no such pool
