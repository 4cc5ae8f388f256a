"""The reference implementation of idle upstream connections: kernel/keep_alive.py, written a second time with lists."""

from collections import defaultdict
from typing import NamedTuple

from simulator.engine.chance import key, uniform
from simulator.engine.clock import MS, NEVER, S
from simulator.parts.load import laws
from simulator.systems.load_balancer.config import Config, ServerGroup


class Connection(NamedTuple):
    """When the server closes an idle connection, when the balancer learns of that, and when the balancer would close it itself."""

    server_closes_ns: int
    fin_arrives_ns: int
    balancer_closes_ns: int


class IdleConnections:
    """The pools of all balancers, oldest connection first."""

    def __init__(self, config: Config, seed: int) -> None:
        self.options, self.non_idempotent, self.method_key = config.keep_alive, config.non_idempotent_share, key(seed, "method")
        self.pools: defaultdict[tuple[int, int], list[Connection]] = defaultdict(list)

    def take(self, b: int, server: int, now_ns: int) -> int:
        """When the server closes the connection that a request gets."""
        pool = self.pools[b, server]
        pool[:] = [connection for connection in pool if now_ns < min(connection.fin_arrives_ns, connection.balancer_closes_ns)]
        return pool.pop(0 if self.options.reuse == "fifo" else -1).server_closes_ns if pool else NEVER

    def keep(self, b: int, server: int, group: ServerGroup, sent_ns: int, now_ns: int) -> None:
        """A response that the server sent at `sent_ns` has arrived."""
        if not self.options.on or group.keep_alive_s is None:
            return
        closes_ns, own_s = sent_ns + laws.whole(group.keep_alive_s * S), self.options.idle_timeout_s
        fin_ns = closes_ns + laws.whole(group.close_delay_ms * MS) + now_ns - sent_ns
        pool = self.pools[b, server]
        pool.append(Connection(closes_ns, fin_ns, NEVER if own_s is None else now_ns + laws.whole(own_s * S)))
        del pool[: -self.options.pool_size]

    def close_all(self, *, balancer: int = -1, server: int = -1) -> None:
        """A balancer or a server has gone down."""
        for (b, index), pool in self.pools.items():
            if b == balancer or index == server:
                pool.clear()

    def is_idempotent(self, k: int, share: float | None) -> bool:
        """Whether request k may be sent again after a reset. share: that of its class, if it has its own."""
        return bool(uniform(self.method_key, k) >= (self.non_idempotent if share is None else share))
