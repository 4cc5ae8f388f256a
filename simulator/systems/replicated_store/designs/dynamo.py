"""Dynamo: always writable. N replicas of each key, W acknowledgements, R answers, and three ways to become equal again.

G. DeCandia et al., Dynamo: Amazon's Highly Available Key-value Store, SOSP 2007; clients coordinate themselves (section
6.4). The legs W, A, R, S of P. Bailis et al., Probabilistically Bounded Staleness for Practical Partial Quorums, VLDB
2012, are the messages Store, Stored, Fetch, Fetched.
"""

from collections.abc import Sequence
from functools import lru_cache
from typing import Literal, NamedTuple

from pydantic import field_validator

from simulator.engine.clock import S, ns_from_ms
from simulator.engine.words import N_
from simulator.parts.hashing import fingerprint
from simulator.parts.options import Option, quantity
from simulator.parts.quorum import always_meet
from simulator.parts.records import without
from simulator.parts.run_totals import run_totals
from simulator.systems.replicated_store.client import Client
from simulator.systems.replicated_store.designs import design
from simulator.systems.replicated_store.merkle import LEAVES, below, differing, leaf_of, tree
from simulator.systems.replicated_store.messages import Entries, Fetch, Fetched, HandedOff, Handoff, Hashes, Store, Stored
from simulator.systems.replicated_store.replica import Replica
from simulator.systems.replicated_store.versions import POLICIES

DYNAMO = "DeCandia et al., SOSP 2007"
HINTS_AT_ONCE = 50
"""Hints that a replica sends to their owners at a time."""


class Dynamo(Option, title=N_("Dynamo (eventual)")):
    __doc__ = N_("Clients write to a key's N replicas and wait for W acknowledgements; they read from N and wait for R responses. "
                 "Replicas converge eventually.")

    name: Literal["dynamo"] = "dynamo"
    n: int = quantity(3, N_("N: replicas per key"), ge=1, le=15, source=DYNAMO + ", 6", about=N_(
        "Each key has its own preference list of replicas. The first N replicas on that list store the key."))
    w: int = quantity(2, N_("W: write quorum"), ge=1, le=15, source=DYNAMO + ", 6")
    r: int = quantity(2, N_("R: read quorum"), ge=1, le=15, source=DYNAMO + ", 6")
    conflicts: Literal["lww", "siblings", "counter"] = quantity("lww", N_("Conflict resolution"), source=DYNAMO + ", 4.4", labels={
        "lww": N_("last write wins"), "siblings": N_("siblings (version vectors)"), "counter": N_("grow-only counter (CRDT)")},
        about=N_("How concurrent writes to the same key are reconciled."))
    fan_out: Literal["all", "quorum"] = quantity("all", N_("Send requests to"), labels={
        "all": N_("all N replicas (use the fastest responses)"), "quorum": N_("only R or W replicas")}, source=DYNAMO + ", 4.5",
        about=N_("Whether a request goes to all N replicas that own the key, or only to W (for a write) or R (for a read) of them. In "
                 "the second case, the client picks the closest replicas, or different ones each time with roaming sessions."))
    sloppy: bool = quantity(True, N_("Sloppy quorum"), source=DYNAMO + ", 4.6", about=N_(
        "If a replica that owns the key does not respond, a fallback replica accepts the write in its place and stores it as a hint."))
    patience_ms: float = quantity(50.0, N_("Delay before using fallback replicas"), "ms", ge=0.1, le=3_600_000)
    handoff_ms: float | None = quantity(500.0, N_("Hinted handoff interval"), "ms", ge=1, le=86_400_000, source=DYNAMO + ", 4.6",
                                        about=N_("Empty: hinted handoff is disabled and hints are never delivered."), when="sloppy")
    read_repair: bool = quantity(True, N_("Read repair"), source=DYNAMO + ", 5", about=N_(
        "After a read, the client sends the latest version to replicas that returned a stale one."))
    anti_entropy_s: float | None = quantity(5.0, N_("Anti-entropy interval"), "s", ge=0.01, le=86_400, source=DYNAMO + ", 4.7", about=N_(
        "How often a replica compares its Merkle tree with that of every other replica. Empty: never."))

    @field_validator("w", "r")
    @classmethod
    def _not_more_than_there_are(cls, count: int, info) -> int:
        if count > info.data.get("n", 15):
            raise ValueError(N_("W and R cannot exceed N."))
        return count


