"""The answers of the Kafka pages."""

from collections import Counter

from tests.course.actors import changes, is_revealed, metric, nodes, operations, revealed

S = 1_000_000_000


def at_pause(run, key):
    return metric(run.summary_at(run.pause_ns), key)


def at_end(run, key):
    return metric(run.summary_at(run.until_ns), key)


def partitions(run, t_ns):
    return run.state("controller-0", t_ns)["partitions"]


def records(run, broker, partition, t_ns):
    """{offset: (the producer's record number, leader epoch)} of the records that a broker's trace shows."""
    return {
        batch["base"] + nth: (batch["first"] + nth, batch["epoch"])
        for batch in run.state(f"broker-{broker}", t_ns)["logs"][partition]
        if batch["kind"] not in ("commit", "abort")
        for nth in range(batch["records"])
    }


def owners(run, t_ns):
    return {consumer: owned for consumer in nodes(run, "consumer") if (owned := run.state(consumer, t_ns).get("owned"))}


def processed(run, partition):
    """[(offset, record number)] in the order of processing, up to the end of the question. A batch counts once it is finished."""
    found = []
    for poll in sorted(operations(run, f="poll", key=partition, outcome="ok"), key=lambda row: row["completed_ns"]):
        for offset, name in poll["result"] if poll["completed_ns"] <= run.until_ns else ():
            first, _, last = name.partition(".")[2].partition("-")
            found += [(offset + nth, int(first) + nth) for nth in range(int(last or first) - int(first) + 1)]
    return found


def takeover(run, partition):
    """(the consumer, its first position) for the partition's next owner after consumer-1."""
    return next(
        (consumer, positions[partition])
        for consumer in ("consumer-0", "consumer-2")
        for event, positions in changes(run, consumer, "positions")
        if is_revealed(run, event.at_ns) and positions.get(partition, -1) >= 0
    )


def kafka(run):
    before, after = (partitions(run, t_ns)["t0-2"] for t_ns in (run.pause_ns, run.until_ns))
    old, new = records(run, 2, "t0-2", run.pause_ns), records(run, after["leader"], "t0-2", run.until_ns)
    assert (before["leader"], after["leader"], len(old)) == (2, 0, 16) and 0 in before["isr"]
    assert {epoch for offset, (_, epoch) in new.items() if offset >= 16} == {1}
    assert at_end(run, "lost") == at_end(run, "refused") == 0
    return {"offline": after["leader"] in (None, 2), "empty": not old.items() & new.items(), "continues": old.items() < new.items()}


def in_sync_replicas(run):
    first_ns = min(row["completed_ns"] for row in operations(run, f="send", outcome="ok") if row["invoked_ns"] > 5 * S)
    isr = partitions(run, first_ns)["t0-0"]["isr"]
    assert round(first_ns / S) == 45 and first_ns < run.until_ns and isr == [0, 1]
    return {"at-once": first_ns < 6 * S, "shrink": 2 not in isr and first_ns < 60 * S, "healed": first_ns >= 60 * S}


def consumer_group(run):
    before, after = owners(run, run.pause_ns), owners(run, run.until_ns)
    assert [len(owned) for owned in before.values()] == [4] * 3 and [len(owned) for owned in after.values()] == [3] * 4
    assert 2 < at_end(run, "stopped") < 6
    taken = set(after.get("consumer-3", ()))
    kept = {name for consumer in before for name in after[consumer]}
    return {"share": len(taken) == 3 and not taken & kept, "all": len(taken) == 12, "standby": not taken}


def log_retention(run):
    assert run.state("consumer-1", run.pause_ns)["owned"] == ["t0-2"] and run.until_ns - run.pause_ns > 6 * S
    assert [consumer for consumer, owned in owners(run, run.until_ns).items() if "t0-2" in owned] == ["consumer-1"]
    deleted, refused = at_end(run, "deleted_unread"), at_end(run, "refused")
    assert (at_pause(run, "deleted_unread"), deleted) == (0, 153)
    return {"kept": not deleted and not refused, "refused": refused, "deleted": deleted}


def under_replicated_partition(run):
    assert at_pause(run, "under_replicated") == 0
    assert [state["leader"] for state in partitions(run, run.pause_ns).values()].count(2) == 1
    assert all(len(state["isr"]) == 2 and 2 in state["replicas"] for state in partitions(run, run.until_ns).values())
    assert len({row["key"] for row in revealed(run, f="send", outcome="ok") if row["invoked_ns"] > 15 * S}) == 3
    count = at_end(run, "under_replicated")
    return {"none": count == 0, "one": count == 1, "three": count == 3}


def high_watermark(run):
    ends = [len(records(run, broker, "t0-0", run.until_ns)) for broker in range(3)]
    assert ends == [24, 24, 19] and run.state("broker-0", run.until_ns)["high_watermarks"]["t0-0"] == 19
    assert 2 in partitions(run, run.until_ns)["t0-0"]["isr"]
    read = at_end(run, "read")
    return {"leader": read == ends[0], "none": read == at_pause(run, "read") == 19, "majority": read == sorted(ends)[1]}


def leader_epoch(by_epoch, by_watermark):
    for run in (by_epoch, by_watermark):
        assert at_pause(run, "acknowledged") == 1 and all(records(run, broker, "t0-0", run.pause_ns) for broker in range(3))
        assert [run.state(f"broker-{broker}", run.pause_ns)["high_watermarks"]["t0-0"] for broker in range(3)] == [0, 0, 1]
        assert partitions(run, run.until_ns)["t0-0"]["leader"] == 1
    kept = [bool(records(run, 1, "t0-0", run.until_ns)) for run in (by_epoch, by_watermark)]
    assert at_end(by_watermark, "lost") == 1
    return {"epoch": kept == [True, False], "watermark": kept == [False, True], "both": all(kept)}


