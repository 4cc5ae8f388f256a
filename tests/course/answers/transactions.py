"""What the runs show for the questions of the chapter on distributed transactions."""

from collections import Counter

from simulator.engine.clock import S
from tests.course.actors import (
    changes,
    first_change,
    is_revealed,
    messages,
    metric,
    ms,
    nodes,
    numbers,
    operations,
    revealed,
    seconds,
    values,
    variant,
)


def _decision(run, participant, txn):
    """The first event in which a participant ends a transaction, and its record of that."""
    return next((event, decided[txn]) for event, decided in changes(run, participant, "decided") if txn in decided)


def _outcomes(run, txn):
    """Each participant's decision by the question's end, or None while it has none."""
    decisions = [_decision(run, participant, txn) for participant in nodes(run, "participant")]
    return [record["decision"] if event.at_ns <= run.until_ns else None for event, record in decisions]


def _in_doubt(run, txn):
    """Whether each participant is in doubt at the pause."""
    return [txn in run.state(participant, run.pause_ns)["in_doubt"] for participant in nodes(run, "participant")]


def _logged(run, txn):
    """The kinds of the records in coordinator-0's log at the pause."""
    return [record["kind"] for record in run.state("coordinator-0", run.pause_ns)["log"] if record["txn"] == txn]


def _downtime(run):
    """When coordinator-0 crashes and restarts."""
    crash, restart = (row["at_ns"] for row in run.story.health if row["node"] == "coordinator-0")
    assert crash < run.pause_ns and 3.7 <= seconds(restart - crash) < 4
    return crash, restart


def two_phase_commit(run):
    [vote] = messages(run, kind="Vote", src="participant-0")
    released = first_change(run, "participant-0", "locks", lambda locks: not locks)
    assert vote.body["vote"] == "yes" and vote.sent_ns < run.pause_ns and ms(released.at_ns - vote.sent_ns) == 220
    return {"voted": released.at_ns < vote.at_ns, "counted": released.at_ns == vote.at_ns, "told": released.kind == "Commit"}


def in_doubt_transaction(run):
    _, restart_ns = _downtime(run)
    assert all(_in_doubt(run, "a7")) and run.until_ns < restart_ns
    assert all(round(_decision(run, participant, "a7")[1]["doubt_ns"] / 1e9) == 4 for participant in nodes(run, "participant"))
    assert seconds(revealed(run, outcome="ok")[-1]["completed_ns"]) == 2.7
    locked = all(
        any("a7" in lock["holders"] for lock in run.state(participant, run.until_ns)["locks"].values())
        for participant in nodes(run, "participant")
    )
    outcomes = _outcomes(run, "a7")
    return {"commit": "commit" in outcomes, "wait": locked and not any(outcomes), "abort": "abort" in outcomes}


def _off_call(run, t_ns):
    """The number of doctors who are off call."""
    return sum(value.startswith("off") for replica in nodes(run, "replica") for value in values(run, replica, t_ns).values())


def _writes(transaction):
    return {key: value for kind, key, value in transaction["result"] if kind == "w"}


def _reads(transaction):
    return {key: value for kind, key, value in transaction["result"] if kind == "r"}


def isolation_level(snapshot, serializable):
    assert [_off_call(run, run.pause_ns) for run in (snapshot, serializable)] == [0, 0]
    aborted, retry, *_ = operations(serializable, client="client-0")
    assert aborted["outcome"] == "fail" and _reads(retry)["x"].startswith("off") and not _writes(retry)
    weak, strong = (_off_call(run, run.until_ns) == 2 for run in (snapshot, serializable))
    return {"neither": not weak and not strong, "both": weak and strong, "snapshot": weak and not strong}


def saga(run):
    def calls(service, from_ns, until_ns):
        return Counter(call.body["endpoint"] for call in messages(run, dst=f"{service}-0") if from_ns <= call.sent_ns < until_ns)

    before, after = ((t_ns - S, t_ns) for t_ns in (run.pause_ns, run.until_ns))
    assert [calls(service, *before).total() for service in ("stock", "payment", "shipping")] == [20, 20, 20]
    assert calls("stock", *after) == {"reserve": 20, "release": 20} and not calls("shipping", *after)
    assert {reply.body["outcome"] for reply in messages(run, src="stock-0")} == {"ok"}
    rate = calls("stock", *after).total()
    return {"none": rate == 0, "same": rate == 20, "double": rate == 40}


def distributed_transaction(run):
    def applied(replica):
        [prepared] = run.state(replica, run.pause_ns)["prepared"].values()
        [write] = prepared["writes"]
        assert (prepared["txn"]["client"], prepared["coordinator"]) == ("client-0", "replica-0")
        assert write["value"].startswith("+40" if replica == "replica-0" else "-40")
        assert write["key"] == ("x" if replica == "replica-0" else "a")
        assert values(run, replica, run.pause_ns) == values(run, replica, run.until_ns)
        assert first_change(run, replica, "prepared", lambda pending: not pending).at_ns > run.document.actions[1].at_ns
        return write["value"] in values(run, replica, run.until_ns)[write["key"]]

    credited, debited = applied("replica-0"), applied("replica-1")
    return {"vanished": debited and not credited, "moved": debited and credited, "unmoved": not debited and not credited}


