"""Stores the branches of many viewers of the same runs together.

One transaction for each would alternate with the workers' writes and with the streams of earlier viewers.
"""

import asyncio
import contextvars
import time
from collections.abc import Callable, Hashable, Sequence
from typing import NamedTuple
from uuid import UUID

from django.db import Error as DatabaseError
from django.db import transaction

from simulator.runs.models import Run
from simulator.runs.privacy.private_sources import recording_keys
from simulator.runs.write_turns import write_turn
from simulator.web.socket.database_threads import DatabaseThreads
from simulator.web.socket.snapshots import Snapshot, loaded

MAX_BATCH_S = 0.5
"""Other writers may have to wait this long."""

BACKLOG = 8
"""More unanswered actions than this are a backlog."""

AFTERMATH_S = 2.5
"""A backlog lasts this long after the start of a batch, while workers compute first segments. Actions that are blocked need no CPU."""


class Batch(NamedTuple):
    """What the actions of one transaction share: the runs that they branch, and branches that can be copied, by what was asked for."""

    parents: list[Run]
    examples: dict[Hashable, list[Run]]


Branching = Callable[[Batch], list[Snapshot]]
Outcome = list[Snapshot] | Exception


class Request(NamedTuple):
    """One viewer's action: a key that is equal for identical actions, a function of its batch, and the future of its result."""

    key: Hashable
    branch: Branching
    future: asyncio.Future[list[Snapshot]]


class ActionBatches:
    """Actions that arrive while others on the same runs are being stored form the next batch."""

    def __init__(self, threads: DatabaseThreads) -> None:
        self._threads = threads
        self._queues: dict[tuple[UUID, ...], list[Request]] = {}  # by the runs to branch; exactly one task serves each
        self._tasks: set[asyncio.Task[None]] = set()  # the event loop keeps only weak references
        self._waiting = 0  # the requests in all queues
        self._backlog_until = 0.0

    @property
    def has_backlog(self) -> bool:
        """Whether many viewers wait for their first frame. They share a core with the streams of those who have theirs."""
        return time.monotonic() < self._backlog_until

    async def submit(self, runs: tuple[UUID, ...], key: Hashable, branch: Branching) -> list[Snapshot]:
        """The result of `branch` for a batch with those of `runs` that exist. It sees the caller's context variables."""
        if runs not in self._queues:
            self._queues[runs] = []
            task = asyncio.create_task(self._serve(runs))
            self._tasks.add(task)
            task.add_done_callback(self._tasks.discard)
        context = contextvars.copy_context()
        future: asyncio.Future[list[Snapshot]] = asyncio.get_running_loop().create_future()
        self._queues[runs].append(Request(key, lambda batch: context.run(branch, batch), future))
        self._waiting += 1
        return await asyncio.shield(future)  # `_serve` sets its result even if this viewer has left

    async def _serve(self, runs: tuple[UUID, ...]) -> None:
        queue = self._queues[runs]
        while queue:
            queue[:] = _grouped(queue)
            batch = [request.branch for request in queue]
            if self._waiting > BACKLOG:
                self._backlog_until = time.monotonic() + AFTERMATH_S
            try:
                outcomes = await self._threads(_store, runs, batch)
            except Exception as error:  # nothing was stored
                outcomes = [error] * len(batch)
            # Requests that arrived meanwhile were appended, so the outcomes belong to the first ones. The rest form the next batch.
            self._waiting -= len(outcomes)
            for outcome in outcomes:
                future = queue.pop(0).future
                if isinstance(outcome, Exception):
                    future.set_exception(outcome)
                else:
                    future.set_result(outcome)
        del self._queues[runs]  # no `await` since the queue was found empty, so no request can have joined it


def _grouped(requests: Sequence[Request]) -> list[Request]:
    """Identical actions together, in order of first arrival: each batch must check one of them before it can copy it."""
    groups: dict[Hashable, list[Request]] = {}
    for request in requests:
        groups.setdefault(request.key, []).append(request)
    return [request for group in groups.values() for request in group]


def _store(runs: tuple[UUID, ...], requests: Sequence[Branching]) -> list[Outcome]:
    """The outcomes of as many of `requests` as there is time for."""
    batch = Batch(loaded(runs), {})
    if len(requests) == 1 or any(map(recording_keys, batch.parents)):  # checking a recording may wait for a job process
        return [_outcome(requests[0], batch)]
    outcomes = []
    with write_turn(), transaction.atomic():
        until = time.monotonic() + MAX_BATCH_S
        for branch in requests:
            outcomes.append(_outcome(branch, batch))
            if time.monotonic() > until:
                break
    return outcomes


def _outcome(branch: Branching, batch: Batch) -> Outcome:
    try:
        return branch(batch)
    except DatabaseError:
        raise  # the transaction is lost
    except Exception as error:
        return error
