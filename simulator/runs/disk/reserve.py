"""The reserve on the disk of a SQLite database.

Half of it is held by a file beside the database, so that other programs cannot take it. SQLite needs free space even to delete a row,
and to open a database that nobody else has open. The file is shrunk to provide that space, and restored once the disk has room again.
"""

import os
from contextlib import suppress
from dataclasses import dataclass

from django.conf import settings

MB = 1024 * 1024

DEFAULT_BYTES = 64 * MB
DEFAULT_SHARE = 8
"""By default the reserve is at most this fraction of the disk: one eighth."""


@dataclass(frozen=True, slots=True)
class Disk:
    """The file system of the SQLite file `database`. `free` and `reserve` are bytes."""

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
        if wanted > 0 and (size := size_of(self.file)):
            with suppress(OSError):  # the write that needs the space will report the problem
                os.truncate(self.file, max(size - wanted, 0))

    def provide_working_space(self) -> None:
        """Make sure that as much is free as the file still holds. It keeps the rest: another program may take whatever is released."""
        if self.free < self.file_bytes:
            self.release((size_of(self.file) - self.free) // 2)

    def restore(self) -> None:
        """Complete the reserve file, if that leaves the working space free."""
        size = size_of(self.file)
        missing = self.file_bytes - size
        if missing <= 0 or self.free - missing < self.file_bytes:
            return
        try:
            _allocate(self.file, size, missing)
        except OSError:  # a disk quota, which the free space does not show
            self.release(size_of(self.file) - size)


def disk_of(database: str) -> Disk | None:
    """The disk of a database file, in one system call. None if its folder is missing or its file system reports no size."""
    try:
        status = os.statvfs(os.path.dirname(database) or ".")
    except OSError:
        return None
    if not status.f_blocks:
        return None
    blocks = status.f_bfree if os.geteuid() == 0 else status.f_bavail  # some file systems keep blocks for root
    reserve = (settings.DISTVIZ_DISK_RESERVE_MB or 0) * MB or min(DEFAULT_BYTES, status.f_blocks * status.f_frsize // DEFAULT_SHARE)
    return Disk(database, blocks * status.f_frsize, reserve)


def size_of(path: str) -> int:
    """The size of a file; 0 if it is missing. It is not opened: closing a database file would drop this process's locks on it."""
    try:
        return os.stat(path).st_size
    except OSError:
        return 0


def _allocate(path: str, offset: int, length: int) -> None:
    with open(path, "ab") as file:
        if hasattr(os, "posix_fallocate"):
            os.posix_fallocate(file.fileno(), offset, length)
        else:  # macOS
            file.write(os.urandom(length))  # a file system may compress zeros
