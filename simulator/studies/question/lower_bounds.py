"""A diagram with its unknown limits at their lower bounds, and the one of them that then holds it back."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING

from simulator.studies.question import edits
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.findings import LIMIT_OPTIONS as OPTIONS
from simulator.systems.architecture.options.unknown_limits import Limit

if TYPE_CHECKING:
    from simulator.systems.architecture.probe import Measurement

MAX_CORES, MAX_SIZE = 1000, 100_000


def at_lower_bounds(config: Config, limits: Iterable[Limit], may_merge: bool = False) -> Config:
    """The pools open connections on demand, so that they take no more of a database's than the traced ones did.

    may_merge: no fault will name an instance, so instances that share their cores can become one.
    """
    limits = [*limits]
    for limit in limits:
        if limit.option == "pool_size":
            config = edits.edited_link(config, limit.name, limit.target, pool_size=limit.value, pool_lazy=True)
        else:
            drawn = getattr(edits.component(config, limit.name), limit.option)
            config = edits.edited(config, limit.name, **{limit.option: min(limit.value, drawn or limit.value)})
    for limit in limits:
        if limit.option == "cores":
            config = _on_shared_cores(config, limit.name, may_merge)
    return config


def _on_shared_cores(config: Config, name: str, may_merge: bool) -> Config:
    """Instances cannot share a core in a run. Slower ones have the same throughput, but a longer latency than a merged one."""
    part = edits.component(config, name)
    if part.kind != "service" or not part.min_total_cores or part.min_total_cores >= part.instances * part.cores:
        return config
    if not may_merge or part.max_instances > part.instances:
        return edits.faster(config, name, part.min_total_cores / (part.instances * part.cores))

    def total(size: int | None) -> int | None:
        return size and min(MAX_SIZE, size * part.instances)

    for link in config.links:
        if link.source == name:
            config = edits.edited_link(config, name, link.target, pool_size=total(link.pool_size))
    cores = min(MAX_CORES, part.min_total_cores)
    return edits.edited(config, name, instances=1, cores=cores, threads=total(part.threads), backlog=total(part.backlog))


def throttling(config: Config, limits: Iterable[Limit]) -> list[Limit]:
    """The threads and pools in front of the outermost links that retry. Small ones hold a retry storm back, so they are no worst case."""
    retrying = [link for link in config.links if link.tries > 1]
    outermost = [link for link in retrying if not any(other.target in _upstream(config, {link.source}) for other in retrying)]
    callers, ends = _upstream(config, {link.source for link in outermost}), {(link.source, link.target) for link in outermost}
    return [
        limit
        for limit in limits
        if (limit.option == "threads" and limit.name in callers) or limit.target in callers or (limit.name, limit.target) in ends
    ]


def _upstream(config: Config, names: set[str]) -> set[str]:
    """These components and all that call them over listed links, directly or not."""
    callers = names | {link.source for link in config.links if link.target in names}
    return names if callers == names else _upstream(config, callers)


def binding(limits: Sequence[Limit], measured: Measurement) -> Limit | None:
    """The limit that is the bottleneck of a trial at the lower bounds, or else has the longest queue. None if none has a queue."""
    limiter = measured.limiter
    cause = limiter and (OPTIONS.get(limiter.resource), limiter.component, limiter.target or "")
    queued = {limit: count for limit in limits if (count := _queued(limit, measured)) > 0}
    return max(queued, key=lambda limit: ((limit.option, limit.name, limit.target) == cause, queued[limit]), default=None)


def _queued(limit: Limit, measured: Measurement) -> float:
    if limit.option == "pool_size":
        pool = measured.pools.get((limit.name, limit.target))
        return pool.queued if pool else 0.0
    usage = measured.usage[limit.name]
    return (usage.cores if limit.option == "cores" else usage.pool).queued