def _quorums_meet(options) -> bool:
    """Whether a read sees every write that was acknowledged before it began: by last write wins, only while clocks agree."""
    design, clocks = options.replication, options.clocks
    strict = not design.sloppy and always_meet(design.r, design.w, design.n) and design.n <= options.replicas
    return strict and design.conflicts == "lww" and not clocks.skew_ms and not clocks.drift_ppm


@lru_cache(maxsize=16_384)
def preference(key: str, replicas: tuple[str, ...]) -> tuple[str, ...]:
    """The replicas in the key's own order: the first N own it (rendezvous hashing)."""
    return tuple(sorted(replicas, key=lambda id: fingerprint(f"{key}/{id}")))


class Read(NamedTuple):
    """A read that is over, whom it asked, and what they have answered so far."""

    number: int
    key: str
    asked: dict
    answers: dict
    began_ns: int


class Coordinator(Client):
    """A client that coordinates its own operations.

    asked: replica -> the owner it stands in for, or "" where it owns the key. answers: replica -> what it answered.
    writing: what is written.
    read: the last read: owners that answer late with less are repaired, too.
    contexts: key -> what it read last. added: key -> what it has added to a counter, on its disk.
    mending: (key, state, replicas, ns since the read began) of the last repair.
    """

    durable = ("added",)
    __slots__ = ("policy", "quorums")  # how versions are merged; how many answers end a read, and a write

    def begin(self):
        """Nothing is under way, and nothing known."""
        super().begin()
        self.asked, self.answers, self.writing, self.read = {}, {}, None, None
        self.contexts, self.added, self.repairs, self.mending, self._began_ns = {}, {}, 0, None, 0
        design, fewer = self.options.replication, self.options.faulty == "quorum_is_not_one"
        self.policy, self.quorums = POLICIES[design.conflicts], (max(1, design.r - fewer), max(1, design.w - fewer))

    @property
    def wanted(self) -> int:
        """How many answers end the operation."""
        return self.quorums[self.current.f != "read"]

    def write_is_called(self) -> str:
        """A write, or an addition to a counter."""
        return self.policy.called

    def count(self, key: str, value: int) -> None:
        """It has added that much more."""
        self.added = {**self.added, key: self.added.get(key, 0) + value}
        self.persist("added")

    def carry_out(self) -> None:
        """Ask the owners of the key."""
        asked, self._began_ns = self.current, self.clock()
        if asked.f != "read":
            before = self.contexts.get(asked.key, self.policy.empty)
            self.writing = self.policy.written(asked, self, before)
            self.contexts = {**self.contexts, asked.key: self.policy.merge(before, self.writing)}
        self.answers, self.asked = {}, dict.fromkeys(self._targets(), "")
        self._send(tuple(self.asked))
        if self.options.replication.sloppy:
            self.set_timer("patience", ns_from_ms(self.options.replication.patience_ms))

    def _targets(self) -> Sequence[str]:
        design, replicas = self.options.replication, self.roster["replica"]
        if design.fan_out == "all":
            return preference(self.current.key, replicas)[:design.n]
        owners = list(preference(self.current.key, replicas)[:design.n])
        if self.options.sessions == "roaming":
            return [owners.pop(self.below(len(owners))) for _ in range(self.wanted)]
        here = replicas.index(self.home)
        return sorted(owners, key=lambda id: (replicas.index(id) - here) % len(replicas))[:self.wanted]

    def _send(self, replicas) -> None:
        number, f, key, _value = self.current
        if f == "read":
            return self.broadcast(Fetch(number, key), replicas)
        to_owner = Store(number, key, self.writing)
        for id in replicas:
            self.send(id, Store(number, key, self.writing, self.asked[id]) if self.asked[id] else to_owner)

    def on_patience_timeout(self) -> None:
        """Owners that do not answer: the next replicas in the key's order stand in for them."""
        if self.current is None:
            return
        missing = [owner or id for id, owner in self.asked.items() if id not in self.answers]
        fresh = [id for id in preference(self.current.key, self.roster["replica"]) if id not in self.asked]
        standing = dict(zip(fresh, missing, strict=False))
        if standing:
            self.asked = {**self.asked, **standing}
            self._send(tuple(standing))
            self.set_timer("patience", ns_from_ms(self.options.replication.patience_ms))

    def on_stored(self, m: Stored, src: str) -> None:
        """Once W have it, it is written."""
        if self.current is None or m.number != self.current.number:
            return
        self.answers = {**self.answers, src: self.writing}
        if len(self.answers) == self.wanted:
            self.lacks("quorum_is_not_one")
            self.cancel_timer("patience")
            self.finish("ok", None, self.policy.tag(self.writing), copies=self.wanted)

    def on_fetched(self, m: Fetched, src: str) -> None:
        """Once R have answered, the newest of it is read; who has less is repaired, also when it answers late."""
        if self.current is not None and m.number == self.current.number:
            self.answers = {**self.answers, src: m.state}
            if len(self.answers) == self.wanted:
                self.lacks("quorum_is_not_one")
                self._over()
        elif self.read is not None and m.number == self.read.number:
            number, key, asked, answers, began_ns = self.read
            self._repair(Read(number, key, asked, {**answers, src: m.state}, began_ns))

    def _over(self) -> None:
        self.cancel_timer("patience")
        key = self.current.key
        state = self._repair(Read(self.current.number, key, self.asked, self.answers, self._began_ns))
        self.contexts = {**self.contexts, key: self.policy.merge(self.contexts.get(key, self.policy.empty), state)}
        self.finish("ok", self.policy.told(state), self.policy.tag(state))

    def _repair(self, read: Read):
        """Send what all answers come to, to the owners that answered with less; what they come to."""
        merged = self.policy.empty
        for state in read.answers.values():
            merged = self.policy.merge(merged, state)
        stale = [id for id, state in read.answers.items() if state != merged and not read.asked.get(id)]
        if stale and self.options.replication.read_repair:
            read = read._replace(answers={**read.answers, **dict.fromkeys(stale, merged)})
            self.mending = (read.key, merged, tuple(stale), self.clock() - read.began_ns)
            if not self.lacks("read_repair_is_missing"):
                self.repairs += len(stale)
                run_totals(self.cluster)["repaired"] += len(stale)
                self.broadcast(Store(read.number, read.key, merged), stale)
        self.read = read
        return merged


