"""Causal: every replica takes reads and writes by itself, and shows a write only after everything it depends on.

M. Ahamad, G. Neiger, J. Burns, P. Kohli, P. Hutto, Causal Memory: Definitions, Implementation and Programming, Distributed
Computing 9(1), 1995; with one winner of concurrent writes for all (the later Lamport clock): W. Lloyd, M. Freedman, M. Kaminsky,
D. Andersen, Don't Settle for Eventual, SOSP 2011. The dependencies of a write are the whole vector clock of its replica.
"""

from operator import ge
from typing import Literal

from simulator.engine.clock import MS, ns_from_ms
from simulator.engine.words import N_
from simulator.parts.options import Option, quantity
from simulator.systems.replicated_store.client import Guest, later
from simulator.systems.replicated_store.designs import design
from simulator.systems.replicated_store.messages import Answer, Request, Seen, Spread, Tag, Update, Version
from simulator.systems.replicated_store.replica import Replica

AT_ONCE = 50
"""Updates in one message at most."""


class Causal(Option, title=N_("Vector clocks (causal)")):
    __doc__ = N_("Each replica serves reads and writes locally and propagates writes to the others. A write becomes visible only after "
                 "all the writes it depends on are visible.")

    name: Literal["causal"] = "causal"
    gossip_ms: float = quantity(250.0, N_("Vector clock exchange interval"), "ms", ge=1, le=86_400_000, about=N_(
        "How often replicas exchange vector clocks. After each exchange, they resend any updates that were lost in transit."))


@design(
    order=40,
    config=Causal,
    client=Guest,
    causal=lambda _options: True,
    twins={"does_not_wait_for_dependencies": N_("Causal: a replica makes a write visible as soon as it arrives, even before its "
                                                "dependencies.")},
)
class CausalReplica(Replica):
    """vector: how many writes of each replica it has applied. log: writes that others may lack. known: peer -> its vector.

    pending: updates that wait for what they depend on; requests: those of sessions that have seen more than this replica.
    lamport: above that of every write it has seen. applied: the update applied last.
    """

    led = False
    durable = ("store", "vector", "log", "lamport", "sessions")
    __slots__ = ("place",)  # its own place in vector clocks

    def begin(self):
        """It has seen nothing."""
        super().begin()
        self.place = self.roster["replica"].index(self.id)
        self.vector = (0,) * len(self.roster["replica"])
        self.log, self.lamport, self.sessions = (), 0, {}
        self.known, self.pending, self.requests, self.applied = {}, (), (), None
        self._shown = (None, (), ())  # (event, the vector before it, the updates that it made visible)

    def on_start(self):
        """Exchange vector clocks from time to time."""
        super().on_start()
        self.set_timer("gossip", round(self.options.replication.gossip_ms * self.uniform() * MS))

    def on_request(self, m: Request, src: str) -> None:
        """Answer, once this replica has seen what the session has."""
        if not self.requests and self._has(m.after):
            return self._answer(m)
        self.requests = (*self.requests, m)
        self._serve()

    def _serve(self) -> None:
        ready = [m for m in self.requests if self._has(m.after) or self.lacks("forgets_sessions")]
        if ready:
            self.requests = tuple(m for m in self.requests if m not in ready)
        for m in ready:
            self._answer(m)

    def _answer(self, m: Request) -> None:
        if m.f == "read":
            version = self.held(m.key)
            self.send(m.client, Answer(m.number, True, version.value, version.tag, None, self.vector))
        elif m.number > self.sessions.get(m.client, -1):
            self._write(m)

    def _has(self, after: tuple | None) -> bool:
        return after is None or all(map(ge, self.vector, after))

    def _write(self, m: Request) -> None:
        number = self.vector[self.place] + 1
        update = Update(self.place, number, m.key, Version(m.value, Tag(self.lamport + 1, self.id, number)), self.vector)
        self.sessions = {**self.sessions, m.client: m.number}
        self._apply(update)
        self.save(*self.durable)
        self.send(m.client, Answer(m.number, True, None, update.version.tag, None, self.vector))
        self.broadcast(Spread((update,)), self.peers)

    def _apply(self, update: Update) -> None:
        """Show it; of two writes that know nothing of each other the one with the later Lamport clock stays."""
        origin, number, key, version, _after = update
        event, before, updates = self._shown
        self._shown = (event, before, (*updates, update)) if event == self.cluster.event else (self.cluster.event, self.vector, (update,))
        vector = list(self.vector)
        if number > vector[origin]:
            vector[origin] = number
        self.vector, self.applied = tuple(vector), update
        if version.tag.counter > self.lamport:
            self.lamport = version.tag.counter
        if version.tag > self.held(key).tag:
            self.store = {**self.store, key: version}
        self.log += (update,)

    def on_spread(self, m: Spread, src: str) -> None:
        """Keep them until all that they depend on is here."""
        self.pending += tuple([update for update in m.updates if update.number > self.vector[update.origin] and update not in self.pending])
        applied = False
        while self.pending and (update := next(filter(self._is_due, self.pending), None)):
            self.pending = tuple([one for one in self.pending if one != update and one.number > self.vector[one.origin]])
            self._apply(update)
            applied = True
        if applied:
            if self.pending:
                self.pending = tuple([one for one in self.pending if one.number > self.vector[one.origin]])
            self.save(*self.durable)
            if self.requests:
                self._serve()
            if len(m.updates) == AT_ONCE:
                self.send(src, Seen(self.vector))  # there is more

    def _is_due(self, update: Update) -> bool:
        due = update.number == self.vector[update.origin] + 1 and self._has(update.after)
        return due or self.lacks("does_not_wait_for_dependencies")

    def on_gossip_timeout(self) -> None:
        """Say what it has seen, and forget what everybody has."""
        self.broadcast(Seen(self.vector), self.peers)
        if len(self.known) == len(self.peers):
            everywhere = [*map(min, zip(self.vector, *self.known.values()))]
            kept = tuple([update for update in self.log if update.number > everywhere[update.origin]])
            if len(kept) < len(self.log):
                self.log = kept
        self.set_timer("gossip", ns_from_ms(self.options.replication.gossip_ms))

    def on_seen(self, m: Seen, src: str) -> None:
        """Send what the other lacks."""
        before = self.known.get(src, m.clock)
        self.known = {**self.known, src: later(before, m.clock)}
        lacking = tuple([update for update in self.log if update.number > m.clock[update.origin]])
        if lacking:
            self.send(src, Spread(lacking[:AT_ONCE]))
