"""The stage rebuilds full field values from the diffs in a trace, and accepts the full values recorded by older engines."""

import base64

import pytest

from simulator.scenarios import play
from simulator.scenarios.document import parse
from simulator.stage.codec import pack
from tests.front.module_calls import evaluate_json

pytestmark = pytest.mark.slow

RUNS = {"raft": {"snapshot_after": 20, "think_ms": 20.0, "write_share": 1.0}, "two_phase_commit": {}}
FOLDED = """async (payloads) => {
  const { decodeSegment } = await import("/static/distviz/trace/decode.js");
  const { stateAt } = await import("/static/distviz/trace/fold.js");
  const segments = await Promise.all(payloads.map((text) => decodeSegment(Uint8Array.from(atob(text), (sign) => sign.charCodeAt(0)))));
  const told = (nodes) => nodes.map(({ id, fields, durable }) => [id, fields, durable]);
  return segments.slice(1).map(({ keyframe, from_ns }, place) => [told(stateAt(segments[place], from_ns, []).nodes), told(keyframe.nodes)]);
}"""
WHOLE = """async () => {
  const { writeOut } = await import("/static/distviz/trace/edits.js");
  const changes = [{ node: "a", field: "log", value: [1, 2] }, { node: "a", field: "log", edit: [[2, 0, [3]]] }];
  const disk = [{ node: "a", fields: { log: [1] } }, { node: "a", fields: {}, edits: { log: [[0, 1, []], [0, 0, [2, 3]]] } }];
  writeOut({ nodes: [{ id: "a", fields: {}, durable: {} }] }, { changes, disk });
  return [changes.map(({ value }) => value), disk.map(({ fields }) => fields.log)];
}"""


@pytest.mark.proof
@pytest.mark.soak_except("raft")
@pytest.mark.parametrize("system", RUNS)
def test_state_at_window_end_matches_next_keyframe(page, site, system):
    document = parse({"format": "distviz-scenario/1", "system": system, "duration_s": 1, "config": RUNS[system]})
    segments = list(play.prepare(document).segments())
    for table, name in (("changes", "edit"), ("disk", "edits")):
        assert any(name in row for segment in segments for row in segment.tables[table])
    page.goto(f"{site}/tests/front/charts/blank.html")
    for folded, keyframe in evaluate_json(page, FOLDED, [base64.b64encode(pack(segment)).decode() for segment in segments]):
        assert folded == keyframe


def test_diffs_apply_on_top_of_full_values(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    assert page.evaluate(WHOLE) == [[[1, 2], [1, 2, 3]], [[1], [2, 3]]]
