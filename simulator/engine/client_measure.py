"""The few measures that a system's clients feel. They decide which of two setups is better; judges/ordering.py has the rule."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Literal

from simulator.engine.findings import Count
from simulator.engine.words import N_


@dataclass(frozen=True, slots=True)
class ClientMeasure:
    """A value that every run of a system has.

    at: "metrics.<key>" for one of the system's metrics, or a dotted path in the summary.
    phrase: a noun phrase with {value}, such as "a job time of {value}". A count has two with {count}: for one, and for any other.
    better: 1 if higher is better, -1 if lower is.
    tier: a later tier decides only between setups that are level in all earlier ones.
    smallest: no smaller difference matters, in the unit of the value.
    never: the noun phrase for a run without a value, which is then the worst. If it is empty, such a run is not compared in this measure.
    noise: "count" varies like a Poisson count. "defect" does too, but a single one shows what can happen, so some are worse than none.
    worse: the noun phrase for a worse value, where a value alone means little, such as "higher latency".
    title, unit: as in `Measure`. A metric has its own.
    """

    at: str
    phrase: str | tuple[str, str]
    better: int = -1
    tier: int = 1
    smallest: float = 0.0
    never: str = ""
    noise: Literal["none", "count", "defect"] = "none"
    worse: str = ""
    title: str = ""
    unit: str = ""


def defects(counts: Iterable[Count], *metrics: str) -> list[ClientMeasure]:
    """The measures for those of a system's `counts` that are wrong results, such as lost writes."""
    forms = {count.metric: count.forms for count in counts}
    return [ClientMeasure(f"metrics.{metric}", forms[metric], noise="defect") for metric in metrics]


FAILED_OR_LATE = ClientMeasure(
    "failed_or_late", N_("{value} of requests failed or late"), smallest=0.001, title=N_("Failed or late"), unit="share"
)
P99_LATENCY = ClientMeasure("latency_ms.p99", N_("a p99 latency of {value}"), tier=2, never=N_("a growing queue"), unit="ms")
MEAN_LATENCY = ClientMeasure("latency_ms.mean", N_("a mean latency of {value}"), tier=2, never=N_("a growing queue"), unit="ms")
UNDER_LOAD = (FAILED_OR_LATE, P99_LATENCY, MEAN_LATENCY)
"""Lateness is part of the first measure, so latency only decides where that does not."""
UNPROCESSED_MESSAGES = ClientMeasure(
    "unprocessed", (N_("{count} unprocessed message"), N_("{count} unprocessed messages")), noise="count", title=N_("Unprocessed messages")
)

FAILED_OPERATIONS = ClientMeasure(
    "failed", (N_("{count} failed operation"), N_("{count} failed operations")), noise="count", title=N_("Failed or timed-out operations")
)
LONGEST_STALL = ClientMeasure(
    "longest_stall_s", N_("up to {value} without a success"), smallest=0.5, title=N_("Longest wait without a success"), unit="s"
)
HANGING_OPERATIONS = ClientMeasure(
    "hanging", (N_("{count} hanging operation"), N_("{count} hanging operations")), noise="defect", title=N_("Hanging operations")
)
MEDIAN_LATENCY = ClientMeasure("latency_ms.p50", N_("a median latency of {value}"), worse=N_("higher latency"), unit="ms")
OF_PROTOCOLS = (FAILED_OPERATIONS, LONGEST_STALL, HANGING_OPERATIONS, MEDIAN_LATENCY)
"""Those of a protocol that declares none. Latency is what a protocol pays for its guarantees, so it is in the same tier."""
