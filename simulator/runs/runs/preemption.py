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
"""The first has the segment that the viewer waits for. The next lets the viewer see what the action did."""


class Turn:
    """One task's turn at a run. Only a worker's job gives way: elsewhere nothing would take the run up again."""

    def __init__(self, run: Run) -> None:
        self._awaited = max(run.first_segment, (run.branch_at_ns or 0) // run.window_ns)  # an unfinished parent lacks some of the past
        self._in_first_phase = run.segment_count <= self._awaited
        self._batches_of_past = 0
        self._until = time.monotonic() + SHORT_S if child.inside() else 0.0

    def ends_after(self, batches: int, segments: int) -> bool:
        """Whether to give way before the other segments, now that this task has stored `batches` and the run has `segments`."""
        if segments <= self._awaited:
            self._batches_of_past = batches
        if not self._in_first_phase or batches - self._batches_of_past < FIRST_BATCHES:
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
