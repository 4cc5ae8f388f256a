"""What the runs show for the questions of the chapter on replication."""

from tests.course.actors import (
    changes,
    first_change,
    holders,
    is_revealed,
    is_stale,
    last_write,
    latency,
    messages,
    metric,
    ms,
    nodes,
    numbers,
    operations,
    revealed,
    seconds,
    stored,
    values,
)


def _partition(run):
    """When the scenario's partition begins and ends."""
    return tuple(action.at_ns for action in run.document.actions)


def _promotion(run):
    return first_change(run, "replica-1", "leading", bool)


def replication(run):
    cut_ns, healed_ns = _partition(run)
    write = last_write(run, "y")
    assert write["client"] == "client-2" and len(holders(run, write, write["completed_ns"])) == 3
    assert seconds(_promotion(run).at_ns - cut_ns) == 1 and seconds(healed_ns - cut_ns) == 4
    read = revealed(run, client="client-2", f="read", key="y", outcome="ok")[0]
    assert [message.src for message in messages(run, kind="Answer") if message.body["number"] == read["id"]] == ["replica-1"]
    [later] = revealed(run, client="client-0", f="write", key="y", outcome="info")
    assert holders(run, later, run.until_ns) == ["replica-0"]
    assert numbers(write["value"], later["value"]) == [82, 84]
    kept, during = read["result"] == write["value"], read["completed_ns"] < healed_ns
    return {"lost": not kept, "later": kept and not during, "served": kept and during}


def primary_backup_replication(asynchronous, synchronous):
    fast, safe = (revealed(run, client="client-0", f="write", outcome="ok") for run in (asynchronous, synchronous))
    assert len(fast) == 6 and all(holders(asynchronous, write, write["completed_ns"]) == ["replica-0"] for write in fast)
    assert any(is_revealed(synchronous, write["invoked_ns"]) for write in operations(synchronous, client="client-0", f="write"))
    assert [metric(run.summary, "lost") for run in (asynchronous, synchronous)] == [6, 0]
    return {"both": fast and safe, "async": fast and not safe, "neither": not fast and not safe}


def leaderless_replication(run):
    first, [second] = last_write(run, "z"), revealed(run, client="client-3", f="write", key="z")
    assert first["client"] == "client-0" and latency(second) < 3e6
    assert numbers(first["value"], second["value"]) == [79, 80]
    succeeded, counts = second["outcome"] == "ok", [len(holders(run, write, run.until_ns)) for write in (first, second)]
    return {"diverges": succeeded and counts == [3, 2], "rejected": not succeeded, "replaces": succeeded and counts[0] == 0}


def quorum(small, large):
    assert [metric(run.summary, "stale") for run in (small, large)] == [44, 0] and metric(small.summary_at(small.pause_ns), "stale") == 0
    first, second = (any(is_stale(run, read) for read in revealed(run, f="read")) for run in (small, large))
    return {"both": first and second, "neither": not first and not second, "small": first and not second}


def failover(run):
    cut_ns, healed_ns = _partition(run)
    served_ns = revealed(run, client="client-1", outcome="ok")[0]["completed_ns"]
    promoted_ns = _promotion(run).at_ns
    assert (seconds(promoted_ns - cut_ns), seconds(served_ns - promoted_ns), seconds(healed_ns - cut_ns)) == (1, 0.1, 4)
    assert any(cut_ns < message.sent_ns < promoted_ns for message in messages(run, kind="Request", src="replica-1", dst="replica-0"))
    outage_s = seconds(served_ns - cut_ns)
    return {"at-once": outage_s < 0.5, "timeout": 0.5 <= outage_s < 1.5, "healed": served_ns > healed_ns}


def replication_lag(run):
    [write] = revealed(run, client="client-0", f="write", outcome="ok")
    [primary_ns] = [event.at_ns for event, _ in changes(run, "replica-0", "store") if run.from_ns < event.at_ns <= run.pause_ns]
    for backup in ("replica-1", "replica-2"):
        event = next(event for event, _ in changes(run, backup, "store") if event.at_ns > run.pause_ns)
        assert backup in holders(run, write, event.at_ns) and ms(write["completed_ns"] - primary_ns) == 1
        assert (ms(event.at_ns - primary_ns), ms(event.at_ns - write["completed_ns"])) == (3, 2)
        assert run.story.message(event.id).sent_ns == primary_ns
    count = len(holders(run, write, write["completed_ns"]))
    return {"all": count == 3, "majority": count == 2, "primary": count == 1}


