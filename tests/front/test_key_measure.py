"""The metric behind the timeline."""

import pytest

pytestmark = pytest.mark.slow

DRAW = """async (courses) => {
  const { drawKey } = await import("/static/distviz/stage/key_measure.js");
  const strokes = [];
  let pieces;
  const context = {
    beginPath: () => (pieces = []),
    moveTo: (x) => pieces.push([x]),
    lineTo: (x) => (pieces.at(-1).push(x)),
    stroke: () => strokes.push([context.strokeStyle, pieces.map((piece) => [piece[0], piece.at(-1)])]),
  };
  const lanes = Object.entries(courses).map(([colour, p99]) => {
    const samples = { t_ns: p99.map((_, index) => index), p99 };
    return { colour, store: { segments: () => [{ tables: { samples } }] } };
  });
  const desk = { kernel: { keyMeasure: () => ({ name: "p99" }) }, span: { peek: () => ({ from_ns: 0, until_ns: 9 }) } };
  drawKey(context, lanes, (t_ns) => t_ns, [0, 50], { lanes: { first: "purple", second: "green" } }, desk);
  return strokes;
}"""


def test_each_lane_has_its_colour_and_a_gap_where_nothing_was_measured(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    strokes = page.evaluate(DRAW, {"second": [5, 9, None, None, 2, 2], "first": [1, 2, 3]})
    assert strokes == [["green", [[0, 2], [4, 5]]], ["purple", [[0, 2]]]]
