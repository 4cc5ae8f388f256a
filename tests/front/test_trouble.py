"""Problems stand out on the canvas: nodes that are slow, down, in doubt or the leader."""

import pytest

pytestmark = pytest.mark.slow

DRAWN = """async ([module, draw, box, given]) => {
  const { readTheme } = await import("/static/distviz/lib/canvas.js");
  const marks = await import(`/static/distviz/${module}.js`);
  const canvas = document.createElement("canvas").getContext("2d");
  const seen = { dots: [], texts: [], widest: 0 };
  const context = new Proxy(canvas, {
    set: (target, name, value) => Reflect.set(target, name, value),
    get: (target, name) => (typeof target[name] !== "function" ? target[name] : (...values) => {
      if (name === "arc") seen.dots.push(values[2]);
      if (name === "fillText") seen.texts.push(values[0]);
      if (name === "stroke") seen.widest = Math.max(seen.widest, target.lineWidth);
      return target[name](...values);
    }),
  });
  const theme = readTheme();
  marks[draw](context, box, ...given, theme);
  return seen;
}"""
SERVER = {"id": "server-9", "state": "up", "slow": 1, "speed": 1, "slots": 1, "queue_limit": None, "known_down": False}
NODE = {
    "id": "n-1",
    "role": "server",
    "state": "up",
    "slow_ms": 0,
    "skew_ms": 0,
    "drift_ppm": 0,
    "fsync_ms": 0,
    "fields": {},
    "durable": {},
    "hue": -1,
}
BOX = {"x": 0, "y": 0, "width": 240, "height": 60}


@pytest.fixture
def drawn(page, site):
    """What a mark draws in a box: {dots: their radii, texts, widest: the largest line width}."""
    page.goto(f"{site}/tests/front/charts/blank.html")
    return lambda *asked: page.evaluate(DRAWN, list(asked))


@pytest.mark.parametrize("changes", [{"speed": 0.2}, {"slow": 3}, {"state": "down", "known_down": True}])
def test_unhealthy_server_has_thick_border(drawn, changes):
    views = [{"server": SERVER | override, "busy": 0} for override in ({}, changes)]
    calm, ill = (drawn("systems/load_balancer/marks/server", "drawServer", BOX, [view]) for view in views)
    assert calm["widest"] < 2 <= ill["widest"]  # the words beside it: test_fan.py


@pytest.mark.parametrize(("changes", "word"), [({"fields": {"in_doubt": {"a7": 5}}}, "in doubt"), ({"state": "down"}, "crashed")])
def test_in_doubt_or_crashed_node_has_thick_border_and_label(drawn, changes, word):
    hues = {"names": [], "index": {}, "status": ["standing"], "committed": None}
    ills = {"down": ["down"]}.get(changes.get("state"), [])
    views = [{"node": NODE | override, "ills": wrong, "hues": hues, "timers": 0} for override, wrong in (({}, []), (changes, ills))]
    calm, ill = (drawn("marks/node", "drawNode", BOX, [view]) for view in views)
    assert calm["widest"] <= 1 < 2 <= ill["widest"] and word in ill["texts"]
