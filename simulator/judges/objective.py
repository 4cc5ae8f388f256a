"""SLOs, such as "p99 300 ms, at most 0.1 % errors", and the error budget that a load consumes.

In that example the budgets are one late request in a hundred and one failure in a thousand. A failed request also counts as late. Source:
B. Beyer et al., Site Reliability Engineering, 2016, chapter 4.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from simulator.engine.words import N_
from simulator.judges.service import MAX_ERROR_RATE, LoadVerdict, percent_ceil, percent_floor
from simulator.parts.options import Option, quantity

MET = N_("SLO met: {share} % of requests succeeded within {below} ms; {used} % of the error budget was consumed.")
MET_ANSWERED = N_("SLO met: {failed} % of requests failed; {used} % of the error budget was consumed.")
LATE = N_("SLO missed: {share} % of requests succeeded within {below} ms; the target is {wanted} %.")
FAILED = N_("SLO missed: {failed} % of requests failed; the limit is {most} %.")
LATE_AND_FAILED = N_(
    "SLO missed: {share} % of requests succeeded within {below} ms (target: {wanted} %), and {failed} % failed (limit: {most} %)."
)
GROWS = N_("SLO missed: a queue keeps growing, so latency will eventually exceed any threshold.")
NOTHING = N_("No request has finished, so the SLO cannot be evaluated.")


class Objective(Option, title=N_("SLO")):
    """A service level objective for latency and error rate."""

    percentile: float = quantity(
        0.99, N_("Latency percentile"), gt=0, lt=1, about=N_("0.99 (p99): 99 % of requests must succeed within the latency threshold.")
    )
    below_ms: float | None = quantity(None, N_("Latency threshold"), "ms", gt=0, le=86_400_000, about=N_("Empty: no limit."))
    failure_share: float = quantity(
        MAX_ERROR_RATE, N_("Maximum error rate"), ge=0, lt=1, about=N_("0.001: one request in a thousand may fail.")
    )

    @property
    def error_budget(self) -> float:
        """The share of the requests that may fail or be late."""
        if self.below_ms is None:
            return self.failure_share
        return round(1 - self.percentile, 12)  # in floating point, 1 - 0.99 is not 0.01


@dataclass(frozen=True, slots=True)
class RequestCounts:
    """Request counts. total: all with a known outcome. timely: succeeded within the latency threshold. missed: unsuccessful."""

    total: int
    timely: int
    missed: int


@dataclass(frozen=True, slots=True)
class SloResult:
    """The result of evaluating an SLO.

    late_budget, failure_budget: the fraction consumed, above 1 if exceeded; None if there is no such budget.
    template, params: a translatable sentence and the values of its placeholders.
    """

    met: bool
    late_budget: float | None
    failure_budget: float | None
    template: str
    params: dict[str, str] = field(default_factory=dict)

    @property
    def sentence(self) -> str:
        """The verdict in English."""
        return self.template.format(**self.params)


def judge(objective: Objective, stable: bool, counts: RequestCounts) -> SloResult:
    """Evaluate `objective` on the request counts."""
    late, failures = budgets(objective, counts, counts.total)
    if not counts.total:
        return SloResult(stable, late, failures, NOTHING if stable else GROWS)
    failed = percent_ceil(counts.missed / counts.total)
    timely = {"share": percent_floor(counts.timely / counts.total), "below": f"{objective.below_ms or 0:,.6g}"}
    too_late = timely | {"wanted": f"{100 * objective.percentile:.6g}"}
    is_late = late is not None and counts.timely < objective.percentile * counts.total
    if counts.missed > objective.failure_share * counts.total:
        too_many = {"failed": failed, "most": f"{100 * objective.failure_share:.6g}"}
        template, values = (LATE_AND_FAILED, too_late | too_many) if is_late else (FAILED, too_many)
        return SloResult(False, late, failures, template, values)
    if is_late:
        return SloResult(False, late, failures, LATE, too_late)
    if not stable:
        return SloResult(False, late, failures, GROWS)
    used = f"{100 * max(late or 0.0, failures or 0.0):.3g}"
    if late is None:
        return SloResult(True, late, failures, MET_ANSWERED, {"failed": failed, "used": used})
    return SloResult(True, late, failures, MET, timely | {"used": used})


def evaluate_as_json(
    objective: Objective, stable: bool, counts: RequestCounts, accounts: Sequence[tuple[int, RequestCounts]]
) -> dict[str, object]:
    """The SLO and its result as JSON. `accounts` holds (at_ns, cumulative request counts) in time order."""
    return report(objective, judge(objective, stable, counts), counts, accounts)


def unless(result: SloResult, failure: LoadVerdict | None) -> SloResult:
    """An SLO that the requests meet is still missed if the load is not served for another reason."""
    return replace(result, met=False, template=failure.template, params=failure.params) if result.met and failure else result


def report(
    objective: Objective, result: SloResult, counts: RequestCounts, accounts: Sequence[tuple[int, RequestCounts]]
) -> dict[str, object]:
    """The SLO as JSON with a result that is already known. `accounts` holds (at_ns, cumulative request counts) in time order."""
    timed = objective.below_ms is not None
    used = [budgets(objective, so_far, counts.total) for _at_ns, so_far in accounts]
    return objective.model_dump() | {
        "met": result.met,
        "sentence": result.sentence,
        "template": result.template,
        "values": result.params,
        "timely_share": counts.timely / counts.total if counts.total and timed else None,
        "unanswered_share": counts.missed / counts.total if counts.total else None,
        "late_budget": result.late_budget,
        "failure_budget": result.failure_budget,
        "spent": {
            "t_ns": [at_ns for at_ns, _so_far in accounts],
            "late": [late for late, _failures in used],
            "failures": [failures for _late, failures in used],
        },
    }


def budgets(objective: Objective, counts: RequestCounts, total: int) -> tuple[float | None, float | None]:
    """The fractions (late, failures) that `counts` consumes of the error budgets for `total` requests."""
    late = None if objective.below_ms is None else _used(counts.total - counts.timely, (1.0 - objective.percentile) * total)
    return late, _used(counts.missed, objective.failure_share * total)


def _used(consumed: int, allowed: float) -> float | None:
    return consumed / allowed if allowed else None
