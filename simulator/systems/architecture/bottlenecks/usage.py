"""The utilisation and the mean queue lengths of each component between two snapshots."""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import IntEnum
from typing import NamedTuple

import numpy as np

from simulator.engine.clock import NEVER, S
from simulator.parts.indices import as_indices
from simulator.parts.jit.tables import Bools, Floats, Ints
from simulator.systems.architecture.kernel.enums import NodeState, Phase
from simulator.systems.architecture.kernel.layout import State
from simulator.systems.architecture.options.diagram import Drawn
from simulator.systems.architecture.results.backlog import Backlog

COUNTS = (
    "responses",
    "refusals",
    "honest_responses",
    "rejected",
    "throttled",
    "throttled_by_scaling",
    "throttled_by_streams",
    "expired",
    "errors",
)
"""The fields of Node that are rows of `Snapshot.counts`."""
LINK_COUNTS = ("attempts", "retries", "ended", "failures", "timeouts", "wait_time", "wasted_time", "network_time")
"""The fields of Link that are rows of `Snapshot.links`."""
POOL_COUNTS = ("queued", "acquired", "waits", "refusals", "timeouts", "expired")
"""The fields of ConnectionPool that are rows of `Snapshot.connection_pools`, after the two of `connection_pools_ns`."""
NO_POOLS = np.zeros((2 + len(POOL_COUNTS), 0))
FAILED_ATTEMPTS = [LINK_COUNTS.index(name) for name in ("failures", "timeouts")]
POOLS = {"service": "threads", "store": "connections", "gateway": "connections", "function": "concurrency", "queue": "deliveries"}
POOLS["link"] = "connection_pool"  # see pooled_diagnosis.py
EARLIER_CALLS = 1e-6
"""The weight of a call before the window."""
HOT, HOT_QUEUE = 0.99, 10
"""One instance stands for its component if it is this busy with this many calls queued; in a short window any instance may be by chance."""
_UP, _DOWN, _READY = NodeState.UP.value, NodeState.DOWN.value, Phase.READY.value


class Area(IntEnum):
    """The rows of `Snapshot.areas`: integrals over time."""

    BUSY_CORES = 0  # of a function: busy environments
    CORE_QUEUE = 1
    BUSY_THREADS = 2  # of a function: calls being served
    THREAD_QUEUE = 3  # of a function: calls queued for an environment
    CALLS_IN_PROGRESS = 4
    UNREADY = 5  # 1 while an instance is starting, draining or off


class Snapshot(NamedTuple):
    """The kernel's counters at a moment. The arrays have a column for each node, link or connection pool.

    failed: requests of non-hostile clients that have failed, and dead letters.
    """

    at_ns: int
    areas: Floats
    counts: Floats
    links: Floats
    failed: int
    backlog: Backlog
    connection_pools: Floats = NO_POOLS


class Call(NamedTuple):
    """A link in a window. attempts: with a trace of the earlier ones, since a stalled caller makes none.

    in_order: its source has one endpoint, so a call that takes this link goes on to the source's later links.
    ended, failures, timeouts: as in kernel.records.Link. awaited, wasted, travelled: the mean number of calls in those states.
    """

    source: int
    target: int
    in_order: bool
    attempts: float
    ended: float
    failures: float
    timeouts: float
    awaited: float
    wasted: float
    travelled: float


@dataclass(slots=True)  # not frozen, which would make a diagnosis a third slower
class Resource:
    """The cores of a component, or its pool: threads, connections, a function's environments, a queue's deliveries.

    utilisation: from 0 to 1. used, queued: averages over the window. growth: of the queue, from the window's start to its end.
    """

    utilisation: float
    used: float
    queued: float
    growth: int


@dataclass(slots=True)
class Usage:
    """One component in a window. calls, retries: sent to it. ended .. errors: COUNTS. waiting .. unreachable: at its end.

    pool_name: the option that sets the size of its pool. present: the mean number of calls in progress.
    account: the utilisation of the concurrency limit that a function shares with others; 0 for anything else.
    may_grow: it is a function that has fewer environments than it may have.
    """

    kind: str
    pool_name: str
    cores: Resource
    pool: Resource
    present: float
    account: float
    may_grow: bool
    calls: int
    retries: int
    ended: int
    refusals: int
    honest: int
    rejected: int
    throttled: int
    throttled_by_scaling: int
    throttled_by_streams: int
    expired: int
    errors: int
    waiting: int
    deferred: int
    paused: int
    unreachable: int

    @property
    def utilisation(self) -> float:
        """The utilisation of its cores, or for a function, whose cores are unlimited, of its concurrency limit."""
        return self.pool.utilisation if self.kind == "function" else self.cores.utilisation


def busy_ns(state: State) -> Ints:
    """[node]: the total busy time of its cores."""
    nodes = state.nodes
    busy_cores = (nodes["cores"] - nodes["free_cores"]) * (nodes["state"] == _UP)
    busy: Ints = nodes["busy_area"] + busy_cores * state.cells["now"][0]
    return busy


