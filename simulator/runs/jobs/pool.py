"""The pool of job processes of one web server. Neither one client nor all downloads together can occupy the whole pool."""

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from threading import Condition

from simulator.runs.jobs.process import TICK_S, JobProcess

POOL_SIZE = 4

MAX_IDLE = 1
"""The number of idle processes kept between jobs."""

NICENESS = 10
"""Pages and websockets come first."""


class Busy(Exception):
    """No process became available in time."""


@dataclass(eq=False, slots=True)
class Claim:
    """A job that holds a process or waits for one. A download holds its process for as long as the client reads.

    can_wait: it gets a process only if no other claim could take it. That may change while it waits.
    """

    client: str
    download: bool
    can_wait: bool = False


class ProcessPool:
    """A thread-safe pool. The waiting client that holds the fewest processes goes first, and ties go to the earliest arrival."""

    def __init__(
        self, count: int = POOL_SIZE, start: Callable[[], JobProcess] = lambda: JobProcess(niceness=NICENESS), per_client: int | None = None
    ) -> None:
        """per_client: the most processes that one client holds; by default all but one."""
        self._count, self._start, self._per_client = count, start, per_client or count
        self._changed = Condition()
        self._holding: list[Claim] = []
        self._waiting: list[Claim] = []
        self._idle: list[JobProcess] = []

    @contextmanager
    def process(self, claim: Claim, watch: Callable[[], None], wait_s: float) -> Iterator[JobProcess]:
        """Acquire a process for one job. `watch` is called while waiting and may raise. Raises Busy after `wait_s`."""
        process = self._acquire(claim, watch, time.monotonic() + wait_s)
        try:
            process = process or self._start()
            yield process
        finally:
            self._release(claim, process)

    def close(self) -> None:
        """Stop the idle processes."""
        with self._changed:
            while self._idle:
                self._idle.pop().stop()

    def _acquire(self, claim: Claim, watch: Callable[[], None], deadline: float) -> JobProcess | None:
        with self._changed:
            self._waiting.append(claim)
            try:
                while self._next() is not claim:
                    watch()
                    if time.monotonic() > deadline:
                        raise Busy
                    self._changed.wait(5 * TICK_S)
            finally:
                self._waiting.remove(claim)
                self._changed.notify_all()
            self._holding.append(claim)
            self._idle = [process for process in self._idle if process.ready]
            return self._idle.pop() if self._idle else None

    def _release(self, claim: Claim, process: JobProcess | None) -> None:
        with self._changed:
            self._holding.remove(claim)
            if process is not None and process.ready:
                self._idle.append(process)
            surplus = self._idle.pop(0) if len(self._idle) > MAX_IDLE + len(self._waiting) else None
            self._changed.notify_all()
        if surplus is not None:
            surplus.stop()

    def _next(self) -> Claim | None:
        free = self._count - len(self._holding)
        waiting = [claim for claim in self._waiting if self._held_by(claim) < self._per_client]
        allowed = [claim for claim in waiting if free > 1 or (free == 1 and self._may_take_last(claim))]
        return min(allowed, key=lambda claim: (claim.can_wait, self._held_by(claim)), default=None)

    def _may_take_last(self, claim: Claim) -> bool:
        """False if the whole pool would then belong to one client, or to downloads."""
        return not self._holding or not (
            self._held_by(claim) == len(self._holding) or (claim.download and all(other.download for other in self._holding))
        )

    def _held_by(self, claim: Claim) -> int:
        return sum(other.client == claim.client for other in self._holding)
