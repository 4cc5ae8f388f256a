"""Where the failures of a whole run arose, and why. The bottleneck does not say it if the cause is over, or is no lack of capacity."""

import numpy as np

from simulator.engine.words import N_
from simulator.systems.architecture.bottleneck import Bottleneck
from simulator.systems.architecture.kernel import layout as at
from simulator.systems.architecture.run import Run

REASONS = {
    "errors": ((at.FAILED,), N_("{share} % of the failures are errors returned by {part}.")),
    "down": ((at.CRASHED, at.REFUSED, at.NO_INSTANCE), N_("{share} % of the failures occurred while instances of {part} were down.")),
    "timeouts": ((at.TIMED_OUT, at.LATE), N_("{share} % of the failures are timeouts while waiting for {part}.")),
    "refusals": ((at.REJECTED, at.LIMITED), N_("{share} % of the failures are calls that {part} rejected or throttled.")),
}


def failure_origins(run: Run, bottleneck: Bottleneck | None, served: bool) -> dict[str, object]:
    """As the summary has them, the largest first. It gets a sentence if the load is not served and the bottleneck does not explain it."""
    table = run.state.origins.reshape(-1, at.OUTCOME_SLOTS)
    counts = np.array([table[:, list(outcomes)].sum(axis=1) for outcomes, _sentence in REASONS.values()])
    rows = sorted(((int(counts[reason, place]), place, [*REASONS][reason]) for reason, place in np.argwhere(counts).tolist()), reverse=True)
    found: dict[str, object] = {
        "failure_origins": [{"component": run.program.names[place], "reason": reason, "count": count} for count, place, reason in rows]}
    if served or not rows or _is_explained(rows[0][1], rows[0][2], bottleneck):
        return found
    count, place, reason = rows[0]
    template, values = REASONS[reason][1], {"share": f"{100 * count // counts.sum()}", "part": run.program.names[place]}
    return found | {"failures": template.format(**values), "failures_template": template, "failures_values": values}


def _is_explained(place: int, reason: str, found: Bottleneck | None) -> bool:
    if found is None or not found.saturated:
        return False
    if reason in ("errors", "down"):
        return (found.component, found.resource) == (place, reason)
    return place in (found.component, found.queued_at, found.refused_at, found.failing_at)
