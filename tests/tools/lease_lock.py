"""A custom system for hunts: a lease lock with fencing tokens (Kleppmann, DDIA, chapter 8)."""

from typing import Literal, NamedTuple

from simulator.engine.actor import Node
from simulator.engine.clock import MS
from simulator.engine.properties import Breach, always
from simulator.engine.protocol import actors
from simulator.parts.options import ActorConfig, quantity

LEASE_NS, WORK_NS, RETRY_NS = 2000 * MS, 50 * MS, 200 * MS


class Config(ActorConfig):
    faulty: Literal["none", "no_fencing", "token_is_not_persisted"] = quantity("none", "Planted bug")


class Acquire(NamedTuple):
    pass


class Granted(NamedTuple):
    token: int


class Write(NamedTuple):
    token: int


class Written(NamedTuple):
    token: int


class Release(NamedTuple):
    token: int


class Lock(Node):
    role, durable = "lock", ("token",)

    def begin(self):
        self.token, self.held = 0, False

    def on_restart(self):
        self.held = True
        self.set_timer("lease", LEASE_NS)

    def on_acquire(self, _m, src):
        if self.held:
            return
        self.token, self.held = self.token + 1, True
        if not self.lacks("token_is_not_persisted"):
            self.persist()
        self.set_timer("lease", LEASE_NS)
        self.send(src, Granted(self.token))

    def on_release(self, m, _src):
        if m.token == self.token:
            self.held = False
            self.cancel_timer("lease")

    def on_lease_timeout(self):
        self.held = False


class Storage(Node):
    role, durable = "storage", ("last",)

    def begin(self):
        self.last = (0, "")

    def on_write(self, m, src):
        if m.token >= self.last[0] or self.lacks("no_fencing"):
            self.last = (m.token, src)
            self.persist()
        self.send(src, Written(m.token))


class Client(Node):
    role = "client"

    def begin(self):
        self.token = None

    def on_start(self):
        self.set_timer("retry", RETRY_NS + self.below(RETRY_NS))

    def on_retry_timeout(self):
        if self.token is None:
            self.send("lock-0", Acquire())
        self.on_start()

    def on_granted(self, m, _src):
        self.token = m.token
        self.set_timer("work", WORK_NS)

    def on_work_timeout(self):
        self.send("storage-0", Write(self.token))
        self.token = None

    def on_written(self, m, _src):
        self.send("lock-0", Release(m.token))


@always("Writes are applied in the order of their tokens, and each token has one holder.", watch=("last",))
def writes_in_order(world):
    (token, client), (highest, holder) = world.node.last, world.ghost.get("highest", (0, ""))
    world.ghost["highest"] = max((token, client), (highest, holder))
    if world.node.last == world.disk("storage-0").get("last") and (token < highest or (token == highest and client != holder)):
        return Breach("{client} wrote with token {token} after token {highest}.", client=client, token=token, highest=highest)
    return None


def define():
    """Register the system under the key "lease_lock"."""

    @actors(
        key="lease_lock",
        title="Lease lock",
        summary="A lock with leases and fencing tokens.",
        config=Config,
        roles={"lock": "Lock", "storage": "Storage", "client": "Client"},
        sources=(),
        modelled=(),
        left_out=(),
        messages=(Acquire, Granted, Write, Written, Release),
        timers=("lease", "retry", "work"),
        properties=(writes_in_order,),
        planted_bugs={"no_fencing": "Storage accepts any token.", "token_is_not_persisted": "Tokens start again after a crash."},
    )
    def cast(_config):
        return {"lock-0": Lock, "storage-0": Storage, **{f"client-{n}": Client for n in range(3)}}
