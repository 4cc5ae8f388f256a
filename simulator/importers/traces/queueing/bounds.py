"""The lower bounds of limits. A system that had so many requests in progress at once has at least so many threads or connections."""

from bisect import bisect_left
from collections.abc import Sequence

import numpy as np

from simulator.importers.traces.queueing.holds import Axis, Hold, kinds
from simulator.importers.traces.queueing.instances import Grouping
from simulator.importers.traces.queueing.slowdowns import Durations, fifo_waits

_MAX_BOUND, _MAX_UTILISATION = 100_000, 0.9
_MIN_UNSLOWED = 10
"""Work can queue inside its span. So an overlap proves that there are so many cores only if this many pieces reached it at full speed."""


def by_load(holds: Sequence[Hold], grouping: Grouping | None, per_traced_ns: float) -> int:
    """The bound by Little's law, which also holds for sampled traces. per_traced_ns: the real rate of one traced request."""
    busy = sum(hold.end_ns - hold.start_ns for hold in holds) * per_traced_ns / (grouping.running if grouping else 1)
    return min(_MAX_BOUND, int(busy / _MAX_UTILISATION) + 1)


def highest_overlap(holds: Sequence[Hold], grouping: Grouping | None, per_traced_ns: float) -> int:
    """The bound of threads or connections."""
    return min(_MAX_BOUND, max(Axis(holds, grouping).overlap.peak, by_load(holds, grouping, per_traced_ns))) if holds else 1


def unqueued_overlap(calls: Sequence[Hold], grouping: Grouping | None, per_traced_ns: float) -> int:
    """The same for client spans, which may include the wait for a connection. If they slow down, only those that overtake others count."""
    spans, peak = Axis(calls, grouping).overlap, highest_overlap(calls, grouping, per_traced_ns)
    if not Durations(spans, kinds(calls)).limits():
        return peak
    return bisect_left(range(peak), True, lo=1, key=lambda limit: limit >= spans.peak or fifo_waits(spans, limit) is not None)


def unslowed_overlap(work: Sequence[Hold], grouping: Grouping | None, per_traced_ns: float) -> int:
    """The bound of cores, if all self time is CPU time."""
    if not work:
        return 1
    spans = Axis(work, grouping).overlap
    reached = max(1, int(np.sum(spans.observed_above() >= _MIN_UNSLOWED)))
    return max(min([reached, *Durations(spans, kinds(work)).limits()[:1]]), by_load(work, grouping, per_traced_ns))
