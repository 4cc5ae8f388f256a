"""What the runs show for the questions of the chapter on CAP and network partitions."""

from statistics import mean

from tests.course.actors import (
    changes,
    elected,
    first_change,
    is_revealed,
    is_stale,
    last_write,
    latency,
    leaders,
    messages,
    ms,
    numbers,
    operations,
    revealed,
    seconds,
    values,
)


def network_partition(run):
    [election] = elected(run)
    assert leaders(run, run.pause_ns) == ["server-0"] and election.node == "server-2"
    assert seconds(election.at_ns - run.document.actions[1].at_ns) == 0.2
    assert not first_change(run, "server-0", "commit_index", bool) and first_change(run, "server-2", "commit_index", bool)
    final = leaders(run, run.pause_ns + 500_000_000)
    return {"old": final == ["server-0"], "new": final == ["server-2"], "both": final == ["server-0", "server-2"]}


def cap_theorem(consistent, available):
    def outcome(run):
        write = last_write(run, "y")
        assert write["client"] == "client-2" and write["invoked_ns"] > run.document.actions[0].at_ns
        assert numbers(values(run, "replica-3", run.pause_ns)["y"], write["value"]) == [53, 70]
        read = next(row for row in revealed(run, client="client-3", f="read", key="y") if row["invoked_ns"] > run.pause_ns)
        assert ms(latency(read)) < 10 if read["outcome"] == "ok" else ms(latency(read)) == 1000
        return "error" if read["outcome"] != "ok" else "old" if is_stale(run, read) else "new"

    shown = f"{outcome(consistent)}-{outcome(available)}"
    return {key: key == shown for key in ("new-old", "error-old", "old-old", "error-new")}


def split_brain(run):
    assert all(run.state(replica, run.pause_ns)["leading"] for replica in ("replica-0", "replica-1"))
    old, new = (values(run, replica, run.until_ns) for replica in ("replica-0", "replica-1"))
    requests = [row for row in revealed(run) if row["invoked_ns"] > run.pause_ns]
    assert {row["client"] for row in requests if row["f"] == "write"} == {"client-0", "client-1", "client-2"}
    cut_ns, healed_ns = (action.at_ns for action in run.document.actions)
    isolated = {row["value"] for row in operations(run, client="client-0", f="write") if cut_ns < row["completed_ns"] < healed_ns}
    assert not isolated & set(values(run, "replica-0", healed_ns + 100_000_000).values())
    failed = {row["client"] for row in requests if row["outcome"] != "ok"}
    diverged = all(old[key] != new[key] for key in "xy")
    return {"rejected": failed == {"client-0"}, "conflict": len(failed) > 1, "nothing": not failed and diverged}


def pacelc(abd, dynamo):
    slow, fast = (mean(latency(write) for write in revealed(run, f="write", outcome="ok")) / 1e6 for run in (abd, dynamo))
    assert round(slow, -1) == 100 and abs(fast - 45) < 2.5 and not abd.document.actions
    assert [len(revealed(run, f="write", outcome="ok")) + 1 for run in (abd, dynamo)] == [10, 24]
    return {"same": slow / fast < 1.5, "double": 1.5 <= slow / fast < 2.5, "sixfold": slow / fast > 4}


def partial_partition(run):
    assert run.state("server-0", run.until_ns)["commit_index"] > run.state("server-0", run.pause_ns)["commit_index"]
    assert all(run.state(server, run.until_ns)["term"] > 5 for server in ("server-3", "server-4"))
    assert run.state("server-2", run.until_ns)["term"] == 1
    winners = {event.node for event in elected(run)}
    return {
        "stays": not winners and leaders(run, run.until_ns) == ["server-0"],
        "second": winners & {"server-3", "server-4"},
        "bridge": "server-2" in winners,
    }


def fencing(run):
    old, new = (run.state(node, run.pause_ns) for node in ("name_node-0", "name_node-1"))
    assert (old["active"], old["epoch"], new["active"], new["epoch"]) == (True, 1, True, 2)
    promoted = next(event for event, active in changes(run, "name_node-1", "active") if active)
    demoted = first_change(run, "name_node-0", "active", lambda active: not active)
    assert seconds(demoted.at_ns - promoted.at_ns) == 1.2
    sent = [message for message in messages(run, kind="JournalEdits", src="name_node-0") if is_revealed(run, message.sent_ns)]
    accepted = [message for message in messages(run, kind="Journaled", dst="name_node-0") if is_revealed(run, message.sent_ns)]
    return {"accepted": accepted, "rejected": sent and demoted.kind == "Fenced", "stopped": not sent}


def lease(run):
    assert last_write(run, "x")["value"] == "new" and len(leaders(run, run.pause_ns)) == 2
    actions = {action.kind: action for action in run.document.actions}
    assert seconds(run.pause_ns - actions["partition"].at_ns) == 1 and actions["skew"].params == {"ms": -1500}
    [read] = revealed(run, client="client-0", f="read")
    return {"error": read["outcome"] != "ok", "new": read["result"] == "new", "old": read["result"] == "old"}


def distributed_lock(run):
    released = first_change(run, "replica-0", "leading", lambda leading: not leading)
    granted = first_change(run, "replica-1", "leading", bool)
    assert (seconds(released.at_ns), seconds(granted.at_ns)) == (2.6, 3.0)
    informed = any(
        run.story.knows(message.id)
        for message in messages(run, src="replica-0", dst="master-0")
        if released.at_ns <= message.sent_ns < granted.at_ns
    )
    return {"gap": released.at_ns < granted.at_ns, "overlap": granted.at_ns < released.at_ns, "never": informed}