def producer_acknowledgements(leader_only, full_isr):
    for run in (leader_only, full_isr):
        ends = [max(records(run, broker, "t0-0", run.pause_ns)) for broker in range(3)]
        assert ends[0] > min(ends[1:]) and len(partitions(run, run.pause_ns)["t0-0"]["isr"]) == 3 and at_pause(run, "lost") == 0
    lost = [at_end(run, "lost") for run in (leader_only, full_isr)]
    assert lost[0] == 7
    return {"neither": not any(lost), "one": lost[0] and not lost[1], "both": all(lost)}


def unclean_leader_election(run):
    assert partitions(run, run.pause_ns)["t0-0"]["isr"] == [0] and at_pause(run, "acknowledged") == 200
    assert [len(records(run, broker, "t0-0", run.pause_ns)) for broker in range(3)] == [200, 100, 100]
    assert at_end(run, "unclean") == 1
    follower_leads, lost = partitions(run, run.until_ns)["t0-0"]["leader"] in (1, 2), at_end(run, "lost")
    return {"offline": not follower_leads, "resent": follower_leads and not lost, "lost": follower_leads and lost == 100}


def eligible_leader_replicas(run):
    before = partitions(run, run.pause_ns)["t0-0"]
    assert before["leader"] is None and 1 in before["elr"] and 2 not in before["elr"]
    assert len(records(run, 2, "t0-0", run.pause_ns)) < at_pause(run, "acknowledged") <= len(records(run, 1, "t0-0", run.pause_ns))
    assert partitions(run, 10 * S - 1)["t0-0"]["leader"] is None and at_end(run, "lost") == 0
    leader = partitions(run, run.until_ns)["t0-0"]["leader"]
    return {"broker-2": leader == 2, "broker-1": leader == 1, "neither": leader is None}


def consumer_lag(run):
    lag, largest = at_end(run, "lag"), at_end(run, "lag_max")
    assert at_pause(run, "lag") < 500 and round(lag, -3) == 10_000 and round(largest, -2) == 100 * 25
    assert at_pause(run, "committed_lag") < 500 and round(at_end(run, "committed_lag"), -3) == 10_000
    assert (at_pause(run, "unassigned"), at_end(run, "unassigned")) == (0, 4)
    return {"own": round(lag / largest) == 4, "nowhere": lag < 500, "all": round(lag / largest) == 12}


def offset_commit(run):
    consumer, first = takeover(run, "t0-2")
    committed = run.state("broker-0", run.pause_ns)["offsets"]["group-0"]["t0-2"]
    assert (consumer, committed) == ("consumer-0", 187) and at_end(run, "passed_over") == 0
    mark = run.state("broker-2", run.pause_ns)["high_watermarks"]["t0-2"]
    return {"start": first == 0, "end": first >= mark, "committed": first == committed}


def at_most_once(run):
    crashed = run.state("consumer-1", run.until_ns)
    assert (crashed["positions"]["t0-2"], crashed["committed"]["t0-2"]) == (187, 204) and takeover(run, "t0-2") == ("consumer-0", 204)
    assert (at_pause(run, "passed_over"), at_end(run, "passed_over")) == (0, 17)
    batch, done = set(range(187, 204)), {offset for offset, _ in processed(run, "t0-2")}
    assert batch <= set(records(run, 2, "t0-2", run.until_ns))
    return {"never": not batch & done and max(done) > 204, "once": batch <= done, "blocked": max(done) < 187}


def at_least_once(run):
    assert (at_pause(run, "read"), at_end(run, "lag"), at_end(run, "committed_lag")) == (0, 1000, 1000)
    read, again = at_end(run, "read"), at_end(run, "read_again")
    return {"next": read == 1000 and not again, "same": (read, again) == (1000, 500), "nothing": read == 500}


def duplicate_processing(run):
    again, skipped = at_end(run, "read_again"), at_end(run, "passed_over")
    assert (at_pause(run, "read_again"), again) == (0, 126)
    return {"skipped": skipped, "nothing": not again and not skipped, "twice": again}


def message_loss(run):
    elected = next(event for event, states in changes(run, "controller-0", "partitions") if states and states["t0-0"]["leader"] in (1, 2))
    lost, errors = at_end(run, "lost"), at_end(run, "refused") + at_end(run, "unanswered")
    assert round(elected.at_ns / S) == 18 and round(lost, -2) == 1600 and at_pause(run, "lost") == 0
    return {"silent": lost and not errors, "errors": errors, "resent": not lost}


def _unfinished(run):
    """{partition: the record numbers from the consumer's position on} at the pause."""
    positions = run.state("consumer-0", run.pause_ns)["positions"]
    found = {
        name: [number for offset, (number, _) in records(run, 0, name, run.pause_ns).items() if offset >= position]
        for name, position in positions.items()
    }
    assert sum(map(len, found.values())) == 9 and positions == {"t0-0": 30, "t0-1": 30}
    return found


def delivery_semantics(run):
    counts = set()
    for name, numbers in _unfinished(run).items():
        stored = Counter(number for number, _ in records(run, 0, name, run.until_ns).values())
        done = Counter(number for _, number in processed(run, name))
        assert {stored[number] for number in numbers} == {2}
        counts |= {done[number] for number in numbers}
    return {"twice": counts == {2}, "once": counts == {1}, "never": counts == {0}}


def kafka_transaction(run):
    read = [bool(set(numbers) & {number for _, number in processed(run, name)}) for name, numbers in _unfinished(run).items()]
    assert at_pause(run, "above_high_watermark") == 0 and at_end(run, "lag") == 9
    return {"all": all(read), "some": sum(read) == 1, "none": not any(read)}
