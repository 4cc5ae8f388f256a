"""Health probes of the database, the broker, the workers and the disk, for /healthz."""

import asyncio
import logging
import time
from collections.abc import Callable
from typing import Generic, TypeVar

import redis
from channels.db import database_sync_to_async
from django.db import Error as DatabaseError
from django.db import connection

from simulator.runs import announce
from simulator.runs.disk import recent, space
from simulator.runs.scheduling import workers

T = TypeVar("T")

TIMEOUT_S = 2.0
"""The default timeout of a probe."""

CACHE_S = 1.0
"""The cache lifetime of a result."""

ABANDON_S = 30.0
"""A check that hangs for this long is abandoned, and a new one is started."""

log = logging.getLogger(__name__)


class Probe(Generic[T]):
    """A check that runs in a thread at most once a second. Concurrent callers share it, also while it hangs."""

    def __init__(self, check: Callable[[], T], timeout_s: float | None = None) -> None:
        self._check, self._timeout_s = check, timeout_s
        self._result: T | None = None
        self._finished = self._began = float("-inf")
        self._task: asyncio.Task[None] | None = None

    async def result(self) -> T | None:
        """The result, or None if the check failed or timed out."""
        now = time.monotonic()
        if self._task is None and now - self._finished < CACHE_S:
            return self._result
        if self._task is None or now - self._began > ABANDON_S:
            self._began, self._task = now, asyncio.create_task(self._run())
        done, _pending = await asyncio.wait({self._task}, timeout=max(0.0, self._began + (self._timeout_s or TIMEOUT_S) - now))
        return self._result if done else None

    async def _run(self) -> None:
        mine, result = self._began, None
        try:
            result = await database_sync_to_async(self._check, thread_sensitive=False)()
        except (DatabaseError, redis.RedisError) as error:
            if self._result is not None:  # log once per outage
                log.warning("a health check failed: %s", error)
        finally:
            if mine == self._began:
                self._result, self._finished, self._task = result, time.monotonic(), None


def _database() -> bool:
    with connection.cursor() as cursor:
        cursor.execute("SELECT 1")
    return space.is_writable()


def disk_has_space() -> bool:
    """Whether new work is accepted, and no write has just failed for lack of space."""
    return space.has_space() and not recent.failed_recently()


def probes() -> dict[str, Probe[bool]]:
    """A probe for each dependency."""
    return {
        "database": Probe(_database),
        "broker": Probe(lambda: bool(announce.connection().ping())),
        "worker": Probe(lambda: workers.live_count() > 0),
        "disk": Probe(disk_has_space),
    }