def write_ahead_log(run):
    _, restart_ns = _downtime(run)
    assert _logged(run, "a7") == ["commit"] and all(_in_doubt(run, "a7"))
    sent = [message for message in messages(run, src="coordinator-0") if message.body.get("txn") == "a7" and message.sent_ns >= restart_ns]
    assert ms(sent[0].sent_ns - restart_ns) == 0
    outcomes = set(_outcomes(run, "a7"))
    return {"commits": outcomes == {"commit"}, "aborts": "abort" in outcomes, "revotes": any(message.kind == "Prepare" for message in sent)}


def presumed_abort(run):
    assert not _logged(run, "a7") and all(_in_doubt(run, "a7")) and run.document.config["protocol"]["presume"] == "abort"
    assert {_decision(run, participant, "a7")[0].src for participant in nodes(run, "participant")} == {"coordinator-0"}
    outcomes = set(_outcomes(run, "a7"))
    return {"commit": "commit" in outcomes, "nothing": None in outcomes, "abort": outcomes == {"abort"}}


def cooperative_termination(run):
    assert _in_doubt(run, "a7") == [True, True, False] and run.until_ns < _downtime(run)[1]
    assert run.document.config["doubt_timeout_ms"] == 500
    assert {_decision(run, participant, "a7")[0].src for participant in ("participant-0", "participant-1")} == {"participant-2"}
    outcomes = set(_outcomes(run, "a7"))
    return {"wait": None in outcomes, "commit": outcomes == {"commit"}, "abort": "abort" in outcomes}


def heuristic_decision(run):
    assert _logged(run, "a7") == ["commit"] and _in_doubt(run, "a7") == [True, False, True]
    assert _decision(run, "participant-1", "a7")[1]["by"] == "operator"
    outcomes = _outcomes(run, "a7")
    return {
        "committed": set(outcomes) == {"commit"},
        "aborted": set(outcomes) == {"abort"},
        "mixed": outcomes == ["commit", "abort", "commit"],
    }


def three_phase_commit(run):
    states = [run.state(participant, run.pause_ns)["branches"]["a1"]["state"] for participant in nodes(run, "participant")]
    assert states == ["precommitted", "prepared", "prepared"]
    two_phase = variant(run, "commit-three-phase-cut-in-two", 0)
    assert _outcomes(two_phase, "a1") == ["commit", None, None] and not two_phase.summary["breaches"]
    outcomes = _outcomes(run, "a1")
    return {"mixed": outcomes == ["commit", "abort", "abort"], "blocked": None in outcomes, "committed": set(outcomes) == {"commit"}}


def paxos_commit(run):
    crash_ns, _ = _downtime(run)
    assert all(_in_doubt(run, "a6"))
    ends = [_decision(run, participant, "a6")[0] for participant in nodes(run, "participant")]
    assert {(event.src, seconds(event.at_ns - crash_ns)) for event in ends} == {("coordinator-1", 0.6)}
    outcomes = set(_outcomes(run, "a6"))
    return {"blocked": None in outcomes, "aborted": "abort" in outcomes, "committed": outcomes == {"commit"}}


def serializability(run):
    readers = [lock["holders"] for replica in nodes(run, "replica") for lock in run.state(replica, run.pause_ns)["locks"].values()]
    assert readers == [["T0", "T1"]] * 2
    [winner], [aborted, retry] = revealed(run, client="client-1"), revealed(run, client="client-0")
    assert aborted["outcome"] == "fail" and _reads(retry)["x"] == _writes(winner)["x"]
    count = sum(bool(_writes(transaction)) for transaction in (winner, retry))
    assert count == _off_call(run, run.until_ns)
    return {"two": count == 2, "single": count == 1, "none": count == 0}


def snapshot_isolation(run):
    first, second = operations(run)[:2]
    assert (first["client"], second["client"]) == ("client-0", "client-1") and set(_writes(first)) == {"x", "y"}
    assert second["invoked_ns"] < first["completed_ns"] < run.pause_ns and is_revealed(run, second["completed_ns"])
    replies = [reply for reply in messages(run, kind="Peeked", dst="client-1") if reply.body["number"] == second["id"]]
    assert len(replies) == 2 and all(is_revealed(run, reply.sent_ns) for reply in replies)
    old, committed = all(reply.body["version"]["value"] is None for reply in replies), second["outcome"] == "ok"
    return {"fresh": not old and committed, "overwrites": old and committed, "aborts": old and not committed}


