"""Parts of the systems' pictures, called directly at the values where they change."""

import pytest

from tests.front.blank_page import open_blank
from tests.front.module_calls import ASK

pytestmark = pytest.mark.slow

LIST_TEXTS = """async ([module, name, ...given]) => {
  const texts = [];
  const note = (...values) => {
    texts.push(...values.flat(2).filter((value) => typeof value === "string"));
    return 0;
  };
  const context = document.createElement("canvas").getContext("2d");
  const own = { context, theme: { hues: [] }, width: (text) => 6 * text.length, text: note, spans: note, label: note };
  const pen = new Proxy(own, { get: (_own, key) => own[key] ?? (() => 0) });
  (await import(`/static/distviz/systems/${module}`))[name](pen, ...given);
  return texts;
}"""
"""Calls a function that draws with a pen which only notes its texts."""


@pytest.fixture
def blank(page, site):
    open_blank(page, site)
    return page


def make_broker(*epochs):
    batches = [{"base": 2 * place, "records": 2, "epoch": epoch} for place, epoch in enumerate(epochs)]
    return {"id": "broker-0", "state": "up", "fields": {"logs": {"p": batches}}}


@pytest.mark.parametrize(("width", "has_limit"), [(200, False), (201, True)])
def test_only_a_wide_queue_panel_states_a_limit_that_is_far_away(blank, width, has_limit):
    card = {"reading": {"queued": 5, "queue_limit": 70}, "instances": []}
    texts = blank.evaluate(LIST_TEXTS, ["architecture/picture/queue_panel.js", "drawQueue", {"width": width, "height": 60}, card])
    assert any("70" in text for text in texts) == has_limit


def test_a_dot_is_drawn_as_soon_as_it_is_whole_on_its_wire(blank):
    route = {"points": [[0, 0], [20, 0]], "reached": [0, 20]}
    stream = {"route": route, "mix": [["good", 1]], "spacing": 4, "radius": 4, "end": 20}
    dots = blank.evaluate(ASK, ["systems/architecture/picture/dots.js", "dotsAt", [stream], 0, 1])
    assert [dot["x"] for dot in dots["good"]] == [4, 8, 12, 16]


def test_the_cards_of_regions_and_sites_grow_at_the_same_height(blank):
    system = {"sites": 3, "seats": 2, "size": 1}
    plans = [blank.evaluate(ASK, ["systems/edge/layout.js", "arrangeMap", system, 700, height]) for height in (327, 328)]
    assert [(plan["region"]["height"], plan["sites"][0]["height"]) for plan in plans] == [(38, 44), (48, 76)]


@pytest.mark.parametrize(("keys", "counts"), [(2, []), (5, ["+3"])])
def test_a_map_task_counts_the_keys_that_it_does_not_show(blank, keys, counts):
    columns = {name: {"x": 0, "width": 400} for name in ("map", "reduce")}
    layout = {"columns": columns, "headingY": 0, "maps": [{"y": 0, "height": 30}]}
    groups = [{"key": key, "records": 1, "values": [1], "reducer": 0} for key in "ab"]
    task = {"name": "m0", "hasOutput": True, "output": {"groups": groups, "keys": keys}}
    state = {"job": "word_count", "maps": [task], "reducers": []}
    texts = blank.evaluate(LIST_TEXTS, ["map_reduce/flow.js", "drawFlow", layout, state])
    assert {"a", "b"} <= set(texts) and [text for text in texts if text.startswith("+")] == counts


def test_a_replica_diverges_from_its_first_batch_of_another_epoch(blank):
    leader = make_broker(0, 2, 2)["fields"]["logs"]["p"]
    partition = {"name": "p", "leader": 1, "replicas": [0], "isr": [1], "elr": [], "batches": leader, "end": 6}
    script = """async ([partition, node]) => {
      const { replicasOf } = await import("/static/distviz/systems/replicated_log/replicas.js");
      return replicasOf(partition, () => node)[0].spans;
    }"""
    spans = blank.evaluate(script, [partition, make_broker(0, 1, 1)])
    assert [(span["from"], span["to"], span["kind"]) for span in spans] == [(0, 2, "record"), (2, 6, "diverged")]


@pytest.mark.parametrize("has_leader", [True, False])
def test_a_replica_is_behind_the_leader_only_if_there_is_one(blank, has_leader):
    copy = {"node": make_broker(), "role": "out", "start": 0, "end": 0, "mark": 0, "spans": []}
    partition = {"name": "p", "problems": [], "groups": [], "copies": [copy], "head": copy if has_leader else None}
    partition |= {"start": 0, "mark": 8, "end": 8}
    box = {"x": 0, "y": 0, "width": 900, "height": 30}
    panel = {"partition": partition, "box": box, "rows": [box], "sizes": {"head": 20, "row": 30, "axis": 0}}
    script = f"""(panel) => {{
      const statuses = new Map([["broker-0", {{}}]]);
      return ({LIST_TEXTS})(["replicated_log/picture/partition_panel.js", "drawPanel", panel, statuses, () => null]);
    }}"""
    assert ("8 behind the leader" in blank.evaluate(script, panel)) == has_leader
