"""The origins and reasons of a whole run's failures. The bottleneck misses a cause that is over, or that is not a lack of capacity."""

import numpy as np

from simulator.engine.words import N_
from simulator.systems.architecture.bottlenecks.bottleneck import Bottleneck
from simulator.systems.architecture.kernel.enums import OUTCOME_SLOTS, Outcome
from simulator.systems.architecture.results.result_types import FailureReport
from simulator.systems.architecture.run import Run

REASONS = {
    "errors": ((Outcome.FAILED,), N_("{share} % of the failures are errors returned by {part}.")),
    "down": (
        (Outcome.CRASHED, Outcome.REFUSED, Outcome.NO_INSTANCE),
        N_("{share} % of the failures are calls to {part} that reached no running instance or were lost in a crash."),
    ),
    "timeouts": ((Outcome.TIMEOUT, Outcome.LATE), N_("{share} % of the failures are timeouts while waiting for {part}.")),
    "refusals": ((Outcome.REJECTED, Outcome.LIMITED), N_("{share} % of the failures are calls that {part} rejected or throttled.")),
    "circuit_open": ((Outcome.CIRCUIT_OPEN,), N_("{share} % of the failures are calls to {part} that an open circuit breaker rejected.")),
    "pool_timeout": ((Outcome.POOL_TIMEOUT,), N_("{share} % of the failures are calls to {part} that got no pooled connection in time.")),
}


def failure_origins(run: Run, bottleneck: Bottleneck | None, served: bool) -> FailureReport:
    """The origins, largest first. The largest gets a sentence if the load is not served and the bottleneck does not explain it."""
    table = run.state.failure_origins.reshape(-1, OUTCOME_SLOTS)
    counts = np.array([table[:, list(outcomes)].sum(axis=1) for outcomes, _sentence in REASONS.values()])
    rows = sorted(
        ((int(counts[reason, component_id]), component_id, [*REASONS][reason]) for reason, component_id in np.argwhere(counts).tolist()),
        reverse=True,
    )
    report: FailureReport = {
        "failure_origins": [
            {"component": run.program.names[component_id], "reason": reason, "count": count} for count, component_id, reason in rows
        ]
    }
    if served or not rows or _is_explained(rows[0][1], rows[0][2], bottleneck):
        return report
    count, component_id, reason = rows[0]
    if reason == "down" and run.program.components[run.program.names[component_id]].kind == "clients":  # no callee is to blame
        return report
    share = min(round(100 * count / counts.sum()), 99 if rows[1:] else 100)
    template, values = REASONS[reason][1], {"share": f"{share}", "part": run.program.names[component_id]}
    return {**report, "failures": template.format(**values), "failures_template": template, "failures_values": values}


def _is_explained(component_id: int, reason: str, found: Bottleneck | None) -> bool:
    if found is None or not found.saturated:
        return False
    if reason in ("errors", "down"):
        return (found.component, found.resource) == (component_id, reason)
    if reason == "pool_timeout":
        timed_out = found.pool_timeouts.target if found.pool_timeouts else -1
        return component_id in (found.component, found.target, found.queued_for, timed_out)
    return component_id in (found.component, found.queued_at, found.refused_at, found.failing_at)
