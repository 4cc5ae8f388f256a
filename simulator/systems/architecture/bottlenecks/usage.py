"""The utilisation and the mean queue lengths of each component between two snapshots."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from enum import IntEnum
from functools import cached_property
from operator import attrgetter
from typing import NamedTuple

import numpy as np
from numpy.typing import ArrayLike

from simulator.engine.clock import NEVER, S
from simulator.parts.indices import as_indices
from simulator.parts.jit.tables import Bools, Floats, Ints
from simulator.systems.architecture.kernel.enums import NodeState, Phase
from simulator.systems.architecture.kernel.layout import State
from simulator.systems.architecture.options.diagram import Drawn
from simulator.systems.architecture.results.backlog import Backlog, current_backlog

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
SNAPSHOT_ARRAYS = ("cells", "nodes", "links", "connection_pools", "clients", "pools")
"""The arrays of the state that a snapshot reads."""
NO_POOLS = np.zeros((2 + len(POOL_COUNTS), 0))
FAILED_ATTEMPTS = [LINK_COUNTS.index(name) for name in ("failures", "timeouts")]
POOLS = {"service": "threads", "store": "connections", "gateway": "connections", "function": "concurrency", "queue": "deliveries"}
POOLS["link"] = "connection_pool"  # see pooled_diagnosis.py
EARLIER_CALLS = 1e-6
"""The weight of a call before the window."""
HOT, HOT_QUEUE = 0.99, 10
"""One instance stands for its component if it is this busy with this many calls queued; in a short window any instance may be by chance."""
_UP, _DOWN, _READY = NodeState.UP.value, NodeState.DOWN.value, Phase.READY.value
_WAITING = attrgetter("total", "deferred", "paused", "unreachable")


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
    throttled: int = 0
    throttled_by_scaling: int = 0
    throttled_by_streams: int = 0
    expired: int = 0
    errors: int = 0
    waiting: int = 0
    deferred: int = 0
    paused: int = 0
    unreachable: int = 0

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


def snapshot(state: State, backlog: Backlog | None = None) -> Snapshot:
    """The counters now. Pass the backlog if it is already known."""
    areas, counts, links, failed, pools = _counters(state)
    return Snapshot(state.cells["now"].item(), areas, counts, links, int(failed), backlog or current_backlog(state), pools)


def snapshots(stacked: State, backlogs: Sequence[Backlog]) -> list[Snapshot]:
    """A snapshot of each moment of a stacked state (tracing/state_copies.py)."""
    areas, counts, links, failed, pools = _counters(stacked)
    moments = zip(stacked.cells["now"].reshape(-1).tolist(), failed.tolist(), backlogs, strict=True)
    return [
        Snapshot(at_ns, areas[:, row], counts[:, row], links[:, row], failures, backlog, pools[:, row] if pools.size else NO_POOLS)
        for row, (at_ns, failures, backlog) in enumerate(moments)
    ]


def _counters(state: State) -> tuple[Floats, Floats, Floats, Ints, Floats]:
    """The fields of a Snapshot without its time and backlog. The state may be stacked."""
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
    if pools["busy"].size:
        functions = nodes["pool"] >= 0
        areas[Area.BUSY_CORES, functions], areas[Area.BUSY_THREADS, functions] = functions_ns(state).reshape(2, -1)
        areas[Area.THREAD_QUEUE, functions] = (pools["queue_area"] + pools["queued_calls"] * now).reshape(-1)
    counts, links = np.array([nodes[name] for name in COUNTS], float), np.array([state.links[name] for name in LINK_COUNTS], float)
    failed = state.clients["failed"].sum(axis=-1, where=state.clients["hostile"] == 0) + nodes["dead_letters"].sum(axis=-1)
    pooled = state.connection_pools
    connections = np.array([*connection_pools_ns(state), *(pooled[name] for name in POOL_COUNTS)]) if pooled["busy"].size else NO_POOLS
    return areas, counts, links, failed, connections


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


class UsageSeries:
    """The use of each component in several windows, each between two snapshots.

    `state` is that at their ends: stacked (tracing/state_copies.py), or the current one for a single window.
    """

    def __init__(self, state: State, parts: Sequence[Drawn], starts: Sequence[Snapshot], ends: Sequence[Snapshot]) -> None:
        self._state, self._starts, self._ends = state, starts, ends
        self._kinds, self._pool_names = [part.kind for part in parts], [_pool_name(part) for part in parts]
        self._first = as_indices(state.components["first_node"].flat[: len(parts)])
        self._is_function, is_database = (np.array(self._kinds) == kind for kind in ("function", "store"))
        self._span_ns = np.array([max(1, end.at_ns - start.at_ns) for start, end in zip(starts, ends, strict=True)], float)
        self._links = self._increase(attrgetter("links"))
        mean = self._mean = self._increase(attrgetter("areas")) / self._span_ns[:, None]
        core_shares, pool_shares = mean[Area.BUSY_CORES] / state.nodes["cores"], _pool_shares(state, mean)
        self._cores = component_utilisation(state, core_shares, mean[Area.CORE_QUEUE], is_database, mean[Area.UNREADY])
        self._pools = component_utilisation(state, pool_shares, mean[Area.THREAD_QUEUE], is_database, mean[Area.UNREADY])

    def utilisations(self) -> Floats:
        """[window, component]: Usage.utilisation."""
        return np.where(self._is_function, self._pools, self._cores)

    def is_calm(self) -> Bools:
        """[window]: whether nothing can be saturated, because no call failed or was held up for long."""
        queued = self._by_component(self._mean[Area.CORE_QUEUE] + self._mean[Area.THREAD_QUEUE])
        _busy_ns, connection_wait_ns, *_counts = self._increase(attrgetter("connection_pools"))
        held = np.array([(end.backlog.deferred, end.backlog.unreachable) for end in self._ends])
        is_calm: Bools = (
            (queued.max(axis=1) < 1)
            & (connection_wait_ns.sum(axis=1) < self._span_ns)
            & (self._state.cells["degraded"].reshape(-1) == 0)
            & ~held.any(axis=(1, 2))
            & ~self._links[FAILED_ATTEMPTS].any(axis=(0, 2))
        )
        return is_calm

    def components(self, window: int) -> list[Usage]:
        """The use of each component in one window."""
        cores, pools, accounts, busy_cores, core_queue, busy_threads, thread_queue, present, _unready = self._means[:, window].tolist()
        may_grow, core_growth, pool_growth, *counts = self._counts[:, window].tolist()
        core_use = map(Resource, cores, busy_cores, core_queue, core_growth)
        pool_use = map(Resource, pools, busy_threads, thread_queue, pool_growth)
        return list(map(Usage, self._kinds, self._pool_names, core_use, pool_use, present, accounts, map(bool, may_grow), *counts))

    @cached_property
    def _means(self) -> Floats:
        """[field, window, component], in the order in which `components` unpacks them."""
        accounts = _account_shares(self._state, self._mean[Area.BUSY_CORES])[:, self._first]
        return np.array([self._cores, self._pools, accounts, *self._by_component(self._mean)])

    @cached_property
    def _counts(self) -> Ints:
        """Like `_means`, for the integers."""
        state, may_grow = self._state, np.zeros((1, *self._cores.shape))
        may_grow[..., self._is_function] = state.pools["environments"] < state.pools["limit"]
        growth = self._by_component(self._increase(attrgetter("backlog.cores", "backlog.threads")))
        sent = self._links[:2] @ (np.atleast_2d(state.links["target"])[0][:, None] == np.arange(len(self._kinds)))
        counts = self._by_component(self._increase(attrgetter("counts")))
        waiting = np.array([_WAITING(end.backlog) for end in self._ends]).swapaxes(0, 1)
        return np.concatenate([may_grow, growth, sent, counts, self._by_component(waiting)]).astype(np.int64)

    def _increase(self, read: Callable[[Snapshot], ArrayLike]) -> Floats:
        """[row, window, column] of a snapshot's array [row, column]."""
        increase: Floats = np.array([read(end) for end in self._ends]) - np.array([read(start) for start in self._starts])
        return increase.swapaxes(0, 1)

    def _by_component(self, by_node: Floats) -> Floats:
        return np.add.reduceat(by_node, self._first, axis=-1)


