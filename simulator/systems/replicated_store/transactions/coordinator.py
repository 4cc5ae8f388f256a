"""The two-phase commit coordinator, on the replica that the client contacted: it collects votes, decides and announces the decision.

J. Gray, Notes on data base operating systems, 1978. Unknown transactions are presumed aborted (C. Mohan, B. Lindsay, R. Obermarck,
Transaction management in the R* distributed database management system, ACM TODS 11(4), 1986).
"""

from itertools import compress
from typing import NamedTuple

from simulator.engine.clock import ns_from_ms
from simulator.parts.records import without
from simulator.systems.replicated_store.messages import Answer, Tag
from simulator.systems.replicated_store.replica import Replica
from simulator.systems.replicated_store.transactions.messages import AskTime, CanCommit, Decide, Decided, Doubt, Submit, Time, Txn, Vote
from simulator.systems.replicated_store.transactions.options import Options
from simulator.systems.replicated_store.transactions.transactor import owner


class Open(NamedTuple):
    """An undecided transaction. waits_for: shards that have not voted; empty while it waits for its commit timestamp."""

    txn: Txn
    shards: tuple[str, ...]
    waits_for: tuple[str, ...]


class Committed(NamedTuple):
    """A transaction that committed at timestamp `at`. waits_for: shards that have not acknowledged the decision."""

    txn: Txn
    at: int
    waits_for: tuple[str, ...]


class Coordinator(Replica):
    """The coordinator's part of a replica.

    undecided, committed: transactions by number. Writing `committed` to disk is the commit point.
    _submitted: client -> its last transaction submitted here, used to drop duplicate messages.
    """

    options: Options

    def begin(self) -> None:
        """Start with no transactions."""
        super().begin()
        self.undecided: dict[int, Open] = {}
        self.committed: dict[int, Committed] = {}
        self._submitted: dict[str, int] = {}

    def on_restart(self) -> None:
        """Resend logged commit decisions. All other transactions are forgotten, and so presumed aborted."""
        super().on_restart()
        for number in self.committed:
            self._announce(number)

    # Phase 1

    def on_submit(self, m: Submit, src: str) -> None:
        """Send a prepare request to each shard that the transaction read or writes."""
        number = m.txn.number
        if number <= self._submitted.get(m.txn.client, -1):
            return
        self._submitted = {**self._submitted, m.txn.client: number}
        self.persist("_submitted")
        replicas = self.roster["replica"]
        reads, writes = [owner(key, replicas) for key, _tag in m.reads], [owner(write.key, replicas) for write in m.writes]
        locks_reads = self.options.replication.isolation == "serializable"
        shards = tuple(dict.fromkeys(reads + writes if locks_reads else writes))
        self.undecided = {**self.undecided, number: Open(m.txn, shards, shards)}
        for shard in shards:
            self.send(
                shard,
                CanCommit(
                    m.txn, m.at, tuple(compress(m.reads, map(shard.__eq__, reads))), tuple(compress(m.writes, map(shard.__eq__, writes)))
                ),
            )
        self.set_timer("vote", ns_from_ms(self.options.replication.vote_timeout_ms), number)

    def on_vote(self, m: Vote, src: str) -> None:
        """Abort on any no vote. After the last yes vote, request the commit timestamp."""
        entry = self.undecided.get(m.number)
        if entry is None or src not in entry.waits_for:
            return
        if not m.yes:
            self._abort(m.number)
            return
        entry = entry._replace(waits_for=tuple(shard for shard in entry.waits_for if shard != src))
        self.undecided = {**self.undecided, m.number: entry}
        if not entry.waits_for:
            self.reach("all_voted_yes")
            self.send("oracle-0", AskTime(m.number))

    def on_vote_timeout(self, number: int) -> None:
        """Abort an undecided transaction whose votes or timestamp are overdue."""
        if number in self.undecided:
            self._abort(number)

    def _abort(self, number: int) -> None:
        self.cancel_timer("vote", number)
        entry = self.undecided[number]
        self.undecided = without(self.undecided, number)
        self.broadcast(Decide(entry.txn, None), entry.shards)
        self.send(entry.txn.client, Answer(number, False))

    # The decision, and phase 2

    def on_time(self, m: Time, src: str) -> None:
        """Log the commit decision, which is the commit point."""
        entry = self.undecided.get(m.number)
        if entry is None or entry.waits_for:
            return
        self.cancel_timer("vote", m.number)
        self.undecided = without(self.undecided, m.number)
        self.committed = {**self.committed, m.number: Committed(entry.txn, m.at, entry.shards)}
        self.persist("committed", then="decision_kept", about=m.number)

    def on_decision_kept(self, number: int) -> None:
        """Announce the durable decision to the client and the shards."""
        entry = self.committed[number]
        self.reach("decision_logged")
        self.send(entry.txn.client, Answer(number, True, tag=Tag(entry.at, entry.txn.client, number)))
        self._announce(number)

    def _announce(self, number: int) -> None:
        entry = self.committed[number]
        self.broadcast(Decide(entry.txn, entry.at), entry.waits_for)
        self.set_timer("resend", ns_from_ms(self.options.replication.doubt_ms), number)

    def on_resend_timeout(self, number: int) -> None:
        """Resend the decision to the shards that have not acknowledged it."""
        if number in self.committed:
            self._announce(number)

    def on_decided(self, m: Decided, src: str) -> None:
        """Forget the transaction once all shards have acknowledged it."""
        entry = self.committed.get(m.number)
        if entry is None:
            return
        entry = entry._replace(waits_for=tuple(shard for shard in entry.waits_for if shard != src))
        self.committed = {**self.committed, m.number: entry}
        if not entry.waits_for:
            self.cancel_timer("resend", m.number)
            self.committed = without(self.committed, m.number)
            self.persist("committed", force=False)

    def on_doubt(self, m: Doubt, src: str) -> None:
        """Return the decision to an in-doubt shard. An unknown transaction is presumed aborted."""
        entry = self.committed.get(m.txn.number)
        if m.txn.number not in self.undecided:
            self.send(src, Decide(m.txn, None if entry is None else entry.at))
