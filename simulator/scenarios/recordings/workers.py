"""Infers how many requests a server processes concurrently.

With the right number of workers, a request's reconstructed service time does not depend on how many requests it found at its server.
With too many, queueing counts as service and the correlation is positive; with too few, it is negative. A fine clock also gives a
lower bound, because a request cannot overtake as many earlier ones as there are workers.
"""

from bisect import bisect_left
from dataclasses import dataclass
from functools import cache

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
    chosen, coarse = servers[window.visits.server], window.ticks is not None
    noise = 1 / max(int(chosen.sum()), 1) ** 0.5
    tolerance = max(2.5 * noise, 0.04 if coarse else 0.02)
    found = found_in_flight(window.visits)[chosen]
    most = min(int(found.max()) + 1, MAX_WORKERS)

    @cache
    def measured(count: int) -> float:
        workers = np.where(servers, count, others)
        visits = window.resolved(workers, rotating, STEPS)
        work = visits.work(workers)
        if not coarse and count < most and np.mean(work[chosen] < -SLACK_NS) > MAX_CONTRADICTIONS:
            return -1.0
        return dependence(visits, work, chosen, count)

    def first_above(limit: float) -> int:
        top = next((count for count in (1, 2, 4, 8, 16) if count < most and measured(count) >= limit), most)
        return 1 + bisect_left(range(1, top), limit, key=measured)

    unlimited = min(dependence(window.visits, window.visits.stay, chosen, int(np.median(found))), 0.0)
    low = first_above(unlimited - tolerance)
    if dependence(window.visits, window.visits.stay, chosen, low) < 3.2 * noise:
        best = first_above(unlimited - noise)
        return Workers(best, min(low, best), best, queues=False)
    above, weight = first_above(0.0), COARSE_WEIGHT if coarse else 1.0
    best = min(max(above - 1, 1), above, key=lambda count: max(-measured(count), weight * measured(count)))
    if not coarse and measured(low) < tolerance and (low == 1 or measured(low - 1) == -1.0):  # overtaking is direct evidence
        best = low
    if coarse and best > 1 and measured(best - 1) > -tolerance - 2 * weight * max(measured(best), 0.0):
        low = min(low, best - 1)
    high = first_above(tolerance + max(-measured(best), 0.0) / weight) - 1
    return Workers(best, min(low, best), max(high, best), queues=True)
