"""A shard, the participant in two-phase commit: it serves reads, holds locks, votes and applies decisions.

Serializable: strict two-phase locking (K. Eswaran et al., The Notions of Consistency and Predicate Locks, CACM 19(11), 1976). Wait-die
prevents deadlocks: an older transaction waits, a younger one aborts (D. Rosenkrantz, R. Stearns, P. Lewis, System Level Concurrency
Control for Distributed Database Systems, ACM TODS 3(2), 1978). Snapshot isolation: H. Berenson et al., A Critique of ANSI SQL Isolation
Levels, SIGMOD 1995; distributed as in D. Peng, F. Dabek, OSDI 2010.
"""

from collections.abc import Iterable
from typing import NamedTuple

from simulator.engine.clock import ns_from_ms
from simulator.parts.locks import Lock, Waiting, free, granted, next_grantable, released
from simulator.parts.records import without
from simulator.systems.replicated_store.messages import NOTHING, Tag, Version
from simulator.systems.replicated_store.transactions.coordinator import Coordinator
from simulator.systems.replicated_store.transactions.messages import CanCommit, Decide, Decided, Doubt, Peek, Peeked, Txn, Vote, Written
from simulator.systems.replicated_store.transactions.workloads import APPEND

KEPT_VERSIONS = 8
"""The number of old versions per key that are kept for snapshots."""


class Part(NamedTuple):
    """This shard's part of a transaction that is being committed."""

    txn: Txn
    coordinator: str
    reads: tuple[str, ...]
    writes: tuple[Written, ...]


