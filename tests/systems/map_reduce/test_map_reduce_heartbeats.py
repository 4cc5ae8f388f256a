"""Heartbeat elision changes only the number of messages: runs with and without it, given the same seed and faults, match to the
nanosecond.
"""

from contextlib import suppress

import pytest

from simulator.engine.action import ActionRefused
from simulator.engine.nemesis import PALETTE
from simulator.scenarios.document import with_config
from simulator.scenarios.library import builtin
from simulator.scenarios.play import prepare
from simulator.studies.hunt.search import with_nemesis
from simulator.systems.map_reduce import batched_shuffle, elision, heartbeats
from tests.proof import fixed_soak_seeds, proof_seeds, seeds, single_seeds
from tests.systems.map_reduce.running import AT_ONCE, QUICK, S, document, rough

pytestmark = pytest.mark.slow

SCENARIOS = [key for key, scenario in builtin().items() if scenario.system == "map_reduce"]
FAULTS = (
    (0.7, "ail", "worker-1", {"how": "hang"}),
    (1.2, "ail", "worker-1", {"how": "work"}),
    (1.5, "pace", "worker-2", {"factor": 4}),
    (2, "pause", "master-0"),
    (4.5, "resume", "master-0"),
    (5, "add_worker", ""),
    (5.5, "slow_disk", "worker-0", {"fsync_ms": 300}),
    (6, "crash", "worker-3"),
    (6.5, "ail", "worker-4", {"how": "fail"}),
    (9, "restart", "worker-3"),
    (9.5, "crash", "file_system-0"),
    (12, "restart", "file_system-0"),
    (14, "remove", "worker-5"),
    (25, "submit", "client-0"),
    (26, "crash", "master-0"),
)
SETUPS = {
    "usual": {},
    "no delay": AT_ONCE | {"map_work": {"law": "constant", "delay_ms": 1000}, "split_mb": 0},
    "slow network": {"network": {"delay": {"law": "exponential", "minimum_ms": 50, "mean_ms": 300}}},
    "slow disks": {"disk": {"fsync_ms": 40}, "clocks": {"skew_ms": 700}},
    "several jobs": {"jobs": 4, "map_slots": 2, "pause": {"law": "constant", "delay_ms": 500}},
    "timeout = interval": {"failures": QUICK["failures"] | {"lost_worker_s": 0.5}},
    "timeout < interval": {"failures": QUICK["failures"] | {"lost_worker_s": 0.4}},
}


def history(scenario, way: str, seed: int) -> tuple[dict, int]:
    """Returns (all field changes, notes, operations, violations and metrics; number of heartbeats sent)."""
    failures = scenario.config.get("failures", {}) | {"heartbeats": way}
    playing = prepare(with_config(scenario, {"failures": failures}), seed)
    run = playing._simulation
    for action in playing.actions:
        run.advance(action.at_ns)
        with suppress(ActionRefused):
            run.apply(action)
    run.advance(scenario.duration_ns)
    run.cluster.settle()
    rows = run.trace.take()
    seen = {
        table: [{name: value for name, value in row.items() if name != "event"} for row in rows.get(table, ())]
        for table in ("notes", "operations", "breaches", "reached", "actions")
    }
    seen |= {"changes": [row[:-1] for row in rows["changes"]], "metrics": run.summary()["metrics"]}
    return seen, run.cluster.sent_kinds()["Heartbeat"]


def assert_same(scenario, seed: int) -> None:
    (sent, many), (skipped, fewer) = (history(scenario, way, seed) for way in ("single", "aggregated"))
    for table, rows in sent.items():
        assert next((pair for pair in zip(rows, skipped[table], strict=False) if pair[0] != pair[1]), None) is None, (table, seed)
        assert len(rows) == len(skipped[table]), (table, seed)
    assert fewer <= many


@pytest.mark.proof_rows("mapreduce-word-count", "mapreduce-slow-disk", "mapreduce-skewed-key")
@pytest.mark.parametrize("key", SCENARIOS)
def test_elision_preserves_scenario(key):
    assert_same(builtin()[key], 1)


@pytest.mark.proof
@pytest.mark.soak_except("mapreduce-lost-output-1", "mapreduce-two-attempts-1", "mapreduce-master-dies-1")
@pytest.mark.parametrize("seed", single_seeds(1, soak=3))
@pytest.mark.parametrize("key", SCENARIOS)
def test_elision_preserves_hunt(key, seed):
    assert_same(with_nemesis(builtin()[key]), seed)


@pytest.mark.proof
@pytest.mark.soak_except("usual", "no delay", "several jobs", "timeout = interval")
@pytest.mark.parametrize("setup", SETUPS)
def test_elision_preserves_action_effects(setup):
    assert_same(document(QUICK | SETUPS[setup], 35, FAULTS), 1)


@pytest.mark.soak_except("slow network-seeds 1-1", "slow disks-seeds 1-1", "timeout < interval-seeds 1-1")
@pytest.mark.parametrize("tried", [*proof_seeds(1), *fixed_soak_seeds(10)])
@pytest.mark.parametrize("setup", SETUPS)
def test_elision_preserves_runs_under_faults(setup, tried):
    for seed in tried:
        assert_same(document(rough(faults=tuple(PALETTE), rate_per_s=1) | SETUPS[setup], 20), seed)


@pytest.mark.parametrize("some", seeds(1, 3))
def test_elision_preserves_batched_shuffle(monkeypatch, some):
    monkeypatch.setattr(batched_shuffle, "MAX_PARTITIONS", 10)
    for seed in some:
        assert_same(document(rough(faults=tuple(PALETTE), rate_per_s=1), 20), seed)


@pytest.mark.proof
def test_an_idle_cluster_sends_no_heartbeats():
    counts = {(way, span_s): history(document({}, span_s), way, 1)[1] for way in ("single", "aggregated") for span_s in (30, 130)}
    assert counts["single", 130] - counts["single", 30] == 6 * 2 * 100, "six workers, two masters, one a second"
    assert counts["aggregated", 130] == counts["aggregated", 30] < counts["single", 30] / 5


@pytest.mark.proof
def test_a_worker_is_lost_a_timeout_after_its_last_heartbeat():
    scenario = document({"failures": {"lost_worker_s": 5}}, 20, ((10, "crash", "worker-2"),))
    sent = prepare(with_config(scenario, {"failures": {"lost_worker_s": 5, "heartbeats": "single"}})).story().messages()
    last_ns = max(m.at_ns for m in sent if (m.kind, m.src, m.dst) == ("Heartbeat", "worker-2", "master-0"))
    [lost] = history(scenario, "aggregated", 1)[0]["notes"]
    assert 9 * S < last_ns < 10.1 * S and lost["at_ns"] == last_ns + 5 * S


@pytest.mark.proof
@pytest.mark.parametrize(
    ("module", "name", "planted"),
    [
        (
            elision,
            "last_heartbeat_ns",
            lambda master, host: master.cluster.now_ns if master.cluster.nodes[host.id].suspension else host.heartbeat_ns,
        ),
        (elision, "resume_host", lambda _master, _worker: None),
        (heartbeats, "_differs", lambda master, src, _m: master.job.hosts[src].born_ns < 0 if src in master.job.hosts else True),
    ],
    ids=["silence counts from the action", "the master wakes nobody", "no heartbeat is news"],
)
def test_a_planted_bug_makes_the_histories_differ(monkeypatch, module, name, planted):
    monkeypatch.setattr(module, name, planted)
    with pytest.raises(AssertionError, match=r"changes|notes"):
        for setup in SETUPS.values():
            assert_same(document(QUICK | setup, 35, FAULTS), 1)
