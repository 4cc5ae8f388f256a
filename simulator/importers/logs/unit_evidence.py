"""Determines the unit of durations that are logged as bare numbers, from the rest of the log.

Other columns of the first rows may measure the same durations. Failing that, each unit is weighed by how usual the resulting latencies
are, and by whether they fit the log's time span, concurrency and line order. If no unit clearly wins, the user is asked.
"""

import re
from collections.abc import Iterator, Sequence
from decimal import Decimal
from math import exp, log10

import numpy as np
from numpy.typing import NDArray

from simulator.engine.clock import MS, S
from simulator.importers.logs.choice import Cells, is_phase, is_setting, parsed_times
from simulator.importers.logs.ticks import tick_of
from simulator.importers.logs.values import BAD, lengths
from simulator.importers.logs.vocabulary import REQUEST_ID, UNIT_SECONDS, is_clock, plain, unit_of
from simulator.scenarios.recordings.columns import Column

Floats = NDArray[np.float64]

CERTAIN = 0.9
"""The weight that a unit needs to be used without asking."""

_USUAL_MEDIAN_S, _DECADES = 0.05, 1.1
"""Median latencies are taken to be log-normal around this value, with this standard deviation."""

_FASTEST_S, _MAX_IN_FLIGHT = 50e-6, 3000
_NEARLY = 0.95
"""A coarse clock can shift an end by up to a tick, but seldom shifts two neighbours apart by this fraction of one."""

_PRIORS = {
    "integers": {"s": 0.2, "ms": 6.0, "us": 1.0, "ns": 2.0},
    "short decimals": {"s": 1.0, "ms": 2.0, "us": 0.05, "ns": 0.01},
    "decimals": {"s": 1.0, "ms": 1.0, "us": 0.02, "ns": 0.005},
    "access log": {"s": 0.5, "ms": 1.0, "us": 3.0, "ns": 0.001},  # Apache's %T and %D; Tomcat's %D was ms before version 10
    "%D": {"ms": 1.0, "us": 30.0},
}
"""How often programs use each unit, by the way in which the numbers are written."""


def notation(texts: Sequence[str], column: str, access_log: bool) -> str:
    """The key of _PRIORS for a duration column with the first values `texts`."""
    decimals = max((len(found[1].rstrip("0")) for text in texts if (found := re.fullmatch(r"\d+[.,](\d+)", text))), default=0)
    if column == "%D":
        return column
    if not decimals:
        return "access log" if access_log else "integers"
    return "short decimals" if decimals <= 2 else "decimals"


def unit_weights(times_ns: Column, values: Floats, written: str, starts: bool) -> dict[str, float]:
    """The probability of each unit. `values` are the bare numbers in file order; `starts`: the timestamps may mark starts."""
    positive = values[values > 0]
    median, low = float(np.median(positive)), float(np.quantile(positive, 0.05))
    span_s = max(int(times_ns.max()) - int(times_ns.min()), S) / S
    weights = {}
    for unit, prior in _PRIORS[written].items():
        seconds = UNIT_SECONDS[unit]
        weight = prior * exp(-((log10(median * seconds / _USUAL_MEDIAN_S) / _DECADES) ** 2) / 2)
        weight *= 0.02 if low * seconds < _FASTEST_S else 1
        weight *= 0.1 if np.mean(values * seconds > span_s) > 0.02 else 1
        weights[unit] = weight * (0.05 if float(values.sum()) * seconds / span_s > _MAX_IN_FLIGHT else 1) + 1e-300
    disorder = out_of_order(times_ns, values, 0.0)
    if starts and (disorder >= 3 or written in ("access log", "%D")):  # the lines are in order of completion
        counts = {unit: out_of_order(times_ns, values, UNIT_SECONDS[unit]) for unit in weights}
        best = min(counts.values())
        for unit, count in counts.items():
            if best <= 0.02 * len(values) and count >= 4 * best + 3:
                weights[unit] *= 0.001 if disorder >= 3 else 0.1
    total = sum(weights.values())
    return {unit: weight / total for unit, weight in weights.items()}


def out_of_order(times_ns: Column, values: Floats, seconds: float) -> int:
    """How many rows end before their predecessor, if the timestamps are starts and the durations are `values` times `seconds`."""
    ends = (times_ns - times_ns[0]) + values * (seconds * S)
    resolution = seconds * S if np.all(values % 1 == 0) else 0
    return int(np.count_nonzero(np.diff(ends) <= -(max(_NEARLY * tick_of(times_ns), 2 * MS) + resolution)))


def bare_numbers(texts: Sequence[str]) -> Floats:
    """The numbers in `texts`; NaN for anything else."""
    return np.array([float(text) if re.fullmatch(r"[0-9]{1,20}(\.[0-9]+)?([eE]-?[0-9]{1,2})?", text) else np.nan for text in texts])


def measured_unit(cells: Cells, duration: str, time: str) -> float | None:
    """The seconds per unit of a duration column, if other cells of the first rows measure the same durations."""
    values = bare_numbers(cells[duration])
    for seconds in _measurements(cells, duration, time):
        both = (values > 0) & (seconds > 0)
        if np.count_nonzero(both) >= 5:
            for unit in UNIT_SECONDS.values():
                if np.mean(np.abs(np.log(values[both] * unit / seconds[both])) < 0.5) >= 0.7:
                    return unit
    return None


def upstream_scale(durations_ns: Column, upstream_ns: Column) -> float:
    """The power of 1,000 by which upstream times must be multiplied to be a large part of the durations; 1 if there is none."""
    both = (durations_ns > 0) & (upstream_ns > 0)
    ratios = upstream_ns[both] / durations_ns[both]
    scales = (1e-9, 1e-6, 1e-3, 1e3, 1e6, 1e9) if len(ratios) >= 5 else ()
    return next(
        (scale for scale in scales if np.median(ratios) * scale > (0.3 if scale > 1 else 0.02) and np.quantile(ratios, 0.8) * scale < 1.5),
        1.0,
    )


def _measurements(cells: Cells, duration: str, time: str) -> Iterator[Floats]:
    """Durations in seconds: columns with a unit, differences between timestamp columns, and the time between a request's lines."""
    times = parsed_times(cells[time]) if time in cells else None
    for name, texts in cells.items():
        if name in (duration, time) or is_setting(name) or is_phase(name):
            continue
        unit = unit_of(name)
        if unit or any(re.fullmatch(r"[\d.]+[nuµμm]?s", text) for text in texts):
            unit_ns = Decimal(str(UNIT_SECONDS[unit or "s"])) * S
            yield lengths(unit_ns).column(texts) / S
        if times is None:
            continue
        if is_clock(name):
            yield _seconds_between(times, parsed_times(texts))
        elif re.search(REQUEST_ID[0], plain(name)):
            yield _seconds_since_first_line(texts, times)


def _seconds_between(times: Column, others: Column) -> Floats:
    """0 where either is missing."""
    is_missing = (times == BAD) | (others == BAD)
    return np.where(is_missing, 0, np.abs(times - others) / S)


def _seconds_since_first_line(requests: Sequence[str], times: Column) -> Floats:
    """For each line, the time since the first one with its request ID. An application may log a request's start and its end."""
    first_ns: dict[str, int] = {}
    seconds = np.zeros(len(times))
    for row, (request, at_ns) in enumerate(zip(requests, times.tolist(), strict=True)):
        if request and at_ns != BAD:
            seconds[row] = (at_ns - first_ns.setdefault(request, at_ns)) / S
    return seconds
