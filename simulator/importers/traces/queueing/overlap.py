"""The overlap of intervals: how many are in progress, and for how long."""

from typing import TypeAlias

import numpy as np
import numpy.typing as npt

from simulator.engine.clock import MS
from simulator.importers.traces.arrays import Times

Counts: TypeAlias = npt.NDArray[np.int64]
Mask: TypeAlias = npt.NDArray[np.bool_]

_CLOCK_NS = 1.1 * MS
"""Some SDKs start their spans on a clock of whole milliseconds."""


class Overlap:
    """Intervals in ns. The last `tolerance` of each is ignored, so that a successor on a coarse clock does not overlap it.

    others: for each interval, how many were in progress when it started.
    times, levels: every start and end in order, and the number in progress after it.
    """

    def __init__(self, starts: Times, ends: Times):
        self.starts, self.ends = starts, ends
        self.mean_ns = float((ends - starts).mean())
        self.tolerance = min(_CLOCK_NS, 0.1 * float(np.median(ends - starts)))
        self.trimmed_ends = np.maximum(ends - self.tolerance, np.nextafter(starts, np.inf))
        events = np.concatenate([self.trimmed_ends, starts])
        order = np.argsort(events, kind="stable")
        self.times, self.levels = events[order], np.cumsum(np.where(order < len(starts), -1, 1))
        by_event = np.empty(len(events), np.int64)
        by_event[order] = self.levels
        self.others: Counts = by_event[len(starts) :] - 1
        self.peak = int(self.others.max()) + 1

    @property
    def rate(self) -> float:
        """Starts per ns, without the longest pauses, which lie between instances and between exports."""
        pauses = np.diff(np.sort(self.starts))
        return 1 / max(1.0, float(np.minimum(pauses, np.quantile(pauses, 0.98)).mean())) if len(pauses) else 0.0

    def expected_above(self) -> Times:
        """By level: the number of random arrivals that would have found at least so many in progress."""
        time_at = np.bincount(self.levels[:-1], np.diff(self.times), self.peak + 1)
        expected: Times = np.cumsum(time_at[::-1], dtype=np.float64)[::-1] * self.rate
        return expected

    def observed_above(self) -> Counts:
        """By level: the number of starts that did."""
        observed: Counts = np.cumsum(np.bincount(self.others, minlength=self.peak + 1)[::-1])[::-1]
        return observed

    def periods(self, level: int) -> tuple[Times, Times]:
        """The beginnings and ends of the periods with at least `level` in progress."""
        changes = np.diff((self.levels >= level).astype(np.int64), prepend=0)
        return self.times[changes > 0], self.times[changes < 0]

    def level_at(self, moments: Times) -> Counts:
        """How many are in progress at each moment."""
        levels: Counts = np.append(0, self.levels)[np.searchsorted(self.times, moments, "right")]
        return levels

    def time_above(self, level: int, moments: Times) -> Times:
        """For each moment: for how long at least `level` have been in progress until then."""
        totals = np.append(0.0, np.cumsum(np.diff(self.times) * (self.levels[:-1] >= level)))
        found: Times = np.interp(moments, self.times, totals)
        return found

    def since(self, releases: Times, moments: Times) -> tuple[Times, Counts]:
        """For each moment: the time since the last of the ascending, trimmed `releases`, or infinity, and the index of that."""
        last = np.searchsorted(releases, moments, "right") - 1
        return np.where(last >= 0, moments - np.append(releases, 0.0)[last] - self.tolerance, np.inf), last


def kinds_of(kinds: Counts) -> list[Counts]:
    """The positions of each kind."""
    order = np.argsort(kinds, kind="stable")
    return np.split(order, np.flatnonzero(np.diff(kinds[order])) + 1)
