"""Decides whether the disk has room for work. Only SQLite's disk can be measured: PostgreSQL's is known to be full when a write fails."""

from collections.abc import Callable
from time import sleep

from django.db import DEFAULT_DB_ALIAS, connections

from simulator.engine.words import N_
from simulator.runs import Mistake, Phrase
from simulator.runs.disk import recent
from simulator.runs.disk.reserve import Disk

STATUS = 507
FULL = Phrase(N_("The server is out of disk space. Delete runs or recordings that you no longer need, or ask the administrator."))
UNWRITABLE = Phrase(N_("The server is out of disk space. Ask the administrator to free some."))
"""After a failed write, which may have been a deletion."""

STOPPED = Phrase(N_("Stopped because the server is out of disk space. What was computed is kept. Free some space, then start it again."))

SMALL_WRITE_BYTES = 128 * 1024
"""Deleting a small run wrote 88 kB to the WAL, whose index takes another 32 kB."""

WAIT_S = 10
"""How long running work waits for space. An upload's temporary file or a backup may take it only for a moment."""

RETRY_S = 0.25


class DiskFull(Exception):
    """Work in progress has to stop, so that the rest of the reserve remains for deleting."""


def measure() -> Disk | None:
    """The disk of the database, if it can be measured."""
    database = connections[DEFAULT_DB_ALIAS]
    disk: Disk | None = database.disk() if hasattr(database, "disk") else None
    return disk


def available_bytes(disk: Disk) -> int:
    """The space that the database can still fill, including the reserve. Free pages count only if the WAL has room to write them."""
    database = connections[DEFAULT_DB_ALIAS]
    working: int = database.working_bytes(disk)
    return working + int(database.reusable_bytes()) if working >= SMALL_WRITE_BYTES else 0


def has_space() -> bool:
    """Whether there is room for new work. Unless the disk is nearly full, this takes no query."""
    if connections[DEFAULT_DB_ALIAS].vendor != "sqlite":
        return not recent.database_failed_recently()
    disk = measure()
    return disk is None or not disk.reserve or _has(disk, disk.reserve)


def is_writable() -> bool:
    """Whether there is room for a small write, such as a deletion."""
    disk = measure()
    return (disk is None or _has(disk, SMALL_WRITE_BYTES)) and not recent.failed_recently(recent.DATABASE)


def needs_space() -> None:
    """Raise Mistake (507) if there is no room for new work."""
    if not has_space():
        raise Mistake("", FULL, status=STATUS)


def check_running_work(keep_lease: Callable[[], None]) -> None:
    """Wait while a quarter of the reserve is used up, and raise DiskFull if that lasts for WAIT_S.

    Work that was accepted just above the reserve gets that quarter to finish.
    """
    waited_s = 0.0
    while (disk := measure()) is not None and not _has(disk, disk.reserve * 3 // 4):
        if waited_s >= WAIT_S:
            raise DiskFull("the disk of the database is nearly full")
        keep_lease()
        sleep(RETRY_S)
        waited_s += RETRY_S


def _has(disk: Disk, wanted: int) -> bool:
    return disk.free >= wanted or available_bytes(disk) >= wanted
