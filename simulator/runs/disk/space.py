"""Decides whether the disk has room for work. Only SQLite's disk can be measured: PostgreSQL's is known to be full when a write fails."""

from django.db import DEFAULT_DB_ALIAS, connections

from simulator.engine.words import N_
from simulator.runs import Mistake, Phrase
from simulator.runs.disk.reserve import Disk

STATUS = 507
FULL = Phrase(N_("The server is out of disk space. Delete runs or recordings that you no longer need, or ask the administrator."))
STOPPED = Phrase(N_("Stopped because the server is out of disk space. The results so far are kept. Free some space, then start it again."))

SMALL_WRITE_BYTES = 64 * 1024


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


def has_space(beyond_reserve: int = 0) -> bool:
    """Whether there is room for new work. Unless the disk is nearly full, this takes one system call and no query."""
    disk = measure()
    return disk is None or _has(disk, disk.reserve + beyond_reserve)


def is_writable() -> bool:
    """Whether there is room for a small write, such as a deletion."""
    disk = measure()
    return disk is None or _has(disk, SMALL_WRITE_BYTES)


def needs_space() -> None:
    """Raise Mistake (507) if there is no room for new work."""
    if not has_space():
        raise Mistake("", FULL, status=STATUS)


def check_running_work() -> None:
    """Raise DiskFull once a quarter of the reserve is used up. Work that was accepted just above the reserve gets that much to finish."""
    disk = measure()
    if disk is not None and not _has(disk, disk.reserve * 3 // 4):
        raise DiskFull("the disk of the database is nearly full")


def _has(disk: Disk, wanted: int) -> bool:
    return disk.free >= wanted or available_bytes(disk) >= wanted
