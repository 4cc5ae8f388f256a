"""A transaction that many threads of one process may want at the same moment."""

from collections.abc import Iterator
from contextlib import contextmanager, nullcontext
from threading import RLock

from django.db import connection, transaction

_writer = RLock()


@contextmanager
def write_transaction() -> Iterator[None]:
    """Like `transaction.atomic`, but the threads take turns on SQLite.

    SQLite has one writer and no queue: the others sleep for up to 0.1 s and try again, so the lock is often idle while some starve.
    """
    must_wait = connection.vendor == "sqlite" and not connection.in_atomic_block  # an open transaction already has the database
    with _writer if must_wait else nullcontext(), transaction.atomic():
        yield
