"""Load shedding: bounded queues, at which calls are rejected instead of timing out."""

from collections.abc import Callable, Iterator, Mapping
from math import ceil
from typing import NamedTuple

from simulator.engine.remedy import Remedy
from simulator.engine.round_numbers import round_count
from simulator.engine.words import N_
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.options.diagram import Link
from simulator.systems.architecture.remedies.calls import name_link
from simulator.systems.architecture.remedies.draft import Draft
from simulator.systems.architecture.remedies.observed import Observed

WAIT_SHARE = 0.4
"""A bounded queue holds as many calls as can be served in this share of the timeout."""
MAX_LIMIT = 100_000

Limits = dict[str, dict[str, int]]
"""Options by the name of a component or a link."""


class Throughput(NamedTuple):
    """Of a whole component near its capacity. present: the mean number of calls in progress."""

    calls_per_s: float
    present: float


def timeouts_s(config: Config) -> list[float]:
    """The timeouts that decide whether work is wasted: those of links that retry, or else all but those of cache lookups."""
    caches = {part.name for part in config.parts if part.kind == "cache"}
    links = [link for link in config.links if link.target not in caches]
    retried = [link.timeout_ms for link in links if link.tries > 1 and link.timeout_ms]
    others = [*(link.timeout_ms for link in links), *(clients.patience_ms for clients in config.clients), Link().timeout_ms]
    return [ms / 1000 for ms in retried or others if ms]


def choose_queue_limits(config: Config, busy: Mapping[str, Throughput], timeout_s: float, rounded: Callable[[float], int] = ceil) -> Limits:
    """Limits for the services and databases in `busy`.

    A database behind a pool gets none: the queue is in front of the pool, and a lower limit would only take connections from it.
    """
    limits: Limits = {}
    pooled = {link.target for link in config.links if link.pool_size}
    for part in config.parts:
        if (part.kind != "service" and part.kind != "store") or part.name not in busy:
            continue
        serving = 1 if part.kind == "store" and part.reads == "leader" else part.instances
        per_s, present = busy[part.name].calls_per_s / serving, busy[part.name].present / serving
        most = min(MAX_LIMIT, rounded(max(per_s * WAIT_SHARE * timeout_s, 2 * present, 2 * part.cores)))
        if part.kind == "store" and part.name not in pooled and most < (part.connections or most + 1):
            limits[part.name] = {"connections": most}
        elif part.kind == "service":
            threads = part.threads or most
            backlog = max(0, most - threads)
            if part.backlog is None or part.threads is None or backlog < part.backlog:
                limits[part.name] = {"threads": threads, "backlog": backlog}
    return limits


def choose_pool_timeouts(config: Config, held_s: Mapping[str, float], timeout_s: float, rounded: Callable[[float], int] = ceil) -> Limits:
    """Never shorter than two calls hold a connection, or an ordinary wait would fail. held_s: see Observed."""
    limits: Limits = {}
    for link in config.links:
        if name_link(link) in held_s:
            most_ms = rounded(1000 * max(WAIT_SHARE * timeout_s, 2 * held_s[name_link(link)]))
            if link.pool_timeout_ms is None or most_ms < link.pool_timeout_ms:
                limits[name_link(link)] = {"pool_timeout_ms": most_ms}
    return limits


def offer_limits(draft: Draft, limits: Limits) -> Iterator[Remedy]:
    """The remedy that sets them."""
    return draft.offer("load_shedding", "shedding", N_("Load shedding with bounded queues at {where}"), limits, setting="queues")


def list_shedding(draft: Draft, observed: Observed) -> Iterator[Remedy]:
    """For the troubled components. What they can serve is extrapolated from the use of their cores."""
    busy = {}
    for name in observed["troubled"]:
        part, load = draft.parts[name], observed["components"][name]
        if (part.kind == "service" or part.kind == "store") and load["busy_cores"]:
            serving = 1 if part.kind == "store" and part.reads == "leader" else part.instances
            busy[name] = Throughput(load["calls_per_s"] * serving * part.cores / load["busy_cores"], 2 * load["present"])
    timeout_s = min(observed["late_ms"] / 1000, *timeouts_s(draft.config))
    pools = choose_pool_timeouts(draft.config, observed["held_s"], timeout_s, round_count)
    return offer_limits(draft, pools | choose_queue_limits(draft.config, busy, timeout_s, round_count))
