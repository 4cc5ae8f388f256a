"""The summary and the gauges against a naive recount from the trace, in every design."""

from collections import Counter
from itertools import pairwise
from math import isnan

import pytest

from simulator.systems.sharded_files.hdfs.block_map import BlockMap
from tests.proof import fixed_soak_seeds, proof_seeds
from tests.systems.sharded_files.faulty_runs import DESIGNS, NEMESIS, S, document
from tests.systems.trace_replay import Replay

pytestmark = pytest.mark.slow

COUNTERS = {
    "hdfs": {"recoveries": "client", "turns": "client", "trimmed": "name_node"},
    "gfs": {"retried": "client", "cloned": "chunkserver", "collected": "chunkserver"},
    "hashed": {"moved": "data_node", "moved_mb": "data_node", "redirected": "client"},
}
"""Design -> metric -> the role that counts it in a field of the same name, which resets to 0 on restart."""
RACK_LOST = ((1.05, "lose_rack", "", {"rack": 1}), (1.05, "crash", "data_node-0"), (12.05, "restore_rack", "", {"rack": 1}))


def increases(run, role: str, field: str) -> float:
    return sum(max(0, after - before) for node in run.of(role) for (_, before), (_, after) in pairwise(run.histories[node, field]))


def assert_counters(run, design: str) -> None:
    for key, role in COUNTERS[design].items():
        assert run.metrics[key] == pytest.approx(increases(run, role, key)), key


@pytest.mark.parametrize("tried", [*proof_seeds(1, first=21), *fixed_soak_seeds(4, first=21)])
@pytest.mark.parametrize("design", COUNTERS)
def test_counters_under_the_nemesis(design, tried):
    for seed in tried:
        run = Replay(document(DESIGNS[design], 20, nemesis=NEMESIS | {"until_share": 0.8}), seed)
        assert_counters(run, design)
        for key, kinds in (("reads", {"read"}), ("writes", {"create", "write", "append", "delete"})) if design == "hdfs" else ():
            over = [op["outcome"] == "ok" for op in run.operations if op["f"] in kinds and op["outcome"]]
            assert run.metrics[key] == (pytest.approx(sum(over) / len(over)) if over else None)


@pytest.mark.parametrize(
    ("design", "fault", "key", "restarted"),
    [
        ("hdfs", RACK_LOST, "trimmed", ["name_node-0"]),
        ("gfs", ((1, "crash", "chunkserver-0"),), "cloned", [f"chunkserver-{nth}" for nth in range(1, 6)]),
        ("hashed", ((1, "add_data_node", ""),), "moved", ["data_node-6"]),
    ],
    ids=list(COUNTERS),
)
def test_totals_survive_restart(design, fault, key, restarted):
    restarts = [(at_s, kind, node) for at_s, kind in ((15, "crash"), (15.1, "restart")) for node in restarted]
    run = Replay(document(DESIGNS[design], 16, (*fault, *restarts), clients=0))
    assert_counters(run, design)
    assert run.metrics[key] > 0


def assert_block_gauges(run) -> None:
    """Recomputes the block gauges from the disks of the nodes not declared dead, at each sample with no block report in flight."""
    reports = [m for kind in ("BlockReceived", "BlockDeleted", "BlockReport") for m in run.sent(kind)]
    for sample in run.samples[::3]:
        t = sample["t_ns"]
        if any(m.sent_ns <= t <= m.at_ns for m in reports):
            continue
        dead = [node for node, liveness in run.at(t, "name_node-0", "liveness").items() if liveness == "dead"]
        counts = Counter(block for node in run.of("data_node") if node not in dead for block in run.at(t, node, "blocks"))
        used = [run.at(t, node, "used_mb") / 20_000 for node in run.of("data_node") if run.at(t - 1, node, "state") == "up"]
        assert sample["dead"] == len(dead), t
        assert (sample["under_replicated"], sample["lost"]) == (sum(count < 3 for count in counts.values()), 12 - len(counts)), t
        assert sample["spread"] == pytest.approx(max(used) - min(used), abs=1e-6), t


def test_hdfs_gauges():
    run = Replay(document(DESIGNS["hdfs"], 16, RACK_LOST, clients=0))
    assert_block_gauges(run)
    history = run.histories["name_node-0", "under_replicated"]
    assert run.metrics["most_under_replicated"] == max(count for _at, count in history) > 0
    assert max(sample["lost"] for sample in run.samples) > 0 and max(sample["dead"] for sample in run.samples) == 3
    assert run.metrics["moved_gb"] * 1000 == pytest.approx(sum(m.body["replica"]["mb"] for m in run.delivered("CopyBlock")))
    last_ns = max(history[-1][0], run.histories["name_node-0", "lost"][-1][0])
    assert run.metrics["healthy_s"] == (last_ns - history[1][0]) / S


def test_recount_detects_lost_blocks_counted_as_under_replicated(monkeypatch):
    monkeypatch.setattr(BlockMap, "counts", lambda blocks: (len(blocks.why), len(blocks.queues[-1]), len(blocks.pending)))
    with pytest.raises(AssertionError):
        assert_block_gauges(Replay(document(DESIGNS["hdfs"], 10, RACK_LOST[:2], clients=0)))


@pytest.mark.parametrize(("design", "head", "node"), [("hdfs", "name_node-0", "data_node"), ("gfs", "master-0", "chunkserver")])
def test_block_counts_are_unknown_until_recounted(design, head, node):
    """Two nodes remain for three replicas. The NameNode or master is down from 8 s to 10 s, and then has to recount."""
    crashes = [(1, "crash", f"{node}-{nth}") for nth in range(4)]
    run = Replay(document(DESIGNS[design] | {"replication": 5}, 16, (*crashes, (8, "crash", head), (10, "restart", head)), clients=0))
    counts = {round(sample["t_ns"] / S, 2): sample["under_replicated"] for sample in run.samples if sample["t_ns"] > 7.5 * S}
    assert all(isnan(count) for at_s, count in counts.items() if 8 < at_s < 10.9)
    assert {count for count in counts.values() if not isnan(count)} == {12} == {counts[16]}


def test_unfinished_repair_has_no_duration_and_crashed_namenode_has_no_counts():
    healed, again = ((1, "crash", "data_node-0"),), tuple((10, "crash", f"data_node-{nth}") for nth in (1, 2, 3))
    assert Replay(document(DESIGNS["hdfs"], 10, healed, clients=0)).metrics["healthy_s"] > 0
    metrics = Replay(document(DESIGNS["hdfs"], 18, (*healed, *again, (17, "crash", "name_node-0")), clients=0)).metrics
    assert [metrics[key] for key in ("healthy_s", "lost", "under_replicated")] == [None] * 3


def test_gfs_gauge_counts_clones_in_progress():
    run = Replay(document(DESIGNS["gfs"] | {"clone_mb_s": 7}, 12, ((1, "crash", "chunkserver-0"),), clients=0))
    pairs = [(sample["replicating"], len(run.at(sample["t_ns"], "master-0", "clones"))) for sample in run.samples if sample["t_ns"] > S]
    assert all(gauge == clones for gauge, clones in pairs) and any(gauge for gauge, _clones in pairs)
