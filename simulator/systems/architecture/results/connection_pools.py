"""The summary of a run's connection pools."""

from simulator.engine.clock import MS
from simulator.systems.architecture.bottlenecks.pool_usage import pool_usage
from simulator.systems.architecture.bottlenecks.usage import snapshot
from simulator.systems.architecture.results.result_types import PoolsReport, PoolSummary
from simulator.systems.architecture.run import Run


def pools_report(run: Run) -> PoolsReport:
    """The use of each pooled link since time 0, like that of the components; empty if there is none."""
    if not len(run.state.connection_pools):
        return {}
    names, now = run.program.names, snapshot(run.state)
    return {
        "connection_pools": [
            PoolSummary(
                source=names[pool.source],
                target=names[pool.target],
                size=pool.size,
                wanted=pool.wanted,
                open=pool.opened,
                utilisation=pool.utilisation,
                mean_in_use=pool.used,
                mean_queued=pool.queued,
                mean_wait_ms=pool.queued * now.at_ns / MS / pool.departures if pool.departures else None,
                acquired=pool.acquired,
                waits=pool.waits,
                timeouts=pool.timeouts,
            )
            for pool in pool_usage(run.state, run.evidence.snapshot_before(0), now)
        ]
    }
