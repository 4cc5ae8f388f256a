"""Backup and restore of the whole database as one file."""

import os
import sqlite3
import subprocess
from contextlib import closing
from pathlib import Path

from django.core.management.base import CommandError
from django.db import connection, connections
from django.db.backends.postgresql.client import DatabaseClient

from simulator.runs.disk.failures import is_disk_full
from simulator.runs.disk.reserve import disk_of, size_of
from simulator.runs.management.full_disk import reporting_full_disk

DUMP = ("--format=custom", "--no-owner", "--no-privileges")
REPLACE = ("--clean", "--if-exists", "--no-owner", "--no-privileges", "--single-transaction", "--exit-on-error")


@reporting_full_disk("the backup")
def back_up(path: Path) -> None:
    """Write a consistent snapshot while the service keeps running. The file is readable only by its owner."""
    if path.exists():
        raise CommandError(f"{path} already exists.")
    draft = path.with_name(f"{path.name}.part")
    try:
        draft.unlink(missing_ok=True)  # left by a backup that was killed, perhaps with another mode
        draft.touch(mode=0o600, exist_ok=False)  # before the first byte: it holds password hashes and session keys
    except OSError as error:
        raise CommandError(f"{path} cannot be written: {error.strerror}.") from error
    try:
        if connection.vendor == "sqlite":
            with closing(_live()) as live, closing(sqlite3.connect(draft)) as copy:
                _needs_room_to_back_up(_size(live), draft)
                live.backup(copy)
        else:
            _postgres("pg_dump", *DUMP, f"--file={draft}")
        draft.rename(path)
    finally:
        draft.unlink(missing_ok=True)


@reporting_full_disk("the restored database")
def restore(path: Path) -> None:
    """Replace the content of the database with the backup at `path`."""
    if not path.is_file():
        raise CommandError(f"{path} does not exist or is not a file.")
    if connection.vendor == "sqlite":
        try:
            with closing(sqlite3.connect(f"{path.resolve().as_uri()}?mode=ro", uri=True)) as copy, closing(_live()) as live:
                copy.execute("SELECT count(*) FROM django_migrations")
                _needs_room_to_restore(_size(copy))
                copy.backup(live)
        except sqlite3.DatabaseError as error:
            if is_disk_full(error):
                raise
            raise CommandError(f"{path} is not a valid SQLite backup: {error}.") from error
    else:
        _postgres("pg_restore", *REPLACE, str(path))
    connections.close_all()


def _size(database: sqlite3.Connection) -> int:
    return int(database.execute("SELECT page_count * page_size FROM pragma_page_count, pragma_page_size").fetchone()[0])


def _needs_room_to_back_up(size: int, file: Path) -> None:
    """On the database's disk the reserve must stay free, or running work would fail."""
    disk = disk_of(str(connection.settings_dict["NAME"]))
    if disk is not None and disk.reserve and os.stat(disk.database).st_dev == file.stat().st_dev:
        _needs_free(size + disk.reserve, file, "the backup and the database's reserve")
    else:
        _needs_free(size, file, "the backup")


def _needs_room_to_restore(size: int) -> None:
    """All pages go to the write-ahead log first, and then into the database file."""
    name = os.path.realpath(connection.settings_dict["NAME"])
    _needs_free(size - size_of(f"{name}-wal") + max(size - size_of(name), 0), Path(name), "the restored database")


def _needs_free(size: int, file: Path, what: str) -> None:
    """Refuse at once: an attempt would fill the disk, also for the services that are running."""
    disk = disk_of(str(file))
    if disk is not None and disk.free < size:
        raise CommandError(
            f"Not enough disk space for {what}: it needs {size / 1e6:,.1f} MB in {file.parent}, and {disk.free / 1e6:,.1f} MB are free."
        )


def _live() -> sqlite3.Connection:
    if disk := disk_of(str(connection.settings_dict["NAME"])):
        disk.provide_working_space()  # a backup to another disk must work when this one is full
    return sqlite3.connect(connection.settings_dict["NAME"], timeout=20)


def _postgres(program: str, *arguments: str) -> None:
    """Run a PostgreSQL client program against the configured database."""
    (_psql, *login, name), secrets = DatabaseClient.settings_to_cmd_args_env(connection.settings_dict, [])
    command = [program, *login, f"--dbname={name}", *arguments]
    try:
        done = subprocess.run(command, check=False, env=os.environ | (secrets or {}), stderr=subprocess.PIPE, text=True)
    except FileNotFoundError:
        raise CommandError(f"{program} was not found: install the PostgreSQL client tools.") from None
    if done.returncode:
        raise CommandError(f"{program}: {done.stderr.strip()}")
