"""File-based coordination of compiler processes: mutual exclusion, liveness and progress."""

import json
import os
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from fcntl import LOCK_EX, LOCK_NB, LOCK_SH, LOCK_UN, flock
from pathlib import Path
from typing import TextIO

from django.conf import settings

WAITING = datetime(1970, 1, 1, tzinfo=UTC)
"""The lease of a chunk that waits for the compiler: expired, so that any task may claim it, and unlike every other lease."""

_announced: list[TextIO] = []
"""The locks that `announce` holds."""


@contextmanager
def exclusive() -> Iterator[None]:
    """Hold the exclusive compiler lock during the block."""
    with _opened("compiler.alive") as alive, _opened("compiler.lock") as lock:
        flock(alive, LOCK_SH)
        flock(lock, LOCK_EX)
        yield


def announce() -> None:
    """Declare that a compiler is about to start. It counts as alive until `withdraw`, or until this process and its forks end."""
    alive = _opened("compiler.alive")
    flock(alive, LOCK_SH)
    _announced.append(alive)


def withdraw() -> None:
    """Undo `announce`, also for forked processes, which share the lock."""
    while _announced:
        with _announced.pop() as alive:
            flock(alive, LOCK_UN)


def busy() -> bool:
    """Whether it is worth waiting: a compiler is alive and has not finished. A progress file alone may be stale, a lock never is."""
    if done() >= 1.0:
        return False
    with _opened("compiler.alive") as alive:
        try:
            flock(alive, LOCK_EX | LOCK_NB)
        except BlockingIOError:
            return True
    return False


def report_progress(share: float) -> None:
    """Publish the progress, from 0 to 1. If that fails, as on a full disk, the earlier value stays."""
    draft = _folder() / f"compiler.{os.getpid()}.new"  # several workers may start at once
    with suppress(OSError):
        try:
            draft.write_text(json.dumps(round(share, 2)))
            os.replace(draft, _folder() / "compiler.json")
        finally:
            draft.unlink(missing_ok=True)


def done() -> float:
    """The published progress from 0 to 1, or 0 if no compiler has started."""
    with suppress(OSError, TypeError, ValueError):
        return float(json.loads((_folder() / "compiler.json").read_text()))
    return 0.0


def _opened(name: str) -> TextIO:
    _folder().mkdir(parents=True, exist_ok=True)
    return open(_folder() / name, "a")


def _folder() -> Path:
    return Path(settings.VAR)
