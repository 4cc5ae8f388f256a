"""What the runs show for the questions of the chapter on consensus."""

from tests.course.actors import (
    changes,
    elected,
    first_change,
    is_revealed,
    last_write,
    latency,
    leaders,
    learned,
    messages,
    ms,
    nodes,
    operations,
    revealed,
    seconds,
    variant,
)


def consensus(run):
    assert [run.state(learner, run.pause_ns)["learned"] for learner in nodes(run, "learner")] == ["A", None]
    minority, majority = (run.state(proposer, run.pause_ns) for proposer in ("proposer-1", "proposer-0"))
    assert minority["wanted"] == "B" and minority["number"] > majority["number"] + 2
    final = {run.state(node, run.until_ns)["learned"] for node in nodes(run, "learner") + nodes(run, "proposer")}
    return {"latest": final == {"B"}, "decided": final == {"A"}, "split": final == {"A", "B"}}


def paxos(run):
    accepted = [run.state(acceptor, run.pause_ns)["accepted"] for acceptor in nodes(run, "acceptor")]
    assert [vote and vote["value"] for vote in accepted] == ["A", "A", None]
    proposer = run.state("proposer-1", run.pause_ns)
    assert proposer["wanted"] == "B" and proposer["value"] != "A"
    assert run.state("acceptor-1", run.pause_ns)["promised"] == proposer["ballot"]
    proposed = {message.body["value"] for message in messages(run, kind="Accept", src="proposer-1") if is_revealed(run, message.sent_ns)}
    return {"own": "B" in proposed, "none": not proposed, "reported": proposed == {"A"}}


def state_machine_replication(run):
    def order(server):
        paused = run.state(server, run.pause_ns)
        assert set(paused["accepted"]) == {"4"} and paused["applied"] == 2
        log = run.state(server, run.until_ns)["log"]
        assert (log["3"]["f"], log["4"]["f"]) == ("noop", "write")
        return [slot for event, slot in changes(run, server, "applied") if is_revealed(run, event.at_ns)]

    [slots] = {tuple(order(server)) for server in ("server-0", "server-1")}
    return {"first": slots[:1] == (4,), "ordered": slots == (3, 4), "dropped": 4 not in slots}


def leader_election(run):
    candidacies = [first_change(run, server, "standing", lambda state: state == "candidate") for server in nodes(run, "server")]
    first, second = sorted(filter(None, candidacies), key=lambda event: event.at_ns)
    assert (first.node, second.node, ms(second.at_ns - first.at_ns)) == ("server-2", "server-1", 6)
    crash = run.document.actions[1]
    assert crash.kind == "crash" and all(round(ms(event.at_ns - crash.at_ns), -1) == 150 for event in elected(run))
    winners = [event.node for event in elected(run)]
    return {"successor": winners == ["server-1"], "nobody": not winners, "fastest": winners == [first.node]}


def raft(run):
    assert leaders(run, run.pause_ns) == ["server-0", "server-2"] and leaders(run, run.until_ns) == ["server-2"]
    old, new = (run.state(server, run.pause_ns) for server in ("server-0", "server-2"))
    own = [entry for entry in old["log"] if entry["index"] > old["commit_index"]]
    assert len(own) == 4 and {entry["term"] for entry in own} == {1} and new["term"] == 2
    cut_ns = run.document.actions[1].at_ns
    assert not [row for row in operations(run, client="client-0", outcome="ok") if cut_ns < row["invoked_ns"] < run.pause_ns]
    follower, leader = (run.state(server, run.until_ns)["log"] for server in ("server-0", "server-2"))
    commands = [entry["command"] for entry in leader]
    return {
        "removed": all(entry not in follower and entry["command"] not in commands for entry in own),
        "merged": any(entry["command"] in commands and entry not in leader for entry in own),
        "win": any(entry in leader for entry in own),
    }


def multi_paxos(run):
    [write] = revealed(run, client="client-0", f="write", outcome="ok")
    assert ms(latency(write)) == 80 and run.state("server-2", run.pause_ns)["applied"] == 2
    requests = [
        message
        for message in messages(run, src="server-2", dst="server-0")
        if message.kind in ("Prepare", "Accept") and is_revealed(run, message.sent_ns)
    ]
    assert ms(first_change(run, "server-2", "applied", bool).at_ns - requests[0].sent_ns) == 40
    kinds = [message.kind for message in requests]
    return {"two": kinds == ["Prepare", "Accept"], "single": kinds == ["Accept"], "zero": not kinds}


