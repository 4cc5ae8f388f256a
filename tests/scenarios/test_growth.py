"""The cost of a protocol run is linear in its events: an event costs no more in the second half than in the first."""

import json
import sys
from itertools import pairwise

import pytest

from simulator.engine.tracing.field_diff import edited
from simulator.scenarios import play
from simulator.scenarios.document import parse

pytestmark = pytest.mark.slow

LONG_LOG = {"snapshot_after": 1_000_000, "think_ms": 5.0, "write_share": 1.0}
RUNS = {
    "raft": (4, {}),
    "raft, without snapshots": (2, LONG_LOG),
    "multi_paxos": (5, {}),
    "two_phase_commit": (1, {}),
    "replicated_store": (3, {}),
    "sharded_files": (60, {}),
    "map_reduce": (
        60,
        {
            "jobs": 1000,
            "split_mb": 1,
            "pause": {"law": "constant", "delay_ms": 500},
            "map_work": {"law": "constant", "delay_ms": 100},
            "reduce_work": {"law": "constant", "delay_ms": 50},
        },
    ),
}
MORE = 1.1


def prepared(name: str):
    duration_s, config = RUNS[name]
    return play.prepare(parse({"format": "distviz-scenario/1", "system": name.split(",")[0], "duration_s": duration_s, "config": config}))


@pytest.mark.quick_rows("raft", "replicated_store")
@pytest.mark.parametrize("name", RUNS)
def test_calls_per_event_do_not_grow_during_run(name):
    playing, calls = prepared(name), 0

    def count(_frame, event, _argument):
        nonlocal calls
        calls += event in ("call", "c_call")

    marks = [(0, 0)]
    for part in (1, 2):
        sys.setprofile(count)
        try:
            playing.live(playing.plan.duration_ns * part // 2)
        finally:
            sys.setprofile(None)
        marks.append((calls, playing.events))
    first, second = ((to[0] - since[0]) / (to[1] - since[1]) for since, to in pairwise(marks))
    assert second <= MORE * first, f"{first:.0f} calls for an event, then {second:.0f}"


@pytest.mark.proof_rows("raft, without snapshots", "multi_paxos", "two_phase_commit")
@pytest.mark.parametrize("name", RUNS)
def test_field_deltas_do_not_grow_and_match_next_keyframe(name):
    bytes_told, now = [], {}
    for segment in prepared(name).segments():
        for node in segment.keyframe["nodes"]:
            assert now.setdefault(node["id"], node["fields"]) == node["fields"], (segment.number, node["id"])
        changes = segment.tables["changes"]
        for row in changes:
            fields = now[row["node"]]
            now[row["node"]] = {**fields, row["field"]: row["value"] if "value" in row else edited(fields[row["field"]], row["edit"])}
        bytes_told.append((len(json.dumps([changes, segment.tables["disk"]])), len(changes)))
    halves = bytes_told[: len(bytes_told) // 2], bytes_told[len(bytes_told) // 2 :]
    first, second = (sum(size for size, _count in half) / sum(count for _size, count in half) for half in halves)
    assert second <= MORE * first, f"{first:.0f} bytes for a change, then {second:.0f}"
