"""Sums over a window that ends at each sample of a segment."""

from bisect import bisect_right
from collections.abc import Mapping

import numpy as np

from simulator.engine.clock import S
from simulator.parts.jit.tables import Floats, Ints

WINDOWS_S = (1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600, 21600, 86400)


def window_for(duration_ns: int) -> int:
    """A round length of at most a twentieth of the run and at least a second, like `windowOf` in the viewer's trace/progress.js."""
    return S * max((seconds for seconds in WINDOWS_S if 20 * S * seconds <= duration_ns), default=1)


class SlidingWindow:
    """Keeps as much of the earlier samples as the next windows need. A window begins at the last sample that is long enough ago."""

    def __init__(self, length_ns: int) -> None:
        self._length_ns = length_ns
        self._times: list[int] = []
        self._totals: list[Floats] = []
        self._needed = 0  # the start of the last window, as an index of `_times`

    def advance(self, t_ns: Ints, totals: Mapping[str, Floats | Ints]) -> tuple[Ints, dict[str, Floats]]:
        """(the length of each sample's window, the increase of each total in it). The first sample repeats the last of the previous call.

        totals: [sample, column] since time 0.
        """
        now = np.concatenate(list(totals.values()), axis=1, dtype=float)
        self._times, self._totals = self._times[self._needed : -1] + t_ns.tolist(), self._totals[self._needed : -1] + list(now)
        starts = [max(0, bisect_right(self._times, at_ns - self._length_ns) - 1) for at_ns in t_ns.tolist()]
        self._needed = starts[-1]
        increase, column, by_name = now - np.array([self._totals[start] for start in starts]), 0, {}
        for name, total in totals.items():
            by_name[name] = increase[:, column : column + total.shape[1]]
            column += total.shape[1]
        return t_ns - np.array([self._times[start] for start in starts], np.int64), by_name
