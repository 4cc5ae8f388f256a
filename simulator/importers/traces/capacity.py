"""Decides a component's cores, and how much of its self time is CPU time. Traces record neither.

Self time includes queueing for a core, and waiting that has no span of its own. Without evidence to the contrary, it all counts as CPU
time on so many cores that nothing is queued, even at twice the load.
"""

from math import ceil, sqrt
from typing import NamedTuple

import numpy as np

from simulator.importers.traces.sizing import busy_cores, queue_length
from simulator.importers.traces.steps import Samples

MIN_CORES = 4
_MIN_PIECES, _MIN_CROWDED_SHARE, _MIN_SLOWDOWN = 30, 0.25, 1.5
LITTLE_QUEUEING = 0.1
"""The fraction of self time that may be put down to queueing without evidence."""
_PLAUSIBLE_UTILISATION = 0.7


class Load(NamedTuple):
    """The work of a component.

    concurrency: the mean number of pieces of work in progress. scv: the squared coefficient of variation of their durations.
    pieces: for each endpoint, the start and end of its traced pieces. is_complete: these are all of them, and not a sample.
    """

    concurrency: float
    scv: float
    pieces: list[Samples]
    is_complete: bool


class Capacity(NamedTuple):
    """Cores, and the fractions of self time that are CPU time and waiting without a core. The rest is queueing, which a run adds."""

    cores: int
    work: float = 1.0
    pause: float = 0.0


def guessed_capacity(load: Load) -> Capacity:
    """Ample cores."""
    doubled, peak = 2 * load.concurrency, int(_others_in_progress(load).max(initial=0)) + 1
    return Capacity(max(MIN_CORES, ceil(2 * doubled), peak + ceil(doubled + 3 * sqrt(doubled))))


def given_capacity(load: Load, cores: int, may_pause: bool) -> Capacity:
    """The shares of self time on a known number of cores.

    If that many cores would cause queueing which the traces do not show, most of the time cannot be CPU time, and becomes a pause.
    Sampled traces cannot show it, so there it is enough that the cores would not have been nearly saturated.
    """
    if not load.concurrency:
        return Capacity(cores)
    work = busy_cores(cores, load.concurrency, load.scv) / load.concurrency
    if work >= 1 - LITTLE_QUEUEING or not may_pause or shows_queueing(load, cores):
        return Capacity(cores, work)
    if not load.is_complete and work * load.concurrency <= _PLAUSIBLE_UTILISATION * cores:
        return Capacity(cores, work)
    busy = min(0.4 * cores, load.concurrency)
    while queue_length(cores, busy, load.scv) > 0.01 * load.concurrency:
        busy *= 0.9
    return Capacity(cores, busy / load.concurrency, 1 - busy / load.concurrency)


def shows_queueing(load: Load, cores: int) -> bool:
    """Whether work often starts while `cores` other pieces are in progress, and then takes much longer than is usual for its endpoint."""
    crowded = _others_in_progress(load) >= cores
    if not load.is_complete or min(crowded.sum(), (~crowded).sum()) < _MIN_PIECES or crowded.mean() < _MIN_CROWDED_SHARE:
        return False
    durations = [(pieces[:, 1] - pieces[:, 0]).astype(float) for pieces in load.pieces if len(pieces)]
    relative = np.concatenate([times / max(1.0, float(times.mean())) for times in durations])
    return bool(relative[crowded].mean() > _MIN_SLOWDOWN * relative[~crowded].mean())


def _others_in_progress(load: Load) -> Samples:
    """For each piece, how many others were in progress when it started."""
    starts, ends = np.concatenate([np.zeros((0, 2), np.int64), *load.pieces]).T
    others: Samples = np.searchsorted(np.sort(starts), starts, "right") - np.searchsorted(np.sort(ends), starts, "right") - 1
    return others