def unready_ns(state: State) -> Ints:
    """[node]: the total time for which it was starting, draining or off."""
    unready: Ints = state.nodes["unready_area"] + (state.nodes["phase"] != _READY) * state.cells["now"][0]
    return unready


def lifetime_ns(state: State) -> Ints:
    """[node]: the total time for which it existed, and was billed."""
    lifetime: Ints = (state.nodes["phase"] != Phase.OFF.value) * state.cells["now"][0] - state.nodes["off_area"]
    return lifetime


def presence(shares: Floats, unready: Floats | float) -> Floats:
    """[node]: the weight of an instance in its component's utilisation: the share of the time for which it was ready.

    shares: its utilisation over the whole time. An instance that works while it drains counts for as long as it does.
    """
    return np.minimum(1.0, np.maximum(shares, 1.0 - unready))


def functions_ns(state: State) -> Floats:
    """[2, pool]: the total time so far for which environments were busy, and for which calls were served."""
    pools, now = state.pools, state.cells["now"][0]
    return np.array([pools["busy_area"] + pools["busy"] * now, pools["calls_area"] + pools["calls"] * now], float)


def connection_pools_ns(state: State) -> Floats:
    """[2, connection pool]: the total time so far for which its connections were in use, and for which tasks waited for one."""
    pools, now = state.connection_pools, state.cells["now"][0]
    return np.array([pools["busy_area"] + pools["busy"] * now, pools["queue_area"] + pools["queued"] * now], float)


def billed(state: State) -> Floats:
    """[3, pool]: the busy seconds of all environments so far, those of the provisioned ones, and the number of calls."""
    pools, now = state.pools, state.cells["now"][0]
    provisioned = pools["provisioned_busy_area"] + np.minimum(pools["busy"], pools["provisioned"]) * now
    return np.array([functions_ns(state)[0] / S, provisioned / S, pools["cold"] + pools["waited"] + pools["warm"]], float)


def snapshot(state: State, backlog: Backlog) -> Snapshot:
    """The counters now."""
    nodes, pools, now = state.nodes, state.pools, state.cells["now"][0]
    areas = np.array(
        [
            busy_ns(state),
            nodes["core_queue_area"] + nodes["core_queue"] * now,
            nodes["thread_area"] + (nodes["threads"] - nodes["free_threads"]) * now,
            nodes["thread_queue_area"] + nodes["thread_queue"] * now,
            nodes["residence"],
            unready_ns(state),
        ],
        float,
    )
    if len(pools):
        functions = nodes["pool"] >= 0
        areas[Area.BUSY_CORES, functions], areas[Area.BUSY_THREADS, functions] = functions_ns(state)
        areas[Area.THREAD_QUEUE, functions] = pools["queue_area"] + pools["queued_calls"] * now
    counts, links = np.array([nodes[name] for name in COUNTS], float), np.array([state.links[name] for name in LINK_COUNTS], float)
    failed = sum(state.clients["failed"][state.clients["hostile"] == 0].tolist()) + sum(nodes["dead_letters"].tolist())
    pooled = state.connection_pools
    connections = np.array([*connection_pools_ns(state), *(pooled[name] for name in POOL_COUNTS)]) if len(pooled) else NO_POOLS
    return Snapshot(int(now), areas, counts, links, failed, backlog, connections)


def calls(state: State, parts: Sequence[Drawn], before: Snapshot, now: Snapshot) -> list[Call]:
    """The use of each link between the two snapshots."""
    change, sources = now.links - before.links, state.links["source"].tolist()
    in_order = [_has_one_endpoint(parts[source]) for source in sources]
    return list(
        map(
            Call,
            sources,
            state.links["target"].tolist(),
            in_order,
            (change[0] + EARLIER_CALLS * before.links[0]).tolist(),
            *change[2:5].tolist(),
            *(change[5:] / max(1, now.at_ns - before.at_ns)).tolist(),
        )
    )


def usage(state: State, parts: Sequence[Drawn], before: Snapshot, now: Snapshot) -> list[Usage]:
    """The use of each component between the two snapshots. `now` has to be a snapshot of the current state."""
    nodes, first = state.nodes, as_indices(state.components["first_node"])
    mean = (now.areas - before.areas) / max(1, now.at_ns - before.at_ns)
    is_database = np.array([part.kind == "store" for part in parts])
    cores = component_utilisation(state, mean[Area.BUSY_CORES] / nodes["cores"], mean[Area.CORE_QUEUE], is_database, mean[Area.UNREADY])
    pools = component_utilisation(state, _pool_shares(state, mean), mean[Area.THREAD_QUEUE], is_database, mean[Area.UNREADY])
    sent = [np.bincount(state.links["target"], count, len(parts)) for count in now.links[:2] - before.links[:2]]
    may_grow = np.zeros(len(parts), bool)
    may_grow[nodes["pool"][first] >= 0] = state.pools["environments"] < state.pools["limit"]
    backlog, earlier = now.backlog, before.backlog
    counts = np.add.reduceat(
        np.array(
            [
                backlog.cores - earlier.cores,
                backlog.threads - earlier.threads,
                *(now.counts - before.counts),
                backlog.total,
                backlog.deferred,
                backlog.paused,
                backlog.unreachable,
            ],
            np.int64,
        ),
        first,
        axis=1,
    ).tolist()
    means, accounts = np.add.reduceat(mean, first, axis=1).tolist(), _account_shares(state, mean[Area.BUSY_CORES])[first].tolist()
    core_use = map(Resource, cores.tolist(), means[Area.BUSY_CORES], means[Area.CORE_QUEUE], counts[0])
    pool_use = map(Resource, pools.tolist(), means[Area.BUSY_THREADS], means[Area.THREAD_QUEUE], counts[1])
    return list(
        map(
            Usage,
            [part.kind for part in parts],
            map(_pool_name, parts),
            core_use,
            pool_use,
            means[Area.CALLS_IN_PROGRESS],
            accounts,
            may_grow.tolist(),
            *np.array(sent, np.int64).tolist(),
            *counts[2:],
        )
    )


