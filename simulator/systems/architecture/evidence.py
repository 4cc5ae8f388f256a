"""What the verdicts go by: who waited where at even times, some snapshots of the counters, and the outcomes by the end of each window."""

from bisect import bisect_left, bisect_right

import numpy as np

from simulator.judges.objective import Account
from simulator.systems.architecture.kernel.layout import Array, State
from simulator.systems.architecture.usage import Snapshot, billed, snapshot
from simulator.systems.architecture.waiting import Waiting, waiting

SNAPSHOTS_AT_MOST = 32


class Evidence:
    """times: of the samples, rising. accounts: (at_ns, Account), where there is an objective. longest: queue of each instance."""

    def __init__(self, state: State) -> None:
        self.times: list[int] = []
        self.accounts: list[tuple[int, Account]] = []
        self.billed_in_warm_up = billed(state)
        self.longest = np.zeros(len(state.nodes), np.int64)
        self._queues: list[Array] = []
        self._snapshots, self._stride = [snapshot(state, waiting(state))], 4

    def look(self, now_ns: int, state: State, there: Waiting | None = None) -> None:
        """Note who waits now (`there`, if that is known already); once for each time."""
        if self.times and self.times[-1] >= now_ns:
            return
        there = there or waiting(state)
        self.times.append(now_ns)
        self._queues.append(there.total.astype(np.int32))
        self.longest = np.maximum(self.longest, there.length)
        if len(self.times) % self._stride == 0:
            self._snapshots.append(snapshot(state, there))
        if len(self._snapshots) > SNAPSHOTS_AT_MOST:
            self._snapshots, self._stride = self._snapshots[::2], 2 * self._stride

    def queues(self, since_ns: int) -> tuple[list[int], Array]:
        """(times, int32[times, n]: who waited for each instance) from then on."""
        first = bisect_left(self.times, since_ns)
        return self.times[first:], np.array(self._queues[first:])

    def snapshot_before(self, at_ns: int) -> Snapshot:
        """The last one that was kept up to then."""
        return self._snapshots[bisect_right(self._snapshots, at_ns, key=lambda kept: kept.at_ns) - 1]
