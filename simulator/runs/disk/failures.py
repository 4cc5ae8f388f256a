"""Recognises the errors of a full disk, and tells the other processes about them."""

import errno
import logging
import os
import sqlite3
import tempfile
from collections.abc import Callable, Iterator
from contextlib import suppress
from typing import TypeVar

import redis
from django.db import Error as DatabaseError
from django.db import connection
from django.db.models import Model

from simulator.runs.disk import recent, space

Result = TypeVar("Result")

NO_SPACE = (errno.ENOSPC, errno.EDQUOT)
POSTGRES_DISK_FULL = "53100"

MESSAGES = ("database or disk is full", *map(os.strerror, NO_SPACE))
"""Texts are compared because an error from a job process has lost its cause, and with it the error code."""

SQLITE_UNCLEAR = ("disk I/O error", "unable to open database file")
"""What SQLite reports for an exceeded quota, or if the WAL's index does not fit, but also for a broken disk or a wrong path."""

log = logging.getLogger(__name__)


def is_disk_full(error: BaseException | None) -> bool:
    """Whether a lack of disk space caused `error`."""
    return any(map(_is_disk_full, _with_context(error)))


def report(error: BaseException) -> None:
    """Log a write that failed for lack of space, and make room for the next one."""
    log.warning("out of disk space: %s", str(error).partition("\n")[0])
    react(error)


def react(error: BaseException) -> None:
    """Like `report`, for a caller that retries and logs by itself."""
    disk = space.measure()
    if disk is not None and disk.free < disk.reserve:
        disk.provide_working_space()
    elif not isinstance(error, space.DiskFull):  # no measurement shows it: a quota, PostgreSQL's disk or that of temporary files
        if disk is not None and _refuses_writes(disk.database):
            disk.release(disk.file_bytes // 2)
        recent.remember(recent.ANY)
        if _is_from_database(error) and (disk is None or _refuses_writes(disk.database)):  # SQLite may refuse only a large write
            recent.remember(recent.DATABASE)


def with_reserve(deletion: Callable[[], Result]) -> Result:
    """Run a deletion, and if the disk is too full for it, once more with all of the reserve file released."""
    try:
        return deletion()
    except DatabaseError as error:
        disk = space.measure()
        if disk is None or connection.in_atomic_block or not is_disk_full(error):
            raise
        disk.release(disk.file_bytes)
        return deletion()


def vacuum(model: type[Model]) -> None:
    """Make room for updates in a table that cannot grow. PostgreSQL keeps a dead row for every lease renewal until then."""
    if connection.vendor == "postgresql":
        with suppress(DatabaseError), connection.cursor() as cursor:
            cursor.execute(f"VACUUM (SKIP_LOCKED) {connection.ops.quote_name(model._meta.db_table)}")


def _with_context(error: BaseException | None) -> Iterator[BaseException]:
    """`error` and the errors before it. A failed rollback or session update may have replaced the original one."""
    while error is not None:
        yield error
        error = error.__context__


def _is_from_database(error: BaseException) -> bool:
    return any(isinstance(cause, DatabaseError) and _is_disk_full(cause) for cause in _with_context(error))


def _is_disk_full(error: BaseException) -> bool:
    if isinstance(error, OSError):
        return error.errno in NO_SPACE
    if not isinstance(error, DatabaseError | sqlite3.Error | redis.ResponseError):
        return isinstance(error, space.DiskFull)
    text = str(error)
    if getattr(error.__cause__, "sqlstate", None) == POSTGRES_DISK_FULL or any(message in text for message in MESSAGES):
        return True
    disk = space.measure() if text in SQLITE_UNCLEAR else None
    return disk is not None and (disk.free < disk.reserve or _refuses_writes(disk.database))


def _refuses_writes(database: str) -> bool:
    try:
        with tempfile.TemporaryFile(dir=os.path.dirname(database) or ".") as file:
            file.write(bytes(space.SMALL_WRITE_BYTES))
    except OSError as error:
        return error.errno in NO_SPACE
    return False
