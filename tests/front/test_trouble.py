"""Problems stand out on the canvas: queues as heaps of dots, and nodes that are slow, down, in doubt or the leader."""

import pytest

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
NODE = {"id": "n-1", "role": "server", "state": "up", "slow_ms": 0, "skew_ms": 0, "drift_ppm": 0, "fsync_ms": 0,
        "fields": {}, "durable": {}, "hue": -1}
BOX = {"x": 0, "y": 0, "width": 240, "height": 60}


@pytest.fixture
def drawn(page, site):
    """What a mark draws in a box: {dots: their radii, texts, widest: the largest line width}."""
    page.goto(f"{site}/tests/front/charts/blank.html")
    return lambda *asked: page.evaluate(DRAWN, list(asked))


def test_queue_draws_one_fixed_size_dot_per_request(drawn):
    few, many, more = (drawn("marks/queue", "queueHeap", BOX, [length, False])["dots"] for length in (3, 193, 5000))
    assert (len(few), len(many)) == (3, 193) and len(more) > 193
    assert len({*few, *many, *more}) == 1


@pytest.mark.parametrize(("changes", "word"), [
    ({"speed": 0.2}, "÷5"), ({"slow": 3}, "÷3"), ({"state": "down", "known_down": True}, "crashed")])
def test_unhealthy_server_has_thick_border_and_label(drawn, changes, word):
    views = [{"server": SERVER | override, "queue": 0, "busy": 0, "scale": 1} for override in ({}, changes)]
    calm, ill = (drawn("systems/load_balancer/marks/server", "drawServer", BOX, ["card", view]) for view in views)
    assert calm["widest"] <= 1 < 2 <= ill["widest"]
    assert word in ill["texts"] and word not in calm["texts"]


@pytest.mark.parametrize(("changes", "word"), [({"fields": {"in_doubt": {"a7": 5}}}, "in doubt"), ({"state": "down"}, "crashed")])
def test_in_doubt_or_crashed_node_has_thick_border_and_label(drawn, changes, word):
    hues = {"names": [], "index": {}, "status": ["standing"], "committed": None}
    ills = {"down": ["down"]}.get(changes.get("state"), [])
    views = [{"node": NODE | override, "ills": wrong, "hues": hues, "timers": 0} for override, wrong in (({}, []), (changes, ills))]
    calm, ill = (drawn("marks/node", "drawNode", BOX, [view]) for view in views)
    assert calm["widest"] <= 1 < 2 <= ill["widest"] and word in ill["texts"]
