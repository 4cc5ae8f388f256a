"""Prediction intervals for experiments in which each seed is a day resampled from one recording.

A confidence interval of the mean shrinks with every seed. But all resampled days derive from one recorded day, which is itself a sample,
and a future day is another. The error of the mean of n seeds therefore has three variance components: the future day and the recorded day,
each equal to the variance between seeds, and the mean itself, at 1/n of that.

If service times were estimated, each seed also draws from the uncertainty of that fit. The truth is one such draw, so this variance
does not shrink with more seeds either.
"""

from collections.abc import Mapping, Sequence
from math import sqrt

from pydantic import JsonValue

from simulator.judges.statistics import Interval, mean_interval
from simulator.scenarios.replication import ESTIMATED, RESAMPLED


def widening(records: Sequence[Mapping[str, object]]) -> float:
    """The factor by which these records' intervals are wider than Student's t intervals. 1 if the seeds are independent."""
    if records and records[0].get(RESAMPLED):
        return sqrt(2 * len(records) + 1)
    return sqrt(len(records) + 1) if records and records[0].get(ESTIMATED) else 1.0


def widening_of_differences(records: Sequence[Mapping[str, object]]) -> float:
    """The factor for the mean difference of two cells. It compares them over all days, so the future day's variance is left out."""
    return sqrt(len(records) + 1) if widening(records) > 1.0 else 1.0


def interval(values: Sequence[float], records: Sequence[Mapping[str, object]], confidence: float = 0.95) -> Interval:
    """The interval of `values`, which has one value per record."""
    student = mean_interval(values, confidence)
    return Interval(student.mean, student.half * widening(records), student.count, confidence)


def widened(facts: JsonValue, factor: float) -> JsonValue:
    """A copy of the JSON value `facts` with the half-width of every estimate multiplied by `factor`."""
    if factor == 1.0 or not isinstance(facts, dict):
        return facts
    if isinstance(half := facts.get("half"), int | float):
        return facts | {"half": half * factor}
    return {name: widened(value, factor) for name, value in facts.items()}
