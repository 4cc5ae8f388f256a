"""Decides when a run gives way to queued runs whose viewers need a worker more urgently.

A run has three phases, each with its own queue: its first segments, the other segments, and the measurement of a branch's effect. When it
resumes it simulates its past again, so it gives way at most once before each of the last two, and only while that past is cheap.
"""

import time

import redis

from simulator.runs.jobs import child
from simulator.runs.jobs.slots import SHORT_S
from simulator.runs.models import Run
from simulator.runs.scheduling import task_queue

FIRST_BATCHES = 2
"""The first segment is stored alone. The next batch lets the viewer see what the action did."""


class Turn:
    """One task's turn at a run. Only a worker's job gives way: elsewhere nothing would take the run up again."""

    def __init__(self, run: Run, may_give_way: bool) -> None:
        self._in_first_phase = run.segment_count == run.first_segment
        self._until = time.monotonic() + SHORT_S if may_give_way and child.inside() else 0.0

    def ends_after(self, batches: int) -> bool:
        """Whether to give way before the other segments, now that this task has stored so many batches."""
        if not self._in_first_phase or batches < FIRST_BATCHES:
            return False
        self._in_first_phase = False
        return self._others_lack_segments()

    def ends_before_effect(self, batches: int) -> bool:
        """Whether to give way after the last segment. A task that has stored nothing was queued for the effect."""
        return batches > 0 and self._others_lack_segments()

    def _others_lack_segments(self) -> bool:
        try:
            return time.monotonic() < self._until and task_queue.waiting_runs(task_queue.OTHER_SEGMENTS) > 0
        except redis.RedisError:
            return False
