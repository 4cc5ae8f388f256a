"""Measures the concurrency that each request found on arrival, and how response time grows with it.

A request that arrives at low concurrency does not queue, so its response time is service time. Times are in ns.
"""

from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from simulator.scenarios.recordings.columns import parts
from simulator.scenarios.recordings.queues import Floats, draws

Counts = NDArray[np.integer[Any]]
Times = Counts | Floats

MIN_REQUESTS = 150
"""The minimum number of requests for comparing means."""

BATCHES = 10
"""The number of batches used to estimate the error of a slope."""


class Clock(NamedTuple):
    """A log's timestamp resolution in ns (0 if fine), and whether timestamps mark the end of a request."""

    tick_ns: int = 0
    at_end: bool = False


def in_flight(start: Times, response: Times) -> Counts:
    """The number of other requests in flight when each request starts."""
    rank = None
    if np.any(start[1:] < start[:-1]):
        rank = np.empty(len(start), np.int32)
        rank[np.argsort(start, kind="stable")] = np.arange(len(start))
    end = np.add(start, response, dtype=np.float64)
    end.sort()
    found = np.empty(len(start), np.int32)
    for part in parts(len(start)):
        before = np.arange(part.start, part.stop) if rank is None else rank[part]
        found[part] = np.maximum(before - np.searchsorted(end, start[part], "right"), 0)
    return found


def in_flight_by(clock: Clock, start: Floats, response: Floats) -> Counts:
    """Concurrency as a log with this clock would show it: timestamps are spread over their tick, in the order of the file."""
    if clock.tick_ns:
        moment = start + response if clock.at_end else start
        ticks = np.floor(moment / clock.tick_ns)
        moment = np.empty(len(start))
        moment[np.lexsort((start + response, ticks))] = np.sort(ticks + draws("tick", len(start))) * clock.tick_ns
        start = moment - response if clock.at_end else moment
    return in_flight(start, response)


def level(response: Floats, usual: float) -> Floats:
    """Log-transformed response times, so that a few outliers do not dominate."""
    return np.log(response + usual / 20)


def slope(concurrency: Counts, levels: Floats) -> float:
    """The least-squares slope of `levels` over concurrency."""
    variance = float(np.var(concurrency))
    return float(np.mean((concurrency - concurrency.mean()) * (levels - levels.mean()))) / variance if variance else 0.0


def shows_queueing(concurrency: Counts, levels: Floats) -> bool:
    """Whether response time rises significantly with concurrency, by a t-test on the slopes of batches."""
    parts = [slope(*part) for part in zip(np.array_split(concurrency, BATCHES), np.array_split(levels, BATCHES), strict=True)]
    error = float(np.std(parts, ddof=1)) / BATCHES**0.5
    rise = slope(concurrency, levels) * float(concurrency.mean())
    return float(np.mean(parts)) > 3 * error and rise > 0.03


class Difference(NamedTuple):
    """The difference between two logs in how response time grows with concurrency.

    misfit: the mean squared difference over its variance; about 1 for pure noise, infinite if the logs overlap too little.
    steeper: the second log's excess slope, in log time per concurrent request.
    """

    misfit: float
    steeper: float


def difference(concurrency: Counts, levels: Floats, other: Counts, other_levels: Floats) -> Difference:
    """Compare requests at equal concurrency, so that the distribution of concurrency does not matter."""
    most = int(max(concurrency.max(), other.max())) + 1
    sums = [
        np.cumsum(np.bincount(key, weights, most))
        for key, weights in ((concurrency, None), (other, None), (concurrency, levels), (other, other_levels), (concurrency, concurrency))
    ]
    rows, before = [], np.zeros(len(sums))
    for here in np.array(sums).T:
        count, count_other, total, total_other, concurrency_sum = here - before
        if min(count, count_other) >= MIN_REQUESTS:
            rows.append((concurrency_sum / count, total_other / count_other - total / count, 1 / (1 / count + 1 / count_other)))
            before = here
    if len(rows) < 3:
        return Difference(float("inf"), slope(other, other_levels) - slope(concurrency, levels))
    at, gap, weight = np.array(rows).T
    away = at - np.average(at, weights=weight)
    steeper = np.sum(weight * away * gap) / np.sum(weight * away**2)
    return Difference(float(np.mean(gap**2 * weight) / max(np.var(levels), 1e-12)), float(steeper))