def read_committed(run):
    [prepared] = run.state("replica-0", run.pause_ns)["prepared"].values()
    [write] = prepared["writes"]
    decided_ns = next(event.at_ns for event, _ in changes(run, "replica-0", "prepared") if event.at_ns > run.pause_ns)
    assert (prepared["txn"]["client"], write["key"], ms(decided_ns - run.pause_ns)) == ("client-1", "x", 15)
    [reply] = [reply for reply in messages(run, kind="Peeked", src="replica-0", dst="client-0") if is_revealed(run, reply.at_ns)]
    value, waited = reply.body["version"]["value"], reply.sent_ns >= decided_ns
    previous = values(run, "replica-0", run.pause_ns)["x"]
    assert numbers(previous, write["value"]) == [19, 20] and run.until_ns < decided_ns
    assert any(is_revealed(run, message.sent_ns) for message in messages(run, kind="Submit", src="client-0"))
    return {"previous": value == previous and not waited, "dirty": value == write["value"] and not waited, "waits": waited}


def write_skew(run):
    first, second = operations(run)[:2]
    assert [(row["client"], row["value"][-1][1]) for row in (first, second)] == [("client-1", "x"), ("client-0", "y")]
    assert all(is_revealed(run, row["completed_ns"]) for row in (first, second))
    assert (_off_call(run, run.pause_ns), _off_call(run, run.until_ns)) == (0, 2)
    aborted = [row["outcome"] != "ok" for row in (first, second)]
    return {"second": aborted == [False, True], "neither": not any(aborted), "both": all(aborted)}


def lost_update(run):
    first = [row for row in operations(run, client="client-1", outcome="ok") if row["completed_ns"] < run.pause_ns][-1]
    [second] = revealed(run, client="client-0")
    assert "x" in _writes(first) and metric(variant(run, "store-lost-update", 1).summary, "lost_updates") == 0
    assert numbers(_reads(first)["x"], _writes(first)["x"], _writes(second)["x"]) == [19, 20, 21]
    committed = second["outcome"] == "ok" and values(run, "replica-0", run.until_ns)["x"] == _writes(second)["x"]
    return {
        "aborted": not committed,
        "merged": committed and _reads(second)["x"] == _writes(first)["x"],
        "erased": committed and _reads(second)["x"] == _reads(first)["x"],
    }


def deadlock(run):
    def blocker(participant, txn):
        state = run.state(participant, run.pause_ns)
        return state["locks"][state["waiting"][txn]["key"]]["holders"]

    assert (blocker("participant-1", "a9"), blocker("participant-0", "b7")) == (["b7"], ["a9"])
    ends = [_decision(run, "participant-1", "a9"), _decision(run, "participant-0", "b7")]
    since_ns = run.state("participant-0", run.pause_ns)["waiting"]["b7"]["since_ns"]
    first_ns = min(event.at_ns for event, _ in ends)
    assert not [row for row in revealed(run, outcome="ok") if row["completed_ns"] < first_ns] and is_revealed(run, first_ns)
    aborted, waited_ms = all(record["decision"] == "abort" for _, record in ends), ms(first_ns - since_ns)
    return {"commits": not aborted, "timeout": aborted and waited_ms == 500, "detected": aborted and waited_ms < 500}


def two_phase_locking(run):
    assert run.state("replica-0", run.pause_ns)["locks"]["x"] == {"write": False, "holders": ["T0", "T1"]}
    requested = first_change(run, "replica-0", "waiting", bool)
    granted = first_change(run, "replica-0", "locks", lambda locks: locks.get("x") == {"write": True, "holders": ["T0"]})
    assert ms(granted.at_ns - requested.at_ns) == 52
    ends = granted.kind == "Decide" and granted.body["txn"]["client"] == "client-0" and granted.body["at"] is None
    return {"at-once": granted == requested, "never": revealed(run, client="client-1")[0]["outcome"] != "ok", "ends": ends}


def transactional_outbox(run):
    down_ns, up_ns = (action.at_ns for action in run.document.actions[:2])
    before, during, after = (run.summary_at(t_ns) for t_ns in (down_ns, up_ns, up_ns + 2_000_000_000))
    assert metric(during, "unpublished") == 96 and metric(during, "events_processed") == metric(before, "events_processed")
    assert metric(variant(run, "architecture-outbox").summary_at(15_000_000_000), "unpublished") == 116
    earlier, final = run.summary_at(run.until_ns - 1_000_000_000), run.summary_at(run.until_ns)
    placed = final["operations"]["ok"] - earlier["operations"]["ok"]
    rate = metric(final, "events_processed") - metric(earlier, "events_processed")
    assert rate > 150
    failed, pending = after["operations"]["fail"], metric(after, "unpublished")
    shipped = metric(after, "events_processed") >= during["operations"]["ok"]
    return {"rejected": failed, "delayed": not failed and not pending and shipped and rate > 2 * placed, "unshipped": rate < 1.5 * placed}
