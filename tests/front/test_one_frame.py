"""One frame of the stage shows one value for each quantity, and it is the value that a naive recount of the trace finds."""

import random
import zlib

import msgpack
import pytest
from playwright.sync_api import expect

from simulator.scenarios import library
from tests.front.fake_cluster import FakeCluster
from tests.front.frame_quantities import shown, value_of
from tests.front.stage_frames import S, Stage


def document(system, seconds, config, *actions):
    """A scenario; actions are (time in s, kind, target, params)."""
    return {
        "format": "distviz-scenario/1",
        "system": system,
        "title": "Test",
        "duration_s": seconds,
        "seed": 4,
        "config": config,
        "actions": [{"at_ns": round(at_s * S), "kind": kind, "target": target, "params": params} for at_s, kind, target, params in actions],
    }


SLOW_SERVER = document(
    "load_balancer",
    2.1,
    {
        "arrivals": {"law": "poisson", "rate_per_s": 400},
        "service": {"law": "exponential", "mean_ms": 8},
        "servers": [{"count": 3}, {"count": 1, "speed": 0.2}],
        "strategy": {"name": "round_robin"},
    },
)
PARTITIONED_STORE = document(
    "replicated_store",
    1.1,
    {
        "replicas": 3,
        "replication": {"name": "dynamo", "w": 1, "r": 1, "sloppy": False, "read_repair": False, "anti_entropy_s": None},
    },
    (0.3, "partition", "", {"groups": "replica-0,client-0|replica-1,replica-2,client-1,client-2,client-3"}),
    (0.8, "crash", "replica-2", {}),
)
FAILING_SERVICE = document(
    "architecture",
    2.1,
    {
        "parts": [
            {"kind": "clients", "name": "users", "arrivals": {"law": "poisson", "rate_per_s": 300}},
            {
                "kind": "service",
                "name": "app",
                "instances": 1,
                "cores": 1,
                "endpoints": [{"name": "get", "steps": [{"do": "work", "time": {"law": "deterministic", "mean_ms": 400}}]}],
            },
        ],
        "links": [{"source": "users", "target": "app", "timeout_ms": 300.0, "tries": 1}],
    },
)


@pytest.mark.proof
def test_comparison_queue_length_is_consistent_during_playback(page, site):
    lanes = [("Round robin", {}), ("Random", {"strategy": {"name": "random"}})]
    stage = Stage(page, site, FakeCluster(SLOW_SERVER, lanes))
    frames = stage.ask("playing", S, 0.5, 16)
    stage.check([*frames, stage.ask("paused", 1_777_777_777, True)])
    assert len({frame["t_ns"] for frame in frames}) > 1
    assert stage.places("queued") >= {"figures", "inspector", "transport", "spoken", "sum of the spoken table", "recount"}
    assert stage.places("queue of server-3") >= {"heap", "list", "spoken table"}


