"""Detects a queue in front of a span. Threads and pools make their callers wait before the span that uses them starts.

The evidence has two parts. The overlap of the spans has a ceiling that random arrivals would have exceeded. And a span that starts right
after another has ended at that ceiling, a handover, often has an unusually long gap before it. A ceiling alone proves nothing: regular
arrivals, a fixed number of users and limits further upstream all produce one.
"""

from collections.abc import Sequence
from math import sqrt
from typing import NamedTuple

import numpy as np

from simulator.importers.traces.arrays import GOLDEN_FRACTION, Times
from simulator.importers.traces.queueing.overlap import Counts, Mask, Overlap, kinds_of

_MIN_EVENTS, _MIN_DEVIATIONS = 8, 4.5
_TOLERATED = 0.1
"""The share of the expected arrivals above a ceiling that may be seen there, because spans end late."""
_CLEAN, _MIN_PAIRED, _MAX_SAMPLED_PAIRED = 0.8, 0.8, 0.75
_PROOF_PAIRED, _PROOF_WAITS = 0.95, 60
_CLOSED_LOOP = 0.8
"""If a larger share of requests without a caller are handovers, they come from a fixed number of users who do not think."""
_WINDOWS = 2.0 ** np.arange(-5, 2.5, 0.5)


class Gaps(NamedTuple):
    """Gaps in which a request may have waited: their ends, their lengths (NaN without a traced caller), and which are comparable."""

    ends: Times
    lengths: Times
    kinds: Counts


class Ceiling(NamedTuple):
    """A limit, and the waiting for it in each gap.

    handover_ns: from the end of a span to the start of the next one that waited. The resource is in use then, too.
    is_clean: requests wait only at the ceiling, so there is one queue, and not one for each of several processes.
    """

    limit: int
    waits: Times
    handover_ns: float
    is_clean: bool = True


