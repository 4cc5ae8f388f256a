"""Lets the threads of one process take turns at writing to SQLite.

SQLite has one writer and no queue: the others sleep for up to 0.1 s and try again, so some starve while its lock is often free.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from threading import RLock

from django.db import connection

WAIT_S = 10
"""After this a thread tries without its turn, so that SQLite's own timeouts do not add up."""

_writer = RLock()


@contextmanager
def write_turn() -> Iterator[None]:
    """Enter this before a transaction that many threads may want at the same moment. An open transaction already has the database."""
    has_turn = connection.vendor == "sqlite" and not connection.in_atomic_block and _writer.acquire(timeout=WAIT_S)
    try:
        yield
    finally:
        if has_turn:
            _writer.release()
