"""Sums and percentiles over a window that ends at each sample of a segment."""

from bisect import bisect_right
from collections.abc import Mapping

import numpy as np

from simulator.engine.clock import S
from simulator.parts.jit.tables import Floats, Ints

WINDOWS_S = (1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600, 21600, 86400)
LATENCY_BITS = 54
"""A sort key holds a latency of up to 208 days in this many bits, and its group above them."""
LONGEST = (1 << LATENCY_BITS) - 1


def window_for(duration_ns: int) -> int:
    """A round length of at most a twentieth of the run and at least a second, like `windowOf` in the viewer's trace/progress.js."""
    return S * max((seconds for seconds in WINDOWS_S if 20 * S * seconds <= duration_ns), default=1)


class SlidingWindow:
    """Keeps as much of the earlier samples as the next windows need. A window begins at the last sample that is long enough ago."""

    def __init__(self, length_ns: int, groups: int) -> None:
        self._length_ns, self._groups = length_ns, groups
        self._times: list[int] = []
        self._totals: list[Floats] = []
        self._starts = self._ends = np.zeros(0, np.int64)  # indexes of `_times`
        self._keys = self._samples = np.zeros(0, np.int64)  # of each latency: its sort key, and the first sample after it

    def advance(self, t_ns: Ints, totals: Mapping[str, Floats | Ints]) -> tuple[Ints, dict[str, Floats]]:
        """(the length of each sample's window, the increase of each total in it). The first sample repeats the last of the previous call.

        totals: [sample, column] since time 0.
        """
        needed = int(self._starts[-1]) if self._times else 0
        is_needed = self._samples > needed
        self._keys, self._samples = self._keys[is_needed], self._samples[is_needed] - needed
        now = np.concatenate(list(totals.values()), axis=1, dtype=float)
        self._times, self._totals = self._times[needed:-1] + t_ns.tolist(), self._totals[needed:-1] + list(now)
        starts = [max(0, bisect_right(self._times, at_ns - self._length_ns) - 1) for at_ns in t_ns.tolist()]
        self._starts, self._ends = np.array(starts), np.arange(len(self._times) - len(t_ns), len(self._times))
        increase, column, by_name = now - np.array([self._totals[start] for start in starts]), 0, {}
        for name, total in totals.items():
            by_name[name] = increase[:, column : column + total.shape[1]]
            column += total.shape[1]
        return t_ns - np.array([self._times[start] for start in starts]), by_name

    def p99(self, samples: Ints, groups: Ints, latencies: Ints, counts: Floats) -> Floats:
        """[sample, group]: the p99 by nearest rank in the windows of the last `advance`; NaN for a window without latencies.

        samples, groups, latencies: the new observations, each with the first sample after it. counts: of each window and group.
        """
        self._keys = np.concatenate([self._keys, groups << LATENCY_BITS | LONGEST - np.minimum(latencies, LONGEST)])
        self._samples = np.concatenate([self._samples, samples + self._ends[0]])
        ranks = counts.astype(np.int64) // 100  # this many latencies are above the p99
        keys, samples = self._candidates(ranks.max(axis=0))
        is_inside = (samples > self._starts[:, None]) & (samples <= self._ends[:, None])
        inside = np.broadcast_to(keys, is_inside.shape)[is_inside]  # by sample, then by group, then longest first
        sizes = np.bincount(is_inside.nonzero()[0] * self._groups + (inside >> LATENCY_BITS), minlength=counts.size).reshape(counts.shape)
        result, is_known = np.full(counts.shape, np.nan), counts > 0
        result[is_known] = LONGEST - (inside[(sizes.cumsum().reshape(counts.shape) - sizes + ranks)[is_known]] & LONGEST)
        return result

    def _candidates(self, ranks: Ints) -> tuple[Ints, Ints]:
        """The sorted keys that may be a p99 or above it, with their samples: those that reach the rank among what all windows share."""
        first, last = np.searchsorted(self._samples, (self._starts[-1], self._ends[0]), "right")
        shared, bounds = np.sort(self._keys[first:last]), np.arange(self._groups + 1) << LATENCY_BITS
        offsets, limits = np.searchsorted(shared, bounds), bounds[1:]
        has_rank = offsets[:-1] + ranks < offsets[1:]
        limits[has_rank] = shared[(offsets[:-1] + ranks)[has_rank]]
        rows = (self._keys <= limits[self._keys >> LATENCY_BITS]).nonzero()[0]
        rows = rows[np.argsort(self._keys[rows])]
        return self._keys[rows], self._samples[rows]
