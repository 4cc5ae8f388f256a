"""Reads the results of an experiment without regard to its kind. What an answer does not have, or no answer yet, reads as empty."""

from collections.abc import Mapping, Sequence

from simulator.studies.experiment.results import (
    CellFacts,
    Estimate,
    ExperimentAnswer,
    LatencyFacts,
    LatencyPair,
    LatencyPoint,
    LoadLimit,
    MetricFacts,
    MetricPair,
    MetricPoint,
    PairedDifference,
    Size,
)

NO_FACTS: LatencyFacts = {
    "done": 0,
    "unstable": 0,
    "stable": None,
    "stability": None,
    "requests": 0,
    "extras": {},
    "worst": None,
    "latency_ms": None,
    "failure_share": None,
    "outcomes": {},
}
"""The statistics of a latency cell before its first seed."""
EMPTY_FACTS: MetricFacts = {"done": 0, "metrics": [], "broken": 0, "breaches": {}, "worst": None}
"""The statistics of a metric cell before its first seed."""


def latency_facts_in(facts: CellFacts | None) -> LatencyFacts | None:
    """`facts`, if they are those of a latency experiment."""
    return facts if facts and "metrics" not in facts else None


def metric_facts_in(facts: CellFacts | None) -> MetricFacts | None:
    """`facts`, if they are those of a metric experiment."""
    return facts if facts and "metrics" in facts else None


def compared_in(answer: ExperimentAnswer | None) -> int | None:
    """The axis whose values a grid compares."""
    return answer["compared"] if answer and "compared" in answer else None


def points_in(answer: ExperimentAnswer | None) -> Sequence[LatencyPoint | MetricPoint]:
    """The comparisons of a grid, one for each position on the other axes."""
    return answer["points"] if answer and "points" in answer else ()


def measures_in(answer: ExperimentAnswer | None) -> Sequence[str]:
    """The keys of the differences that a grid reports for each pair."""
    return answer["measures"] if answer and "measures" in answer else ()


def baselines_in(answer: ExperimentAnswer | None) -> Sequence[int]:
    """The indices of the compared values that are ideal baselines."""
    return answer["baselines"] if answer and "baselines" in answer else ()


def loads_in(answer: ExperimentAnswer | None) -> Sequence[LoadLimit]:
    """The highest loads of a latency grid that varies the load."""
    return answer["loads"] if answer and "loads" in answer else ()


def sizes_in(answer: ExperimentAnswer | None) -> list[Size]:
    """The results of a sizing."""
    return answer["sizes"] if answer and "sizes" in answer else []


def differences_in(pair: LatencyPair | MetricPair) -> Mapping[str, PairedDifference | None]:
    """The paired differences by the key of their metric."""
    if "metrics" in pair:
        return pair["metrics"]
    return {
        **pair.get("extras", {}),
        "mean_ms": pair["mean_ms"],
        "p99_ms": pair["p99_ms"],
        "failure_share": pair["failure_share"],
        "failed_or_late": pair.get("failed_or_late"),
    }


def estimates_in(facts: LatencyFacts) -> dict[str, Estimate | None]:
    """The estimates of a latency cell by their dotted paths, such as "goodput_per_s" and "latency_ms.p99"."""
    return {
        "throughput_per_s": facts.get("throughput_per_s"),
        "goodput_per_s": facts.get("goodput_per_s"),
        "offered_per_s": facts.get("offered_per_s"),
        "failure_share": facts.get("failure_share"),
        "utilisation": facts.get("utilisation"),
        "server_hours": facts.get("server_hours"),
        "failed_or_late": facts.get("failed_or_late"),
        **{f"latency_ms.{name}": estimate for name, estimate in (facts.get("latency_ms") or {}).items()},
        **{f"extras.{name}": estimate for name, estimate in (facts.get("extras") or {}).items()},
    }
