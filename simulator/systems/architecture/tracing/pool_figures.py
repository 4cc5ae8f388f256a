"""The live figures of connection pools: columns of figures.py, for all instances of a link's caller together."""

import numpy as np

from simulator.engine.clock import MS
from simulator.parts.jit.tables import Floats, Ints
from simulator.systems.architecture.bottlenecks.pool_usage import pool_utilisations, starved_pools
from simulator.systems.architecture.bottlenecks.usage import POOL_COUNTS, connection_pools_ns
from simulator.systems.architecture.kernel.enums import NodeState
from simulator.systems.architecture.kernel.layout import State


class PoolFigures:
    """The methods get a state that is stacked by sample, and `recent`, the increase of `counters` in each sample's window."""

    def __init__(self, state: State) -> None:
        self._link_of = (state.connection_pools["link"][:, None] == np.arange(len(state.links))).astype(float)
        self._nodes, self._first = state.connection_pools["node"].copy(), state.components["first_node"].astype(np.intp)

    def counters(self, state: State) -> dict[str, Floats | Ints]:
        """Running totals by pool."""
        busy_ns, queue_ns = connection_pools_ns(state)
        return {
            "pool_busy_ns": busy_ns,
            "pool_queue_ns": queue_ns,
            **{f"pool_{name}": state.connection_pools[name] for name in POOL_COUNTS},
        }

    def wait_ns(self, recent: dict[str, Floats]) -> Floats:
        """[sample, link]: the total wait of the attempts that left the queue in the window, by Little's law.

        In a queue that grows, they found it shorter than it is now, by the ratio of departures to arrivals.
        """
        left = _departures(recent)
        waits: Floats = (recent["pool_queue_ns"] * left / np.maximum(1, left + np.maximum(0, recent["pool_queued"]))) @ self._link_of
        return waits

    def counts(self, state: State, recent: dict[str, Floats]) -> dict[str, Floats]:
        """The state at each sample. Only `acquired`, `timeouts` and `growth`, that of the queue, are for the window."""
        pools, nodes = state.connection_pools, state.nodes
        by_pool = {
            "size": pools["limit"] * (nodes["state"][:, self._nodes] != NodeState.DOWN.value),
            "open": pools["opened"],
            "used": pools["busy"],
            "queued": pools["queued"],
            "starved": starved_pools(state, recent["pool_refusals"]),
            "acquired": recent["pool_acquired"],
            "timeouts": recent["pool_timeouts"],
            "growth": recent["pool_queued"],
        }
        limit = np.maximum.reduceat(nodes["threads"] * nodes["counts_pooled"], self._first, axis=1)
        unpooled = np.maximum.reduceat(nodes["threads"] - nodes["free_threads"], self._first, axis=1)
        return {
            **{f"link_pool_{name}": np.minimum(values @ self._link_of, 2**31 - 1) for name, values in by_pool.items()},
            "link_pool_limit": (pools["limit"] @ self._link_of) / np.maximum(1, self._link_of.sum(axis=0)),
            "connections": (state.components["pooled"] + unpooled) * (limit > 0),
            "connection_limit": limit,
        }

    def means(self, state: State, recent: dict[str, Floats], span: Ints) -> dict[str, Floats]:
        """The utilisation in the window, and the mean wait of the attempts that left the queue in it."""
        used, queued, unready = (recent[name] / span for name in ("pool_busy_ns", "pool_queue_ns", "unready_ns"))
        attempts = _departures(recent) @ self._link_of
        return {
            "link_pool_utilisation": pool_utilisations(state, used, queued, starved_pools(state, recent["pool_refusals"]), unready),
            "link_pool_wait_ms": self.wait_ns(recent) / np.maximum(attempts, 1) / MS,
        }


def _departures(recent: dict[str, Floats]) -> Floats:
    """[sample, pool]: the tasks that left the queue in the window, with or without a connection."""
    return recent["pool_acquired"] + recent["pool_timeouts"] + recent["pool_expired"]
