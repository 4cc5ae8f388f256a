"""Legibility of the stage's canvas: text has a minimum font size, and long values are abbreviated, not truncated."""

import pytest
from playwright.sync_api import expect

from tests.front.blank_page import open_blank
from tests.front.fake_cluster import FakeCluster
from tests.front.fake_stage import FakeStage
from tests.front.legibility import LEAST_PX, MEASURE
from tests.front.synthetic_files import FakeFiles, Files
from tests.front.test_stage_racks import LOSE

pytestmark = pytest.mark.slow

FOUR = [(name, {"servers": 10, "rate": 60, "service_s": 0.06, "seconds": 3}) for name in ("One", "Two", "Three", "Four")]
STAGES = {"racks": lambda: FakeFiles(Files(), [LOSE]), "four lanes": lambda: FakeStage(FOUR), "protocol": lambda: FakeCluster("paxos-duel")}
BRIEF = """async ([value, name, room]) => {
  const { briefText } = await import("/static/distviz/marks/brief.js");
  return briefText(value, name, (text) => text.length <= room);
}"""
OPEN = {"b11": {"state": "working", "since_ns": 5}, "b12": {"state": "preparing", "since_ns": 7}}


@pytest.mark.proof
@pytest.mark.soak_except("four lanes-phone")
@pytest.mark.parametrize("size", [(1440, 900), (390, 844)], ids=["desk", "phone"])
@pytest.mark.parametrize("stage", STAGES)
def test_canvas_text_meets_minimum_font_size(page, site, stage, size):
    page.set_viewport_size({"width": size[0], "height": size[1]})
    page.add_init_script(f"({MEASURE})()")
    STAGES[stage]().open(page, site, t_ns=1_000_000_000)
    expect(page.locator("caption").first).to_be_attached()
    page.wait_for_function("() => window.drawn.size > 0")
    assert page.evaluate(f"() => [...window.drawn].filter(([, size]) => size < {LEAST_PX - 0.05}).map(([text]) => text)") == []


@pytest.mark.parametrize(
    ("value", "name", "room", "said"),
    [
        ({"number": 45, "f": "write", "key": "x", "value": "0.24"}, "current", 14, "write x “0.24”"),
        (OPEN, "open", 99, "b11 state working, since 5 ns, b12 state preparing, since 7 ns"),
        (OPEN, "open", 30, "b11 working, b12 preparing"),
        (OPEN, "open", 24, "b11 working and 1 more"),
        ({"k0.2": {"write": True, "holders": ["a7"]}, "k0.0": {"write": True, "holders": []}}, "locks", 12, "k0.2, k0.0"),
        ({"data_node-4": "dead", "data_node-5": "dead", "data_node-6": "dead"}, "liveness", 12, "data_node-4 dead and 2 more"),
        ({"number": 3, "node": "proposer-1"}, "ballot", 2, "3.1 (proposer-1)"),
        (None, "current", 1, "–"),
    ],
)
def test_long_value_is_abbreviated_to_its_key_fields(page, site, value, name, room, said):
    open_blank(page, site)
    assert page.evaluate(BRIEF, [value, name, room]) == said


def test_link_failure_marker_is_not_covered_by_a_node(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    covered = page.evaluate("""async () => {
      const { Wires } = await import("/static/distviz/pictures/link_layer.js");
      const boxes = [0, 150, 300].map((x) => ({ x, y: 0, width: 100, height: 40 }));
      const nodes = boxes.map((_, place) => ({ id: `n${place}`, role: "n" }));
      const wires = new Wires(boxes, nodes, { has: () => true }, [400, 40], { quiet: true });
      const [x, y] = wires.seen(wires.between(0, 2), 5);
      return boxes.some((box) => x > box.x - 5 && x < box.x + box.width + 5 && y > box.y && y < box.y + box.height);
    }""")
    assert covered is False
