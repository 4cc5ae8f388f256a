"""The tables and scenes of a run, against arithmetic and against the engine's own keyframes."""

import json

import pytest

from simulator.course import run_data
from simulator.scenarios.library import builtin_scenario
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.play import prepare
from tests.lessons.sample import RUNS, built, edited

pytestmark = pytest.mark.slow

FORMAT = {"format": "distviz-scenario/1"}
CRASH = [{"at_ns": 410_000_000, "kind": "crash", "target": "server-1"}, {"at_ns": 710_000_000, "kind": "restart", "target": "server-1"}]
LOAD = {"arrivals": {"law": "poisson", "rate_per_s": 220}, "servers": [{"count": 2}], "server_delay": {"law": "constant", "delay_ms": 5}}


def run_of(system, config, actions=()):
    return RUNS(json.dumps(FORMAT | {"system": system, "duration_s": 1.1, "config": config, "actions": actions}))


def keyframes(run):
    return [(segment.from_ns / 1e6, segment.keyframe) for segment in prepare(run.document).segments()][1:]


def scenes(picture):
    return [run["scenes"][0] for run in built(edited("  - from: pair\n", f"  - {picture}\n"))["steps"][0]["runs"]]


@pytest.mark.parametrize("options", [{}, {"timeout_ms": 40}, {"servers": [{"count": 2, "slots": 1, "queue_limit": 1}]}], ids=str)
def test_queues_recounted_from_requests_equal_those_of_the_kernel(options):
    run = run_of("load_balancer", LOAD | options, CRASH)
    servers = [(run.state(server["id"], at_ms), server) for at_ms, frame in keyframes(run) for server in frame["servers"]]
    assert any(server["queue"] for _state, server in servers)
    for state, server in servers:
        assert (state["health"], state["queued"], state["busy"]) == (server["state"], server["queue"], server["busy"])
    assert len(run.requests) == run.summary["sent"]
    assert sum(rate for _t_ms, rate in run.per_second("ok", 100)) / 10 == run.total("ok") == run.summary["ok"]


def test_states_and_messages_of_a_protocol_equal_those_of_the_kernel():
    run = run_of("raft", {"servers": 3}, CRASH)
    for at_ms, frame in keyframes(run):
        assert sum(message["sent_ms"] <= at_ms for message in run.messages) == frame["totals"]["sent"]
        for node in frame["nodes"]:
            assert (node["fields"] | {"health": node["state"]}).items() <= run.state(node["id"], at_ms).items()
    assert run.satisfies("linearizable")


def test_levels_of_an_architecture_belong_to_their_instances():
    run = run_of("architecture", builtin_scenario("architecture-shop-checkout").config)
    pairs = [
        (node["fields"].get("busy", 0), run.state(node["id"], at_ms)["busy"]) for at_ms, frame in keyframes(run) for node in frame["nodes"]
    ]
    assert any(busy for busy, _level in pairs)
    assert all(busy == level for busy, level in pairs)


def test_a_large_run_is_refused(monkeypatch):
    monkeypatch.setattr(run_data, "MAX_EVENTS", 50)
    with pytest.raises(Mistake, match="at most 50 events"):
        run_of("raft", {})


def test_a_picture_of_nodes_has_the_times_of_the_run():
    _near, far = scenes("from: pair")
    assert [(row["src"], row["sent_ms"], row["arrive_ms"]) for row in far["messages"]] == [("client-0", 100, 130), ("replica-0", 130, 160)]
    assert [(node["label"], [(state["at_ms"], state["text"]) for state in node["states"]]) for node in far["nodes"]] == [
        ("Zoë", [(0, "")]),
        ("replica-0", [(0, "empty"), (130, "tea")]),
    ]


def test_only_matching_messages_are_drawn():
    near, _far = scenes("{from: pair, message: [{when: =it.dst == 'client-0', tone: response}]}")
    assert [(row["sent_ms"], row["tone"]) for row in near["messages"]] == [(110, "response")]


def test_a_timeline_repeats_a_span_for_each_operation():
    span = "{each: =operations, lane: =it.client, from_ms: =it.invoked_ms, until_ms: =it.completed_ms, label: =it.value}"
    near, _far = scenes(f"{{kind: timeline, lanes: [client-0], spans: [{span}]}}")
    assert [(row["from_ms"], row["until_ms"], row["label"]) for row in near["spans"]] == [(100, 120, "tea")]


def test_bars_are_exact_where_playback_rests_and_share_their_axis():
    near, far = scenes("{kind: bars, bars: [{label: A, value: =t * delay}]}")
    assert {100: 1000, 105: 1050, 210: 2100}.items() <= {frame["at_ms"]: frame["bars"][0]["value"] for frame in near["frames"]}.items()
    assert near["max"] == far["max"] == 6300


def test_a_line_keeps_its_corners():
    near, _far = scenes("{kind: chart, lines: [{label: A, points: [[3, 5], [0, 1], [1, 1], [2, 1], [999, 9]]}]}")
    assert (near["lines"][0]["points"], near["max"]) == ([[0, 1], [2, 1], [3, 5]], 5)
