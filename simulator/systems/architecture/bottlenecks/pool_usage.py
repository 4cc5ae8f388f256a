"""The use of each link's connection pools, for all instances of its caller together, between two snapshots."""

from dataclasses import dataclass

import numpy as np

from simulator.parts.jit.tables import Bools, Floats, Ints
from simulator.systems.architecture.bottlenecks.usage import HOT_QUEUE, LINK_COUNTS, Area, Snapshot, component_utilisation
from simulator.systems.architecture.kernel.enums import NodeState
from simulator.systems.architecture.kernel.layout import State


@dataclass(slots=True)
class PoolUsage:
    """The pools of one link in a window. `source` and `target` are numbers of components."""

    source: int
    target: int
    size: int  # of each instance's pool
    wanted: int  # connections of all running instances together
    opened: int  # of those, at the window's end
    utilisation: float  # of the connections that the instances can have, from 0 to 1
    used: float  # mean connections in use
    queued: float  # mean tasks that wait for one
    growth: int  # of that queue, from the window's start to its end
    waiting: int  # its length at the end
    acquired: int
    waits: int  # attempts that did not get a connection at once
    timeouts: int  # attempts that got none within the pool's timeout
    expired: int  # calls whose deadline ended their wait
    retries: int
    is_starved: bool  # most of the waiting is because the database refuses connections
    unconnected: int  # instances that need a connection and have none at all

    @property
    def departures(self) -> int:
        """The tasks that have left the queue, with or without a connection."""
        return self.acquired + self.timeouts + self.expired


def starved_pools(state: State, refusals: Floats) -> Bools:
    """[pool]: whether it wants a connection that the database refuses. refusals: in the window. The state may be stacked by sample."""
    pools = state.connection_pools
    is_up = np.take_along_axis(state.nodes["state"], pools["node"], -1) == NodeState.UP.value
    starved: Bools = is_up & (pools["opened"] < pools["limit"]) & ((pools["is_lazy"] == 0) | (pools["queued"] > 0) | (refusals > 0))
    return starved


def pool_rows(state: State) -> dict[int, Ints]:
    """By pooled link, its rows of `connection_pools`."""
    links = np.atleast_2d(state.connection_pools["link"])[0]
    return {link: np.flatnonzero(links == link) for link in dict.fromkeys(links.tolist())}


def pool_utilisations(state: State, used: Floats, queued: Floats, is_starved: Bools, unready: Floats) -> Floats:
    """[link], 0 without a pool. A starved pool counts with the connections that it has, and stands for its link if they are all busy.

    used, queued: means by pool; unready: by node. The state may be stacked by sample.
    """
    pools = state.connection_pools
    queued = np.where(is_starved & (queued >= 1), HOT_QUEUE, queued)
    sizes = np.where(is_starved, pools["opened"], pools["limit"])
    shares, node_ids = np.where(sizes > 0, np.minimum(1.0, used / np.maximum(sizes, 1)), queued > 0), np.atleast_2d(pools["node"])[0]
    utilisations, by_busiest = np.zeros(state.links["source"].shape), np.zeros(state.components["first_node"].shape[-1], np.bool_)
    for link, rows in pool_rows(state).items():
        busy, waiting = np.zeros((2, *state.nodes["state"].shape))
        busy[..., node_ids[rows]], waiting[..., node_ids[rows]] = shares[..., rows], queued[..., rows]
        source = np.atleast_2d(state.links["source"])[0, link]
        utilisations[..., link] = component_utilisation(state, busy, waiting, by_busiest, unready)[..., source]
    return utilisations


def spare_connections(state: State) -> dict[int, int]:
    """For each database with a connection limit of which pools hold a part: those that are left on all its instances together."""
    nodes, pooled = state.nodes[state.nodes["counts_pooled"] > 0], state.components["pooled"]
    left = np.bincount(nodes["component"], np.maximum(0, nodes["threads"] - pooled[nodes["component"]]))
    return {number: int(left[number]) for number in np.unique(nodes["component"]).tolist() if pooled[number]}


def wanted_connections(state: State, target: int) -> int:
    """The total size of the pools that running instances have for a component."""
    pools = state.connection_pools
    is_running = state.nodes["state"][pools["node"]] != NodeState.DOWN.value
    return int(pools["limit"][is_running & (state.links["target"][pools["link"]] == target)].sum())


def pool_usage(state: State, before: Snapshot, now: Snapshot) -> list[PoolUsage]:
    """The use of each pooled link. `now` has to be a snapshot of the current state."""
    pools, span_ns = state.connection_pools, max(1, now.at_ns - before.at_ns)
    if not len(pools):
        return []
    busy_ns, queue_ns, growth, acquired, waits, refusals, timeouts, expired = now.connection_pools - before.connection_pools
    used, queued, is_starved = busy_ns / span_ns, queue_ns / span_ns, starved_pools(state, refusals)
    utilisations = pool_utilisations(state, used, queued, is_starved, (now.areas - before.areas)[Area.UNREADY] / span_ns)
    is_unconnected = is_starved & (pools["opened"] == 0) & (pools["queued"] + refusals > 0)
    wanted = pools["limit"] * (state.nodes["state"][pools["node"]] != NodeState.DOWN.value)
    return [
        PoolUsage(
            source=int(state.links["source"][link]),
            target=int(state.links["target"][link]),
            size=int(pools["limit"][rows[0]]),
            wanted=int(wanted[rows].sum()),
            opened=int(pools["opened"][rows].sum()),
            utilisation=float(utilisations[link]),
            used=float(used[rows].sum()),
            queued=float(queued[rows].sum()),
            growth=int(growth[rows].sum()),
            waiting=int(pools["queued"][rows].sum()),
            acquired=int(acquired[rows].sum()),
            waits=int(waits[rows].sum()),
            timeouts=int(timeouts[rows].sum()),
            expired=int(expired[rows].sum()),
            retries=int((now.links - before.links)[LINK_COUNTS.index("retries"), link]),
            is_starved=_is_mostly(is_starved[rows], queued[rows]) or bool(2 * refusals[rows].sum() > waits[rows].sum()),
            unconnected=int(is_unconnected[rows].sum()),
        )
        for link, rows in pool_rows(state).items()
    ]


def _is_mostly(is_starved: Bools, queued: Floats) -> bool:
    """Whether the starved pools have most of the queue; without a queue, whether there are any."""
    return bool(is_starved.any() and 2 * queued[is_starved].sum() >= queued.sum())
