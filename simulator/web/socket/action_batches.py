"""Stores the branches of many viewers of the same runs together.

One transaction for each would alternate with the workers' writes and with the streams of earlier viewers, and take five times as long.
"""

import asyncio
import contextvars
import time
from collections import deque
from collections.abc import Callable, Sequence
from contextlib import nullcontext
from functools import partial
from typing import NamedTuple
from uuid import UUID

from django.db import Error as DatabaseError
from django.db import connection

from simulator.runs.models import Run
from simulator.runs.privacy.private_sources import recording_keys
from simulator.runs.write_transaction import write_transaction
from simulator.web.socket.database_threads import DatabaseThreads
from simulator.web.socket.snapshots import Snapshot, loaded

MAX_BATCH_S = 1.0
"""Other writers wait this long on SQLite."""

Branching = Callable[[list[Run]], list[Snapshot]]
Outcome = list[Snapshot] | Exception


class Request(NamedTuple):
    """One viewer's action: a function of the parents, and the future of its result."""

    branch: Branching
    future: asyncio.Future[list[Snapshot]]


class ActionBatches:
    """Actions that arrive while others on the same runs are being stored form the next batch. `waiting` counts all unanswered ones."""

    def __init__(self, threads: DatabaseThreads) -> None:
        self._threads = threads
        self._queues: dict[tuple[UUID, ...], deque[Request]] = {}
        self._tasks: set[asyncio.Task[None]] = set()
        self.waiting = 0

    async def submit(self, runs: tuple[UUID, ...], branch: Branching) -> list[Snapshot]:
        """The result of `branch` for those of `runs` that exist. It sees the caller's context variables."""
        if runs not in self._queues:
            self._queues[runs] = deque()
            self._tasks.add(task := asyncio.create_task(self._serve(runs)))
            task.add_done_callback(self._tasks.discard)
        request = Request(partial(contextvars.copy_context().run, branch), asyncio.get_running_loop().create_future())
        self._queues[runs].append(request)
        self.waiting += 1
        return await asyncio.shield(request.future)

    async def _serve(self, runs: tuple[UUID, ...]) -> None:
        queue = self._queues[runs]
        while batch := [request.branch for request in queue]:
            try:
                outcomes = await self._threads(_store, runs, batch)
            except Exception as error:  # nothing was stored
                outcomes = [error] * len(batch)
            self.waiting -= len(outcomes)
            for outcome in outcomes:
                future = queue.popleft().future
                if isinstance(outcome, Exception):
                    future.set_exception(outcome)
                else:
                    future.set_result(outcome)
        del self._queues[runs]


def _store(runs: tuple[UUID, ...], batch: Sequence[Branching]) -> list[Outcome]:
    """The outcomes of as many of `batch` as there is time for."""
    parents, until = loaded(runs), time.monotonic() + MAX_BATCH_S
    # Checking a recording may wait for a job process. On PostgreSQL, two batches could lock the runs that they follow in opposite order.
    is_together = len(batch) > 1 and connection.vendor == "sqlite" and not any(map(recording_keys, parents))
    outcomes: list[Outcome] = []
    with write_transaction() if is_together else nullcontext():
        for branch in batch:
            try:
                outcomes.append(branch(parents))
            except Exception as error:
                if is_together and isinstance(error, DatabaseError):
                    raise
                outcomes.append(error)
            if time.monotonic() > until or isinstance(outcomes[-1], DatabaseError):
                break
    return outcomes
