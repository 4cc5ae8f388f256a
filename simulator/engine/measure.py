"""Measures: the metrics of a summary by which two runs are compared. Each system declares its own."""

from collections.abc import Iterator
from dataclasses import dataclass
from math import isfinite
from typing import Annotated, TypedDict

from simulator.engine.words import N_

OF_SYSTEM = "metrics."
"""The prefix of `Measure.at` for a value from the system's own `metrics`; the metric's key follows."""


MetricRow = tuple[str, str, object, str]
"""What a system's `metrics` lists: (key, title, value, unit)."""


@dataclass(frozen=True, slots=True)
class Measure:
    """A metric to compare.

    at: its dotted path in the summary. A list counts as its length, a boolean as 0 or 1.
    title: may be empty if the system's `metrics` supply it.
    unit: "ms", "s", "1/s", "share" (shown in %), "yes" (shown as yes or no), or any suffix.
    better: 1 if higher is better, -1 if lower is, 0 if neither.
    grows: whether it is a cumulative counter, so that an interval of the run reports its increase instead of its final value.
    """

    at: str
    title: str = ""
    unit: str = ""
    better: int = 0
    grows: bool = False


class MeasureChange(TypedDict):
    """A metric of two runs that differ in one action or option."""

    key: str
    title: str
    unit: str
    better: Annotated[int, N_("1: higher is better; -1: lower is better; 0: neither.")]
    before: float | None
    after: float | None


def compared(measures: tuple[Measure, ...], before: object, after: object) -> list[MeasureChange]:
    """The measures for which either summary has a value. The system's own metrics come last."""
    old, new = _measured(measures, before), _measured(measures, after)
    rows: list[MeasureChange] = []
    for key, (measure, _value) in (old | new).items():
        first, second = (side[key][1] if key in side else None for side in (old, new))
        if first is not None or second is not None:
            rows.append(MeasureChange(key=key, title=measure.title, unit=measure.unit, better=measure.better, before=first, after=second))
    return rows


def _measured(measures: tuple[Measure, ...], summary: object) -> dict[str, tuple[Measure, float | None]]:
    """Each measure with its value in `summary`, which may have any shape."""
    better = {measure.at: measure.better for measure in measures}
    found = {measure.at: (measure, _number(_at(summary, measure.at))) for measure in measures if not measure.at.startswith(OF_SYSTEM)}
    return found | {key: (Measure(key, title, unit, better.get(key, 0)), value) for key, title, unit, value in _metrics(summary)}


def _metrics(summary: object) -> Iterator[tuple[str, str, str, float | None]]:
    rows = _at(summary, "metrics")
    for row in rows if isinstance(rows, list) else ():
        key, title, unit = (_at(row, name) for name in ("key", "title", "unit"))
        if isinstance(key, str) and isinstance(title, str) and isinstance(unit, str):
            yield OF_SYSTEM + key, title, unit, _number(_at(row, "value"))


def _at(value: object, path: str) -> object:
    for name in path.split("."):
        value = value.get(name) if isinstance(value, dict) else None
    return value


def _number(value: object) -> float | None:
    if isinstance(value, list):
        return len(value)
    return value if isinstance(value, (int, float)) and isfinite(value) else None