class Shard(Coordinator):
    """The participant's part of a replica.

    store: key -> its newest Version. locks, waiting: as in parts/locks.py, by transaction name.
    prepared: transactions that it has voted yes on; they keep their locks until the decision is known.
    _older: key -> earlier versions, under snapshot isolation.
    _asked: transactions that are waiting for locks before the vote.
    _peeks: reads that are waiting for a decision.
    _over: client -> its last transaction decided here; late messages of this or an earlier one are ignored.
    _known: the transactions that hold or wait for locks, by name.
    """

    durable = ("store", "_older", "prepared", "committed", "_submitted")

    def begin(self) -> None:
        """Start with no locks and no prepared transactions."""
        super().begin()
        self._older: dict[str, tuple[Version, ...]] = {}
        self.locks: dict[str, Lock] = {}
        self.waiting: dict[str, Waiting] = {}
        self._asked: dict[str, Part] = {}
        self.prepared: dict[str, Part] = {}
        self._peeks: tuple[Peek, ...] = ()
        self._over: dict[str, int] = {}
        self._known: dict[str, Txn] = {}

    def on_restart(self) -> None:
        """Reacquire the locks of in-doubt transactions."""
        super().on_restart()
        for name, part in self.prepared.items():
            self._known = {**self._known, name: part.txn}
            for key in part.reads:
                self.locks = granted(self.locks, name, key, False)
            for write in part.writes:
                self.locks = granted(self.locks, name, write.key, True)
            self._wait_for_decision(name)

    @property
    def isolation(self) -> str:
        """The configured isolation level."""
        return self.options.replication.isolation

    # Reads

    def on_peek(self, m: Peek, src: str) -> None:
        """Serve a read: under a lock, from a snapshot, or from the latest committed version."""
        if self._is_over(m.txn):
            return
        if self.isolation == "serializable":
            if m.txn.name not in self.waiting and self._lock(m.txn, m.key, False):
                self._read(m.txn, m.key)
        elif self.isolation == "snapshot":
            self._read_snapshot(m)
        else:
            self._read(m.txn, m.key)

    def _is_over(self, txn: Txn) -> bool:
        return txn.number <= self._over.get(txn.client, -1)

    def _read(self, txn: Txn, key: str) -> None:
        version = self.held(key)
        undecided = [(part.txn, write) for part in self.prepared.values() for write in part.writes if write.key == key]
        if undecided and self.lacks("reads_before_the_decision"):
            writer, write = undecided[0]
            version = self._version(write, Tag(0, writer.client, writer.number))
        self.send(txn.client, Peeked(txn.number, key, version, True))

    def _read_snapshot(self, m: Peek) -> None:
        """Return the newest version in the snapshot. A prepared write may commit into the snapshot, so the read waits for its decision."""
        if (m.key in self.locks or self.held(m.key).tag.counter > m.at) and self.lacks("reads_the_latest"):
            self._read(m.txn, m.key)
            return
        if m.key in self.locks:
            self._peeks = (*(peek for peek in self._peeks if peek != m), m)
            return
        older = self._older.get(m.key, ())
        found = next((version for version in (self.held(m.key), *reversed(older)) if version.tag.counter <= m.at), None)
        self.send(m.txn.client, Peeked(m.txn.number, m.key, found or NOTHING, found is not None or len(older) < KEPT_VERSIONS))

    # Locks

    def _lock(self, txn: Txn, key: str, write: bool) -> bool:
        """Try to acquire a lock; return whether it is held. Otherwise the transaction waits, or aborts if it is not the oldest."""
        lock, name = self.locks.get(key), txn.name
        self._known = {**self._known, name: txn}
        mine = lock is not None and name in lock.holders
        if lock is not None and mine and (lock.write or not write):
            return True
        others = tuple(holder for holder in lock.holders if holder != name) if lock is not None else ()
        if not others if mine else free(self.locks, self.waiting, key, write):
            self.locks = granted(self.locks, name, key, write)
            if not write:
                self.set_timer("idle", ns_from_ms(self.options.replication.idle_ms), name)
            return True
        before = () if mine else tuple(waiter for waiter, wanted in self.waiting.items() if wanted.key == key)
        if self.isolation == "snapshot" or any(self._known[str(other)] < txn for other in (*others, *before)):
            self._die(txn, key)
            return False
        wants = {name: Waiting(key, write, self.clock())}
        self.waiting = {**wants, **self.waiting} if mine else {**self.waiting, **wants}
        return False

    def _die(self, txn: Txn, key: str) -> None:
        if txn.name in self._asked:
            self._vote_no(txn, self._asked[txn.name].coordinator)
        else:
            self.send(txn.client, Peeked(txn.number, key, NOTHING, False))

    def _release(self, txn: Txn) -> None:
        """Release a transaction's locks and lock requests, and serve the waiters."""
        name = txn.name
        self.cancel_timer("idle", name)
        self._asked, self.waiting, self._known = without(self._asked, name), without(self.waiting, name), without(self._known, name)
        self.locks = released(self.locks, name)
        self._grant_waiters()

    def _grant_waiters(self) -> None:
        while (name := next_grantable(self.locks, self.waiting)) is not None:
            wanted = self.waiting[name]
            self.waiting = without(self.waiting, name)
            self.locks = granted(self.locks, name, wanted.key, wanted.write)
            if wanted.write:
                self._take_locks(self._known[name])
            else:
                self.set_timer("idle", ns_from_ms(self.options.replication.idle_ms), name)
                self._read(self._known[name], wanted.key)
        ready = [peek for peek in self._peeks if peek.key not in self.locks]
        self._peeks = tuple(peek for peek in self._peeks if peek.key in self.locks)
        for peek in ready:
            self._read_snapshot(peek)

    def on_idle_timeout(self, name: str) -> None:
        """Release the locks of an idle transaction, whose client may have failed. Without its locks it cannot commit."""
        if name not in self._asked and name not in self.prepared:
            self._release(self._known[name])

    # The vote

    def on_can_commit(self, m: CanCommit, src: str) -> None:
        """Validate the transaction and acquire its write locks."""
        if m.txn.name in self.prepared:
            self.send(src, Vote(m.txn.number, True))
            return
        if m.txn.name in self._asked:
            return
        if self._is_over(m.txn) or not self._is_valid(m):
            self._vote_no(m.txn, src)
            return
        self._asked = {**self._asked, m.txn.name: Part(m.txn, src, tuple(key for key, _tag in m.reads), m.writes)}
        self._take_locks(m.txn)

    def _is_valid(self, m: CanCommit) -> bool:
        """Whether it still holds its read locks; under snapshot isolation, whether it passes the first-committer-wins check."""
        if self.isolation == "serializable":
            return all(key in self.locks and m.txn.name in self.locks[key].holders and self.held(key).tag == tag for key, tag in m.reads)
        is_first = self.isolation != "snapshot" or all(self.held(write.key).tag.counter <= m.at for write in m.writes)
        return is_first or self.lacks("commits_without_checking")

    def _vote_no(self, txn: Txn, coordinator: str) -> None:
        self.send(coordinator, Vote(txn.number, False))
        self._release(txn)

    def _take_locks(self, txn: Txn) -> None:
        """Acquire the write locks in order, then vote yes. From then on the shard can only wait for the decision."""
        part = self._asked[txn.name]
        for write in part.writes:
            if not self._lock(txn, write.key, True):
                return
        self.cancel_timer("idle", txn.name)
        self._asked = without(self._asked, txn.name)
        self.prepared = {**self.prepared, txn.name: part}
        self.save("prepared")
        self.send(part.coordinator, Vote(txn.number, True))
        self._wait_for_decision(txn.name)
        if self.lacks("lets_go_before_the_decision"):
            self._release(txn)

    # The decision

    def _wait_for_decision(self, name: str) -> None:
        self.set_timer("doubt", ns_from_ms(self.options.replication.doubt_ms), name)

    def on_doubt_timeout(self, name: str) -> None:
        """Query the coordinator: after a yes vote the shard may not decide alone."""
        if name in self.prepared:
            part = self.prepared[name]
            self.send(part.coordinator, Doubt(part.txn))
            self._wait_for_decision(name)

    def on_decide(self, m: Decide, src: str) -> None:
        """Apply or discard the prepared writes, and only then release the locks."""
        part = self.prepared.get(m.txn.name)
        if part is not None:
            self.cancel_timer("doubt", m.txn.name)
            self.prepared = without(self.prepared, m.txn.name)
            if m.at is not None:
                self._install(part.writes, Tag(m.at, m.txn.client, m.txn.number))
            self.save("store", "_older", "prepared")
        self._over = {**self._over, m.txn.client: max(m.txn.number, self._over.get(m.txn.client, -1))}
        self._release(m.txn)
        if m.at is not None:
            self.send(src, Decided(m.txn.number))

    def _install(self, writes: Iterable[Written], tag: Tag) -> None:
        for write in writes:
            before = self.held(write.key)
            if tag <= before.tag:
                continue  # a duplicate message prepared it again
            if self.isolation == "snapshot":
                self._older = {**self._older, write.key: (*self._older.get(write.key, ()), before)[-KEPT_VERSIONS:]}
            self.store = {**self.store, write.key: self._version(write, tag)}

    def _version(self, write: Written, tag: Tag) -> Version:
        """The version that results from applying a write."""
        if write.f != APPEND:
            return Version(write.value, tag)
        before = self.held(write.key).value
        return Version((*before, write.value) if isinstance(before, tuple) else (write.value,), tag)
