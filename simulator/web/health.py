"""Health probes of the database, the broker and the workers, for /healthz."""

import asyncio
import logging
import time
from collections.abc import Callable
from typing import Generic, TypeVar

import redis
from channels.db import database_sync_to_async
from django.db import Error as DatabaseTrouble
from django.db import connection

from simulator.runs import announce
from simulator.runs.scheduling import workers

T = TypeVar("T")

PATIENCE_S = 2.0
"""The default timeout of a probe."""

FRESH_S = 1.0
"""The cache lifetime of a result."""

GIVEN_UP_S = 30.0
"""A check that hangs for this long is abandoned, and a new one is started."""

log = logging.getLogger(__name__)


class Look(Generic[T]):
    """A check that runs in a thread at most once a second. Concurrent callers share it, also while it hangs."""

    def __init__(self, ask: Callable[[], T], patience_s: float | None = None) -> None:
        self._ask, self._patience_s = ask, patience_s
        self._answer: T | None = None
        self._answered = self._began = float("-inf")
        self._coming: asyncio.Task[None] | None = None

    async def answer(self) -> T | None:
        """The result, or None if the check failed or timed out."""
        now = time.monotonic()
        if self._coming is None and now - self._answered < FRESH_S:
            return self._answer
        if self._coming is None or now - self._began > GIVEN_UP_S:
            self._began, self._coming = now, asyncio.create_task(self._look())
        coming, _silent = await asyncio.wait({self._coming}, timeout=max(0.0, self._began + (self._patience_s or PATIENCE_S) - now))
        return self._answer if coming else None

    async def _look(self) -> None:
        mine, answer = self._began, None
        try:
            answer = await database_sync_to_async(self._ask, thread_sensitive=False)()
        except (DatabaseTrouble, redis.RedisError) as trouble:
            if self._answer is not None:  # log once per outage
                log.warning("a part does not answer: %s", trouble)
        finally:
            if mine == self._began:
                self._answer, self._answered, self._coming = answer, time.monotonic(), None


def _database() -> bool:
    with connection.cursor() as cursor:
        cursor.execute("SELECT 1")
    return True


def parts() -> dict[str, Look[bool]]:
    """A probe for each dependency."""
    return {"database": Look(_database), "broker": Look(lambda: bool(announce.connection().ping())),
            "worker": Look(lambda: workers.answering() > 0)}
