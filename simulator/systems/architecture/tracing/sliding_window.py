"""Sums and percentiles over a window that ends at each sample of a segment."""

from bisect import bisect_right
from collections.abc import Mapping, Sequence
from typing import NamedTuple

import numpy as np

from simulator.engine.clock import S
from simulator.engine.simulation import SAMPLES_A_WINDOW
from simulator.parts.jit.tables import Bools, Floats, Ints

WINDOWS_S = (1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600, 21600, 86400)
LATENCY_BITS = 54
"""A sort key holds a latency of up to 208 days in this many bits, and its group above them."""
LONGEST = (1 << LATENCY_BITS) - 1
SPARE_CANDIDATES = 12
"""Latencies below its p99 that a group keeps at hand at least, against the fluctuation of small counts."""


class _Latencies(NamedTuple):
    """The sort key of each latency, and the first sample after it. Keys are ordered by group, then longest first."""

    keys: Ints
    samples: Ints

    def at(self, rows: Ints) -> "_Latencies":
        return _Latencies(self.keys[rows], self.samples[rows])

    def within(self, limits: Ints) -> "_Latencies":
        return self.at((self.keys <= limits[self.keys >> LATENCY_BITS]).nonzero()[0])


def _joined(batches: Sequence[_Latencies]) -> _Latencies:
    return _Latencies(*map(np.concatenate, zip(*batches, strict=True)))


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
        self._dropped = 0  # samples before `_times`; those of latencies are numbered from the start of the run
        self._bounds = np.arange(groups + 1, dtype=np.int64) << LATENCY_BITS  # the first key of each group
        self._batches: list[tuple[int, _Latencies]] = []  # all latencies that a window may need, with the last sample of their batch
        self._limits = self._bounds[1:]  # of each group: the last key that is a candidate
        self._candidates = _Latencies(self._starts, self._starts)  # the few latencies that may be a p99 or above it
        self._max_candidates = 0

    def advance(self, t_ns: Ints, totals: Mapping[str, Floats | Ints]) -> tuple[Ints, dict[str, Floats]]:
        """(the length of each sample's window, the increase of each total in it). The first sample repeats the last of the previous call.

        totals: [sample, column] since time 0.
        """
        needed = int(self._starts[-1]) if self._times else 0
        self._dropped += needed
        now = np.concatenate(list(totals.values()), axis=1, dtype=float)
        self._times, self._totals = self._times[needed:-1] + t_ns.tolist(), self._totals[needed:-1] + list(now)
        starts = [max(0, bisect_right(self._times, at_ns - self._length_ns) - 1) for at_ns in t_ns.tolist()]
        self._starts, self._ends = np.array(starts), np.arange(len(self._times) - len(t_ns), len(self._times))
        increase, column, by_name = now - np.array([self._totals[start] for start in starts]), 0, {}
        for name, total in totals.items():
            by_name[name] = increase[:, column : column + total.shape[1]]
            column += total.shape[1]
        return t_ns - np.array([self._times[start] for start in starts], np.int64), by_name

    def p99(self, samples: Ints, groups: Ints, latencies: Ints, counts: Floats) -> Floats:
        """[sample, group]: the p99 by nearest rank in the windows of the last `advance`; NaN for a window without latencies.

        samples, groups, latencies: the new observations, each with the first sample after it. counts: of each window and group.
        """
        starts, ends = self._starts + self._dropped, self._ends + self._dropped
        new = _Latencies(groups << LATENCY_BITS | LONGEST - np.minimum(latencies, LONGEST), samples + ends[0])
        if len(ends) <= SAMPLES_A_WINDOW + 1:
            return self._p99(starts, ends, new, counts)
        result = np.empty(counts.shape)
        for first in range(0, len(ends) - 1, SAMPLES_A_WINDOW):  # only windows that overlap can do with few candidates
            rows = slice(first, first + SAMPLES_A_WINDOW + 1)
            added = new.at(((samples > first) & (samples < rows.stop)).nonzero()[0])
            result[rows] = self._p99(starts[rows], ends[rows], added, counts[rows])
        return result

    def _p99(self, starts: Ints, ends: Ints, new: _Latencies, counts: Floats) -> Floats:
        self._batches = [(last, batch) for last, batch in self._batches if last > starts[0]] + [(ends[-1], new)]
        earlier = self._candidates.at((self._candidates.samples > starts[0]).nonzero()[0])
        self._candidates = _joined([earlier, new.within(self._limits)])
        ranks, is_known = counts.astype(np.int64) // 100, counts > 0  # `ranks` latencies are above the p99
        keys = self._select(starts, ends, ranks, is_known) if len(self._candidates.keys) <= self._max_candidates else None
        if keys is None:
            self._renew_candidates(starts[-1], ends[0], ranks.max(axis=0))
            keys = self._select(starts, ends, ranks, is_known)
            assert keys is not None, "the latencies that all windows share reach every rank"
        result = np.full(counts.shape, np.nan)
        result[is_known] = LONGEST - (keys & LONGEST)
        return result

    def _select(self, starts: Ints, ends: Ints, ranks: Ints, is_known: Bools) -> Ints | None:
        """The key at the rank of each known window and group; None if the candidates of any of them do not reach it."""
        keys, samples = self._candidates.at(np.argsort(self._candidates.keys))
        numbers, after, until = (wide.astype(np.int32) for wide in (samples, starts[:, None], ends[:, None]))  # compared faster
        inside = np.flatnonzero((numbers > after) & (numbers <= until))  # by window, then in the order of the keys
        offsets = np.searchsorted(inside, np.arange(len(starts))[:, None] * len(keys) + np.searchsorted(keys, self._bounds))
        wanted = (offsets[:, :-1] + ranks)[is_known]
        return keys[inside[wanted] % max(1, len(keys))] if (wanted < offsets[:, 1:][is_known]).all() else None

    def _renew_candidates(self, start: int, end: int, ranks: Ints) -> None:
        """Set limits that reach the ranks between two samples that all windows include, with a margin so that they last for a while."""
        latencies = _joined([batch for _last, batch in self._batches])
        shared = np.sort(latencies.keys[(latencies.samples > start) & (latencies.samples <= end)])
        offsets, self._limits = np.searchsorted(shared, self._bounds), self._bounds[1:].copy()
        wanted = offsets[:-1] + ranks + ranks // 3 + SPARE_CANDIDATES
        has_rank = wanted < offsets[1:]
        self._limits[has_rank] = shared[wanted[has_rank]]
        self._candidates = latencies.within(self._limits)
        self._max_candidates = 2 * len(self._candidates.keys) + SPARE_CANDIDATES * self._groups
