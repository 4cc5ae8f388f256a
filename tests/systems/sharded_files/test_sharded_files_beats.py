"""Each beat of the built-in scenarios matches the state at the time of that beat."""

from collections import Counter

import pytest

from tests.systems.trace_replay import S, replay

pytestmark = pytest.mark.slow


def moment(key: str, beat: int):
    run = replay(key)
    return run, run.beat_ns(beat)


def nodes_in(run, t_ns: int, state: str) -> list[str]:
    return [node for node in run.of("data_node") if run.at(t_ns, node, "state") == state]


def declared(run, t_ns: int, liveness: str) -> list[str]:
    return [node for node, its in run.at(t_ns, "name_node-0", "liveness").items() if its == liveness]


def holders(run, t_ns: int) -> dict[int, set[str]]:
    """Block -> the nodes that store it on disk."""
    found = {}
    for node in run.of("data_node"):
        for block in run.at(t_ns, node, "blocks") if run.at(t_ns, node, "state") != "removed" else ():
            found.setdefault(block, set()).add(node)
    return found


def active(run, t_ns: int) -> list[str]:
    return [node for node in run.of("name_node") if run.at(t_ns, node, "active") and run.at(t_ns, node, "state") == "up"]


def ended(run, from_ns: int, until_ns: int) -> Counter:
    return Counter((op["f"] == "read", op["outcome"]) for op in run.operations if from_ns < (op["completed_ns"] or 0) <= until_ns)


@pytest.mark.proof
def test_lost_rack():
    run, t = moment("hdfs-lost-rack", 1)
    down = set(nodes_in(run, t, "down"))
    assert len(down) == 4 and all(nodes - down for nodes in holders(run, t).values())
    assert not run.sent("CopyBlock", 660 * S) and len(declared(run, run.beat_ns(2), "stale")) == 4
    run, t = moment("hdfs-lost-rack", 3)
    assert set(declared(run, t, "dead")) == down and run.at(t, "name_node-0", "replicating") > 0
    assert run.at(t + 20 * S, "name_node-0", "under_replicated") == 0
    assert len({node for m in run.sent("CopyBlock") for node in (m.src, m.dst)}) == 12
    run, t = moment("hdfs-lost-rack", 4)
    assert not declared(run, t, "dead") and run.at(t, "name_node-0", "trimmed") > 0
    assert max(map(len, holders(run, t).values())) > 3 == max(map(len, holders(run, t + 10 * S).values()))
    assert set(ended(run, 0, run.end_ns)) == {(True, "ok"), (False, "ok")}


@pytest.mark.proof
def test_safe_mode():
    run, t = moment("hdfs-safe-mode", 1)
    assert not active(run, t) and all(op["completed_ns"] > 30 * S for op in run.operations if t < op["invoked_ns"] < 30 * S)
    run, t = moment("hdfs-safe-mode", 2)
    assert run.at(t, "name_node-0", "safe_mode") and run.at(t, "name_node-0", "blocks") > 0
    assert not [m for m in run.delivered("BlockReport", t) if m.at_ns >= 30 * S]
    run, t = moment("hdfs-safe-mode", 3)
    assert run.at(t, "name_node-0", "safe_mode") and ended(run, 30 * S, t)[True, "ok"] and ended(run, 30 * S, t)[False, "fail"]
    run, t = moment("hdfs-safe-mode", 4)
    assert not run.at(t, "name_node-0", "safe_mode") and run.at(t, "name_node-0", "blocks") == 68


def test_fencing():
    assert active(*moment("hdfs-fencing", 2)) == ["name_node-0", "name_node-1"]
    run, t = moment("hdfs-fencing", 3)
    assert active(run, t) == ["name_node-1"] and run.delivered("Fenced", t)
    assert active(*moment("hdfs-fencing", 4)) == active(*moment("hdfs-fencing", 5)) == ["name_node-0"]


def test_missing_fence():
    assert active(*moment("hdfs-missing-fence", 1)) == ["name_node-0", "name_node-1"]
    run = replay("hdfs-missing-fence")
    assert [run.violated(run.beat_ns(beat)) for beat in (1, 2, 3)] == [set(), {"one_log"}, {"one_log", "nothing_acknowledged_is_lost"}]


