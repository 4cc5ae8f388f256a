"""The reserve on the disk of a SQLite database.

Half of it is held by a file beside the database, so that other programs cannot take it. SQLite needs free space even to delete a row,
and to open a database that nobody else has open. The file is shrunk to provide that space, and restored once the disk has room again.
"""

import os
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from fcntl import LOCK_EX, LOCK_UN, flock
from io import FileIO

from django.conf import settings

MB = 1024 * 1024

DEFAULT_BYTES = 64 * MB
DEFAULT_SHARE = 8
"""By default the reserve is at most this fraction of the disk: one eighth."""


@dataclass(frozen=True, slots=True)
class Disk:
    """The file system of the SQLite file `database`. `free` and `reserve` are bytes. A reserve of 0 is turned off."""

    database: str
    free: int
    reserve: int

    @property
    def file(self) -> str:
        """The path of the reserve file."""
        return f"{self.database}-reserve"

    @property
    def file_bytes(self) -> int:
        """The size of the complete reserve file. A reserve that is set higher than the default does not enlarge it."""
        return min(self.reserve, DEFAULT_BYTES) // 2

    def release(self, wanted: int) -> None:
        """Shrink the reserve file by `wanted` bytes, or by as many as it has."""
        if wanted > 0 and size_of(self.file):
            with suppress(OSError), _locked(self.file) as file:  # the write that needs the space will report the problem
                file.truncate(max(size_of(self.file) - wanted, 0))

    def provide_working_space(self) -> None:
        """Make sure that as much is free as the file still holds. It keeps the rest: another program may take whatever is released."""
        if self.free < self.file_bytes:
            self.release((size_of(self.file) - self.free) // 2)

    def restore(self) -> None:
        """Complete the reserve file, if that leaves the working space free. Shrink it if the reserve has been lowered."""
        missing = self.file_bytes - size_of(self.file)
        if missing <= 0:
            self.release(-missing)
        elif self.free - missing >= self.file_bytes:
            with suppress(OSError), _locked(self.file) as file:  # a disk quota, which the free space does not show
                _extend(file, self.file_bytes)


def disk_of(database: str) -> Disk | None:
    """The disk of a database file, or of its target if it is a link. None if its folder is missing or its file system reports no size."""
    database = os.path.realpath(database)
    try:
        status = os.statvfs(os.path.dirname(database))
    except OSError:
        return None
    if not status.f_blocks:
        return None
    blocks = status.f_bfree if os.geteuid() == 0 else status.f_bavail  # some file systems keep blocks for root
    chosen_mb = settings.DISTVIZ_DISK_RESERVE_MB
    reserve = min(DEFAULT_BYTES, status.f_blocks * status.f_frsize // DEFAULT_SHARE) if chosen_mb is None else chosen_mb * MB
    return Disk(database, blocks * status.f_frsize, reserve)


def size_of(path: str) -> int:
    """The size of a file; 0 if it is missing. It is not opened: closing a database file would drop this process's locks on it."""
    try:
        return os.stat(path).st_size
    except OSError:
        return 0


@contextmanager
def _locked(path: str) -> Iterator[FileIO]:
    """Open the reserve file for a change of size. Truncating it to a size read before another process shrank it would leave a hole."""
    with open(path, "ab", buffering=0) as file:
        flock(file, LOCK_EX)
        try:
            yield file
        finally:
            flock(file, LOCK_UN)  # closing is not enough if another thread has forked meanwhile


def _extend(file: FileIO, wanted: int) -> None:
    """Allocate blocks up to the size `wanted`, or none."""
    size = os.fstat(file.fileno()).st_size
    try:
        if hasattr(os, "posix_fallocate"):
            os.posix_fallocate(file.fileno(), 0, wanted)
        else:  # macOS
            while (missing := wanted - os.fstat(file.fileno()).st_size) > 0:
                file.write(os.urandom(missing))  # a file system may compress zeros
    except OSError:
        file.truncate(size)
        raise
