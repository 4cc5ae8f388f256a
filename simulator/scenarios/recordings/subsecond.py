"""Samples the times that a coarse clock does not record, such as the fractions of NGINX's $time_local.

Durations are precise, so each request has one unknown. It is constrained by its tick, by the file order (the order of completion), by
the FIFO order at its server and, under round robin, by the order of all arrivals. The sampler is an annealed Langevin diffusion that
is reflected at these constraints: sorting exchanges the times that are out of order, which is such a reflection. Unlike a best
estimate, a sample keeps the burstiness of the traffic. Times are floats in ns.
"""

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from simulator.engine.chance import key
from simulator.engine.draws import uniforms
from simulator.scenarios.recordings.queues import Floats
from simulator.scenarios.recordings.visits import Indices, Visits, ranked

FIRST_STEP, LAST_STEP = 0.7, 0.1
"""The standard deviation of a step, as a fraction of the mean gap between requests or of the mean stay, whichever is less."""

SETTLING = 0.15
"""The final fraction of the steps, which add no noise and only resolve violated constraints."""


@dataclass(frozen=True)
class Ticks:
    """For requests in file order: the range of each arrival at its server, and the time from that arrival until it was logged."""

    earliest: Floats
    latest: Floats
    until_logged: Floats


def sampled(visits: Visits, ticks: Ticks, workers: Indices, rotating: bool, steps: int, seed: int = 0) -> Visits:
    """`visits`, which are in file order, at times that are consistent with the log. `rotating`: the strategy is round robin."""
    count = len(visits.start)
    rotation = visits.rotation() if rotating else None
    scale = min(float(np.diff(np.sort(visits.start)).clip(max=float(visits.stay.mean())).mean()), float(visits.stay.mean()))
    noise = (uniforms(key(seed, "subsecond/noise"), 2 * count) - 0.5) * 12**0.5
    shifts = (uniforms(key(seed, "subsecond/shift"), steps) * count).astype(np.int64)
    noisy = round(steps * (1 - SETTLING))
    departures, position = visits.departures, visits.position
    limit = ranked(departures) + workers[visits.server] - 1.5
    single = bool(workers.max() == 1)
    servers = visits.server.astype(np.int16)
    lag = workers[visits.server[departures]]
    freeing = departures[np.maximum(np.arange(count) - lag, 0)]
    start, arrivals = visits.start, departures
    for step in range(steps):
        if step < noisy:
            size = scale * FIRST_STEP * (LAST_STEP / FIRST_STEP) ** (step / noisy) ** 2
            pull = _pull(visits.moved(start), arrivals, freeing, position >= lag, size)
            start = start + size * noise[shifts[step] : shifts[step] + count] + pull
        start = np.sort(start + ticks.until_logged) - ticks.until_logged
        start = np.minimum(np.maximum(start, 2 * ticks.earliest - start), 2 * ticks.latest - start).clip(ticks.earliest, ticks.latest)
        by_time = np.argsort(start)
        by_server = by_time[np.argsort(servers[by_time], kind="stable")]
        if not single:  # a request overtakes fewer requests than there are workers
            arrivals = by_server[np.argsort(np.minimum(np.arange(count), limit[by_server]), kind="stable")]
        ordered = np.empty(count)
        ordered[arrivals] = start[by_server] if rotation is None else start[by_time][rotation]
        start = ordered if step < noisy or step == steps - 1 else (start + 3 * ordered) / 4
    return visits.moved(start)


def _pull(visits: Visits, arrivals: Indices, freeing: Indices, follows: NDArray[np.bool_], size: float) -> Floats:
    """The drift of one step towards likelier service times, under a gamma distribution fitted to the current ones."""
    end, stay, server = visits.start + visits.stay, visits.stay[arrivals], visits.server[arrivals]
    gap = end[arrivals] - end[freeing]
    queued = follows & (gap < stay)
    work = np.maximum(np.where(queued, gap, stay), 0.0)
    mean = np.maximum(np.bincount(server, work) / np.maximum(np.bincount(server), 1), 1.0)[server]
    shape = max(1 / max(float(np.var(work / mean)), 0.01), 1.0)
    force = np.where(queued, (shape - 1) / np.maximum(work, size + 1.0) - shape / mean, 0.0)
    move = np.clip(size**2 / 2 * force, -size, size)
    return np.asarray(np.bincount(arrivals, move, len(end)) - np.bincount(freeing, move, len(end)), np.float64)
