"""How much of each component's capacity was in use between two moments, and how many requests were queued for it on average."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

import numpy as np

from simulator.engine.clock import NEVER, S
from simulator.systems.architecture.drawing import Drawn
from simulator.systems.architecture.kernel import layout as at
from simulator.systems.architecture.kernel.layout import Array, State
from simulator.systems.architecture.waiting import Waiting

BUSY, QUEUED, HELD, OUTSIDE, PRESENT, ENDED = range(6)
COUNTS = ("done", "refusals", "honest_done", "rejected", "throttled", "unscaled", "streams", "expired", "errors")
"""Rows of `Snapshot.totals`: integrals over time of busy cores, calls queued for one, threads in use, calls queued for one and calls in
progress; then COUNTS."""
LINK_COUNTS = ("calls", "retries", "ended", "failures", "timeouts", "awaited", "wasted", "travelled")
"""Rows of `Snapshot.links`."""
POOLS = {"service": "threads", "store": "connections", "gateway": "connections", "function": "concurrency", "queue": "deliveries"}
EARLIER_CALLS = 1e-6
"""The weight of a call before the window."""
HOT, HOT_QUEUE = 0.99, 10
"""One instance stands for its component if it is this busy with so many calls queued; in a short window any instance may be by chance."""


class Snapshot(NamedTuple):
    """The kernel's counters at a moment. totals: float64[rows, n]; links: float64[rows, l].

    failed: requests of non-hostile clients that have failed, and dead letters.
    """

    at_ns: int
    totals: Array
    links: Array
    failed: int
    waiting: Waiting


class Call(NamedTuple):
    """A link in a window. attempts: with a trace of the earlier ones, since a stalled caller makes none.

    in_order: its source has one endpoint, so a call that takes this link goes on to the source's later links.
    ended, failures, timeouts: as in layout.LINK. awaited, wasted, travelled: the mean number of calls in those states.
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


@dataclass(frozen=True, slots=True)
class Resource:
    """The cores of a component, or its pool: threads, connections, a function's environments, a queue's deliveries.

    utilisation: from 0 to 1. used, queued: averages over the window. growth: of the queue, from the window's start to its end.
    """

    utilisation: float
    used: float
    queued: float
    growth: int


@dataclass(frozen=True, slots=True)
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
    unscaled: int
    streams: int
    expired: int
    errors: int
    waiting: int
    deferred: int
    paused: int
    unreachable: int

    @property
    def utilisation(self) -> float:
        """Of its cores; of a function, whose cores have no limit, that of its concurrency limit."""
        return self.pool.utilisation if self.kind == "function" else self.cores.utilisation


def busy_ns(state: State) -> Array:
    """int64[n]: the time for which the cores of each instance have been busy, added up."""
    nodes = state.nodes
    found: Array = nodes["busy_area"] + (nodes["cores"] - nodes["free"]) * (nodes["state"] == at.UP) * state.cells["now"][0]
    return found


def functions_ns(state: State) -> Array:
    """float64[2, functions]: so far, the time for which environments were busy, and that for which calls were served, added up."""
    pools, now = state.pools, state.cells["now"][0]
    return np.array([pools["busy_area"] + pools["busy"] * now, pools["calls_area"] + pools["calls"] * now], float)


def billed(state: State) -> Array:
    """float64[3, functions]: so far, the seconds for which environments were busy, those of them that were provisioned, and the calls."""
    pools, now = state.pools, state.cells["now"][0]
    ready = pools["ready_area"] + np.minimum(pools["busy"], pools["provisioned"]) * now
    return np.array([functions_ns(state)[0] / S, ready / S, pools["cold"] + pools["waited"] + pools["warm"]], float)


def snapshot(state: State, waiting: Waiting) -> Snapshot:
    """The counters now."""
    nodes, pools, now = state.nodes, state.pools, state.cells["now"][0]
    totals = np.array([
        busy_ns(state), nodes["queue_area"] + nodes["queued"] * now, nodes["held_area"] + (nodes["threads"] - nodes["idle"]) * now,
        nodes["outside_area"] + nodes["outside"] * now, nodes["residence"], *(nodes[name] for name in COUNTS)], float)
    if len(pools):
        functions = nodes["pool"] >= 0
        totals[BUSY, functions], totals[HELD, functions] = functions_ns(state)
        totals[OUTSIDE, functions] = pools["wanting_area"] + pools["wanting"] * now
    failed = state.clients["failed"][state.clients["hostile"] == 0].sum() + nodes["refused"].sum()
    return Snapshot(int(now), totals, np.array([state.links[name] for name in LINK_COUNTS], float), int(failed), waiting)


