"""Shares, through the broker, the recent write failures that no measurement of the disk shows."""

import time
from contextlib import suppress
from functools import lru_cache

import redis

from simulator.runs import announce

ANY = "distviz:disk-full"
DATABASE = "distviz:disk-full:database"
"""The broker's keys: some write has failed for lack of space; the database refuses writes."""

REMEMBERED_S = 30


def remember(key: str) -> None:
    """Tell all processes about a failure."""
    with suppress(redis.RedisError):
        announce.connection().set(key, 1, ex=REMEMBERED_S)
    _database_failed_in.cache_clear()


def failed_recently(key: str = ANY) -> bool:
    """Whether any process has just reported a failure. False while the broker is down."""
    if announce.silent():
        return False
    try:
        return bool(announce.connection().exists(key))
    except redis.RedisError:
        announce.failed()
        return False


def database_failed_recently() -> bool:
    """Like `failed_recently(DATABASE)`, but a process asks the broker at most once a second."""
    return _database_failed_in(int(time.monotonic()))


@lru_cache(maxsize=1)
def _database_failed_in(_second: int) -> bool:
    return failed_recently(DATABASE)
