"""The unknown limit of which a run needed most, compared with the lower bound that the traces prove."""

from itertools import pairwise
from math import inf, sqrt

from simulator.systems.architecture.bottlenecks.usage import LINK_COUNTS, Area, Snapshot, snapshot
from simulator.systems.architecture.kernel.layout import nodes_of
from simulator.systems.architecture.options.diagram import instance_count
from simulator.systems.architecture.options.unknown_limits import Limit, unknown_limits
from simulator.systems.architecture.results.backlog import Backlog
from simulator.systems.architecture.run import Run

HEADROOM = 1.5
"""With m calls in progress on average, fewer than m + HEADROOM × √m servers make many of them queue (square-root staffing)."""
WINDOWS = 8
"""A run is examined in this many parts, so that a peak or a disturbance counts but a random burst does not."""


def exceeded_limit(run: Run, backlog: Backlog) -> Limit | None:
    """None if the run stayed within all lower bounds."""
    limits = unknown_limits(run.config)
    if not limits:
        return None
    ends = [*(run.evidence.snapshot_before(run.now_ns * step // WINDOWS) for step in range(WINDOWS)), snapshot(run.state, backlog)]
    windows = [(before, after) for before, after in pairwise(ends) if after.at_ns > before.at_ns]

    def excess(limit: Limit) -> float:
        mean = max((_in_progress(run, limit, *window) for window in windows), default=0.0)
        most = max(mean, _most_at_once(run, limit))  # abandoned calls go on without a connection, so the mean can be higher
        return max(min(most, mean + HEADROOM * sqrt(mean)) / limit.value, _excess_of_shared_cores(run, limit, mean))

    worst = max(limits, key=excess)
    return worst if excess(worst) > 1 else None


def _excess_of_shared_cores(run: Run, limit: Limit, mean: float) -> float:
    """The same for all instances together, if they may run on one machine."""
    part = next(part for part in run.config.parts if part.name == limit.name)
    if limit.option != "cores" or part.kind != "service" or not part.min_total_cores:
        return 0.0
    total = mean * part.instances
    return (total + HEADROOM * sqrt(total)) / part.min_total_cores


def _most_at_once(run: Run, limit: Limit) -> float:
    """The calls that the known threads of a component and the known pools of all its callers admit to one instance."""
    if limit.option == "pool_size":
        return inf
    parts = {part.name: part for part in run.config.parts}
    pools = {link.source: link.pool_size for link in run.config.links if link.target == limit.name}
    callers = [source for source, target in run.program.links if target == limit.name]
    pooled = sum((pools.get(caller) or inf) * instance_count(parts[caller]) for caller in callers)
    return min(pooled or inf, getattr(parts[limit.name], "threads", None) or inf)


def _in_progress(run: Run, limit: Limit, before: Snapshot, after: Snapshot) -> float:
    """The mean number of calls that need the limit at one instance."""
    span_ns = after.at_ns - before.at_ns
    mean = (after.areas - before.areas)[:, nodes_of(run.state, run.program.names.index(limit.name))] / span_ns
    if limit.option == "cores":
        return float((mean[Area.BUSY_CORES] + mean[Area.CORE_QUEUE]).max())
    if limit.option == "threads":
        return float(mean[Area.CALLS_IN_PROGRESS].max())
    waits_ns = dict(zip(run.program.links, (after.links - before.links)[LINK_COUNTS.index("wait_time")].tolist(), strict=True))
    return float(waits_ns.get((limit.name, limit.target), 0.0)) / span_ns / max(1, int((mean[Area.CALLS_IN_PROGRESS] > 0).sum()))
