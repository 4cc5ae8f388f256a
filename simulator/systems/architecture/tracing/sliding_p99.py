"""The exact p99 of several groups of latencies over a window that ends at each sample.

Latencies come as sort keys (LATENCY_BITS in kernel/layout.py). Each has a position in the order of arrival, so a window is a range of
positions. Only the few that are near a p99 or above it, the candidates, are sorted.
"""

from typing import NamedTuple

import numpy as np

from simulator.engine.simulation import SAMPLES_A_WINDOW
from simulator.parts.jit.tables import Bools, Floats, Ints
from simulator.systems.architecture.kernel.layout import LATENCY_BITS, LONGEST_LATENCY

SPARE_CANDIDATES = 12
"""Latencies below its p99 that a group keeps at hand at least, against the fluctuation of small counts."""


class _Candidates(NamedTuple):
    keys: Ints
    positions: Ints

    def at(self, rows: Ints) -> "_Candidates":
        return _Candidates(self.keys[rows], self.positions[rows])


class SlidingP99:
    """Keeps the latencies that the next windows need."""

    def __init__(self, groups: int) -> None:
        self._bounds = np.arange(groups + 1, dtype=np.int64) << LATENCY_BITS  # the first key of each group
        self._limits = self._bounds[1:]  # of each group: the last key that is a candidate
        self._batches: list[tuple[int, Ints]] = []  # all keys that a window may need, with the position of the first
        self._candidates = _Candidates(self._bounds[:0], self._bounds[:0])
        self._max_candidates = 0

    def advance(self, keys: Ints, ends: Ints, counts: Ints) -> Floats:
        """[sample, group]: the p99 by nearest rank; NaN without latencies. The first sample repeats the last of the previous call.

        keys: those since the first sample. ends: the number of all latencies up to each sample. counts: in each window and group.
        """
        result = np.empty(counts.shape)
        for first in range(0, max(1, len(ends) - 1), SAMPLES_A_WINDOW):  # only windows that overlap can do with few candidates
            rows = slice(first, first + SAMPLES_A_WINDOW + 1)
            added = keys[ends[first] - ends[0] : ends[rows][-1] - ends[0]]
            result[rows] = self._advance(added, ends[rows], counts[rows])
        return result

    def _advance(self, keys: Ints, ends: Ints, counts: Ints) -> Floats:
        starts = ends - counts.sum(axis=1)
        self._add(keys, int(ends[0]), int(starts[0]))
        ranks, is_known = counts // 100, counts > 0  # `ranks` latencies are above the p99
        found = self._select(starts, ends, ranks, is_known) if len(self._candidates.keys) <= self._max_candidates else None
        if found is None:
            self._renew_candidates(int(starts[-1]), int(ends[0]), ranks.max(axis=0))
            found = self._select(starts, ends, ranks, is_known)
            assert found is not None, "the latencies that all windows share reach every rank"
        result = np.full(counts.shape, np.nan)
        result[is_known] = LONGEST_LATENCY - (found & LONGEST_LATENCY)
        return result

    def _add(self, keys: Ints, position: int, first_needed: int) -> None:
        self._batches = [(first, batch) for first, batch in self._batches if first + len(batch) > first_needed] + [(position, keys)]
        earlier = self._candidates.at((self._candidates.positions >= first_needed).nonzero()[0])
        self._candidates = _Candidates(*map(np.concatenate, zip(earlier, self._find_candidates(keys, position), strict=True)))

    def _find_candidates(self, keys: Ints, position: int) -> _Candidates:
        rows = (keys <= self._limits[keys >> LATENCY_BITS]).nonzero()[0]
        return _Candidates(keys[rows], np.add(rows, position, dtype=np.int64))

    def _select(self, starts: Ints, ends: Ints, ranks: Ints, is_known: Bools) -> Ints | None:
        """The key at the rank of each known window and group; None if the candidates of any of them do not reach it."""
        keys, positions = self._candidates.at(np.argsort(self._candidates.keys))
        numbers, first, end = ((wide - starts[0]).astype(np.int32) for wide in (positions, starts[:, None], ends[:, None]))  # faster
        inside = np.flatnonzero((numbers >= first) & (numbers < end))  # by window, then in the order of the keys
        offsets = np.searchsorted(inside, np.arange(len(starts))[:, None] * len(keys) + np.searchsorted(keys, self._bounds))
        wanted = (offsets[:, :-1] + ranks)[is_known]
        return keys[inside[wanted] % max(1, len(keys))] if (wanted < offsets[:, 1:][is_known]).all() else None

    def _renew_candidates(self, start: int, end: int, ranks: Ints) -> None:
        """Set limits that reach the ranks between two positions that all windows include, with a margin so that they last for a while."""
        first, keys = self._batches[0][0], np.concatenate([batch for _first, batch in self._batches])
        shared = np.sort(keys[start - first : end - first])
        offsets, self._limits = np.searchsorted(shared, self._bounds), self._bounds[1:].copy()
        wanted = offsets[:-1] + ranks + ranks // 3 + SPARE_CANDIDATES
        has_rank = wanted < offsets[1:]
        self._limits[has_rank] = shared[wanted[has_rank]]
        self._candidates = self._find_candidates(keys, first)
        self._max_candidates = 2 * len(self._candidates.keys) + SPARE_CANDIDATES * len(ranks)
