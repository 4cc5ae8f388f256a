"""Detects options with which a run would never advance."""

from collections.abc import Iterator

from simulator.engine.cost import Cost, never_advances
from simulator.parts.costs import hop_ms
from simulator.systems.two_phase_commit.config import Config


def costs(config: Config, _duration_ns: int, _inputs: object) -> Iterator[Cost]:
    """Closed-loop clients without think time, where a transaction takes no time and nothing makes one wait for a timeout."""
    clients = config.clients
    crashes = any(share for name, share in config.crashes if name != "restart_after_ms")
    takes_time = hop_ms(config) or config.network.loss or crashes
    if clients.law == "closed" and config.transactions is None and not (clients.think_ms or takes_time):
        yield never_advances("clients.think_ms")