def calm_utilisations(state: State, parts: Sequence[Drawn], before: Snapshot, now: Snapshot) -> Floats | None:
    """Usage.utilisation of each component if nothing can be saturated, because no call failed or was held up for long; else None."""
    span_ns = max(1, now.at_ns - before.at_ns)
    mean, backlog = (now.areas - before.areas) / span_ns, now.backlog
    queued = np.add.reduceat(mean[Area.CORE_QUEUE] + mean[Area.THREAD_QUEUE], as_indices(state.components["first_node"]))
    if (
        max(queued.tolist()) >= 1
        or (len(state.connection_pools) and (now.connection_pools[1] - before.connection_pools[1]).sum() >= span_ns)
        or state.cells["degraded"][0]
        or np.count_nonzero(backlog.deferred + backlog.unreachable)
        or any(now.links[row].tolist() != before.links[row].tolist() for row in FAILED_ATTEMPTS)
    ):
        return None
    shares = mean[Area.BUSY_CORES] / state.nodes["cores"]
    if len(state.pools):
        shares = np.where(state.nodes["pool"] >= 0, _pool_shares(state, mean), shares)
    is_database = np.array([part.kind == "store" for part in parts])
    return component_utilisation(state, shares, mean[Area.CORE_QUEUE], is_database, mean[Area.UNREADY])


def function_shares(state: State, busy: Floats, served: Floats) -> Floats:
    """The share of its own concurrency limit, or of the account's if that is more, that each function's environments and calls take."""
    pools, unreserved = state.pools, max(1, int(state.cells["unreserved_limit"][0]))
    shares: Floats = np.maximum(served / (pools["limit"] * pools["concurrency"]), pools["unreserved"] * busy / unreserved)
    return shares


def _has_one_endpoint(part: Drawn) -> bool:
    return part.kind == "function" or (part.kind == "service" and len(part.endpoints) == 1)


def _pool_name(part: Drawn) -> str:
    """The kernel treats a limit of memory as one of threads."""
    if part.kind == "service" and part.calls_in_memory is not None and part.calls_in_memory < (part.threads or NEVER):
        return "memory"
    return POOLS.get(part.kind, "threads")


def _account_shares(state: State, busy: Floats) -> Floats:
    """[node]: for each function that shares its account's limit, the utilisation of that by all of them."""
    shares, unreserved = np.zeros(len(busy)), int(state.cells["unreserved_limit"][0])
    if unreserved >= NEVER:
        return shares
    shares[state.nodes["pool"] >= 0] = state.pools["unreserved"]
    utilisations: Floats = shares * (shares * busy).sum() / max(1, unreserved)
    return utilisations


def _pool_shares(state: State, mean: Floats) -> Floats:
    nodes = state.nodes
    shares: Floats = mean[Area.BUSY_THREADS] / np.maximum(nodes["threads"], 1)
    if len(state.pools):
        functions = nodes["pool"] >= 0
        shares[functions] = function_shares(state, mean[Area.BUSY_CORES, functions], mean[Area.BUSY_THREADS, functions])
    return shares


def component_utilisation(state: State, shares: Floats, queued: Floats, by_busiest: Bools, unready: Floats | float = 0.0) -> Floats:
    """By component: the mean over its instances that are not down, or the share of one that is overloaded. A database is as busy as its
    busiest instance, since only the leader takes writes. The state may be stacked by sample (sample_buffer.py)."""
    first = as_indices(state.components["first_node"].flat[: len(by_busiest)])
    counts = (state.nodes["state"] != _DOWN) | (state.nodes["phase"] != _READY)
    mean = np.add.reduceat(shares * counts, first, -1) / np.maximum(1e-9, np.add.reduceat(presence(shares, unready) * counts, first, -1))
    stands_for = by_busiest[state.nodes["component"]] | ((shares >= HOT) & (queued >= HOT_QUEUE))
    utilisations: Floats = np.minimum(1.0, np.maximum(mean, np.maximum.reduceat(shares * stands_for, first, -1)))
    return utilisations