@pytest.mark.proof
def test_gauges_match_node_state_between_samples_at_actions_and_in_charts(page, site):
    stage = Stage(page, site, FakeCluster(PARTITIONED_STORE))
    draw = random.Random(1)
    frames = [stage.ask("paused", t_ns, False) for t_ns in (800_000_000, 799_999_999, *draw.sample(range(S), 8))]
    frames += stage.ask("playing", S // 4, 1, 12)
    page.get_by_role("tab", name="Charts").click()
    expect(page.locator(".chart-legend").first).to_be_visible()
    stage.check([*frames, stage.ask("paused", 800_000_000, False)])
    assert stage.places("divergent") >= {"headline", "keys named", "inspector", "legends", "recount"}
    assert stage.places("up") >= {"inspector", "legends", "recount"}


@pytest.mark.proof
def test_architecture_counts_pending_requests_and_has_no_latency_without_responses(page, site):
    stage = Stage(page, site, FakeCluster(FAILING_SERVICE))
    start = stage.ask("paused", 0, False)
    assert set(start["lanes"][0]["transport"].values()) == {"–"}  # before the first sample
    stage.check([stage.ask("paused", t_ns, False) for t_ns in (S, 1_234_567_890, 2 * S)])
    assert stage.places("in_progress") >= {"inspector", "recount"}
    assert stage.places("waiting") >= {"inspector", "recount"}
    page.get_by_role("tab", name="Charts").click()
    expect(page.locator(".chart", has_text="Latency").locator(".chart-blank")).to_contain_text("No data")
    page.get_by_role("tab", name="Results").click()
    table = page.get_by_role("region", name="By component")
    expect(table).to_contain_text("Utilisation")
    expect(table).not_to_contain_text("Working")
    assert {part["worked_ms"] for part in stage.runs.first[0]["summary"]["parts"]} == {None}


def as_older_engines_stored(payload):
    """The segment without its table of gauges."""
    segment = msgpack.unpackb(zlib.decompress(payload))
    del segment["tables"]["gauges"], segment["meta"]["gauges"]
    return zlib.compress(msgpack.packb(segment))


@pytest.mark.proof
def test_older_run_shows_last_sample_with_note_and_no_epsilon_without_noise(page, site):
    for scenario, t_ns, title, value in (
        (PARTITIONED_STORE, 800_400_000, "Replicas up", "3"),
        ("federated-two-liars", 6_001_000_000, "Privacy budget spent (epsilon)", None),
    ):
        runs = FakeCluster(scenario)
        runs.payloads = {id: [as_older_engines_stored(payload) for payload in payloads] for id, payloads in runs.payloads.items()}
        stage = Stage(page, site, runs)
        frame = stage.ask("paused", t_ns, False)
        assert frame["lanes"][0]["inspector"].get(title) == value
        assert all(
            len(set(map(value_of, places.values()))) == 1
            for name, places in shown(frame, 0, runs.system).items()
            if name in ("divergent", "traffic")
        )
        expect(page.locator(".counters-note")).to_contain_text("Gauge metrics show the latest sample")


MOMENTS = {
    "log-group-one-dies": ((60, 110), "committed_lag", {"headline", "inspector", "transport", "status", "recount"}),
    "log-first-records": ((2.5, 4.1), "committed_lag", {"sum of the rows", "headline", "inspector", "recount"}),
    "hdfs-lost-rack": ((900,), "dead", {"cards", "list", "inspector", "recount"}),
    "multi-paxos-leader-crash": ((1.2345,), "behind", {"inspector", "transport", "recount"}),
    "edge-uplink-hour": ((100.7, 2000.9), "oldest", {"inspector", "status", "recount"}),
    "federated-two-liars": ((6.3,), "accuracy", {"chart", "inspector", "transport", "status", "recount"}),
    "architecture-cold-starts": ((26,), "failing", {"transport", "status", "goodput panel"}),
    "one-slow-server": ((33.333,), "queued", {"figures", "inspector", "transport", "status", "recount"}),
}
"""scenario -> (times in s, a quantity, the places in which the check must have found it)."""


def check_quantity(stage, seconds, name, places):
    """The quantity is consistent across these places, paused and playing."""
    stage.check([*[stage.ask("paused", round(at_s * S), False) for at_s in seconds], *stage.ask("playing", round(seconds[0] * S), 1, 12)])
    assert stage.places(name) >= places


def moments(scenario):
    """The start, the end, the times of the first four actions, and some seeded random times between samples."""
    draw = random.Random(scenario.seed)
    actions = [action.at_ns for action in scenario.deeds()][:4]
    return [0, *actions, *[draw.randrange(scenario.duration_ns) for _ in range(4)], scenario.duration_ns]


@pytest.mark.proof
@pytest.mark.soak_except("log-first-records", "multi-paxos-leader-crash")
@pytest.mark.parametrize("key", library.builtin())
def test_builtin_scenario_frames_are_consistent(page, site, key):
    scenario = library.builtin()[key]
    stage = Stage(page, site, FakeCluster(key))
    if key in MOMENTS:
        check_quantity(stage, *MOMENTS[key])
    beats = [beat["at_ns"] for beat in scenario.document().get("beats", ())]
    frames = [stage.ask("paused", t_ns, False) for t_ns in (*moments(scenario), *beats[:-1])]
    stage.check([*frames, *[stage.ask("paused", t_ns, True) for t_ns in beats[-1:]]])
    assert stage.compared
