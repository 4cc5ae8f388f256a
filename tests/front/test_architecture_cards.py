"""The card of an architecture's component: its badge, and the concurrency of a function."""

import pytest

pytestmark = pytest.mark.slow

CARDS = """async (readings) => {
  const { cardOf } = await import("/static/distviz/systems/architecture/picture/card_model.js");
  const part = { name: "api", kind: "service" };
  return readings.map(({ bottleneck, ...reading }) => {
    const components = new Map([["api", { kind: "service", instances: [{ id: "api-0", state: "up" }], ...reading }]]);
    const { tone, badge, harms } = cardOf(part, { components, links: [], bottleneck });
    return [tone, badge?.text ?? null, harms];
  });
}"""
ALARMS = """async (pools) => {
  const { addEnvironments } = await import("/static/distviz/systems/architecture/picture/function_card.js");
  const { FUNCTION_CARDS } = await import("/static/distviz/systems/architecture/picture/auto_layout.js");
  return pools.map((pool) => {
    const alarms = [];
    const ignore = () => 1;
    const pen = {
      context: { beginPath: ignore, roundRect: ignore }, text: ignore, bar: ignore, paint: ignore, trace: ignore, widthOf: ignore,
      line: (_, { stroke }) => stroke === "failed" && alarms.push("limit mark"),
      spans: (spans) => alarms.push(...spans.filter(([, colour]) => colour === "failed").map(([text]) => text)),
    };
    const card = { box: FUNCTION_CARDS.large, reading: { function: pool } };
    addEnvironments(card);
    card.drawBody(pen);
    return alarms;
  });
}"""

LOOKS = """async (resource) => {
  const { lookOf } = await import("/static/distviz/systems/architecture/picture/card.js");
  const instances = [{ full: true }, {}, { stalled: true }];
  return instances.map((instance) => lookOf({ state: "up", ...instance }, { tone: "bad", bottleneck: { resource } }));
}"""


def test_only_full_instances_of_a_bottleneck_are_overloaded(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    assert page.evaluate(LOOKS, "cores") == ["overloaded", "up", "slow"]
    assert page.evaluate(LOOKS, "unreachable") == ["up", "up", "up"]


def test_first_harm_becomes_the_badge_unless_the_condition_has_one(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    harm = {"forgeries": 1, "duplicates": 2}
    healthy, harmed, stalled = page.evaluate(CARDS, [{}, {"harm": harm}, {"harm": harm, "stalled": True}])
    assert healthy == [None, None, []]
    assert harmed == ["bad", "1 forgery accepted", ["2 duplicate side effects"]]
    assert stalled == ["warn", "Stalled", ["1 forgery accepted", "2 duplicate side effects"]]


def test_component_is_unreachable_only_if_no_call_succeeds(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    bottleneck = {"component": "api", "resource": "unreachable", "saturated": True}
    cards = page.evaluate(CARDS, [{"bottleneck": bottleneck, "p99_ms": p99_ms} for p99_ms in (None, 5)])
    assert [badge for _tone, badge, _harms in cards] == ["Unreachable", "Calls lost"]


def test_function_is_marked_once_busy_and_starting_environments_reach_its_limit(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    pools = [{"busy": busy, "starting": 2, "idle": 0, "limit": 10} for busy in (7, 8, 9)]
    assert page.evaluate(ALARMS, pools) == [[], ["10", "limit mark"], ["11", "limit mark"]]


NAME_LINES = """async ([name, zoom]) => {
  const [{ cardOf }, { drawCard, dotsOf }, { drawSmallCard }, { Pen }, { readTheme }, { withDiagramColours }] = await Promise.all(
    ["card_model", "card", "small_card", "pen", "../../../lib/canvas", "colours"]
      .map((module) => import(`/static/distviz/systems/architecture/picture/${module}.js`)));
  const [context, texts] = [new OffscreenCanvas(200, 200).getContext("2d"), []];
  context.fillText = (text) => texts.push(text);
  const pen = new Pen(context, withDiagramColours(readTheme()));
  const components = new Map([[name, { kind: "service", instances: [{ id: `${name}-0`, state: "up" }] }]]);
  const box = { x: 0, y: 0, width: 176 * zoom, height: 112 * zoom };
  const card = { ...cardOf({ name, kind: "service" }, { components, links: [] }), box, sections: [] };
  if (zoom < 1) drawSmallCard(pen, card, box);
  else drawCard(pen, { ...card, dots: dotsOf(pen, card) }, { nodes: new Set() });
  return texts;
}"""


def test_names_of_22_characters_are_whole(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    page.add_style_tag(url=f"{site}/static/distviz/style/tokens.css")
    for name in ("recommendation-service", "my-recommendationstore", "paymentauthorisationdb", "order_management_queue"):
        for zoom in (1, 0.68, 0.5, 0.38):
            assert "".join(page.evaluate(NAME_LINES, [name, zoom])).startswith(name), zoom
