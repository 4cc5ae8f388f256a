"""The history on which the verdicts are based: periodic queue lengths, snapshots of the counters, and the SLO account of each window."""

from bisect import bisect_left, bisect_right
from types import SimpleNamespace
from typing import NamedTuple, cast

import numpy as np
from numpy.typing import NDArray

from simulator.judges.objective import RequestCounts
from simulator.systems.architecture.bottlenecks.usage import SNAPSHOT_ARRAYS, Snapshot, billed, lifetime_ns, snapshot
from simulator.systems.architecture.kernel.layout import State
from simulator.systems.architecture.results.backlog import Backlog, current_backlog

SAMPLES_PER_OBSERVATION = 4
"""The verdicts need far fewer samples than a viewer. A run without a trace takes only these."""
MAX_SNAPSHOTS = 32
"""Beyond this, every second snapshot is dropped and the interval doubles."""


class _Moment(NamedTuple):
    """The inputs of a snapshot. Few are ever needed, and copying is much cheaper than evaluating."""

    at_ns: int
    counters: State  # only its SNAPSHOT_ARRAYS
    backlog: Backlog


class Evidence:
    """The observations of one run."""

    def __init__(self, state: State) -> None:
        self.times: list[int] = []  # of the observations, ascending
        self.accounts: list[tuple[int, RequestCounts]] = []  # (time, account), if the run has an objective
        self.billed_in_warm_up = billed(state)
        self.lifetime_in_warm_up = lifetime_ns(state)
        self.longest_queue = np.zeros(len(state.nodes), np.int64)  # of each instance
        self._queues: list[NDArray[np.int32]] = []
        self._snapshots, self._stride = [_moment(state, current_backlog(state))], 4

    def observe(self, now_ns: int, state: State, backlog: Backlog | None = None) -> None:
        """Record the current backlog, at most once for each time. Pass it if it is already known."""
        if self.times and self.times[-1] >= now_ns:
            return
        backlog = backlog or current_backlog(state)
        self.times.append(now_ns)
        self._queues.append(backlog.total.astype(np.int32))
        self.longest_queue = np.maximum(self.longest_queue, backlog.length)
        if len(self.times) % self._stride == 0:
            self._snapshots.append(_moment(state, backlog))
        if len(self._snapshots) > MAX_SNAPSHOTS:
            self._snapshots, self._stride = self._snapshots[::2], 2 * self._stride

    def queues(self, since_ns: int) -> tuple[list[int], NDArray[np.int32]]:
        """(times, [time, node]: queue length) from since_ns on."""
        first = bisect_left(self.times, since_ns)
        return self.times[first:], np.array(self._queues[first:])

    def snapshot_before(self, at_ns: int) -> Snapshot:
        """The last remaining snapshot that was taken no later than at_ns."""
        moment = self._snapshots[bisect_right(self._snapshots, at_ns, key=lambda kept: kept.at_ns) - 1]
        return snapshot(moment.counters, moment.backlog)


def _moment(state: State, backlog: Backlog) -> _Moment:
    arrays = {name: getattr(state, name) for name in SNAPSHOT_ARRAYS}
    counters = {name: np.frombuffer(array.tobytes(), array.dtype) for name, array in arrays.items()}  # `copy` goes field by field
    return _Moment(state.cells["now"].item(), cast(State, SimpleNamespace(**counters)), backlog)
