"""Django's SQLite backend, changed so that the database stays writable on a disk that is filling up.

A commit only appends to the write-ahead log (WAL), and a later checkpoint grows the database file. If that checkpoint does not fit, the
WAL can never be reused, and all writes fail, deletions too. So near the end of the disk the WAL is kept short and growth is limited.
"""

import sqlite3
import time

from django.db.backends.sqlite3 import base

from simulator.runs.disk.reserve import MB, Disk, disk_of, size_of

PLENTY_BYTES = 1024 * MB
"""With this much free space beyond the reserve, SQLite's settings are left alone."""

CHECK_S = 0.05
"""How often a connection in use measures the disk."""

SMALL_WRITE_PAGES = 16
"""Growth that is always allowed: enough to sign in, to record how a run ended, or to delete one."""

PRAGMAS = ("max_page_count", "wal_autocheckpoint", "journal_size_limit", "secure_delete")

FAST = 2
"""How SQLite reports `secure_delete=FAST`. It accepts only the word, and would take the number for ON."""


class DatabaseWrapper(base.DatabaseWrapper):
    """A connection that watches its disk."""

    _next_check = 0.0
    _usual: dict[str, int]
    """The values of PRAGMAS to go back to. Empty unless they were changed."""

    def disk(self) -> Disk | None:
        """The disk as it is now. None for a database in memory."""
        return None if self.is_in_memory_db() else disk_of(str(self.settings_dict["NAME"]))

    def working_bytes(self, disk: Disk) -> int:
        """The space that is left for the WAL and for growth after the next checkpoint, including the reserve file."""
        return _capacity(disk) - self._pragma("page_count") * self._pragma("page_size")

    def reusable_bytes(self) -> int:
        """The size of the pages that deletions have freed. The database file does not shrink, but new rows go there first."""
        return self._pragma("freelist_count") * self._pragma("page_size")

    def get_new_connection(self, conn_params: dict[str, object]) -> sqlite3.Connection:
        """Connect. The first connection to a database creates the WAL's index file."""
        if disk := self.disk():
            disk.provide_working_space()
        self._next_check, self._usual = 0.0, {}
        connection: sqlite3.Connection = super().get_new_connection(conn_params)
        return connection

    def create_cursor(self, name: str | None = None) -> sqlite3.Cursor:
        """Django calls this for every statement."""
        if time.monotonic() >= self._next_check:
            self._next_check = time.monotonic() + CHECK_S
            self._adapt(self.disk())
        cursor: sqlite3.Cursor = super().create_cursor(name)
        return cursor

    def _adapt(self, disk: Disk | None) -> None:
        if disk is None or not disk.reserve or disk.free > disk.reserve + PLENTY_BYTES:
            self._set(self._usual)
            self._usual = {}
            return
        disk.provide_working_space()
        self._usual = self._usual or {name: self._pragma(name) for name in PRAGMAS}
        page_bytes, stored = self._pragma("page_size"), size_of(disk.database)
        growth = (_capacity(disk) - stored - disk.reserve // 2) // 2  # a new page is stored twice: in the WAL, then in the database
        wal_bytes = min(disk.free, disk.file_bytes) // 4
        self._set(
            {
                "max_page_count": max((stored + growth) // page_bytes, self._pragma("page_count") + SMALL_WRITE_PAGES),
                "wal_autocheckpoint": max(min(wal_bytes // page_bytes, self._usual["wal_autocheckpoint"]), 1),
                "journal_size_limit": disk.file_bytes // 2,
                # Debian's default, ON, writes every freed page to the WAL.
                "secure_delete": FAST if disk.free < disk.reserve else self._usual["secure_delete"],
            }
        )

    def _pragma(self, name: str) -> int:
        self.ensure_connection()
        with self.wrap_database_errors:
            return int(self.connection.execute(f"PRAGMA {name}").fetchone()[0])

    def _set(self, pragmas: dict[str, int]) -> None:
        for name, value in pragmas.items():
            text = "FAST" if (name, value) == ("secure_delete", FAST) else str(value)
            self.connection.execute(f"PRAGMA {name}={text}").fetchall()


def _capacity(disk: Disk) -> int:
    """The space that the database and its WAL have or can get."""
    return disk.free + sum(map(size_of, (disk.database, f"{disk.database}-wal", disk.file)))
