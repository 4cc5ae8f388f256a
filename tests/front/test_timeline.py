"""The timeline: its background curve and zooming."""

import re

import pytest
from playwright.sync_api import expect

from tests.front.fake_cluster import FakeCluster
from tests.front.fake_stage import FakeStage
from tests.front.hands import choose_from
from tests.front.synthetic import S

pytestmark = pytest.mark.proof

SLOW = {"servers": 6, "rate": 60, "service_s": 0.06, "seconds": 6, "slow": [(2, 0, 5, 5.0)]}
BEATS = [
    {"at_ns": at_ns, "title": title, "text": title, "turn": None}
    for at_ns, title in ((S, "Round robin"), (5 * S // 2, "The queue grows"), (5 * S, "Your turn"))
]
ASK = """async ([name, ...given]) => (await import("/static/distviz/stage/timeline_span.js"))[name](...given)"""


@pytest.fixture
def stage(page, site):
    """Opens a stage at 3 s of 6 s, with a story."""

    def open_stage(width=1440, height=900, lanes=(("Slow", SLOW),), **run):
        page.set_viewport_size({"width": width, "height": height})
        FakeStage(list(lanes), **run).open(page, site, t_ns=3 * S, beats=BEATS)
        expect(page.locator("caption").first).to_be_attached()
        return page

    return open_stage


def track(page):
    return page.get_by_role("slider", name="Time")


def click_at(page, share):
    box = track(page).bounding_box()
    page.mouse.click(box["x"] + share * box["width"], box["y"] + 40)
    return page.locator(".transport-now")


def place(page, selector):
    """The position of an element's left edge on the timeline, from 0 to 1."""
    box, of = page.locator(selector).bounding_box(), track(page).bounding_box()
    return (box["x"] - of["x"]) / of["width"]


def length(part):
    return part["until_ns"] - part["from_ns"]


def test_zoom_stays_within_run_and_keeps_its_anchor(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    ask = lambda *given: page.evaluate(ASK, list(given))  # noqa: E731
    whole = ask("wholeOf", 1000)
    for at, factor in ((0, 4), (250, 2), (600, 7), (1000, 50), (500, 1e9)):
        part = ask("zoomed", whole, factor, at, 1000)
        assert 0 <= part["from_ns"] < part["until_ns"] <= 1000
        assert length(part) == pytest.approx(max(10, 1000 / factor))
        assert ask("shareOf", part, at) == pytest.approx(at / 1000)
        assert ask("zoomed", part, 1e-9, at, 1000) == whole
        for cursor in (0, 333, 1000):
            seen = ask("following", part, cursor, 1000)
            assert 0 <= ask("shareOf", seen, cursor) <= 1 and length(seen) == pytest.approx(length(part))


def test_key_metric_is_labelled_and_shows_value_at_cursor(stage):
    page = stage()
    key = page.locator(".transport-key")
    expect(key).to_have_text(re.compile(r"^Queued requests\s+[1-9]\d*\s*$"))  # 0 until the run has loaded
    waiting = key.locator("b").inner_text()
    row = page.locator(".facts").get_by_role("row", name=re.compile("^queued ")).first
    expect(row).to_have_accessible_name(re.compile(rf"\b{waiting}$"))
    expect(track(page)).to_have_accessible_description(re.compile(rf"^Queued requests {waiting}\s*$"))


def test_keys_zoom_and_reset_and_markers_follow(stage):
    page = stage()
    marks = page.locator(".story-mark")
    expect(marks).to_have_count(3)
    page.keyboard.press("m")
    expect(marks).to_have_text(["2The queue grows"])
    assert place(page, ".story-mark") == pytest.approx((2.5 - 1.5) / 3, abs=0.01)
    expect(page.locator(".timeline-mark")).to_have_count(0)  # the actions at 0 s and 5 s are out of view
    expect(click_at(page, 0.75)).to_have_text("3.750 s")
    page.keyboard.press("0")
    expect(marks).to_have_count(3)
    expect(click_at(page, 0.75)).to_have_text("4.500 s")
    track(page).press("+")
    track(page).press("-")
    expect(page.get_by_role("button", name="Whole run")).to_have_count(0)


def test_wheel_zooms_around_the_pointer(stage):
    page = stage()
    expect(click_at(page, 0.25)).to_have_text("1.500 s")
    page.mouse.wheel(0, -500)
    expect(page.get_by_role("button", name="Whole run")).to_be_visible()
    expect(click_at(page, 0.25)).to_have_text("1.500 s")
    assert place(page, ".story-mark") > 0.6
    page.get_by_role("button", name="Whole run").click()
    assert place(page, ".story-mark >> nth=0") == pytest.approx(1 / 6, abs=0.01)


PRESSED = """([key, time]) => {
  document.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true })); // End leads as far as the run has come in
  return document.querySelector(".transport-now").textContent === time;
}"""


def test_cursor_stays_in_view_when_zoomed(stage):
    page = stage()
    for _ in range(4):
        page.keyboard.press("m")
    for key, time in (("End", "6.000 s"), ("Home", "0.000 s")):
        page.wait_for_function(PRESSED, arg=[key, time])
        assert -0.01 <= place(page, ".timeline-head") <= 1
    page.get_by_role("combobox", name="Speed").select_option("2")
    page.keyboard.press("t")
    expect(page.locator(".transport-now")).to_have_text("1.000 s")  # it has played to the first beat
    assert 0 <= place(page, ".timeline-head") <= 1
    expect(page.get_by_role("button", name="Whole run")).to_be_visible()


def test_pinch_zooms_without_moving_the_cursor(stage):
    page = stage(390, 844)
    box = track(page).bounding_box()
    hands = page.context.new_cdp_session(page)

    def touch(kind, *xs):
        points = [{"x": box["x"] + x * box["width"], "y": box["y"] + 40, "id": finger} for finger, x in enumerate(xs)]
        hands.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": points})

    touch("touchStart", 0.4)
    touch("touchStart", 0.4, 0.6)
    touch("touchMove", 0.2, 0.8)
    touch("touchEnd")
    back = page.get_by_role("button", name="Whole run")
    expect(back).to_be_in_viewport(ratio=1)
    expect(page.locator(".transport-now")).to_have_text("3.000 s")
    expect(page.locator(".story-mark")).to_have_count(1)
    back.click()
    expect(page.locator(".story-mark")).to_have_count(3)


@pytest.mark.soak_except("size1")
@pytest.mark.parametrize("size", [(1440, 900), (390, 844), (800, 500)])
def test_legend_names_the_marks_that_are_on_the_timeline(page, site, size):
    page.set_viewport_size({"width": size[0], "height": size[1]})
    FakeCluster("black-hole").open(page, site, t_ns=S)
    entries = page.locator(".timeline-legend span")
    if size != (1440, 900):
        expect(entries.first).to_be_hidden()
        choose_from(page, "More", "More controls")
    expect(entries).to_have_text(["action", "crashed", "failures"])
    expect(entries.last).to_be_in_viewport(ratio=0.95)
    for _ in range(3):
        page.keyboard.press("m")
    expect(entries).to_have_count(0)


def test_flags_cover_neither_the_playhead_nor_the_track(page, site):
    FakeCluster("raft-figure-8-broken").open(page, site, t_ns=0)
    flag = page.locator(".timeline-flag").first
    expect(page.locator(".timeline-legend")).to_contain_text("violation")
    flag.click()
    head = page.locator(".timeline-head")
    assert int(head.evaluate("head => getComputedStyle(head).zIndex")) > int(flag.evaluate("flag => getComputedStyle(flag).zIndex"))
    point = [flag.bounding_box()["x"] + 12, track(page).bounding_box()["y"] + 45]
    assert not page.evaluate("([x, y]) => document.elementFromPoint(x, y).matches('.timeline-flag')", point)
