"""Measures the CPU time of a request from the rate at which requests finish while more are in progress than there are cores.

That rate also reflects what no self time shows: accepting and parsing requests, a database driver, and other processes on the same cores.
The model is a closed queueing network. Each of the requests in progress needs shared cores for the CPU time, and waits for the rest of
its unloaded duration.
"""

from math import inf, sqrt
from typing import NamedTuple

import numpy as np

from simulator.importers.traces.arrays import Times

_MIN_FINISHED, _MAX_LEVEL, _DEVIATIONS = 10, 200, 2.0
FIFO_SHARE = 1 / 3
"""Cores that serve requests in order finish overlapping ones sooner than shared cores. The fit can then be this share of the truth."""


class CpuTime(NamedTuple):
    """The CPU time of a request in ns, and the range that the traces allow."""

    least: float
    likely: float
    most: float


UNKNOWN = CpuTime(0.0, 0.0, inf)


def fit_cpu_time(starts: Times, ends: Times, cores: int) -> CpuTime:
    """UNKNOWN unless enough requests finish both with and without competition for the cores."""
    found = _observe(starts, ends, cores)
    if found is None:
        return UNKNOWN
    return CpuTime(*(found.solve(found.finished * factor) for factor in (1 + found.error, 1, 1 / (1 + found.error))))


def keeps_up(starts: Times, ends: Times, cores: int, cpu_share: float, is_strict: bool = False) -> bool | None:
    """Whether so many cores could have finished the overlapping spans as fast, if this share of each needs one. None: too few overlap.

    is_strict: without the benefit of the sampling error.
    """
    found = _observe(starts, ends, cores)
    return found and found.predict(cpu_share * found.unloaded_ns) * (1 if is_strict else 1 + found.error) >= found.finished


class _Crowding(NamedTuple):
    """The periods with more in progress than `cores`.

    time_at: their length for each such number. finished: in them, with the relative `error`. unloaded_ns: a duration at other times.
    """

    cores: int
    time_at: Times
    finished: float
    error: float
    unloaded_ns: float

    def predict(self, cpu_ns: float) -> float:
        """How many would have finished."""
        levels = range(self.cores + 1, self.cores + 1 + len(self.time_at))
        return float(self.time_at @ [_throughput(level, self.cores, cpu_ns, self.unloaded_ns) for level in levels])

    def solve(self, finished: float) -> float:
        """The CPU time with which so many finish."""
        low, high = 0.0, 10 * self.unloaded_ns
        for _halving in range(20):
            middle = (low + high) / 2
            low, high = (middle, high) if self.predict(middle) > finished else (low, middle)
        return high


def _observe(starts: Times, ends: Times, cores: int) -> _Crowding | None:
    time_at, finished_at = _by_level(starts, ends)
    alone, crowded = float(finished_at[: cores + 1].sum()), float(finished_at[cores + 1 :].sum())
    alone_ns = float((np.arange(len(time_at)) * time_at)[: cores + 1].sum())
    if min(alone, crowded) < _MIN_FINISHED or len(time_at) > _MAX_LEVEL or not alone_ns:
        return None
    return _Crowding(cores, time_at[cores + 1 :], crowded, _DEVIATIONS * sqrt(1 / alone + 1 / crowded), alone_ns / alone)


def marginal_time_ns(starts: Times, ends: Times) -> float:
    """By how much one more request lengthens a busy period. On one core that is at least its CPU time, whatever the order of service."""
    order = np.argsort(starts, kind="stable")
    starts, reached = starts[order], np.maximum.accumulate(ends[order])
    firsts = np.flatnonzero(np.append(True, starts[1:] > reached[:-1]))
    sizes = np.diff(firsts, append=len(starts))
    lengths = reached[firsts + sizes - 1] - starts[firsts]
    if min((sizes == 1).sum(), (sizes > 1).sum()) < _MIN_FINISHED:
        return inf
    return float(lengths.sum() - len(sizes) * lengths[sizes == 1].mean()) / (len(starts) - len(sizes))


def _by_level(starts: Times, ends: Times) -> tuple[Times, Times]:
    """For each number of requests in progress: how long it lasted, and how many finished meanwhile."""
    events = np.concatenate([starts, ends])
    order = np.argsort(events, kind="stable")
    is_end = order >= len(starts)
    levels = np.cumsum(np.where(is_end, -1, 1))[:-1]
    return np.bincount(levels, np.diff(events[order])).astype(float), np.bincount(levels, is_end[1:]).astype(float)


def _throughput(level: int, cores: int, cpu_ns: float, unloaded_ns: float) -> float:
    """Requests per ns with `level` in progress: the machine repairman model."""
    waiting_ns = max(unloaded_ns - cpu_ns, 1e-9 * cpu_ns)
    computing = np.arange(1, level + 1)
    busy = np.minimum(computing, cores)
    logs = np.append(0.0, np.cumsum(np.log((level - computing + 1) * cpu_ns / (waiting_ns * busy))))
    weights = np.exp(logs - logs.max())
    return float(weights[1:] @ busy / weights.sum()) / cpu_ns
