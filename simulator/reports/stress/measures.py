"""The three measures of a stress test, its SLO, and how a cell is judged by them."""

from collections.abc import Sequence
from typing import cast

from pydantic import JsonValue

from simulator.engine.client_measure import FAILED_OR_LATE as FIRST_MEASURE
from simulator.engine.words import N_
from simulator.judges.objective import Objective
from simulator.judges.ordering import Scores, Verdict, relate
from simulator.judges.paired import difference
from simulator.reports.stress.model import Measure, Slo, State
from simulator.reports.units import duration, percent
from simulator.scenarios.mistake import Phrase

FAILED_OR_LATE, P99, RECOVERY = "failed_or_late", "p99", "recovery"
MEASURES = (
    Measure(FAILED_OR_LATE, Phrase(N_("Failed or late")), Phrase(N_("Requests that failed or were late")), "share"),
    Measure(P99, Phrase(N_("p99")), Phrase(N_("p99 latency of the successful requests")), "ms"),
    Measure(RECOVERY, Phrase(N_("Time to recover")), Phrase(N_("Time from the end of the fault until service is normal")), "s"),
)
NEAR_SHARE = 0.05
"""A cell that misses the SLO is only shown as near if no more requests than this failed or were late."""
CLEAR_FACTOR = 3
"""Two shares that are this far apart on every seed differ, however few seeds there are."""
TINY_SHARE = 0.0001
LEGEND = {
    "pass": Phrase(N_("meets the SLO")),
    "near": Phrase(N_("misses it, up to {share}"), share=percent(NEAR_SHARE, 0)),
    "fail": Phrase(N_("more")),
}


def choose_state(is_met: bool, share: float) -> State:
    """share: of the requests that failed or were late."""
    return "pass" if is_met else "near" if round(share, 3) <= NEAR_SHARE else "fail"


def format_share(share: float, limit: float | None = None) -> str:
    """With two or three digits, or as many as it takes to tell it from `limit`."""
    if 0 < share < TINY_SHARE and (limit is None or limit >= TINY_SHARE):
        return f"< {percent(TINY_SHARE)}"
    decimals = 0 if round(share, 3) >= 0.1 else 1
    while limit is not None and share != limit and decimals < 3 and percent(share, decimals) == percent(limit, decimals):
        decimals += 1
    return percent(share, decimals)


def format_estimate(share: float, half: float, limit: float | None = None) -> str:
    """A share as a cell shows it, and the half-width of its interval in percentage points."""
    shown, decimals = format_share(share, limit), 0 if half >= 0.1 else 1
    return f"{shown} ± {100 * half:.{decimals}f}" if round(half, 3) else shown


def relate_shares(first: Sequence[float], second: Sequence[float]) -> Verdict:
    """How one cell relates to another by the rule of all reports, from the failed or late shares of the same seeds.

    With two or three seeds, the interval can include 0 even for 0.3 % against 27 %. So a large factor on every seed counts too.
    """
    is_far_apart = _is_far_below(first, second) or _is_far_below(second, first)
    return relate_within(first, second, 0.0 if is_far_apart else difference(first, second).half)


def relate_within(first: Sequence[float], second: Sequence[float], noise: float) -> Verdict:
    """The rule of all reports, for a difference of the means that is known to within `noise`."""
    means = [sum(shares) / len(shares) for shares in (first, second)]
    scores = Scores(means, lambda _first, _second: noise, smallest=FIRST_MEASURE.smallest, is_share=True)
    return relate([scores], 0, 1).verdict


def _is_far_below(first: Sequence[float], second: Sequence[float]) -> bool:
    return all(CLEAR_FACTOR * low < high for low, high in zip(first, second, strict=True))


def describe_slo(objective: Objective, is_default: bool) -> Slo:
    """The error rate is named only where it is the stricter limit."""
    values = {"share": f"{100 * objective.percentile:.6g}", "most": f"{100 * objective.failure_share:.6g}"}
    if objective.below_ms is None:
        template = N_("SLO: at most {most} % errors")
    elif round(objective.failure_share + objective.percentile, 9) >= 1:
        template = N_("SLO: {share} % succeed within {time}")
    else:
        template = N_("SLO: {share} % succeed within {time}, at most {most} % errors")
    text = Phrase(template, time=duration(objective.below_ms), **values)
    return Slo(text, cast(dict[str, JsonValue], objective.model_dump()), is_default)
