"""Infers how many requests a server processes concurrently.

With the right number of workers, a request's reconstructed service time does not depend on how many requests it found at its server.
With too many, queueing counts as service and the correlation is positive; with too few, it is negative. A fine clock also gives a
lower bound, because a request cannot overtake as many earlier ones as there are workers.
"""

from bisect import bisect_left
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from simulator.engine.clock import MS
from simulator.scenarios.recordings.current import MAX_WORKERS
from simulator.scenarios.recordings.queues import Floats
from simulator.scenarios.recordings.visits import Indices, Visits
from simulator.scenarios.recordings.windows import Window

STEPS = 40
"""Sampler steps for each candidate."""

COARSE_WEIGHT = 2.5
"""Sampled times bias the correlation downwards, so a positive one counts this many times as much as a negative one."""

QUEUEING_SIGMAS = 3.2
"""The log shows queueing if the correlation of its own times is this many standard errors above 0."""

IMPOSSIBLE = -1.0
"""Stands for the correlation where requests overtook more others than this number of workers allows."""

SLACK_NS = 3 * MS
MAX_CONTRADICTIONS = 0.002
"""The fraction of requests whose service time may be below -SLACK_NS."""


@dataclass(frozen=True)
class Workers:
    """The best estimate and the plausible range. `queues` is False if the log shows no queueing, so that there is no upper bound."""

    best: int
    low: int
    high: int
    queues: bool

    def allows(self, workers: int) -> bool:
        """Whether the log is consistent with this number."""
        return self.low <= workers and (workers <= self.high or not self.queues)


def found_in_flight(visits: Visits) -> Indices:
    """How many other requests each one found at its server, allowing for times that are rounded to milliseconds."""
    return visits.found_in_flight(min(1.5 * MS, float(visits.stay.mean()) / 20))


def dependence(visits: Visits, work: Floats, chosen: NDArray[np.bool_], workers: int) -> float:
    """The correlation between service time and the requests found in flight, within each server, for the `chosen` requests."""
    server, found, work = visits.server[chosen], visits.found_in_flight()[chosen].astype(float), work[chosen].clip(0)
    found = np.clip(found, workers - 3, workers + 2 + workers // 4)  # the counts at which requests begin to queue
    counts = np.maximum(np.bincount(server), 1)
    work = work / np.maximum(np.bincount(server, work) / counts, 1.0)[server]
    work = np.sqrt(work)  # so that a few long requests do not dominate
    found -= (np.bincount(server, found) / counts)[server]
    work -= (np.bincount(server, work) / counts)[server]
    spread = float(found.std() * work.std())
    return float(np.mean(found * work)) / spread if spread > 1e-9 else 0.0


def infer(window: Window, servers: NDArray[np.bool_], others: Indices, rotating: bool) -> Workers:
    """The workers of the selected `servers`. `others` has the number to assume for each of the remaining ones."""
    search = _Search(window, servers, others, rotating)
    # Without a limit, all of a request's stay is work. No candidate can have a clearly lower correlation than that one, or than 0.
    unlimited = min(search.dependence_of_stay(search.usual_in_flight), 0.0)
    low = search.first_above(unlimited - search.tolerance)
    shows_queueing = search.dependence_of_stay(low) >= QUEUEING_SIGMAS * search.noise
    if shows_queueing:
        return search.bracket_zero(low)
    best = search.first_above(unlimited - search.noise)
    return Workers(best, min(low, best), best, queues=False)


class _Search:
    """The correlation rises with the assumed number of workers. This finds where it crosses a limit, measuring each number only once."""

    def __init__(self, window: Window, servers: NDArray[np.bool_], others: Indices, rotating: bool) -> None:
        self._window, self._servers, self._others, self._rotating = window, servers, others, rotating
        self._chosen = servers[window.visits.server]
        self._is_coarse = window.ticks is not None
        self._measured: dict[int, float] = {}
        in_flight = found_in_flight(window.visits)[self._chosen]
        self._most = min(int(in_flight.max()) + 1, MAX_WORKERS)  # further workers would never have been used
        self.usual_in_flight = int(np.median(in_flight))
        self.noise = 1 / max(int(self._chosen.sum()), 1) ** 0.5  # the standard error of a correlation near 0
        self.tolerance = max(2.5 * self.noise, 0.04 if self._is_coarse else 0.02)

    def dependence_of_stay(self, count: int) -> float:
        """The correlation of the logged times themselves, around `count` requests in flight. Queueing makes it positive."""
        visits = self._window.visits
        return dependence(visits, visits.stay, self._chosen, count)

    def measure(self, count: int) -> float:
        """The correlation with `count` workers, or IMPOSSIBLE."""
        if count not in self._measured:
            self._measured[count] = self._reconstruct(count)
        return self._measured[count]

    def _reconstruct(self, count: int) -> float:
        workers = np.where(self._servers, count, self._others)
        visits = self._window.resolved(workers, self._rotating, STEPS)
        work = visits.work(workers)
        can_be_refuted = not self._is_coarse and count < self._most
        if can_be_refuted and np.mean(work[self._chosen] < -SLACK_NS) > MAX_CONTRADICTIONS:
            return IMPOSSIBLE
        return dependence(visits, work, self._chosen, count)

    def first_above(self, limit: float) -> int:
        """The fewest workers whose correlation reaches `limit`. Small numbers are the most common, so they are tried first."""
        doubling = [count for count in (1, 2, 4, 8, 16) if count < self._most]
        top = next((count for count in doubling if self.measure(count) >= limit), self._most)
        return 1 + bisect_left(range(1, top), limit, key=self.measure)

    def bracket_zero(self, low: int) -> Workers:
        """The number whose correlation is nearest to 0, and the range that the noise allows. `low`: the fewest plausible workers."""
        measure, tolerance = self.measure, self.tolerance
        weight = COARSE_WEIGHT if self._is_coarse else 1.0

        def distance_from_zero(count: int) -> float:
            return max(-measure(count), weight * measure(count))

        above = self.first_above(0.0)
        below = max(above - 1, 1)
        best = min(below, above, key=distance_from_zero)
        if self._is_coarse:
            # The more that `best` overshoots, the more likely the number below it is.
            overshoot = max(measure(best), 0.0)
            if best > 1 and measure(best - 1) > -tolerance - 2 * weight * overshoot:
                low = min(low, best - 1)
        elif measure(low) < tolerance and (low == 1 or measure(low - 1) == IMPOSSIBLE):
            best = low  # overtaking is direct evidence
        undershoot = max(-measure(best), 0.0)
        high = self.first_above(tolerance + undershoot / weight) - 1
        return Workers(best, min(low, best), max(high, best), queues=True)
