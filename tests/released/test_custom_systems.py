"""A custom system that ran on a release gives the same results now. custom_systems/results.py says how the releases recorded theirs."""

import json
import sys
import warnings

import pytest

from simulator.engine import system
from simulator.engine.custom import script_systems
from simulator.engine.custom.node_warnings import NodeError, NodeWarning, strict
from simulator.engine.simulation import Plan, record
from simulator.engine.tracing.field_diff import whole_changes, whole_disk
from simulator.scenarios import play
from simulator.scenarios.document import parse
from tests.released.custom_systems.corpus import CASES, MUTATED, Case
from tests.released.custom_systems.results import DIGESTS_OF_ENGINE, MODES, RECORDED, load, result, scenario

pytestmark = pytest.mark.slow

RESULTS = json.loads(RECORDED.read_text(encoding="utf-8"))
MS = 1_000_000


@pytest.fixture
def loaded(monkeypatch):
    """Registers a case under its recorded key, until the end of the test."""
    before = script_systems.definitions()
    monkeypatch.setattr(system, "_unlisted", system._unlisted.copy())
    monkeypatch.setattr(script_systems, "_definitions", script_systems.definitions())

    def register(name: str) -> str:
        monkeypatch.setitem(sys.modules, f"ring_{name}", None)
        load(f"ring_{name}", CASES[name].source())
        return f"ring_{name}"

    yield register
    system.exchange(script_systems.definitions().keys() - before.keys(), {})


def segments(key: str, window_ns: int):
    """The segments and the digest of the run with faults, cut into windows of this length."""
    document, cut = parse(scenario(key, "faults")), Plan(110 * MS, window_ns, window_ns)
    run = document.facts.build(document.options, 1, cut, {}, {})
    return list(record(run, document.deeds(), cut)), run.keyframe(), run.trace.digest()


@pytest.mark.proof_rows("add")
@pytest.mark.parametrize("name", CASES)
def test_results_are_those_of_the_releases(loaded, name, monkeypatch):
    monkeypatch.setattr(play, "ENGINE_VERSION", DIGESTS_OF_ENGINE)  # which the digest includes
    case, key = CASES[name], loaded(name)
    with warnings.catch_warnings(record=True, action="always", category=NodeWarning) as warned:
        now = {mode: result(key, mode) for mode in MODES}
        shown, last, _digest = segments(key, 55 * MS)
    releases = [modes for release, modes in RESULTS[case.like or name].items() if release not in case.wrong_on]
    recorded = [(mode, *text.split()) for modes in releases for mode, text in modes.items()]
    assert recorded
    for mode, behaviour, *digest in recorded:
        assert now[mode][0] == behaviour
        if digest and not case.like:
            assert [now[mode][1]] == digest
    assert [str(each.message)[: len(case.warns)] for each in warned if each.category is NodeWarning] == [case.warns] * bool(case.warns)
    rows = [last, *(segment.tables[table] for segment in shown for table in ("changes", "disk", "bodies", "notes", "operations"))]
    assert json.loads(json.dumps(rows))[0]["totals"]["sent"] > 0


@pytest.mark.filterwarnings("ignore::simulator.engine.custom.node_warnings.NodeWarning")
@pytest.mark.parametrize("name", [*(name for name in MUTATED if not name.startswith("class_")), "long_list_stored", "set_stored"])
def test_trace_has_every_change_however_the_run_is_cut(loaded, name):
    key = loaded(name)
    (whole,), _last, digest = segments(key, 110 * MS)
    parts, _last, digest_in_parts = segments(key, 11 * MS)
    assert digest == digest_in_parts
    nodes = whole.keyframe["nodes"]
    changes, writes = list(whole_changes(nodes, whole.tables["changes"])), list(whole_disk(nodes, whole.tables["disk"]))
    for part in parts[1:] if name != "cycle" else ():  # where a cycle is cut off depends on the value from which it is reached
        for first, node in zip(nodes, part.keyframe["nodes"], strict=True):
            earlier = [row for row in (*changes, *writes) if row["node"] == node["id"] and row["at_ns"] <= part.from_ns]
            assert first["fields"] | {row["field"]: row["value"] for row in earlier if "field" in row} == node["fields"]
            assert {field: value for row in earlier for field, value in row.get("fields", {}).items()} == node["durable"]


@pytest.mark.filterwarnings("ignore::simulator.engine.custom.node_warnings.NodeWarning")
@pytest.mark.parametrize("name", ["append", "add", "nested", "queue"])
def test_growing_collection_is_recorded_as_edits(loaded, name):
    (whole,), _last, _digest = segments(loaded(name), 110 * MS)
    assert "edit" in [row for row in whole.tables["changes"] if (row["node"], row["field"]) == ("peer-2", "x")][-1]


@pytest.mark.parametrize("name", ["bytes_sent", "list_stored", *(name for name, case in CASES.items() if case.warns)])
def test_strict_run_refuses_the_pattern(loaded, name):
    with pytest.raises(NodeError), strict():
        result(loaded(name), "calm")


def test_the_guided_nemesis_does_not_need_a_durable_value_to_compare_with_none(loaded):
    document = scenario(loaded("unguarded_equality_replaced"), "calm")
    document["config"]["nemesis"] = {"strategy": "guided", "rate_per_s": 50.0}
    playing = play.prepare(parse(document), keep=False)
    playing.rush()
    assert playing.summary()["events"] > 0


def test_warnings_belong_to_every_run_but_are_shown_once(loaded):
    document = parse(scenario(loaded("append"), "calm"))
    with pytest.warns(NodeWarning) as warned:
        runs = [play.prepare(document) for _ in range(2)]
        for playing in runs:
            play.finish(playing)
    assert len(warned) == 1
    assert runs[0].warnings == runs[1].warnings == ["Peer.x was mutated in place: assign a new value to the field instead."]


@pytest.mark.parametrize(("title", "key"), [("Ring", "ring"), ("Raft", "custom_raft"), ("令牌环", "custom")])
def test_system_of_a_script_is_still_found_by_the_name_of_its_module(loaded, title, key):
    exec(Case().source().replace('title="Ring"', f"title={title!r}"), {"__name__": "__main__"})
    assert result("__main__", "calm")[0] == result(key, "calm")[0] == result(loaded("generic"), "calm")[0]
