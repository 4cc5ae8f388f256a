"""The diagnosis of a diagram with connection pools, each of which it treats as a component between the ends of its link.

A pool then behaves like a proxy such as PgBouncer: calls queue at it, and hold one of its places while they wait for the target. So the
rules of bottleneck.py apply, above all that a full pool is not the cause if its calls wait for something busier.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from simulator.systems.architecture.bottlenecks.bottleneck import Bottleneck, Cause, Diagnosis, PoolTimeouts
from simulator.systems.architecture.bottlenecks.pool_usage import PoolUsage
from simulator.systems.architecture.bottlenecks.usage import Call, Resource, Usage

EXHAUSTED = 2.0
"""The rank of a connection limit that leaves a caller without any connection: no other capacity would help that caller."""
TRACE = 1e-9
"""The use of a pool that has no connection: one that is not used at all could not be a cause."""


class PooledDiagnosis(Diagnosis):
    """The pools are numbered after the components, also in `deadlocked`.

    spare: for each database of which pools hold connections, the number that are left for calls without a pool.
    """

    def __init__(
        self,
        components: Sequence[Usage],
        calls: Sequence[Call],
        pools: Sequence[PoolUsage],
        spare: Mapping[int, int],
        down: Collection[int],
        failed: int,
        optional: Collection[int],
        deadlocked: Collection[int],
    ) -> None:
        self._whole, self._pools = components, dict(enumerate(pools, len(components)))
        split, links = list(components), list(calls)
        for number, pool in self._pools.items():
            place = next(place for place, call in enumerate(links) if (call.source, call.target) == (pool.source, pool.target))
            links[place : place + 1] = _split(links[place], number, pool)
            split.append(_as_component(pool, links[place]))
            split[pool.source] = replace(split[pool.source], waiting=split[pool.source].waiting - pool.waiting)
        for number, left in spare.items():
            split[number] = _with_pools(split[number], left, sum(pool.used for pool in pools if pool.target == number))
        self._exhausted = {number for number, pool in self._pools.items() if pool.unconnected}
        self._exhausted |= {number for number, left in spare.items() if not left and split[number].rejected}
        optional_pools = [number for number, pool in self._pools.items() if pool.target in optional]
        super().__init__(split, links, down, failed, [*optional, *optional_pools], deadlocked)

    def bottleneck(self, growing: Collection[int] = (), only_growing: bool = False) -> Bottleneck | None:
        """As in Diagnosis, with the numbers of the diagram's components."""
        found = super().bottleneck([self._fastest_growing(number) for number in growing], only_growing)
        return found and self._at_components(found)

    def _own_pool(self, component_id: int) -> Cause:
        cause = super()._own_pool(component_id)
        return cause._replace(rank=EXHAUSTED) if component_id in self._exhausted else cause

    def _fastest_growing(self, component_id: int) -> int:
        """A component's queue includes those of its pools."""
        own = self._components[component_id]
        growth = {component_id: max(0, own.cores.growth, own.pool.growth) + own.deferred + own.paused + own.unreachable}
        growth |= {number: pool.growth for number, pool in self._pools.items() if pool.source == component_id and pool.waiting}
        return max(growth, key=growth.__getitem__)

    def _at_components(self, found: Bottleneck) -> Bottleneck:
        if pool := self._pools.get(found.component):
            is_limit = found.resource == "max_connections"
            found = replace(found, component=pool.target) if is_limit else replace(found, component=pool.source, target=pool.target)
        if pool := self._pools.get(found.queued_at):
            found = replace(found, queued_at=pool.source, queued_for=pool.target)
        if found.queued_at >= 0:
            queued = self._whole[found.queued_at].waiting
            found = replace(found, queued=queued, blocked=max(queued, found.blocked))
        if pool := self._pools.get(found.refused_at):
            timeouts = PoolTimeouts(pool.source, pool.target, found.refused_share)
            found = replace(found, refused_at=-1, refused_share=0.0, pool_timeouts=timeouts)
        if pool := self._pools.get(found.failing_at):
            found = replace(found, failing_at=pool.target)
        return found


def _split(call: Call, number: int, pool: PoolUsage) -> tuple[Call, Call]:
    """The link to a pool, and that from it. An attempt that gets no connection ends at the pool, and a backoff holds none."""
    ended, failures = max(0.0, call.ended - pool.timeouts), max(0.0, call.failures - pool.timeouts)
    wasted = min(call.wasted, call.awaited) if 2 * call.timeouts >= failures else call.awaited * failures / max(1.0, ended)
    attempts = call.attempts + pool.waiting + pool.expired
    return (
        call._replace(target=number, attempts=attempts, awaited=call.awaited + pool.queued, travelled=0.0),
        call._replace(source=number, attempts=max(TRACE, call.attempts - pool.timeouts), ended=ended, failures=failures, wasted=wasted),
    )


def _as_component(pool: PoolUsage, incoming: Call) -> Usage:
    """It has no cores, and rejects the calls that time out in its queue."""
    ended = pool.departures
    return Usage(
        "link",
        "max_connections" if pool.is_starved or pool.unconnected else "connection_pool",
        Resource(0.0, 0.0, 0.0, 0),
        Resource(1.0 if pool.unconnected else pool.utilisation, max(pool.used, TRACE), pool.queued, pool.growth),
        incoming.awaited,
        0.0,
        False,
        ended + pool.growth,
        pool.retries,
        ended=ended,
        refusals=pool.timeouts,
        honest=ended,
        rejected=pool.timeouts,
        expired=pool.expired,
        waiting=pool.waiting,
    )


def _with_pools(database: Usage, left: int, pooled_calls: float) -> Usage:
    """A database at which calls without a pool share the connections that the pools have left."""
    own = database.pool
    utilisation = min(1.0, own.used / left) if left else float(database.rejected > 0)
    return replace(database, pool_name="max_connections", pool=replace(own, utilisation=utilisation, used=own.used + pooled_calls + TRACE))
