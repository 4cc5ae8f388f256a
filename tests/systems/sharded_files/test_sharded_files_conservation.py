"""In every design each operation ends in one reported outcome, and each block is replicated, under-replicated or lost."""

from collections import Counter

import pytest

from simulator.systems.sharded_files.hdfs.client import HdfsClient
from tests.proof import fixed_soak_seeds, proof_seeds, single_seeds
from tests.systems.sharded_files.faulty_runs import DESIGNS, NEMESIS, READS_ONLY, S, document
from tests.systems.trace_replay import Replay

pytestmark = pytest.mark.slow


def assert_operations_end(run, seed: int) -> None:
    outcomes = Counter(op["outcome"] or "open" for op in run.operations)
    assert run.summary["operations"] == {name: outcomes[name] for name in ("ok", "fail", "info", "open")}, seed
    for client in run.of("client"):
        own = [op for op in run.operations if op["client"] == client]
        assert len(own) == sum(bool(doing) for _at, doing in run.histories[client, "doing"]), (seed, client)
        assert all(op["outcome"] for op in own[:-1]), (seed, client)
        assert own[-1]["invoked_ns"] > run.end_ns - 10 * S, f"seed {seed}: {client} hangs long after the last fault"
    assert sum(sample["ok"] + sample["failed"] + sample["unknown"] for sample in run.samples) == len(run.operations) - outcomes["open"]


def replicas(run, role: str) -> Counter:
    return Counter(
        block for node in run.of(role) if run.at(run.end_ns, node, "state") == "up" for block in run.at(run.end_ns, node, "blocks")
    )


@pytest.mark.proof
@pytest.mark.parametrize("seed", single_seeds(1, soak=5))
@pytest.mark.parametrize("design", DESIGNS)
def test_every_operation_ends_once(design, seed):
    assert_operations_end(Replay(document(DESIGNS[design], nemesis=NEMESIS), seed), seed)


@pytest.mark.parametrize("crashed", [1, 4, 6])
def test_blocks_are_unavailable_before_crash_is_detected(crashed):
    crashes = tuple((1, "crash", f"data_node-{number}") for number in range(crashed))
    run = Replay(document(DESIGNS["hdfs"], 2, crashes, files=20, mix=READS_ONLY), 1)
    unavailable = run.metrics["blocks"] - len(replicas(run, "data_node"))
    assert (run.metrics["unavailable"], run.metrics["lost"]) == (unavailable, 0) and (unavailable > 0) == (crashed > 1)


def test_request_without_timeout_is_detected(monkeypatch):
    monkeypatch.setattr(HdfsClient, "_try", lambda client: client.send("name_node-0", client._asked))
    with pytest.raises(AssertionError, match="hangs"):
        assert_operations_end(Replay(document(DESIGNS["hdfs"], 20, ((1, "crash", "name_node-0"), (6, "restart", "name_node-0")))), 1)


@pytest.mark.parametrize("tried", [*proof_seeds(1), *fixed_soak_seeds(5)])
@pytest.mark.parametrize(
    ("design", "role", "count", "wanted"),
    [
        ("hdfs", "data_node", 12, 3),
        ("hdfs with a standby", "data_node", 12, 3),
        ("gfs", "chunkserver", 12, 3),
        ("hashed", "data_node", 12, 2),
    ],
)
def test_replication_factor_is_restored_exactly_after_faults(design, role, count, wanted, tried):
    for seed in tried:
        run = Replay(document(DESIGNS[design], 50, nemesis=NEMESIS | {"until_share": 0.4}, mix=READS_ONLY, think_ms=3000), seed)
        assert replicas(run, role) == dict.fromkeys(range(count), wanted), seed
        if design != "hashed":
            assert (run.samples[-1]["under_replicated"], run.samples[-1]["lost"]) == (0, 0), seed


@pytest.mark.parametrize("crashed", [(0, 1, 2, 3), (0, 1, 2, 3, 4), (0, 2, 3, 4, 5)], ids=str)
def test_hdfs_block_counts_add_up_with_too_few_nodes(crashed):
    run = Replay(document(DESIGNS["hdfs"], 15, tuple((1, "crash", f"data_node-{nth}") for nth in crashed), clients=0))
    left = replicas(run, "data_node")
    assert max(left.values()) < 3 and run.metrics["under_replicated"] == len(left)
    assert run.metrics["blocks"] == 12 == run.metrics["under_replicated"] + run.metrics["lost"]