def test_pipeline():
    run, t = moment("hdfs-pipeline", 1)
    assert run.at(t, "client-0", "doing") == "create film" and set(nodes_in(run, t, "down")) < holders(run, t)[0]
    run, t = moment("hdfs-pipeline", 2)
    assert run.at(t, "client-0", "recoveries") == 1 and run.sent("Packet", t)[-1].dst == "data_node-0"
    run, t = moment("hdfs-pipeline", 3)
    assert holders(run, t)[0] > holders(run, 12 * S)[0] and run.at(t, "name_node-0", "under_replicated") == 1
    run, t = moment("hdfs-pipeline", 4)
    assert run.at(t, "data_node-0", "corrupt") == [0] and run.at(t, "client-0", "turns") == 1


def test_balancer():
    run, t = moment("hdfs-balancer", 1)
    new = run.of("data_node")[-3:]
    assert [run.at(29 * S, node, "replicas") for node in new] == [0, 0, 0] and all(row["at_ns"] == t for row in run.story.actions[:3])
    assert sum(run.at(run.beat_ns(2), node, "replicas") for node in new) > 0
    used = [run.at(149 * S, node, "used_mb") / 10_000 for node in run.of("data_node")]
    assert all(abs(share - sum(used) / len(used)) <= 0.1 for share in used)
    assert declared(run, run.beat_ns(3), "decommissioning") == ["data_node-2"]
    run, t = moment("hdfs-balancer", 4)
    assert nodes_in(run, t, "removed") == ["data_node-2"] and {len(nodes) for nodes in holders(run, t).values()} == {3}


@pytest.mark.proof
def test_copysets():
    run, t = moment("copysets", 1)
    assert len({frozenset(nodes) for nodes in holders(run, 0).values()}) == 20
    assert len({frozenset(nodes) for nodes in holders(replay("copysets", 1), 0).values()}) == 562
    assert all(nodes - set(nodes_in(run, t, "down")) for nodes in holders(run, t).values())
    run, t = moment("copysets", 2)
    assert len(declared(run, t, "dead")) == 3 and run.at(t, "name_node-0", "replicating") > 0
    run, t = moment("copysets", 3)
    dead = set(declared(run, t, "dead"))
    assert len(dead) == 3 and sum(nodes <= dead for nodes in holders(run, t).values()) == run.at(t, "name_node-0", "lost") == 37


@pytest.mark.soak
def test_thousand_nodes():
    run, t = moment("hdfs-thousand-nodes", 1)
    assert len(nodes_in(run, t, "down")) == 10 and not declared(run, run.beat_ns(2), "dead")
    run, t = moment("hdfs-thousand-nodes", 3)
    assert len(declared(run, t, "dead")) == 10 and run.at(t, "name_node-0", "replicating") > 0 and run.metrics["healthy_s"] < 60


def test_record_append():
    def records(t_ns):
        return sorted(
            sum(bool(value and value[1]) for at_ns, value in run.histories[node, "stored"] if 10 * S < at_ns <= t_ns)
            for node in run.of("chunkserver")
            if run.at(t_ns, node, "blocks")
        )

    run, t = moment("record-append", 1)
    assert run.at(t, "client-0", "doing") == "append f0" and run.sent("PushData", t)
    assert records(run.beat_ns(2)) == [0, 2, 2]
    run, t = moment("record-append", 3)
    assert run.at(t, "chunkserver-4", "state") == "down" and 50 * S < run.at(t, "chunkserver-4", "leases")["0"]["until_ns"] - t < 60 * S
    run, t = moment("record-append", 4)
    assert run.at(t, "chunkserver-4", "state") == "up" and run.at(t, "chunkserver-4", "blocks") == []


@pytest.mark.soak
def test_resize_modulo():
    run, t = moment("resize-modulo", 2)
    before, after = holders(run, 9 * S), holders(run, run.end_ns)
    moving = [shard for shard in before if before[shard] != after[shard]]
    assert len(moving) == 177 and sum(after[shard] != {"data_node-3"} for shard in moving) > len(moving) / 2
    assert any(run.at(t, node, "arriving") for node in run.of("data_node"))
    run, t = moment("resize-modulo", 3)
    assert holders(run, t) == after and round(t / S) - 10 == 34
