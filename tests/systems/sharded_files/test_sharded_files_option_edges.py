"""Protective features against the faults that they target, at their defaults and disabled; boundary values of the options."""

import pytest

from tests.systems.sharded_files.running import S, breaches, metrics, played

pytestmark = pytest.mark.slow

SMALL = {"racks": 3, "nodes_per_rack": 2, "files": 6, "size": {"law": "constant", "mb": 10}, "clients": 1, "think_ms": None}
CONSTANT = {"network": {"delay": {"law": "constant", "delay_ms": 1}}}
HEADS = {"hdfs": "name_node-0", "gfs": "master-0", "hashed": "administrator-0"}


def run_of(design: dict, duration_s: float, *actions, **config):
    """actions: (at_s, kind, target), with optional params."""
    return played({**SMALL, "design": design, **config}, 1, duration_s, [(at_s * 1000, *rest) for at_s, *rest in actions])


def replicas(run, role: str) -> list[int]:
    held = [block for node in run.cluster.of(role) if node.state == "up" for block in node.blocks]
    return sorted({held.count(block) for block in held})


@pytest.mark.parametrize(
    ("design", "role", "dead_s", "off", "wanted"),
    [
        ({"name": "hdfs"}, "data_node", 630, {"recheck_s": 86_400}, 3),
        ({"name": "gfs"}, "chunkserver", 60, {"dead_after_s": 86_400}, 3),
        ({"name": "hashed", "shards": 12}, "data_node", 30, {"gives_up": False}, 2),
    ],
    ids=["hdfs", "gfs", "hashed"],
)
def test_crashed_node_blocks_are_re_replicated(design, role, dead_s, off, wanted):
    crash = (5, "crash", f"{role}-1")
    assert replicas(run_of(design, dead_s, crash), role)[0] == wanted - 1
    assert replicas(run_of(design, dead_s + 40, crash), role) == [wanted]
    assert replicas(run_of(design | off, dead_s + 40, crash), role)[0] == wanted - 1


@pytest.mark.parametrize("placement", ["default", "random", "copysets"])
@pytest.mark.parametrize(("replication", "survives"), [(3, True), (1, False)])
def test_every_placement_survives_the_loss_of_a_rack_unless_there_is_one_replica(placement, replication, survives):
    design = {"name": "hdfs", "placement": {"name": placement}, "replication": replication, "recheck_s": 0}
    assert (metrics(run_of(design, 40, (1, "lose_rack", "", {"rack": 1}), files=30))["lost"] == 0) == survives


@pytest.mark.parametrize(("standby", "outcome"), [(True, "ok"), (False, "fail")])
def test_standby_serves_after_namenode_crash(standby, outcome):
    run = run_of({"name": "hdfs", "standby": standby}, 220, (5, "crash", "name_node-0"), (30, "read", "client-0", {"file": "f0"}))
    assert [operation.outcome for operation in run.cluster.operations] == [outcome]


@pytest.mark.parametrize(("design", "refused"), [({}, True), ({"safe_share": 0, "safe_extension_s": 0}, False)])
def test_safe_mode_refuses_changes_after_a_restart(design, refused):
    run = run_of(
        {"name": "hdfs", **design},
        30,
        (5, "crash", "name_node-0"),
        (6, "restart", "name_node-0"),
        (20, "delete", "client-0", {"file": "f0"}),
    )
    assert run.cluster.operations[0].outcome == ("fail" if refused else "ok")


@pytest.mark.parametrize(
    "design",
    [
        {"name": "hdfs", "heartbeat_s": 3, "stale_s": 3},
        {"name": "hdfs", "heartbeat_s": 3, "stale_s": 3, "heartbeats": "aggregated"},
        {"name": "hdfs", "recheck_s": 0},
        {"name": "gfs", "heartbeat_s": 3, "dead_after_s": 3},
        {"name": "gfs", "heartbeat_s": 3, "lease_s": 3},
        {"name": "hashed", "shards": 12, "alive_ms": 1000, "dead_after_s": 1},
    ],
    ids=str,
)
def test_timeout_equal_to_interval_marks_no_node_dead(design):
    run = run_of(design, 30, think_ms=1000, **CONSTANT)
    assert "dead" not in run.cluster.nodes[HEADS[design["name"]]].liveness.values() and not breaches(run)
    assert run.cluster.telling.outcomes["ok"] > 10 and run.cluster.operations[-1].invoked_ns > 20 * S
    assert not any(metrics(run).get(key) for key in ("moved_gb", "cloned", "moved"))


@pytest.mark.parametrize("name", HEADS)
@pytest.mark.parametrize(
    ("replication", "config"),
    [
        (1, {"racks": 1, "nodes_per_rack": 1}),
        (3, {"racks": 1, "nodes_per_rack": 2}),
        (10, {}),
        (3, {"files": 0}),
    ],
    ids=["one node", "fewer nodes than replicas", "ten replicas", "no files"],
)
def test_a_file_is_written_and_read_at_the_extremes(name, replication, config):
    design = {"name": name, "replication": replication, **({"shards": 4} if name == "hashed" else {})}
    run = run_of(design, 20, (5, "create", "client-0", {"file": "new", "mb": 5}), (15, "read", "client-0", {"file": "new"}), **config)
    assert [operation.outcome for operation in run.cluster.operations] == ["ok", "ok"] and not breaches(run)