@design(
    order=50,
    owners=lambda options, key, replicas: preference(key, replicas)[:options.replication.n],
    config=Dynamo,
    client=Coordinator,
    fresh=lambda options: "regular" if _quorums_meet(options) else "",
    copies=lambda options: options.replication.w if options.replication.conflicts == "lww" else 0,
    twins={
        "read_repair_is_missing": N_("Dynamo: read repair is skipped, so a client never updates a replica that returned a stale version."),
        "hints_go_before_they_arrive": N_("Dynamo: a hint is deleted as soon as it is sent, before the target replica has acknowledged "
                                          "it."),
    },
)
class DynamoReplica(Replica):
    """store: what it has of the keys that it owns. hints: (owner, key) -> what it keeps for one that could not be reached.

    mended: keys that Merkle trees have brought up to date here. given: hints that their owners have taken.
    _updated_by: the number of the last operation whose Store changed the store, for the properties.
    """

    led = False
    durable = ("store", "hints")
    __slots__ = ("policy",)  # how versions are merged

    def begin(self):
        """It has nothing."""
        super().begin()
        self.hints, self.mended, self.given, self._turn, self._trees = {}, 0, 0, 0, {}
        self._updated_by = None
        self.policy = POLICIES[self.options.replication.conflicts]

    def on_start(self):
        """Compare trees with the others, one after the other, and hand over hints."""
        super().on_start()
        self._rearm()

    def _rearm(self) -> None:
        design = self.options.replication
        if design.anti_entropy_s is not None and self.peers:
            self.set_timer("anti_entropy", int(design.anti_entropy_s * S / len(self.peers)))
        if design.handoff_ms is not None and self.hints:
            self.set_timer("handoff", ns_from_ms(design.handoff_ms))

    def held(self, key: str):
        """Everything that it has of the key, hints included."""
        state = self.store.get(key, self.policy.empty)
        for (_owner, hinted), more in self.hints.items():
            if hinted == key:
                state = self.policy.merge(state, more)
        return state

    @staticmethod
    def keeps(holds: dict, key: str, tag) -> bool:
        """Also as a hint."""
        return Replica.keeps(holds, key, tag) or any(state.tag >= tag for (_owner, hinted), state in holds.get("hints", {}).items()
                                                     if hinted == key)

    def on_fetch(self, m: Fetch, src: str) -> None:
        """What it has."""
        self.send(src, Fetched(m.number, m.key, self.held(m.key)))

    def on_store(self, m: Store, src: str) -> None:
        """Merge it into what it has, or keep it for its owner."""
        if m.owner is None:
            if self._merge(m.key, m.state):
                self._updated_by = m.number
        else:
            first, before = not self.hints, self.hints.get((m.owner, m.key), self.policy.empty)
            self.hints = {**self.hints, (m.owner, m.key): self.policy.merge(before, m.state)}
            self.save("hints")
            if self.options.replication.handoff_ms is not None and first:
                self.set_timer("handoff", ns_from_ms(self.options.replication.handoff_ms))
        self.send(src, Stored(m.number, m.key))

    def _merge(self, key: str, state) -> bool:
        """Whether that changed anything."""
        before = self.store.get(key, self.policy.empty)
        merged = self.policy.merge(before, state)
        if merged == before:
            return False
        self.store = {**self.store, key: merged}
        self.save("store")
        return True

    # Hinted handoff

    def on_handoff_timeout(self) -> None:
        """Send hints to their owners, until they say that they have them."""
        for (owner, key), state in list(self.hints.items())[:HINTS_AT_ONCE]:
            self.send(owner, Handoff(key, state))
            if self.lacks("hints_go_before_they_arrive"):
                self._forget(owner, key)
        if self.hints:
            self.set_timer("handoff", ns_from_ms(self.options.replication.handoff_ms))

    def on_handoff(self, m: Handoff, src: str) -> None:
        """Something that was written while this replica could not be reached."""
        self._merge(m.key, m.state)
        self.send(src, HandedOff(m.key, m.state))

    def on_handed_off(self, m: HandedOff, src: str) -> None:
        """The owner has it on its disk; unless something was added meanwhile, the hint can go."""
        if self.hints.get((src, m.key)) == m.state:
            self._forget(src, m.key)
            self.given += 1
            run_totals(self.cluster)["given"] += 1

    def _forget(self, owner: str, key: str) -> None:
        self.hints = without(self.hints, (owner, key))
        self.save("hints")

    # Anti-entropy

    def on_anti_entropy_timeout(self) -> None:
        """Compare roots with the next replica."""
        self._turn += 1
        peer = self.peers[self._turn % len(self.peers)]
        self.send(peer, Hashes(((1, self._tree(peer)[1]),)))
        self.set_timer("anti_entropy", int(self.options.replication.anti_entropy_s * S / len(self.peers)))

    def _shared(self, peer: str) -> dict:
        """What it has of the keys that both own."""
        replicas, n = self.roster["replica"], self.options.replication.n
        return {key: state for key, state in self.store.items()
                if peer in (owners := preference(key, replicas)[:n]) and self.id in owners}

    def _tree(self, peer: str) -> dict[int, int]:
        """The tree over those keys, made anew only where the store has changed."""
        store, made = self._trees.get(peer, (None, {}))
        if store is not self.store:
            made = tree(self._shared(peer))
            self._trees = {**self._trees, peer: (self.store, made)}
        return made

    def on_hashes(self, m: Hashes, src: str) -> None:
        """Go down where the trees differ; at the leaves, send what is there."""
        own = self._tree(src)
        nodes = differing(own, m.nodes)
        leaves = tuple([node for node in nodes if node >= LEAVES])
        inner = [node for node in nodes if node < LEAVES]
        if inner:
            self.send(src, Hashes(below(own, inner)))
        if leaves:
            self.send(src, Entries(leaves, _in(leaves, self._shared(src)), True))

    def on_entries(self, m: Entries, src: str) -> None:
        """Merge what the other has, and answer with what it lacks."""
        mended = sum(self._merge(key, state) for key, state in m.entries)
        self.mended += mended
        run_totals(self.cluster)["mended"] += mended
        if m.answer:
            theirs = dict(m.entries)
            own = _in(m.leaves, self._shared(src))
            self.send(src, Entries(m.leaves, tuple((key, state) for key, state in own if theirs.get(key) != state), False))


def _in(leaves: tuple, states: dict) -> tuple:
    """(key, state) of the keys of these leaves, in order."""
    return tuple((key, states[key]) for key in sorted(states) if leaf_of(key) in leaves)
