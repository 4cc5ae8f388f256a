"""HDFS with everything breaking: many seeds keep every promise."""

import pytest

from tests.proof import fixed_soak_seeds, proof_seeds, soak_seeds
from tests.systems.sharded_files.short_runs import hunt, options

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("tried", [*proof_seeds(75), *soak_seeds(750)])
def test_one_name_node_keeps_every_promise_whatever_breaks(tried):
    broken, reached = hunt(options(), tried)
    assert broken == {}
    assert {"a_node_dies", "a_copy", "a_pipeline_goes_on", "a_read_turns", "safe_mode", "a_trim"} <= set(reached)
    assert reached["ok operations"] > 6 * len(tried)


@pytest.mark.parametrize("tried", [*proof_seeds(75, first=1001), *fixed_soak_seeds(250, first=1001)])
def test_two_name_nodes_and_a_shared_log_keep_every_promise_whatever_breaks(tried):
    broken, reached = hunt(options({"standby": True}), tried)
    assert broken == {}
    assert {"a_failover", "a_node_dies", "a_copy", "a_pipeline_goes_on"} <= set(reached)


LOSSY = {"delay": {"law": "exponential", "minimum_ms": 0.5, "mean_ms": 3}, "loss": 0.03, "duplicate": 0.03, "reorder": 0.1}
GENTLE = {"rate_per_s": 15, "mean_duration_ms": 50, "spare": "majority", "faults": ["pause", "cut", "lose", "delay_link", "crash"]}
REMOVED = [(60, "remove", "data_node-0", {}), (60, "remove", "data_node-3", {}), (90, "corrupt", "data_node-1", {})]
MOVED = [(50, "decommission", "data_node-1", {}), (60, "balance", "", {}), (150, "recommission", "data_node-1", {}), (200, "add_data_node", "", {}),
         (210, "balance", "", {})]


@pytest.mark.quick_rows("two nodes are removed at once", "slow disks")
@pytest.mark.parametrize(("design", "more", "actions"), [
    ({}, {"nodes_per_rack": 3, "files": 4}, REMOVED),
    ({}, {"disk": {"fsync_ms": 3}}, ()),
    ({"standby": True}, {"disk": {"fsync_ms": 3}}, ()),
    ({"replication": 2}, {"racks": 3, "clients": 3}, ()),
    ({"standby": True}, {"network": LOSSY}, ()),
    ({"balancer_share": 0.01}, {"nodes_per_rack": 3, "files": 6, "capacity_gb": 0.2, "nemesis": GENTLE}, MOVED),
], ids=["two nodes are removed at once", "slow disks", "slow disks and a standby", "two replicas", "a lossy network", "nodes leave and join, replicas move"])
def test_every_shape_keeps_every_promise(design, more, actions):
    broken, reached = hunt(options(design, **more), range(1, 16), 400, actions)
    assert broken == {} and reached["a_copy"] and reached["ok operations"] > 80
