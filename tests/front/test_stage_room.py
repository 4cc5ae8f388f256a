"""Stage layout: the canvas fills the space between the verdict strip and the transport bar, and title and tabs share a row."""

import pytest
from playwright.sync_api import expect

from tests.front.fake_stage import FakeStage

pytestmark = pytest.mark.slow

PLAIN = {"servers": 6, "rate": 60, "service_s": 0.06, "seconds": 3}
TWO = [("Slow", PLAIN | {"slow": [(2, 0, 3, 5.0)]}), ("Even", PLAIN)]


@pytest.fixture
def stage(page, site):
    """Open a stage in a window of the given size. Any console error fails the test."""

    def open_stage(width, height, lanes=TWO[:1]):
        page.set_viewport_size({"width": width, "height": height})
        FakeStage(lanes).open(page, site, t_ns=1_000_000_000)
        expect(page.locator("caption").first).to_be_attached()
        return page

    return open_stage


def edges(page, selector):
    """(top, bottom) of the first matching element."""
    box = page.locator(selector).first.bounding_box()
    return box["y"], box["y"] + box["height"]


@pytest.mark.proof
@pytest.mark.soak_except("size2-comparison")
@pytest.mark.parametrize("lanes", [TWO[:1], TWO], ids=["run", "comparison"])
@pytest.mark.parametrize("size", [(1440, 900), (1920, 1080), (1200, 700)])
def test_canvas_fills_space_between_verdict_and_transport_bar(stage, size, lanes):
    page = stage(*size, lanes)
    top, bottom = edges(page, ".lane")
    assert top - edges(page, ".verdict-strip")[1] <= 16
    panel_top, panel_bottom = edges(page, ".latency-panel")
    assert panel_top - bottom <= 16 and edges(page, ".transport")[0] - panel_bottom <= 16
    assert bottom - top > 1.5 * (panel_bottom - panel_top)
    assert edges(page, ".lane-canvas")[1] >= bottom - 2


@pytest.mark.proof
@pytest.mark.soak_except("1440-True")
@pytest.mark.parametrize(("width", "shared"), [(1440, True), (900, False), (390, False)])
def test_title_and_tabs_share_a_row_on_wide_screens(stage, width, shared):
    page = stage(width, 844)
    assert (edges(page, ".tabs")[0] < edges(page, ".trail h1")[1]) is shared
    assert edges(page, ".stage-tools")[0] < edges(page, ".trail h1")[1]


ARRANGED = """async ([width, height, cards]) => {
  const { arrange } = await import("/static/distviz/layouts/roles.js");
  const fields = { term: 1, log: {}, commit_index: 1, votes: {}, leader: 1 };
  return arrange(Array.from({ length: 5 }, () => ({ role: "server", fields })), width, height, cards).boxes;
}"""


def test_cards_scale_up_on_large_screens_but_not_on_phones(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    cards = {"server": ["term", "commit_index", "log"]}
    phone, laptop, hall = (page.evaluate(ARRANGED, [*size, cards]) for size in ((364, 312), (1074, 595), (1554, 775)))
    scales = [{box.get("scale", 1) for box in boxes} for boxes in (phone, laptop, hall)]
    assert scales[0] == {1} and min(scales[1]) >= 1.3 and min(scales[2]) >= min(scales[1])
    for boxes, width, height in ((laptop, 1074, 595), (hall, 1554, 775)):
        assert min(min(box["x"], box["y"]) for box in boxes) >= 0
        assert max(box["x"] + box["width"] for box in boxes) <= width and max(box["y"] + box["height"] for box in boxes) <= height


@pytest.mark.proof
def test_stage_does_not_overflow_a_short_window(stage):
    page = stage(1440, 420)
    assert page.evaluate("document.documentElement.scrollHeight - innerHeight") == 0
    before_the_first_drawing = """() => {
        const canvas = document.querySelector(".timeline-track canvas");
        canvas.replaceWith(document.createElement("canvas"));
        return document.documentElement.scrollHeight - innerHeight; }"""
    assert page.evaluate(before_the_first_drawing) == 0