def calls(state: State, parts: Sequence[Drawn], before: Snapshot, now: Snapshot) -> list[Call]:
    """Each link between the two snapshots."""
    change, sources = now.links - before.links, state.links["source"].tolist()
    in_order = [_has_one_endpoint(parts[source]) for source in sources]
    return list(map(Call, sources, state.links["target"].tolist(), in_order, (change[0] + EARLIER_CALLS * before.links[0]).tolist(),
                    *change[2:5].tolist(), *(change[5:] / max(1, now.at_ns - before.at_ns)).tolist()))


def usage(state: State, parts: Sequence[Drawn], before: Snapshot, now: Snapshot) -> list[Usage]:
    """Each component between the two snapshots; `now` is of the state as it is."""
    nodes, first = state.nodes, state.parts["first"]
    change = now.totals - before.totals
    mean = change[:ENDED] / max(1, now.at_ns - before.at_ns)
    is_store = np.array([part.kind == "store" for part in parts])
    cores = _utilisation(state, mean[BUSY] / nodes["cores"], mean[QUEUED], is_store)
    pools = _utilisation(state, _pool_shares(state, mean), mean[OUTSIDE], is_store)
    sent = [np.bincount(state.links["target"], count, len(parts)) for count in now.links[:2] - before.links[:2]]
    may_grow = np.zeros(len(parts), bool)
    may_grow[nodes["pool"][first] >= 0] = state.pools["started"] < state.pools["limit"]
    there, earlier = now.waiting, before.waiting
    counts = np.add.reduceat(np.array([there.cores - earlier.cores, there.threads - earlier.threads, *change[ENDED:], there.total,
                                       there.deferred, there.paused, there.unreachable], np.int64), first, axis=1).T.tolist()
    counts = [[*row[:2], int(attempts), int(retries), *row[2:]] for row, attempts, retries in zip(counts, *sent, strict=True)]
    means, accounts = np.add.reduceat(mean, first, axis=1).T.tolist(), _account_shares(state, mean[BUSY])[first].tolist()
    return [Usage(part.kind, _pool_name(part), Resource(core_share, busy, queued, count[0]), Resource(pool_share, held, outside, count[1]),
                  present, account, grows, *count[2:])
            for part, core_share, pool_share, (busy, queued, held, outside, present), account, grows, count
            in zip(parts, cores.tolist(), pools.tolist(), means, accounts, may_grow.tolist(), counts, strict=True)]


def function_shares(state: State, busy: Array, served: Array) -> Array:
    """The share of its own concurrency limit, or of the account's if that is more, that each function's environments and calls take."""
    pools, lent = state.pools, max(1, int(state.cells["lent"][0]))
    found: Array = np.maximum(served / (pools["limit"] * pools["concurrency"]), pools["shares"] * busy / lent)
    return found


def _has_one_endpoint(part: Drawn) -> bool:
    return part.kind == "function" or (part.kind == "service" and len(part.endpoints) == 1)


def _pool_name(part: Drawn) -> str:
    """The kernel treats a limit of memory as one of threads."""
    if part.kind == "service" and part.calls_in_memory is not None and part.calls_in_memory < (part.threads or NEVER):
        return "memory"
    return POOLS.get(part.kind, "threads")


def _account_shares(state: State, busy: Array) -> Array:
    """float64[n]: for each function that shares its account's limit, the utilisation of that by all of them."""
    shares, lent = np.zeros(len(busy)), int(state.cells["lent"][0])
    if lent >= NEVER:
        return shares
    shares[state.nodes["pool"] >= 0] = state.pools["shares"]
    found: Array = shares * (shares * busy).sum() / max(1, lent)
    return found


def _pool_shares(state: State, mean: Array) -> Array:
    nodes = state.nodes
    found: Array = mean[HELD] / np.maximum(nodes["threads"], 1)
    if len(state.pools):
        functions = nodes["pool"] >= 0
        found[functions] = function_shares(state, mean[BUSY, functions], mean[HELD, functions])
    return found


def _utilisation(state: State, shares: Array, queued: Array, by_busiest: Array) -> Array:
    """By component: the mean over its instances that are not down, or the share of one that is overloaded. A store is as busy as its
    busiest instance, since only the leader takes writes."""
    first, is_there = state.parts["first"], state.nodes["state"] != at.DOWN
    mean = np.add.reduceat(shares * is_there, first) / np.maximum(1, np.add.reduceat(is_there.astype(np.int64), first))
    stands_for = by_busiest[state.nodes["part"]] | ((shares >= HOT) & (queued >= HOT_QUEUE))
    found: Array = np.minimum(1.0, np.maximum(mean, np.maximum.reduceat(shares * stands_for, first)))
    return found
