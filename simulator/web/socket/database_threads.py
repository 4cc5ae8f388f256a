"""Threads in which sockets use the database.

Channels' `database_sync_to_async` opens a connection for every call, which costs more than most queries. These threads keep theirs while
there is work, and end when there is none.
"""

import asyncio
import contextvars
import threading
from collections.abc import Callable
from concurrent.futures import Future
from contextlib import suppress
from functools import partial
from queue import Empty, SimpleQueue
from typing import TypeVar

from django.db import Error as DatabaseError
from django.db import connections

Result = TypeVar("Result")

IDLE_S = 1.0
"""A connection that has been idle for longer is not reused, since the database may have restarted."""


class DatabaseThreads:
    """Runs calls in order of arrival, in at most `count` threads."""

    def __init__(self, count: int) -> None:
        self._count = count
        self._calls: SimpleQueue[Callable[[], None]] = SimpleQueue()
        self._lock = threading.Lock()
        self._threads = self._unfinished = 0

    async def __call__(self, function: Callable[..., Result], *arguments: object) -> Result:
        """The result of `function`, which sees the caller's context variables."""
        future: Future[Result] = Future()
        with self._lock:
            self._unfinished += 1
            self._calls.put(partial(self._run, partial(contextvars.copy_context().run, function, *arguments), future))
            if self._threads < min(self._count, self._unfinished):
                threading.Thread(target=self._serve, name="socket database", daemon=True).start()
                self._threads += 1
        return await asyncio.wrap_future(future)

    def _serve(self) -> None:
        while True:
            try:
                self._calls.get(timeout=IDLE_S)()
            except Empty:
                _disconnect()
                with self._lock:
                    if self._calls.empty():
                        self._threads -= 1
                        return

    def _run(self, function: Callable[[], Result], future: Future[Result]) -> None:
        try:
            if future.set_running_or_notify_cancel():
                future.set_result(function())
        except Exception as error:
            if isinstance(error, DatabaseError):
                _disconnect()
            future.set_exception(error)
        finally:
            with self._lock:
                self._unfinished -= 1


def _disconnect() -> None:
    with suppress(DatabaseError):
        connections.close_all()