def usage(state: State, parts: Sequence[Drawn], before: Snapshot, now: Snapshot) -> list[Usage]:
    """The use of each component between the two snapshots. `now` has to be a snapshot of the current state."""
    return UsageSeries(state, parts, [before], [now]).components(0)


def function_shares(state: State, busy: Floats, served: Floats) -> Floats:
    """The share of its own concurrency limit, or of the account's if that is more, that each function's environments and calls take."""
    pools, unreserved = state.pools, max(1, int(state.cells["unreserved_limit"].flat[0]))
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
    """[window, node]: for each function that shares its account's limit, the utilisation of that by all of them."""
    shares, unreserved = np.zeros(busy.shape), int(state.cells["unreserved_limit"].flat[0])
    if unreserved >= NEVER:
        return shares
    shares[:, _is_function_node(state)] = state.pools["unreserved"]
    utilisations: Floats = shares * (shares * busy).sum(axis=1, keepdims=True) / max(1, unreserved)
    return utilisations


def _pool_shares(state: State, mean: Floats) -> Floats:
    shares: Floats = mean[Area.BUSY_THREADS] / np.maximum(state.nodes["threads"], 1)
    if state.pools["busy"].size:
        functions = _is_function_node(state)
        shares[:, functions] = function_shares(state, mean[Area.BUSY_CORES][:, functions], mean[Area.BUSY_THREADS][:, functions])
    return shares


def _is_function_node(state: State) -> Bools:
    is_function: Bools = np.atleast_2d(state.nodes["pool"])[0] >= 0
    return is_function


def component_utilisation(state: State, shares: Floats, queued: Floats, by_busiest: Bools, unready: Floats | float = 0.0) -> Floats:
    """By component: the mean over its instances that are not down, or the share of one that is overloaded. A database is as busy as its
    busiest instance, since only the leader takes writes. The state may be stacked by sample (sample_buffer.py)."""
    first = as_indices(state.components["first_node"].flat[: len(by_busiest)])
    counts = (state.nodes["state"] != _DOWN) | (state.nodes["phase"] != _READY)
    mean = np.add.reduceat(shares * counts, first, -1) / np.maximum(1e-9, np.add.reduceat(presence(shares, unready) * counts, first, -1))
    stands_for = by_busiest[state.nodes["component"]] | ((shares >= HOT) & (queued >= HOT_QUEUE))
    utilisations: Floats = np.minimum(1.0, np.maximum(mean, np.maximum.reduceat(shares * stands_for, first, -1)))
    return utilisations
