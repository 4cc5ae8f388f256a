"""Measures how late a real-time host is."""

from collections import Counter

from simulator.engine.clock import MS
from simulator.maelstrom.outputs import Lag

RESOLUTION_NS = 50_000


class LagMeter:
    """The distribution of the delays between the time at which a message was due and its write."""

    def __init__(self) -> None:
        self._counts: Counter[int] = Counter()
        self._total_ns = self._max_ns = 0

    def delivered(self, lag_ns: int) -> None:
        """A message was written this late."""
        self._counts[-(-lag_ns // RESOLUTION_NS)] += 1
        self._total_ns += lag_ns
        self.stalled(lag_ns)

    def stalled(self, lag_ns: int) -> None:
        """The host did not read for this long. That counts only towards the maximum."""
        self._max_ns = max(self._max_ns, lag_ns)

    def result(self) -> Lag:
        """The figures, in ms."""
        count, seen, p99_ns = self._counts.total(), 0, 0
        for bucket in sorted(self._counts):
            seen += self._counts[bucket]
            if 100 * seen >= 99 * count:
                p99_ns = min(bucket * RESOLUTION_NS, self._max_ns)
                break
        return Lag(round(self._total_ns / max(1, count) / MS, 2), round(p99_ns / MS, 2), round(self._max_ns / MS, 2))
