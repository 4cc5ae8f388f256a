"""On a phone and in an 800x500 embed, the subject of a scenario is visible and nothing around it is cut off."""

import itertools
import re

import pytest
from playwright.sync_api import expect

from tests.browser.shared_runs import shared_run
from tests.conftest import PATIENCE_MS
from tests.front.hands import choose_from

pytestmark = pytest.mark.proof

PHONE, EMBED = {"width": 390, "height": 844}, {"width": 800, "height": 500}
SUBJECTS = {
    "raft-figure-8": (3.2, ["log index", "≠ 2", *(f"server-{number}" for number in range(5))]),
    "mapreduce-slow-disk": (30, ["r3: straggler", "m1", "30 s", *(f"worker-{number}" for number in range(8))]),
    "log-first-records": (5, ["t0-0", "t0-2", "Leader", "ISR", "15", *(f"broker-{number}" for number in range(3))]),
}
"""Scenario -> (a moment in s, texts of its logs or its Gantt chart)."""

RECORD = """() => {
  const write = CanvasRenderingContext2D.prototype.fillText;
  window.written = new Map();
  CanvasRenderingContext2D.prototype.fillText = function (text, x, y, ...more) {
    const at = this.getTransform().transformPoint({ x, y });
    if (this.canvas.closest(".lane-canvas")) window.written.set(`${text} ${at.x} ${at.y}`, { text, canvas: this.canvas, x: at.x, y: at.y });
    return write.call(this, text, x, y, ...more);
  };
}"""
UNSEEN = """(wanted) => {
  const seen = [...window.written.values()].filter(({ canvas, x, y }) => {
    const { left, top } = canvas.getBoundingClientRect();
    return document.elementFromPoint(left + x / devicePixelRatio, top + y / devicePixelRatio)?.closest(".lane-canvas");
  });
  return wanted.filter((text) => !seen.some((found) => found.text === text));
}"""
CUT_OFF = """(selectors) => selectors.flatMap((selector) => [...document.querySelectorAll(selector)])
  .filter((found) => found.scrollWidth > found.clientWidth + 1 || found.scrollHeight > found.clientHeight + 2)
  .map((found) => found.textContent)"""


def assert_readable(page, size, texts):
    expect(page.locator(".verdict-strip")).to_have_class(re.compile("ok|unknown|failed"))
    page.wait_for_function(f"(wanted) => ({UNSEEN})(wanted).length === 0", arg=texts)
    assert page.locator(".lane-canvas").bounding_box()["height"] > 0.53 * size["height"]
    for selector in (".lane", "h1", ".story li[aria-current] p", ".story-steps", ".transport"):
        expect(page.locator(selector)).to_be_in_viewport(ratio=0.99)
    assert page.evaluate(CUT_OFF, ["html", "h1", ".cut-chip span", ".verdict-strip", ".story"]) == []
    for selector in (".timeline-mark", ".story-mark"):
        boxes = [mark.bounding_box() for mark in page.locator(selector).all()]
        assert all(left["x"] + left["width"] <= right["x"] + 0.5 for left, right in itertools.pairwise(boxes))


@pytest.mark.soak
@pytest.mark.parametrize("key", SUBJECTS)
def test_subject_is_visible_on_a_phone_and_in_an_embed(page, browser, stack, key):
    run, (at_s, texts) = shared_run(page, key), SUBJECTS[key]
    for size, prefix in ((PHONE, ""), (EMBED, "/embed")):
        with browser.new_context(base_url=stack.url, viewport=size) as context:
            context.add_init_script(f"({RECORD})()")
            small = context.new_page()
            small.set_default_timeout(PATIENCE_MS)
            small.goto(f"{prefix}/runs/{run}/?t={at_s}")
            assert_readable(small, size, texts)


def test_a_phone_shows_the_other_controls_on_request(page):
    run = shared_run(page, "raft-isolated-leader")
    page.set_viewport_size(PHONE)
    page.goto(f"/runs/{run}/?t=4")
    expect(page.locator(".cut-chip")).to_contain_text("the other 5")
    assert page.evaluate(CUT_OFF, [".cut-chip span"]) == []
    others = [page.get_by_role("button", name="Help"), page.get_by_role("slider", name="Network"), page.get_by_role("link", name="Learn")]
    for control in others:
        expect(control).to_be_hidden()
    choose_from(page, "More", "More controls")
    for control in others:
        expect(control).to_be_in_viewport(ratio=1)


def test_first_screen_of_a_phone_says_what_distviz_is(page):
    page.set_viewport_size(PHONE)
    page.goto("/")
    hero = page.locator(".hero")
    for wanted in (
        hero.get_by_text("distviz is a distributed systems simulator"),
        hero.get_by_role("button", name="Break it yourself"),
        hero.locator("a[href='/learn/']"),
        hero.locator("a[href='/draw/']"),
    ):
        expect(wanted).to_be_in_viewport(ratio=1)
    assert page.locator(".site").bounding_box()["height"] < 60, "the navigation fits on one line"
