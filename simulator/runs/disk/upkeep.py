"""The reconciler's care of the disk."""

import logging

from simulator.runs.disk import recent, space

log = logging.getLogger(__name__)


def restore_reserve() -> None:
    """Create or complete the reserve file, if the disk has room for it."""
    disk = space.measure()
    if disk is not None:
        disk.restore()


class DiskWatch:
    """Keeps the reserve file complete, and logs when new work starts and stops being refused."""

    def __init__(self) -> None:
        self._had_space = True

    def check(self) -> None:
        """Look at the disk once."""
        if not recent.failed_recently():
            restore_reserve()
        has_space = space.has_space()
        if has_space and not self._had_space:
            log.info("the disk has space again: new work is accepted")
        elif self._had_space and not has_space:
            log.warning("the disk of the database is nearly full: new work is refused until space is freed or work is deleted")
        self._had_space = has_space


def is_low() -> bool:
    """Whether less than the reserve is free.

    A connection should then stay open. The last one to close deletes the WAL and its index, and if another program took their space,
    the database could not even be read.
    """
    disk = space.measure()
    return disk is not None and disk.free < disk.reserve
