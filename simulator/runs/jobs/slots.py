"""Slots for long jobs. A worker has one pool process more than it has slots, so long jobs never make a short one wait for long.

A slot is a locked byte of a file: the kernel frees it when its process dies, and a fork does not inherit it.
"""

import fcntl
import os
import secrets
from functools import cache
from pathlib import Path

from django.conf import settings

SHORT_S = 3.0
"""A job needs a slot after this time if other tasks are queued, and after five times as long in any case."""

VARIABLE = "DISTVIZ_WORKER_SLOTS"
"""The first byte of this worker's slots, and their number. Pool processes get it through the environment, forked or spawned."""


def provide(count: int) -> None:
    """Give this worker `count` slots; call it before the pool starts. Workers that share the file get different bytes."""
    os.environ[VARIABLE] = f"{secrets.randbits(60)} {count}"


class Slot:
    """The slot of one job, if it has one."""

    def __init__(self) -> None:
        self._byte: int | None = None

    def take(self) -> bool:
        """Whether the job has a slot now. Always true in a worker without slots."""
        if self._byte is not None or VARIABLE not in os.environ:
            return True
        first, count = map(int, os.environ[VARIABLE].split())
        for byte in range(first, first + count):
            try:
                fcntl.lockf(_file(), fcntl.LOCK_EX | fcntl.LOCK_NB, 1, byte)
            except (BlockingIOError, PermissionError):
                continue
            self._byte = byte
            return True
        return False

    def free(self) -> None:
        """Release the slot."""
        if self._byte is not None:
            fcntl.lockf(_file(), fcntl.LOCK_UN, 1, self._byte)
            self._byte = None


@cache
def _file() -> int:
    Path(settings.VAR).mkdir(mode=0o700, parents=True, exist_ok=True)
    return os.open(Path(settings.VAR) / "worker.slots", os.O_RDWR | os.O_CREAT, 0o666)