def pre_vote(basic, checked):
    deposed = first_change(basic, "server-0", "standing", lambda state: state == "follower")
    assert (deposed.src, basic.state("server-0", deposed.at_ns)["term"]) == ("server-4", 19)
    assert seconds(elected(basic)[0].at_ns - deposed.at_ns) == 0.2 and checked.state("server-4", checked.until_ns)["term"] == 1
    first, second = elected(basic), elected(checked)
    assert basic.state(first[0].node, first[0].at_ns)["term"] == 20
    return {"neither": not first and not second, "without": first and not second, "both": first and second}


def split_vote(run):
    servers = nodes(run, "server")
    assert all(run.state(server, run.pause_ns)["term"] == 0 for server in servers)
    assert all(run.state(server, run.until_ns)["voted_for"] == server for server in servers)
    won = min((event.at_ns, server) for server in servers for event, state in changes(run, server, "standing") if state == "leader")
    assert (seconds(won[0]), run.state(won[1], won[0])["term"]) == (2.9, 19)
    wider = variant(run, "raft-split-vote", 2)
    assert [wider.state(event.node, event.at_ns)["term"] for event in elected(wider)] == [1]
    count = len(elected(run))
    return {"first": count == 1, "several": count > 1, "nobody": count == 0}


def check_quorum(run):
    [election] = elected(run)
    stepped_down = first_change(run, "server-0", "standing", lambda state: state != "leader")
    overlap_s = seconds((stepped_down.at_ns if stepped_down else run.document.actions[2].at_ns) - election.at_ns)
    assert (election.node, seconds(election.at_ns), overlap_s) == ("server-2", 2.2, 0.1)
    return {"never": overlap_s <= 0, "briefly": 0 < overlap_s < 1, "throughout": stepped_down is None}


def read_index(run):
    assert last_write(run, "x")["value"] == "new" and "server-0" in leaders(run, run.pause_ns)
    [read], [leased] = (revealed(lane, client="client-0", f="read") for lane in (run, variant(run, "raft-lease-and-clock", 0)))
    assert ms(latency(read)) == 2000 and leased["result"] == "old"
    return {"old": read["result"] == "old", "timeout": read["outcome"] == "fail", "new": read["result"] == "new"}


def flexible_paxos(flexible, classic):
    for run in (flexible, classic):
        assert not learned(run, run.pause_ns) and messages(run, kind="Accept")[0].sent_ns < run.pause_ns
        assert [row["state"] for row in run.story.health] == ["down"] * 3
    first, second = (learned(run, run.until_ns) for run in (flexible, classic))
    return {"neither": not first and not second, "both": first and second, "flexible": first == {"A"} and not second}


def livelock(run):
    assert not any(changes(run, acceptor, "accepted") for acceptor in nodes(run, "acceptor"))
    assert not run.summary["breaches"] and run.summary["messages"]["lost"] == 0 and len(messages(run, kind="Accept")) > 100
    chosen = learned(run, run.document.duration_ns)
    return {"first": "A" in chosen, "second": "B" in chosen, "none": not chosen}


def snapshot(run):
    follower, leader = (run.state(server, run.pause_ns) for server in ("server-4", "server-0"))
    assert leader["snapshot"]["last_index"] - follower["last_applied"] > 200
    steps = [(event.kind, index) for event, index in changes(run, "server-4", "last_applied") if is_revealed(run, event.at_ns)]
    assert steps[0][1] == 264
    kinds = [kind for kind, _ in steps]
    caught_up = run.state("server-4", run.until_ns)["last_applied"] > leader["commit_index"]
    return {"replay": set(kinds) == {"AppendEntries"}, "install": kinds[:2] == ["InstallSnapshot", "AppendEntries"], "stuck": not caught_up}


def membership_change(run):
    [request] = [message for message in messages(run, kind="AddServer", dst="server-0") if is_revealed(run, message.at_ns)]
    added = first_change(run, "server-0", "members", lambda members: "server-3" in members)
    assert ms(added.at_ns - request.at_ns) == 42 and not run.state("server-3", run.pause_ns)["log"]
    caught_up = run.state("server-3", added.at_ns)["last_applied"] >= run.state("server-0", run.pause_ns)["commit_index"]
    return {"at-once": not caught_up, "election": elected(run), "caught-up": caught_up and not elected(run)}
