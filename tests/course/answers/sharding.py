"""What the runs show for the questions of the chapter on sharding and file systems."""

from collections import Counter

from simulator.scenarios.library import builtin
from simulator.scenarios.play import simulate
from tests.course.actors import changes, first_change, is_revealed, latency, messages, metric, nodes, operations, revealed, seconds

S = 10**9
OLD_NODES = {"data_node-0", "data_node-1", "data_node-2"}


def _fields(run, t_ns):
    """The fields of each node at the start of the segment that covers a time."""
    segment = run.segments_until(t_ns)[-1]
    return {node["id"]: node["fields"] for node in segment.keyframe["nodes"]}


def _blocks(run, t_ns):
    return {node: set(fields["blocks"]) for node, fields in _fields(run, t_ns).items() if "rack" in fields}


def _moves(run):
    """The number of shards that move from one node to another after the pause, by (source, target)."""
    before, after = (
        {shard: node for node, shards in _blocks(run, t_ns).items() for shard in shards} for t_ns in (run.pause_ns, run.until_ns)
    )
    assert len(before) == len(after) == 240 and set(before.values()) == OLD_NODES
    assert _blocks(run, run.until_ns) == _blocks(run, run.document.duration_ns - 1)
    return Counter((node, after[shard]) for shard, node in before.items() if node != after[shard])


def sharding(run):
    moves = _moves(run)
    assert moves.total() == 177 and sum(count for (_, target), count in moves.items() if target in OLD_NODES) == 115
    quarters = round(4 * moves.total() / 240)
    return {"none": quarters == 0, "quarter": quarters == 1, "most": quarters == 3, "all": quarters == 4}


def consistent_hashing(run):
    moves = _moves(run)
    assert moves.total() == 41 and run.document.options.design.placement.points == 100
    assert metric(simulate(builtin()["resize-modulo"]), "moved") == 177
    sources, only_new = {source for source, _ in moves}, {target for _, target in moves} == {"data_node-3"}
    return {"neighbour": only_new and len(sources) == 1, "each": only_new and sources == OLD_NODES, "between": not only_new}


def range_partitioning(run):
    assert all(len(shards) == 80 == max(shards) - min(shards) + 1 for shards in _blocks(run, run.pause_ns).values())
    assert _moves(run) == {("data_node-0", "data_node-3"): 40}
    counts = [len(shards) for shards in _blocks(run, run.until_ns).values()]
    return {"even": counts == [60] * 4, "split": counts == [40, 80, 80, 40], "empty": counts == [80, 80, 80, 0]}


def distributed_file_system(run):
    crash, restart = (action.at_ns for action in run.document.actions)
    reads = operations(run, f="read")
    under_way = [row for row in reads if row["invoked_ns"] < crash and row["completed_ns"] > run.pause_ns]
    new = [row for row in reads if crash < row["invoked_ns"] < run.until_ns]
    assert {row["client"]: seconds(row["completed_ns"]) for row in under_way} == {"client-0": 21.2, "client-1": 23.3}
    assert len({row["client"] for row in new}) == 3 and run.until_ns < restart
    finish = all(row["outcome"] == "ok" and is_revealed(run, row["completed_ns"]) for row in under_way)
    wait = all(row["completed_ns"] > restart for row in new)
    return {"stop": not finish, "open": finish and wait, "continue": finish and not wait}


def replica_placement(run):
    failure = run.document.actions[0]
    assert is_revealed(run, failure.at_ns) and failure.params == {"rack": 1}
    racks = {}
    for fields in _fields(run, failure.at_ns).values():
        for block in fields["blocks"] if "rack" in fields else ():
            racks.setdefault(block, []).append(fields["rack"])
    assert all(len(places) == 3 and len(set(places)) == 2 for places in racks.values())
    left = Counter(3 - places.count(1) for places in racks.values())
    assert left[1] == 16
    assert run.state("name_node-0", run.until_ns)["lost"] == 0
    return {"lost": min(left) == 0, "single": min(left) == 1, "two": min(left) >= 2}


def re_replication(run):
    stale, dead = (
        first_change(run, "name_node-0", "liveness", lambda liveness, state=state: state in liveness.values()).at_ns
        for state in ("stale", "dead")
    )
    failed = run.document.actions[0].at_ns
    assert 27 * S <= stale - failed <= 30 * S and 627 * S <= dead - failed <= 630 * S
    start = next(event.at_ns for event, count in changes(run, "name_node-0", "replicating") if count)
    repaired = first_change(run, "name_node-0", "under_replicated", lambda count: count == 0).at_ns
    assert max(count for _, count in changes(run, "name_node-0", "under_replicated")) == 46 and repaired - dead < 20 * S
    assert any(row["completed_ns"] < dead for row in revealed(run, f="read"))
    return {"stale": start < stale + 10 * S, "read": stale + 10 * S <= start < dead, "dead": dead <= start < dead + 10 * S}


def hdfs(run):
    def holders(t_ns):
        return {node for node in nodes(run, "data_node") if 0 in run.state(node, t_ns)["blocks"]}

    crash, restore = (action.at_ns for action in run.document.actions[1:3])
    rack = {node for node, fields in _fields(run, crash).items() if fields.get("rack") == 1}
    assert holders(run.pause_ns) == {"data_node-0", *rack} and restore - crash == 38 * S
    [write] = operations(run, f="create")
    assert holders(write["completed_ns"]) - rack == {"data_node-0"} and len(holders(19 * S) - rack) == 3
    assert seconds(write["completed_ns"]) == 13 and metric(run.summary, "blocks") == 4
    ok = write["outcome"] == "ok"
    return {"continues": ok and is_revealed(run, write["completed_ns"]), "fails": not ok, "waits": ok and write["completed_ns"] > restore}


def gfs(run):
    [lease] = run.state("chunkserver-4", run.pause_ns)["leases"].values()
    [append] = revealed(run, client="client-1", f="append", outcome="ok")
    successor = first_change(run, "chunkserver-1", "leases", bool)
    assert seconds(lease["until_ns"]) == 75 and lease["until_ns"] < successor.at_ns and round(latency(append) / S) == 56
    done, restart = append["completed_ns"], next(action.at_ns for action in run.document.actions if action.kind == "restart")
    return {"soon": done < lease["until_ns"], "lease": lease["until_ns"] <= done < restart, "restart": done >= restart}


def checksum(run):
    assert list(run.state("data_node-0", run.pause_ns)["corrupt"]) == [0]
    [read] = revealed(run, f="read")
    sources = list(dict.fromkeys(message.dst for message in messages(run, kind="ReadBlock") if message.body["block"] == 0))
    after = _blocks(run, run.until_ns)
    assert sources[0] == "data_node-0" and 0 in after["data_node-5"] and 0 not in after["data_node-0"]
    assert seconds(first_change(run, "data_node-0", "corrupt", lambda blocks: not blocks).at_ns) <= 75
    ok = read["outcome"] == "ok" and not run.summary["breaches"]
    return {"error": not ok, "repaired": ok and len(sources) == 1, "other": ok and len(sources) > 1}
