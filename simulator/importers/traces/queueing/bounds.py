"""The lower bounds of limits. A system that had so many requests in progress at once has at least so many threads or connections."""

from bisect import bisect_left
from collections.abc import Mapping, Sequence

from simulator.importers.traces.components import is_service
from simulator.importers.traces.graph import CallGraph
from simulator.importers.traces.queueing.holds import Axis, Hold, Holds, kinds
from simulator.importers.traces.queueing.instances import Grouping, Groupings
from simulator.importers.traces.queueing.limits import Limits
from simulator.importers.traces.queueing.slowdowns import Durations, fifo_waits
from simulator.importers.traces.queueing.throughput import FIFO_SHARE, keeps_up

_MAX_BOUND, _MAX_UTILISATION = 100_000, 0.9


def bound_limits(limits: Limits, graph: CallGraph, holds: Holds, groupings: Mapping[str, Groupings], per_traced_ns: float) -> None:
    """Add the lower bound of each limit that is not known."""
    for name in holds.visits:
        grouping = limits.instances.get(name)
        if is_service(graph, name) and name not in limits.threads:
            limits.min_threads[name] = highest_overlap(holds.threads(name), grouping, per_traced_ns)
        if name in limits.cores:
            continue
        bursts = holds.bursts(name)
        limits.min_cores[name] = unslowed_overlap(bursts, grouping, per_traced_ns)
        if grouping and (host := groupings[name].host).running < grouping.running:
            total = unslowed_overlap(bursts, host, per_traced_ns) * host.running
            limits.min_total_cores |= {name: total} if total < limits.min_cores[name] * grouping.running else {}
    for link in holds.calls.keys() - limits.pools.keys():
        served = holds.served_connections(link)
        bound = highest_overlap if served else unqueued_overlap
        limits.min_pools[link] = bound(served or holds.connections(link), limits.instances[link[0]], per_traced_ns)


def by_load(holds: Sequence[Hold], grouping: Grouping | None, per_traced_ns: float) -> int:
    """The bound by Little's law, which also holds for sampled traces. per_traced_ns: the real rate of one traced request."""
    busy = sum(hold.end_ns - hold.start_ns for hold in holds) * per_traced_ns / (grouping.running if grouping else 1)
    return min(_MAX_BOUND, int(busy / _MAX_UTILISATION) + 1)


def highest_overlap(holds: Sequence[Hold], grouping: Grouping | None, per_traced_ns: float) -> int:
    """The bound of threads or connections."""
    return min(_MAX_BOUND, max(Axis(holds, grouping).overlap.peak, by_load(holds, grouping, per_traced_ns))) if holds else 1


def unqueued_overlap(calls: Sequence[Hold], grouping: Grouping | None, per_traced_ns: float) -> int:
    """The same for client spans, which may include the wait for a connection. If they slow down, only those that overtake others count."""
    spans, peak = Axis(calls, grouping).overlap, highest_overlap(calls, grouping, per_traced_ns)
    if not Durations(spans, kinds(calls)).limits():
        return peak
    return bisect_left(range(peak), True, lo=1, key=lambda limit: limit >= spans.peak or fifo_waits(spans, limit) is not None)


def unslowed_overlap(work: Sequence[Hold], grouping: Grouping | None, per_traced_ns: float) -> int:
    """The bound of cores, if all self time is CPU time. They must also be able to do that much work."""
    return max(fewest_cores(work, grouping), by_load(work, grouping, per_traced_ns))


def fewest_cores(work: Sequence[Hold], grouping: Grouping | None) -> int:
    """Work can queue inside its span. So overlap proves nothing, unless the spans slow down less than they would on fewer cores.

    If a newcomer waits, its own span is longer. If it preempts the others, only the throughput shows that.
    """
    if not work:
        return 1
    spans = Axis(work, grouping).overlap
    durations = Durations(spans, kinds(work))

    def is_possible(cores: int) -> bool:
        cpu_share = cores / (cores + 1)  # with less, these cores are as good as one more on which all time is CPU time
        if durations.rules_out(cores, cpu_share):
            return bool(keeps_up(spans.starts, spans.ends, cores, cpu_share, is_strict=cores > 1))
        return keeps_up(spans.starts, spans.ends, cores, FIFO_SHARE) is not False

    return bisect_left(range(spans.peak), True, lo=1, key=is_possible)