class Handovers:
    """The gaps that end right after a release: at the ceiling (`at_top`) or anywhere (`anywhere`). is_long: they are unusually long."""

    def __init__(self, holds: Overlap, gaps: Gaps, limit: int, stretch: float = 1.0):
        self._holds, self._gaps, self.limit = holds, gaps, limit
        self._window = 0.25 * stretch * holds.mean_ns / sqrt(limit)
        self._begins, self._releases = holds.periods(limit)
        self._lags, self._period = holds.since(self._releases, gaps.ends)
        self._any_lags = holds.since(np.sort(holds.trimmed_ends), gaps.ends)[0]
        self.at_top, self.anywhere = self._lags <= self._window, self._any_lags <= self._window
        self._excess, self._spread = np.zeros(len(gaps.ends)), np.zeros(len(gaps.ends))
        self.is_long = np.zeros(len(gaps.ends), bool)
        self._usual: list[tuple[Counts, Times]] = []
        for members in kinds_of(gaps.kinds):
            self._compare(members[~np.isnan(gaps.lengths[members])])
        calm = ~self.anywhere if (~self.anywhere).sum() >= 30 else ~self.at_top
        self._chance = max(0.01, float(self.is_long[calm].mean()) if calm.any() else 1.0)

    def _compare(self, members: Counts) -> None:
        usual = np.sort(self._gaps.lengths[members[~self.at_top[members]]])
        if len(usual) >= 10:
            median, lengths = float(np.median(usual)), self._gaps.lengths[members]
            self._usual.append((members, usual))
            self._excess[members], self._spread[members] = lengths - median, np.median(np.abs(usual - median))
            self.is_long[members] = lengths > max(usual[len(usual) * 9 // 10], median + 0.15 * self._holds.mean_ns / self.limit)

    def surplus(self, among: Mask) -> tuple[float, float]:
        """The long gaps among these beyond what chance explains, and the standard deviation of that."""
        count = int(among.sum())
        return float(self.is_long[among].sum()) - self._chance * count, sqrt(max(1.0, count * self._chance * (1 - self._chance)))

    def grows(self, among: Mask) -> bool:
        """Whether these gaps are long far more often than others."""
        surplus, deviation = self.surplus(among)
        return surplus >= max(_MIN_EVENTS, _MIN_DEVIATIONS * deviation)

    @property
    def is_clean(self) -> bool:
        """Whether few of the long gaps end with a handover below the ceiling."""
        top, (lower, deviation) = self.surplus(self.at_top)[0], self.surplus(self.anywhere & ~self.at_top)
        return top >= _CLEAN * (top + max(0.0, lower - 2 * deviation))

    @property
    def is_paired(self) -> bool:
        """Whether nearly all long waits demonstrably end with a traced span."""
        return (self.limit > 2 and self.is_clean and self.grows(self.at_top)) or (self.paired_share() or 0) >= _MIN_PAIRED

    def paired_share(self) -> float | None:
        """Of the longest waits, the share whose predecessor is in the traces: about the sampling rate. None if waits do not stand out."""
        count = max(_MIN_EVENTS, int(self.surplus(self.anywhere)[0] / 3))
        longest = np.argsort(-self._excess, kind="stable")[:count]
        chance = float(self.anywhere[~self.is_long].mean()) if not self.is_long.all() else 1.0
        if chance > 0.7 or np.median(self._excess[longest] - 6 * self._spread[longest]) <= 0:
            return None
        return (float(self.anywhere[longest].mean()) - chance) / (1 - chance)

    def waits(self) -> Times:
        """The waiting in each gap: what exceeds a usual gap. That is drawn among those which end while the resource was fully used."""
        found = np.zeros(len(self._gaps.ends))
        is_new = np.append(True, self._begins[1:] - self._releases[:-1] > self._window + self._holds.tolerance)
        full_since = np.maximum.accumulate(np.where(is_new, self._begins, -np.inf)) if len(self._begins) else self._begins
        for members, usual in self._usual:
            waited = members[self.at_top[members]]
            lengths = self._gaps.lengths[waited]
            least = lengths - (self._gaps.ends[waited] - full_since[self._period[waited]])
            first, last = np.searchsorted(usual, least), np.searchsorted(usual, lengths, "right")
            drawn = usual[np.minimum(len(usual) - 1, first + ((last - first) * (waited * GOLDEN_FRACTION % 1)).astype(np.int64))]
            found[waited] = lengths - np.where(last > first, drawn, np.minimum(lengths, np.maximum(least, usual[-1] * (first > 0))))
        return found

    def ceiling(self) -> Ceiling:
        """The limit with its waits."""
        lags = self._lags[self.at_top & self.is_long]
        return Ceiling(self.limit, self.waits(), max(0.0, float(lags.mean())) if len(lags) >= _MIN_EVENTS else 0.0, self.is_clean)

    def without_callers(self, is_given: bool = False) -> Ceiling | None:
        """The limit if starts follow releases at the ceiling, and only there, much more closely than chance allows.

        A handover may take any share of a span's time, so the window is the one that holds most of them.
        A limit that `is_given` needs no proof, so less evidence is enough to time its handovers.
        """
        holds = self._holds
        window = max(self._window * _WINDOWS, key=lambda window: (self._lags <= window).sum() - holds.rate * window * len(self._releases))
        top, anywhere = self._lags <= window, self._any_lags <= window
        chance = holds.rate * (window + holds.tolerance)
        expected, expected_lower = chance * len(self._releases), chance * (len(holds.starts) - len(self._releases))
        surplus, lower = top.sum() - expected, (anywhere & ~top).sum() - expected_lower
        if surplus < max(_MIN_EVENTS, (0.5 if is_given else 1.5) * expected, _MIN_DEVIATIONS * sqrt(expected)) or top.mean() > _CLOSED_LOOP:
            return None
        if lower - 3 * sqrt(expected_lower) > (1 - _CLEAN) * surplus:
            return None
        return Ceiling(self.limit, np.zeros(len(top)), max(0.0, float(np.median(self._lags[top]))))


def handovers(holds: Overlap, gaps: Gaps, limit: int) -> Handovers:
    """With the shortest window that catches most of them. On a busy core a handover is as slow as everything else."""
    found = Handovers(holds, gaps, limit)
    for stretch in (2, 3) if found.grows(found.at_top) else ():
        wider = Handovers(holds, gaps, limit, stretch)
        if wider.surplus(wider.at_top)[0] < 1.1 * found.surplus(found.at_top)[0]:
            break
        found = wider
    return found


def hard_ceiling(holds: Overlap) -> int | None:
    """The lowest overlap that random arrivals would often have exceeded, and these hardly ever did."""
    expected, observed = holds.expected_above()[1:], holds.observed_above()[1:]
    levels = np.flatnonzero((expected >= _MIN_EVENTS) & (observed <= _TOLERATED * expected))
    return int(levels[0]) + 1 if len(levels) else None


def ceiling(holds: Overlap, gaps: Gaps) -> Ceiling | None:
    """The limit of the resource that `holds` use, if requests demonstrably wait for it in `gaps`."""
    if not (limit := hard_ceiling(holds)):
        return None
    found = handovers(holds, gaps, limit)
    if np.isnan(gaps.lengths).mean() > 0.5:
        return found.without_callers()
    if found.grows(found.at_top) and (found.is_clean or (found.paired_share() or 0) >= _MIN_PAIRED):
        return found.ceiling()
    return None


def waiting(holds: Overlap, gaps: Gaps) -> Handovers | None:
    """The handovers, if requests wait for the end of others, whether or not there is a ceiling."""
    found = handovers(holds, gaps, hard_ceiling(holds) or holds.peak)
    return found if found.grows(found.anywhere) or found.grows(found.at_top) else None


def traced_share(queues: Sequence[Handovers]) -> float:
    """The share of the traffic that the traces seem to hold: below 1 if requests wait for others that are missing."""
    if any(found.limit > 2 and found.is_clean and found.grows(found.at_top) for found in queues):
        return 1.0
    shares = [(share, found.surplus(found.anywhere)[0]) for found in queues if (share := found.paired_share()) is not None]
    mean = sum(share * weight for share, weight in shares) / sum(weight for _share, weight in shares) if shares else 1.0
    return mean if mean < _MAX_SAMPLED_PAIRED else 1.0


def proves_complete(queues: Sequence[Handovers]) -> bool:
    """Whether some queue has many waits, and the predecessors of nearly all long ones are in the traces."""
    return any(found.surplus(found.anywhere)[0] >= _PROOF_WAITS and (found.paired_share() or 0) >= _PROOF_PAIRED for found in queues)
