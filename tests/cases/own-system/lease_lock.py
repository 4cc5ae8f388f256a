"""A lock with leases and fencing tokens (Gray and Cheriton 1989; Kleppmann 2016)."""

from typing import Any, Literal, NamedTuple

from simulator.engine.actor import Node
from simulator.engine.clock import MS
from simulator.engine.properties import Breach, always, sometimes
from simulator.engine.protocol import actors
from simulator.engine.words import N_
from simulator.parts.options import ActorConfig, quantity


class Config(ActorConfig):
    """Clients and the lease."""

    clients: int = quantity(3, N_("Clients"), ge=1, le=20)
    lease_ms: float = quantity(200.0, N_("Lease"), "ms", ge=1, le=10_000)
    work_ms: float = quantity(50.0, N_("Work"), "ms", ge=1, le=10_000)
    faulty: Literal["none", "no_fencing"] = quantity("none", N_("Bug to find"))


class Acquire(NamedTuple):
    """A client wants the lock."""


class Grant(NamedTuple):
    """The lease, with its token."""

    token: int


class Write(NamedTuple):
    """A write under a token."""

    token: int


class LockServer(Node):
    """Grants one lease at a time."""

    role = "lock"
    durable = ("token",)

    def begin(self) -> None:
        self.token = 0
        self.holder = None
        self.waiting = []

    def on_acquire(self, m: Acquire, src: str) -> None:
        if src not in self.waiting:
            self.waiting.append(src)
        self.grant()

    def grant(self) -> None:
        if self.holder is None and self.waiting:
            self.holder = self.waiting.pop(0)
            self.token += 1
            self.persist("token")
            self.send(self.holder, Grant(self.token))
            self.set_timer("lease", round(self.options.lease_ms * MS))

    def on_lease_timeout(self) -> None:
        self.holder = None
        self.grant()


class Client(Node):
    """Acquires, works, writes."""

    role = "client"

    def begin(self) -> None:
        self.state = "idle"
        self.token = 0

    def on_start(self) -> None:
        self.on_retry_timeout()

    def on_retry_timeout(self) -> None:
        self.state = "waiting"
        self.send(self.roster["lock"][0], Acquire())
        self.set_timer("retry", 500 * MS)

    def on_grant(self, m: Grant, src: str) -> None:
        self.state, self.token = "working", m.token
        self.set_timer("work", round(self.options.work_ms * MS))

    def on_work_timeout(self) -> None:
        self.send(self.roster["storage"][0], Write(self.token))
        self.on_retry_timeout()


class Storage(Node):
    """Refuses a token older than one it has seen."""

    role = "storage"
    durable = ("highest",)

    def begin(self) -> None:
        self.highest = 0

    def on_write(self, m: Write, src: str) -> None:
        if m.token < self.highest and not self.lacks("no_fencing"):
            return
        self.highest = m.token
        self.persist("highest")


@always(N_("Tokens of accepted writes never go down."), watch=("highest",))
def tokens_rise(world: Any) -> Breach | None:
    last, now = world.ghost.get("last", 0), world.node.highest
    world.ghost["last"] = now
    return Breach(N_("A write with token {now} came after {last}."), now=now, last=last) if 0 < now < last else None


@sometimes(N_("A second lease is granted."), watch=("token",))
def handed_on(world: Any) -> bool:
    return world.of("lock")[0].token > 1


@actors(
    title=N_("Lease lock"),
    summary=N_("A lock with leases and fencing tokens."),
    config=Config,
    roles={"lock": N_("Lock server"), "client": N_("Client"), "storage": N_("Storage")},
    sources=("Gray, Cheriton 1989",),
    modelled=(),
    left_out=(N_("Renewal."),),
    messages=(Acquire, Grant, Write),
    timers=("lease", "retry", "work"),
    properties=(tokens_rise, handed_on),
    twins={"no_fencing": N_("The storage accepts any token.")},
)
def cast(config: Config) -> dict[str, type[Node]]:
    return {"lock-0": LockServer, "storage-0": Storage} | {f"client-{n}": Client for n in range(config.clients)}
