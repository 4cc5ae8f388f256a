"""Worker liveness. Each worker sends a heartbeat every few seconds from the loop that consumes its tasks."""

import logging
import time
from contextlib import suppress
from typing import cast

import redis

from simulator.runs.announce import connection, failed, silent
from simulator.runs.models import Run, State, StudyRow

KEY = "distviz:workers"
"""A sorted set of worker names, scored by their last heartbeat on the Redis clock."""

CORES = "distviz:cores"
"""The same with one member for each job that a worker can compute at once."""

EVERY_S = 2.0
SPENT = "distviz:spent"
"""Total compute seconds of all workers, by task name."""

TIMEOUT_S = 10
"""A worker without a heartbeat for this long is considered dead."""

CACHE_S = 1.0
"""The cache lifetime of the worker count, which pages and probes read often."""

log = logging.getLogger(__name__)
_known = [(0, float("-inf"))]


def heartbeat(name: str, cores: int = 1) -> None:
    """Record a heartbeat of the worker `name`, which computes on so many cores."""
    try:
        seconds, _micros = connection().time()
        with connection().pipeline() as pipe:
            pipe.zadd(KEY, {name: seconds})
            pipe.zadd(CORES, {f"{name}/{core}": seconds for core in range(cores)})
            for key in (KEY, CORES):
                pipe.zremrangebyscore(key, "-inf", seconds - TIMEOUT_S)
            pipe.execute()
    except redis.RedisError as error:
        log.info("could not send the worker heartbeat to Redis: %s", error)


def live_count() -> int:
    """The number of live workers. It is 0 while Redis is down, since none can be reached."""
    count, checked_at = _known[0]
    if silent():
        return 0
    if time.monotonic() - checked_at >= CACHE_S:
        try:
            seconds, _micros = connection().time()
            count = int(connection().zcount(KEY, seconds - TIMEOUT_S, "+inf"))
        except redis.RedisError:
            failed()
            count = 0
        _known[0] = count, time.monotonic()
    return count


def count_cores() -> int:
    """The jobs that the workers can compute at once; 0 if that is unknown. A dead worker counts until another's heartbeat removes it."""
    try:
        return 0 if silent() else int(connection().zcard(CORES))
    except redis.RedisError:
        failed()
        return 0


def spend(task: str, seconds: float) -> None:
    """Add to the compute time of a task name."""
    with suppress(redis.RedisError):  # only a metric
        connection().hincrbyfloat(SPENT, task.rpartition(".")[2], seconds)


def spent() -> dict[str, float]:
    """Compute seconds by task name, since the broker's data was last reset."""
    found = cast("dict[bytes, bytes]", connection().hgetall(SPENT))
    return {task.decode(): float(seconds) for task, seconds in found.items()}


def unattended(row: Run | StudyRow) -> bool:
    """Whether `row` is waiting while no worker is alive. Cached on `row`, because websockets need it where they must not block."""
    waits = row.state == State.QUEUED if isinstance(row, Run) else row.unfinished
    if not waits:
        return False
    found = row.__dict__
    if "unattended" not in found:
        found["unattended"] = live_count() == 0
    return bool(found["unattended"])


def has_attendance_changed(row: Run) -> bool:
    """Whether the answer of `unattended` that is cached on `row` is out of date."""
    return "unattended" in row.__dict__ and row.__dict__["unattended"] != (live_count() == 0)
