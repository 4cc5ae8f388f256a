"""ABD: registers that survive the failure of any minority, without a leader.

H. Attiya, A. Bar-Noy, D. Dolev, Sharing Memory Robustly in Message-Passing Systems, J. ACM 42(1), 1995; with many
writers: N. Lynch, A. Shvartsman, Robust Emulation of Shared Memory Using Dynamic Quorum-Acknowledged Broadcasts,
FTCS 1997. Every operation asks a majority first and stores at a majority then; a read stores what it is going to return.
"""

from typing import Literal

from simulator.engine.clock import ns_from_ms
from simulator.engine.words import N_
from simulator.parts.options import Option, quantity
from simulator.parts.quorum import majority
from simulator.systems.replicated_store.client import Client
from simulator.systems.replicated_store.designs import design
from simulator.systems.replicated_store.messages import NOTHING, Fetch, Fetched, Store, Stored, Tag, Version
from simulator.systems.replicated_store.replica import Replica


class Abd(Option, title=N_("ABD quorums (strong)")):
    __doc__ = N_("Leaderless: a client queries a majority for the latest version, then writes to a majority. A read writes back the "
                 "value it returns.")

    name: Literal["abd"] = "abd"
    resend_ms: float = quantity(200.0, N_("Client retry interval"), "ms", ge=1, le=3_600_000,
                                about=N_("After this time, a client resends its request to the replicas that have not responded."))


class Reader(Client):
    """phase: "fetch", then "store". answers: replica -> its version, of this phase. chosen: what is stored."""

    __slots__ = ("quorum",)  # how many answers make a quorum

    def begin(self):
        """Nothing is under way."""
        super().begin()
        self.phase, self.answers, self.chosen = "", {}, NOTHING
        self.quorum = majority(len(self.roster["replica"])) - (self.options.faulty == "quorum_is_not_one")

    def carry_out(self) -> None:
        """The first phase: what is the newest version?"""
        self._enter("fetch")

    def _enter(self, phase: str) -> None:
        self.phase, self.answers = phase, {}
        self._send(self.roster["replica"])

    def _send(self, replicas) -> None:
        asked = self.current
        message = Fetch(asked.number, asked.key) if self.phase == "fetch" else Store(asked.number, asked.key, self.chosen)
        self.broadcast(message, replicas)
        self.set_timer("resend", ns_from_ms(self.options.replication.resend_ms))

    def on_resend_timeout(self) -> None:
        """Ask those again who have not answered."""
        if self.current is not None:
            self._send([id for id in self.roster["replica"] if id not in self.answers])

    def on_fetched(self, m: Fetched, src: str) -> None:
        """A majority has answered: a write takes the next tag, a read what is newest."""
        if self.phase != "fetch" or self.current is None or m.number != self.current.number:
            return
        self.answers = {**self.answers, src: m.state}
        if len(self.answers) < self.quorum:
            return
        self.lacks("quorum_is_not_one")
        newest, agreed = None, True
        for version in self.answers.values():
            if newest is None:
                newest = version
            elif version.tag != newest.tag:
                newest, agreed = version if version.tag > newest.tag else newest, False
        if self.current.f == "write":
            self.chosen = Version(self.current.value, Tag(newest.tag.counter + 1, self.id, self.current.number))
            return self._enter("store")
        self.chosen = newest
        if agreed or self.lacks("reads_do_not_write_back"):
            return self._over()  # a majority has it already: storing it there would change nothing
        self._enter("store")

    def on_stored(self, m: Stored, src: str) -> None:
        """A majority has it."""
        if self.phase != "store" or self.current is None or m.number != self.current.number:
            return
        self.answers = {**self.answers, src: self.chosen}
        if len(self.answers) >= self.quorum:
            self.lacks("quorum_is_not_one")
            self._over()

    def _over(self) -> None:
        self.cancel_timer("resend")
        result = self.chosen.value if self.current.f == "read" else None
        copies, self.phase, self.answers = len(self.answers), "", {}
        self.finish("ok", result, self.chosen.tag, copies=copies)

    def is_without_effect(self) -> bool:
        """Nothing is stored before the second phase."""
        return self.phase == "fetch"


@design(
    order=10,
    config=Abd,
    client=Reader,
    fresh=lambda _options: "atomic",
    causal=lambda _options: True,
    copies=lambda options: majority(options.replicas),
    twins={"reads_do_not_write_back": N_("ABD quorums: a read returns the latest version without first writing it back to a majority.")},
)
class AbdReplica(Replica):
    """Keeps the newest version of each key."""

    led = False
    durable = ("store",)

    def on_fetch(self, m: Fetch, src: str) -> None:
        """What it has."""
        number, key = m
        self.send(src, Fetched(number, key, self.store.get(key, NOTHING)))

    def on_store(self, m: Store, src: str) -> None:
        """Keep it if it is newer; it leaves word when that is on the disk."""
        if m.state.tag > self.store.get(m.key, NOTHING).tag:
            self.store = {**self.store, m.key: m.state}
            self.save("store")
        self.send(src, Stored(m.number, m.key))
