"""Which workers are there: each says so every few seconds, from the loop in which it takes its tasks."""

import logging
import time
from contextlib import suppress
from typing import Any

import redis

from simulator.runs.announce import connection, failed, silent
from simulator.runs.models import Experiment, Hunt, Run, State

KEY = "distviz:workers"
"""Names of workers, by the time at which they were last heard, on Redis' clock."""

EVERY_S = 2.0
SPENT = "distviz:spent"
"""Seconds that all workers have spent, by the name of the task."""

GONE_S = 10
"""After so much silence a worker is believed to be gone."""

KNOWN_S = 1.0
"""Who asks again so soon gets the same answer: pages and probes may ask often."""

log = logging.getLogger(__name__)
_known = [(0, float("-inf"))]


def here(name: str) -> None:
    """The worker `name` is there, and takes tasks."""
    try:
        seconds, _micros = connection().time()
        with connection().pipeline() as pipe:
            pipe.zadd(KEY, {name: seconds})
            pipe.zremrangebyscore(KEY, "-inf", seconds - GONE_S)
            pipe.execute()
    except redis.RedisError as trouble:
        log.info("Redis did not hear that this worker is there: %s", trouble)


def answering() -> int:
    """How many workers are there; none where Redis does not answer, for then none can be reached."""
    count, asked = _known[0]
    if silent():
        return 0
    if time.monotonic() - asked >= KNOWN_S:
        try:
            seconds, _micros = connection().time()
            count = int(connection().zcount(KEY, seconds - GONE_S, "+inf"))
        except redis.RedisError:
            failed()
            count = 0
        _known[0] = count, time.monotonic()
    return count


def spend(task: str, seconds: float) -> None:
    """Some seconds more went into tasks of that name."""
    with suppress(redis.RedisError):  # it is only counted
        connection().hincrbyfloat(SPENT, task.rpartition(".")[2], seconds)


def spent() -> dict[str, float]:
    """Seconds that went into tasks so far, by name; since the broker was new."""
    found: Any = connection().hgetall(SPENT)
    return {task.decode(): float(seconds) for task, seconds in found.items()}


def unattended(row: Run | Hunt | Experiment) -> bool:
    """Whether `row` waits, and no worker answers. Asked once of each row that is read: sockets tell it where nobody may wait."""
    waits = row.state == State.QUEUED if isinstance(row, Run) else row.unfinished
    if not waits:
        return False
    found = row.__dict__
    if "unattended" not in found:
        found["unattended"] = answering() == 0
    return bool(found["unattended"])