def chain_replication(run):
    [write] = [row for row in operations(run, client="client-3", f="write") if row["invoked_ns"] < run.pause_ns < row["completed_ns"]]
    assert holders(run, write, run.pause_ns) == ["replica-0", "replica-1"]
    assert numbers(write["value"]) == [12]
    assert [message.dst for message in messages(run, kind="Request") if message.body["number"] == write["id"]] == ["replica-0"]
    [reply] = [message for message in messages(run, kind="Answer") if message.body["number"] == write["id"]]
    assert len(holders(run, write, reply.sent_ns)) == 3 and is_revealed(run, reply.sent_ns)
    return {"head": reply.src == "replica-0", "middle": reply.src == "replica-1", "tail": reply.src == "replica-2"}


def read_repair(run):
    write, read = last_write(run, "y"), run.state("client-0", run.pause_ns)["read"]
    assert holders(run, write, run.pause_ns) == ["replica-2"] and set(read["asked"]) == {"replica-1", "replica-2"}
    assert holders(run, write, run.until_ns) == ["replica-1", "replica-2"]
    assert numbers(values(run, "replica-1", run.pause_ns)["y"], write["value"]) == [28, 32]
    repairs = [message for message in messages(run, kind="Store", src="client-0") if message.body["number"] == read["number"]]
    assert all(is_revealed(run, message.sent_ns) for message in repairs)
    repaired = {message.dst for message in repairs}
    return {"queried": repaired == {"replica-1"}, "stale": repaired == {"replica-0", "replica-1"}, "none": not repaired}


def hinted_handoff(run):
    write = last_write(run, "z")
    assert numbers(write["value"]) == [443]

    def has(replica, t_ns):
        hints = run.state(replica, t_ns)["hints"].values()
        return replica in holders(run, write, t_ns) or any(hint["value"] == write["value"] for hint in hints)

    assert run.state("replica-2", run.pause_ns)["hints"]["replica-3/z"]["value"] == write["value"] and not has("replica-3", run.pause_ns)
    handoff, deleted = stored(run, "replica-3", write), first_change(run, "replica-2", "hints", lambda hints: "replica-3/z" not in hints)
    assert (handoff.kind, handoff.src, deleted.kind) == ("Handoff", "replica-2", "HandedOff") and deleted.at_ns - _partition(run)[1] < 4e8
    fallback, owner = has("replica-2", run.until_ns), has("replica-3", run.until_ns)
    return {"fallback": fallback and not owner, "owner": owner and not fallback, "both": fallback and owner}


def anti_entropy(run):
    replicas = nodes(run, "replica")
    assert all(values(run, "replica-0", run.pause_ns)[key] != values(run, "replica-4", run.pause_ns)[key] for key in "xyz")
    repairs = [event for replica in replicas for event, _ in changes(run, replica, "store") if event.at_ns > run.pause_ns]
    assert {event.kind for event in repairs} == {"Entries"}
    delay_s = seconds(max(event.at_ns for event in repairs) - _partition(run)[1])
    assert delay_s == 0.5
    agree = all(values(run, replica, run.until_ns) == values(run, "replica-0", run.until_ns) for replica in replicas)
    return {"instantly": agree and delay_s == 0, "never": not agree, "round": agree and 0 < delay_s <= 2}


def gossip(run):
    assert run.state("replica-0", run.pause_ns)["vector"][2] == 0 < run.state("replica-2", run.pause_ns)["vector"][2]
    event = first_change(run, "replica-0", "vector", lambda vector: vector[2] > 0)
    report = run.story.event(event.cause)
    assert (event.src, report.kind, report.src) == ("replica-3", "Seen", "replica-0")
    sender = run.story.nodes[event.src]
    return {"origin": event.src == "replica-2", "clients": sender == "client", "anyone": sender == "replica" and event.src != "replica-2"}


def data_loss(run):
    cut_ns, healed_ns = _partition(run)
    writes = [row for row in operations(run, client="client-0", f="write", outcome="ok") if cut_ns < row["invoked_ns"] < healed_ns]
    assert len(writes) == 6 and holders(run, writes[-1], run.pause_ns) == ["replica-0"]
    assert {99, 101} <= set(numbers(*(write["value"] for write in writes)))
    [promoted, *_] = [event for event, leading in changes(run, "replica-1", "leading") if leading]
    assert round((run.pause_ns - promoted.at_ns) / 1e9) == 3 and first_change(run, "replica-0", "store", bool).src == "replica-1"
    elsewhere = {
        version["value"]
        for backup in ("replica-1", "replica-2")
        for _, store in changes(run, backup, "store")
        for version in store.values()
    }
    replicated = any(write["value"] in elsewhere for write in writes)
    kept = any(holders(run, write, run.until_ns) for write in writes)
    return {"replicated": replicated, "discarded": not replicated and not kept, "kept": kept and not replicated}
