"""Intervals where each seed is another day made of one recording: they hold for a day that is still to come.

Student's interval of a mean shrinks with every seed. But all these days are made of one that was recorded, which is itself one
of many, and tomorrow is another. So tomorrow's number differs from the mean of n seeds by the deviation of three things, each
as large as that between the seeds: of tomorrow, of the recorded day, and, n times smaller in square, of the mean itself.
"""

from collections.abc import Mapping, Sequence
from math import sqrt
from typing import Any

from simulator.judges.statistics import Interval, mean_interval

RESAMPLED = "resampled"
"""What a record holds that was measured on a day made of a recording."""


def widening(records: Sequence[Mapping[str, Any]]) -> float:
    """How many times wider than Student's the intervals of these records' numbers are: 1 where chance makes each seed anew."""
    return sqrt(2 * len(records) + 1) if records and records[0].get(RESAMPLED) else 1.0


def widening_of_differences(records: Sequence[Mapping[str, Any]]) -> float:
    """The same for the mean difference of two cells: which one is better is asked of all such days, not of one that is still to come."""
    return sqrt(len(records) + 1) if widening(records) > 1.0 else 1.0


def interval(values: Sequence[float], records: Sequence[Mapping[str, Any]], confidence: float = 0.95) -> Interval:
    """That of one value for each of `records`."""
    found = mean_interval(values, confidence)
    return Interval(found.mean, found.half * widening(records), found.count, confidence)


def widened(facts: Any, factor: float) -> Any:
    """`facts`, JSON values, with the half of every ESTIMATE in them so many times as wide."""
    if factor == 1.0 or not isinstance(facts, dict):
        return facts
    if facts.get("half") is not None:
        return facts | {"half": facts["half"] * factor}
    return {name: widened(value, factor) for name, value in facts.items()}
