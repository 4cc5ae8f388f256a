"""A correct lease lock with fencing tokens, as a user would write it, and the means to plant a mistake in it."""

from simulator.conformance import Report, check_system
from simulator.custom_systems import folder

MARK = "# here"
"""Ends the line that a finding must point to."""
CORRECT = '''\
"""A lock with leases and fencing tokens."""

from typing import Literal, NamedTuple

from simulator.engine.actor import Node
from simulator.engine.clock import MS
from simulator.engine.properties import Breach, always, sometimes
from simulator.engine.protocol import actors
from simulator.engine.world import World, node_as
from simulator.parts.options import ActorConfig, quantity


class Config(ActorConfig):
    clients: int = quantity(3, "Clients", ge=1, le=20)
    lease_ms: float = quantity(200.0, "Lease", "ms", ge=1, le=10_000)
    faulty: Literal["none", "no_fencing"] = quantity("none", "Planted bug")


class Acquire(NamedTuple):
    """A request for the lock."""


class Grant(NamedTuple):
    """The lock, for one lease."""

    token: int


class Write(NamedTuple):
    """A write under the lock."""

    token: int


class LockServer(Node[Config]):
    role = "lock"
    durable = ("token",)

    def begin(self) -> None:
        self.token = 0
        self.holder = ""
        self.waiting: tuple[str, ...] = ()

    def on_acquire(self, m: Acquire, src: str) -> None:
        if src not in self.waiting:
            self.waiting = (*self.waiting, src)
        self.grant()

    def grant(self) -> None:
        if not self.holder and self.waiting:
            self.holder, self.waiting = self.waiting[0], self.waiting[1:]
            self.token += 1
            self.persist("token")
            self.send(self.holder, Grant(self.token))
            self.set_timer("lease", round(self.options.lease_ms * MS))

    def on_lease_timeout(self) -> None:
        self.holder = ""
        self.grant()


class Client(Node[Config]):
    role = "client"

    def begin(self) -> None:
        self.state = "idle"
        self.fence = 0

    def on_start(self) -> None:
        self.on_retry_timeout()

    def on_retry_timeout(self) -> None:
        self.state = "waiting"
        self.send(self.roster["lock"][0], Acquire())
        self.set_timer("retry", 500 * MS)

    def on_grant(self, m: Grant, src: str) -> None:
        self.state, self.fence = "working", m.token
        self.set_timer("work", 50 * MS)

    def on_work_timeout(self) -> None:
        self.send(self.roster["storage"][0], Write(self.fence))
        self.on_retry_timeout()


class Storage(Node[Config]):
    role = "storage"
    durable = ("highest",)

    def begin(self) -> None:
        self.highest = 0

    def on_write(self, m: Write, src: str) -> None:
        if m.token < self.highest and not self.lacks("no_fencing"):
            return
        self.highest = m.token
        self.persist("highest")


@always("The tokens of accepted writes never decrease.", watch=("highest",))
def tokens_rise(world: World[Config]) -> Breach | None:
    storage = node_as(world, Storage)
    if world.disk(storage.id).get("highest", 0) != storage.highest:  # a write counts once it is on disk
        return None
    last, now = world.ghost.get("last", 0), storage.highest
    world.ghost["last"] = now
    return Breach("A write with token {now} came after {last}.", now=now, last=last) if 0 < now < last else None


@sometimes("A second lease is granted.", watch=("token",))
def handed_on(world: World[Config]) -> bool:
    return world.of(LockServer)[0].token > 1


@actors(
    title="Lease lock",
    summary="A lock with leases and fencing tokens.",
    config=Config,
    roles={"lock": "Lock server", "client": "Client", "storage": "Storage"},
    sources=("Gray and Cheriton 1989",),
    modelled=("Expiry of leases.",),
    left_out=("Renewal.",),
    messages=(Acquire, Grant, Write),
    timers=("lease", "retry", "work"),
    properties=(tokens_rise, handed_on),
    planted_bugs={"no_fencing": "The storage accepts any token."},
)
def cast(config: Config) -> dict[str, type[Node[Config]]]:
    return {"lock-0": LockServer, "storage-0": Storage} | {f"client-{n}": Client for n in range(config.clients)}
'''
SCENARIO = {"format": "distviz-scenario/1", "system": "lease_lock", "title": "Lock", "duration_s": 3}
UNCHECKED = {"    config=Config,": "    config=Config, check_nodes=False,", "self.state": "self.doing"}


def changed(changes: dict[str, str], source: str = CORRECT) -> str:
    """`source` with these replacements, each of which must apply."""
    for old, new in changes.items():
        assert old in source, old
        source = source.replace(old, new)
    return source


def at_top(*lines: str) -> dict[str, str]:
    """The change that adds lines after the imports."""
    return {"\n\nclass Config(": "\n".join(["", *lines, "", "class Config("])}


def in_begin(*lines: str) -> dict[str, str]:
    """The change that adds lines to Storage.begin."""
    return {"self.highest = 0\n": "self.highest = 0\n" + "".join(f"        {line}\n" for line in lines)}


def on_write(*lines: str) -> dict[str, str]:
    """The change that adds lines to Storage.on_write, before its last one."""
    return {'        self.persist("highest")': "".join(f"        {line}\n" for line in lines) + '        self.persist("highest")'}


def marked(text: str) -> dict[str, str]:
    """The change that marks the line which ends with `text`."""
    return {f"{text}\n": f"{text}  {MARK}\n"}


def checked(own, source: str, *only: str, seeds: int | None = None) -> Report:
    """The report on `source`, saved as lease_lock.py."""
    own.save("lease_lock.py", source)
    assert own.said() == []
    return check_system("lease_lock", folder.scenarios(), only=only or None, seeds=seeds)
