"""Segments for version 1 readers: full values, where the current version stores deltas."""

import zlib
from itertools import pairwise

import msgpack
import numpy as np
import pytest

from simulator.engine.simulation import Segment
from simulator.runs import Mistake
from simulator.scenarios import library, play
from simulator.scenarios.document import parse
from simulator.stage import codec
from tests.computed_runs import computed

SCENARIOS = ("raft-membership", "commit-crash-all-voted-yes", "store-sequential", "store-write-skew")


def played(key: str) -> list[Segment]:
    return list(play.prepare(parse(library.builtin()[key].document())).segments())


def released(payload: bytes) -> dict:
    """Decode a payload as a version 1 reader does, with no support for edits."""
    whole = msgpack.unpackb(zlib.decompress(payload))
    assert whole["v"] == 1
    return whole


def assert_equal(first, second) -> None:
    """NumPy's comparison, which walks lists slowly, is needed only for arrays and NaN."""
    if isinstance(first, dict):
        assert first.keys() == second.keys()
        for key in first:
            assert_equal(first[key], second[key])
    elif isinstance(first, np.ndarray) or first != second:
        np.testing.assert_equal(first, second)


def end_of(window: dict) -> dict:
    """The state of each node at the end of a window, by node id."""
    tables, nodes = window["tables"], list(window["keyframe"]["nodes"])
    nodes += [row["node"] for row in tables["joined"]]
    held = {node["id"]: (dict(node["fields"]), dict(node["durable"])) for node in nodes}
    for row in tables["changes"]:
        held[row["node"]][0][row["field"]] = row["value"]
    for row in tables["disk"]:
        durable = held[row["node"]][1]
        durable.update(row["fields"])
        if row.get("wiped"):
            durable.clear()
    return held


@pytest.mark.proof
@pytest.mark.soak_except("raft-membership", "store-write-skew")
@pytest.mark.parametrize("key", SCENARIOS)
def test_version_1_has_full_field_values(key):
    segments = played(key)
    payloads = [codec.pack(segment) for segment in segments]
    assert 2 in map(codec.version, payloads)
    windows = [released(codec.written_out(payload)) for payload in payloads]
    for segment, window in zip(segments, windows, strict=True):
        assert [row["value"] for row in window["tables"]["changes"]] == [row["value"] for row in segment.tables["changes"]]
        assert not any("edit" in row for row in window["tables"]["changes"]) and not any("edits" in row for row in window["tables"]["disk"])
    for window, after in pairwise(windows):
        assert end_of(window) == {node["id"]: (node["fields"], node["durable"]) for node in after["keyframe"]["nodes"]}


@pytest.mark.proof
@pytest.mark.soak_except("raft-membership", "store-write-skew")
@pytest.mark.parametrize("key", SCENARIOS)
def test_both_versions_decode_identically(key):
    for payload in computed(library.builtin()[key].document()).payloads:
        assert_equal(codec.unpack(payload) | {"v": 1}, codec.unpack(codec.written_out(payload)))


def test_segment_without_edits_is_encoded_as_version_1():
    samples = {"t_ns": np.array([1.5], "f8")}
    changes = [{"at_ns": 1, "node": "a", "field": "x", "value": [1], "event": 0}]
    payload = codec.pack(Segment(3, 0, 9, {"nodes": []}, {"changes": changes, "samples": samples, "meta": {"seen": 1}}))
    assert codec.version(payload) == 1
    assert payload == zlib.compress(
        msgpack.packb(
            {
                "v": 1,
                "number": 3,
                "from_ns": 0,
                "until_ns": 9,
                "keyframe": {"nodes": []},
                "meta": {"seen": 1},
                "tables": {"changes": changes, "samples": {"t_ns": {"t": "f8", "b": samples["t_ns"].tobytes()}}},
            }
        ),
        1,
    )


@pytest.mark.proof
def test_oversized_version_1_conversion_is_rejected(monkeypatch):
    payload = next(payload for payload in computed(library.builtin()["raft-membership"].document()).payloads if codec.version(payload) == 2)
    monkeypatch.setattr(codec, "WRITTEN_OUT_AT_MOST", 100)
    with pytest.raises(Mistake) as refused:
        codec.written_out(payload)
    assert refused.value.status == 413 and refused.value.field == "v"
