"""What each beat of the consensus, commit and store scenarios claims, as a predicate on the state at the time of the beat.

CLAIMS: scenario -> one predicate for each beat, in order. A final beat that only poses a question has none.
"""

from simulator.engine.clock import MS, S


class State:
    """A run at one instant. `at.server` is the list of nodes with that role; `at["key"]` is a metric or a gauge."""

    def __init__(self, world):
        self.world, self.violated = world, set(world.telling.breaches)
        self.ended = sorted((op for op in world.operations if op.outcome), key=lambda op: op.completed_ns)
        self.ok = [op for op in self.ended if op.outcome == "ok"]

    def __getattr__(self, role):
        return self.world.of(role)

    def __getitem__(self, key):
        gauges = self.world.facts.reporting.gauges
        return (
            gauges[key][2](self.world) if key in gauges else {row[0]: row[2] for row in self.world.facts.reporting.metrics(self.world)}[key]
        )

    def leaders(self) -> list[int]:
        """The indices of the running servers or replicas that consider themselves leader."""

        def leads(node):
            return getattr(node, "leading", False) or getattr(node, "standing", getattr(node, "phase", "")) in ("leader", "leading")

        return [number for number, node in enumerate(self.server or self.replica) if node.state == "up" and leads(node)]

    def down(self) -> list[str]:
        return [node.id for node in self.world.ordered if node.state == "down"]

    def just(self, f: str, outcome: str = "ok", took_ms: int | None = None, client: str = "") -> bool:
        """Whether such an operation ended in the last 0.1 % of the time so far, or in the last millisecond."""
        recent = [op for op in self.ended if self.world.now_ns - op.completed_ns <= max(MS, self.world.now_ns // 1000)]
        return any(
            f in ("", op.f)
            and op.outcome == outcome
            and client in ("", op.client)
            and took_ms in (None, round((op.completed_ns - op.invoked_ns) / MS))
            for op in recent
        )

    def stale_readers(self, just: bool = False) -> set[str]:
        """The clients that have read a value that was overwritten before the read was invoked."""
        writes = [op for op in self.ok if op.f == "write"]
        done = {(op.key, op.value): op.completed_ns for op in writes}
        reads = [op for op in self.ok if op.f == "read" and (not just or self.world.now_ns - op.completed_ns <= MS)]
        return {
            read.client
            for read in reads
            for write in writes
            if write.key == read.key
            and write.completed_ns < read.invoked_ns
            and (read.result is None or done.get((read.key, read.result), write.invoked_ns) < write.invoked_ns)
        }

    def doubting(self, txn: str) -> list[int]:
        return [number for number, node in enumerate(self.participant) if txn in node.in_doubt]

    def decided(self, txn: str) -> list[str]:
        """Each participant's decision on the transaction; "" if undecided."""
        return [node.decided[txn].decision if txn in node.decided else "" for node in self.participant]

    def accepted(self) -> list:
        return [node.accepted and node.accepted.value for node in self.acceptor]

    def holding(self, value: str) -> list[int]:
        """The Raft servers whose log has a write of this value."""
        return [number for number, node in enumerate(self.server) if any(entry.command.value == value for entry in node.log)]

    def on_call(self) -> int:
        return 2 - sum(str(getattr(value, "value", value)).startswith("off") for node in self.replica for value in node.store.values())


def _repeated(commands) -> bool:
    return len(set(commands)) < len(commands)


def _cut(at) -> bool:
    return bool(at.world.cut)


MULTI_PAXOS = {
    "multi-paxos-steady": [lambda at: at.leaders() == [2], lambda at: at.just("write", took_ms=80), lambda at: at.leaders() == [2]],
    "multi-paxos-leader-crash": [
        lambda at: at.leaders() == [2],
        lambda at: at.down() == ["server-2"],
        lambda at: at.leaders() == [1],
        lambda at: at.server[2].copies == 1 and at.server[2].leader == "server-1" and at["behind"] <= 1,
    ],
    "multi-paxos-gap": [
        lambda at: at.leaders() == [2] and [op.f for op in at.ok] == ["read", "read"],
        lambda at: list(at.server[2].proposals) == [3, 4] and not at.down(),
        lambda at: at.down() == ["server-2"] and all(list(node.accepted) == [4] for node in at.server[:2]),
        lambda at: at.leaders() == [1] and at.server[1].applied == 4 and at.server[1].executed == 3,
    ],
    "multi-paxos-duel": [
        lambda at: all(node.number == 1 for node in at.server),
        lambda at: max(node.number for node in at.server) == 2 and not at.leaders(),
        lambda at: not at.leaders() and not at.ok,
    ],
    "multi-paxos-isolated-leader": [
        lambda at: _cut(at) and at.leaders() == [2],
        lambda at: at.leaders() == [1, 2] and at.ok[-1].completed_ns > 5.4 * S,
        lambda at: all(op.completed_ns < 5.1 * S for op in at.ok if op.client == "client-0"),
        lambda at: not _cut(at) and at.leaders() == [1] and at.server[2].copies == 1,
    ],
    "multi-paxos-stale-reads": [
        lambda at: _cut(at) and at.leaders() == [3],
        lambda at: at.leaders() == [0, 3],
        lambda at: at.stale_readers(True) == {"client-0"},
    ],
    "multi-paxos-duplicates": [
        lambda at: _cut(at) and at.leaders() == [2],
        lambda at: _repeated(at.server[2].proposals.values()),
        lambda at: all(node.applied - node.executed == 8 for node in at.server),
    ],
    "multi-paxos-lagging": [_cut, lambda at: not _cut(at) and at.leaders() == [0], lambda at: at.server[0].copies == 1],
    "multi-paxos-bug": [
        lambda at: at.leaders() == [1],
        lambda at: 0 in at.leaders(),
        lambda at: at.world.telling.breaches["one_command_a_slot"]["values"]["slot"] == 160,
    ],
}

PAXOS = {
    "paxos-one-proposer": [
        lambda at: at.proposer[0].phase == "preparing",
        lambda at: at.proposer[0].phase == "accepting",
        lambda at: at["values"] == 1 and at["learned"] == 0,
        lambda at: at["learned"] == 4,
    ],
    "paxos-duel": [
        lambda at: at.proposer[0].phase == "accepting" and at.proposer[1].ballot > at.proposer[0].ballot,
        lambda at: at.proposer[0].refused and at.proposer[0].number == 2,
        lambda at: at["values"] == 0 and not at.down(),
    ],
    "paxos-back-off": [
        lambda at: at.proposer[0].refused,
        lambda at: at.accepted() == ["B"] * 3,
        lambda at: (at.proposer[0].wanted, at.proposer[0].learned) == ("A", "B"),
    ],
    "paxos-lost-disk": [
        lambda at: at.accepted() == ["A", "A", None] and at.ok,
        lambda at: at.accepted() == ["A", None, None] and not at.down(),
        lambda at: at.accepted() == ["A", "B", "B"] and at.violated,
    ],
    "paxos-kept-disk": [
        lambda at: at.accepted() == ["A", "A", None],
        lambda at: at.accepted() == ["A", "A", None] and not at.down(),
        lambda at: (at.proposer[1].wanted, at.proposer[1].value) == ("B", "A"),
    ],
    "paxos-majority-lost": [
        lambda at: len(at.down()) == 2 and all(node.promised for node in at.acceptor),
        lambda at: all(node.tries > 1 for node in at.proposer),
        lambda at: at["values"] == 0,
    ],
    "paxos-minority": [
        lambda at: at.accepted() == ["A", "A", "A", None, None],
        lambda at: at.proposer[1].number > 1 and at.proposer[1].learned is None,
        lambda at: at.proposer[1].number == at["highest"],
    ],
    "paxos-learner": [
        lambda at: at["learned"] == 3 and at.learner[1].learned is None,
        lambda at: at.learner[1].asked == 2,
        lambda at: at.learner[1].learned == "A" and len(at.down()) == 1,
    ],
    "paxos-flexible": [lambda at: len(at.proposer[0].promises) == 4, lambda at: len(at.down()) == 3, lambda at: at["values"] == 1],
    "paxos-bug": [
        lambda at: list(at.world.ghost["chosen"]) == ["A"],
        lambda at: any(node.value == "A" for node in at.proposer[1:]),
        lambda at: at["learned"] == 5 and not at.violated,
    ],
}

FIGURE_8 = [lambda at: at.leaders() == [0] and at.holding("2") == [0, 1], lambda at: at.leaders() == [4] and at.holding("3") == [4]]
RAFT = {
    "raft-first-election": [
        lambda at: at.leaders() == [0],
        lambda at: at.down() == ["server-0"],
        lambda at: at.leaders() == [2] and at.world.now_ns < 4155 * MS,
        lambda at: at.leaders() == [2] and at.down() == ["server-0"],
    ],
    "raft-split-vote": [
        lambda at: sum(node.standing == "candidate" for node in at.server) == 3,
        lambda at: not at.leaders() and at["contested"] == 1,
        lambda at: at.leaders() == [0] and at["term"] == 19 and not at.ok,
    ],
    "raft-isolated-leader": [
        lambda at: _cut(at) and at.leaders() == [0],
        lambda at: at.leaders() == [0, 2],
        lambda at: at.just("write", "info", client="client-0"),
        lambda at: at.leaders() == [2] and at.server[0].log[-1] == at.server[2].log[-1],
    ],
    "raft-figure-8": [
        *FIGURE_8,
        lambda at: at.leaders() == [0] and at.holding("2") == [0, 1, 2] and at.server[0].commit_index < 2,
        lambda at: at.leaders() == [4] and at.holding("2") == [0] and all(op.value != "2" for op in at.ok),
    ],
    "raft-figure-8-broken": [
        *FIGURE_8,
        lambda at: at.holding("2") == [0, 1, 2] and at.just("write", client="client-0"),
        lambda at: at.leaders() == [4] and "leader_completeness" in at.violated,
        lambda at: at.stale_readers(True) == {"client-1"},
    ],
    "raft-log-repair": [
        lambda at: _cut(at) and at.down() == ["server-4"] and at.leaders() == [0],
        lambda at: at.leaders() == [0, 2],
        lambda at: at.server[0].log[-1].term == 4 and at.server[4].log[-1].index > 53,
        lambda at: at.leaders() == [2],
    ],
    "raft-membership": [
        lambda at: not at.server[3].log and len(at.server[0].members) == 3,
        lambda at: len(at.server[0].members) == 5,
        lambda at: not at.leaders() and "server-0" not in at.server[0].members,
        lambda at: at.leaders() == [2],
        lambda at: at.leaders() == [2],
    ],
    "raft-lagging-follower": [
        lambda at: at.down() == ["server-4"],
        lambda at: not at.down() and 180 < at.server[0].log[-1].index - at.server[4].log[-1].index < 230,
        lambda at: at.server[4].snapshot.last_index == 264,
        lambda at: at.leaders() == [0],
    ],
    "raft-lease-and-clock": [
        lambda at: at.just("read"),
        lambda at: _cut(at) and at.server[0].skew_ns == -1500 * MS,
        lambda at: at.leaders() == [0, 1] and at.ok[-1].value == "new",
        lambda at: at.ok[-1].result == "old" and at.violated,
    ],
    "raft-one-way": [
        _cut,
        lambda at: at.server[4].standing == "candidate" and at.leaders() == [0],
        lambda at: not _cut(at) and not at.leaders(),
    ],
    "raft-bridge": [
        _cut,
        lambda at: at.server[3].voted_for == "server-3" and at.server[4].term > at.server[2].term == 1,
        lambda at: at.leaders() == [2] and at.down() == ["server-0"],
    ],
    "raft-stale-read": [
        lambda at: at.leaders() == [0],
        lambda at: _cut(at) and at.leaders() == [0],
        lambda at: at.leaders() == [0, 1] and at.server[1].store != at.server[0].store,
        lambda at: "client-1" in at.stale_readers(True),
    ],
    "raft-bug-to-find": [
        lambda at: at.leaders() == [1],
        lambda at: at.leaders() == [1] and at["term"] == 3 and not at.violated,
        lambda at: at.leaders() == [2, 3] and at["term"] == 15,
    ],
}

STORE = {
    "store-cut-consistent": [
        _cut,
        lambda at: at.just("", "fail", client="client-3"),
        lambda at: {op.client for op in at.ended if op.outcome != "ok"} == {"client-3", "client-4"},
        lambda at: len({op.client for op in at.ok if op.completed_ns > 70 * S}) == 5 and at["stale"] == 0,
    ],
    "store-cut-available": [
        _cut,
        lambda at: at.stale_readers(True),
        lambda at: at["refused"] == 0 and at["divergent"] == 3,
        lambda at: not _cut(at) and at["divergent"] == 0 and at.world.now_ns <= 72 * S,
    ],
    "store-pacelc": [lambda at: at.just("read", took_ms=50), lambda at: at.just("write", took_ms=112)],
    "store-sequential": [lambda at: at.leaders() == [0], lambda at: at.stale_readers(True)],
    "store-causal": [
        _cut,
        lambda at: {client < "client-2" for client in at.stale_readers()} == {True, False},
        lambda at: not _cut(at) and at["divergent"] == 0,
    ],
    "store-eventual": [
        lambda at: at.stale_readers(True),
        lambda at: at["repaired"] == 1,
        lambda at: at.world.now_ns > 5.1 * S and at["divergent"] == 0,
    ],
    "store-failover": [
        lambda at: _cut(at) and at.leaders() == [0],
        lambda at: not at.leaders() and at.just("", "fail", client="client-0"),
        lambda at: at.leaders() == [1] and at["lost"] == 6,
        lambda at: at.replica[0].epoch > 1 and at["divergent"] == 0,
    ],
    "store-split-brain": [
        lambda at: _cut(at) and at.leaders() == [0],
        lambda at: at.leaders() == [0, 1],
        lambda at: at.violated,
        lambda at: not _cut(at) and 0 not in at.leaders() and at["divergent"] == 0,
    ],
    "store-pbs": [lambda at: at.stale_readers(True), lambda at: 0.17 < at["stale_share"] < 0.23],
    "store-nines": [
        lambda at: at.down() == ["replica-1"],
        lambda at: not at.down() and at["majority_up"] == 1,
        lambda at: len(at.down()) == 2 and at.just("", "fail"),
    ],
    "store-write-skew": [lambda at: at.on_call() == 1 and any(node.prepared for node in at.replica), lambda at: at.on_call() == 0],
    "store-lost-update": [lambda at: at.ok, lambda at: at["lost_updates"] == 2 and at.just("txn")],
    "store-in-doubt": [
        lambda at: at["refused"],
        lambda at: at.down() == ["replica-0"] and at.replica[1].prepared,
        lambda at: at.replica[1].prepared and at.ok[-1].completed_ns < 4.5 * S,
        lambda at: not at.down() and not any("T62" in node.prepared for node in at.replica),
    ],
}

CRASHED_IN_A7 = lambda at: at.down() == ["coordinator-0"] and at.doubting("a7") == [0, 1, 2]  # noqa: E731 (a row of the table below)
COMMIT = {
    "commit-one-transaction": [
        lambda at: not at.world.operations,
        lambda at: at["in_doubt"] == 3,
        lambda at: at.decided("a1") == ["commit"] * 3 and not any(node.locks for node in at.participant),
    ],
    "commit-crash-before-prepare": [
        lambda at: at.down() == ["coordinator-0"] and len(at.coordinator[0].open["a7"].branches) == 3,
        lambda at: at.decided("a7") == ["abort"] * 3,
        lambda at: at["waiting"] == 0 and at.ok[-1].completed_ns > 4.5 * S,
    ],
    "commit-crash-all-voted-yes": [
        CRASHED_IN_A7,
        lambda at: CRASHED_IN_A7(at) and at["oldest_doubt_s"] > 0.5,
        lambda at: at["waiting"] and at.ok[-1].completed_ns < 3 * S,
        lambda at: at.decided("a7") == ["abort"] * 3,
    ],
    "commit-crash-decision-logged": [
        lambda at: CRASHED_IN_A7(at) and at.coordinator[0].logged("a7", "commit"),
        CRASHED_IN_A7,
        lambda at: at.decided("a7") == ["commit"] * 3,
    ],
    "commit-crash-some-told": [
        lambda at: at.down() == ["coordinator-0"] and at.coordinator[0].open["a7"].waits_for[0] == "participant-2",
        lambda at: at.down() and not at.doubting("a7"),
        lambda at: not at.down() and "a7" in at.coordinator[0].open,
    ],
    "commit-throughput-collapses": [
        lambda at: at.down() == ["coordinator-0"] and len(at.doubting("a81")) == 3,
        lambda at: at["waiting"] >= 3,
        lambda at: at["waiting"] == 12,
        lambda at: not at.down() and not at.doubting("a81") and at.ok[-1].completed_ns > 12 * S,
    ],
    "commit-three-protocols": [
        lambda at: all(node.accepted for node in at.acceptor),
        lambda at: at.down() == ["coordinator-0"] and len(at.doubting("a80")) == 3,
        lambda at: not at.doubting("a80") and "a80" in at.coordinator[1].told,
    ],
    "commit-three-phase-cut-in-two": [
        lambda at: at.coordinator[0].open["a1"].state == "precommitting" and not _cut(at),
        _cut,
        lambda at: at.decided("a1") == ["commit", "", ""],
        lambda at: at.decided("a1") == ["commit", "abort", "abort"],
    ],
    "commit-heuristic-damage": [
        CRASHED_IN_A7,
        lambda at: at.decided("a7") == ["", "abort", ""],
        lambda at: at.decided("a7") == ["commit", "abort", "commit"],
    ],
    "commit-deadlocks": [lambda at: at["waiting"], lambda at: at["aborted"] == 1, lambda at: at["waiting"] > 10 and at["aborted"] > 10],
    "commit-presumptions": [lambda at: at["committed"] == 1, lambda at: at["aborted"] == 1, lambda at: at["committed"] > 5 * at["aborted"]],
    "commit-bug-to-find": [
        lambda at: at["committed"],
        lambda at: at.down() == ["participant-0"] and at.decided("b42") == ["", "commit", "commit"],
        lambda at: at.decided("b42")[0] == "abort",
    ],
}

CLAIMS = {"multi_paxos": MULTI_PAXOS, "paxos": PAXOS, "raft": RAFT, "replicated_store": STORE, "two_phase_commit": COMMIT}
