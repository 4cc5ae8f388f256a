"""Creates the folders that a command writes its data to, and reports an unusable setting or database in one sentence."""

import os
import sqlite3
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.db import DatabaseError, OperationalError

PREPARING = ("prepare", "restore")
"""The commands that create the database and, for a deployment, collect the static files."""

UNDEFINED_TABLE = "42P01"
"""PostgreSQL's error code."""


def check_folders(command: str) -> None:
    """Create the folders that `command` needs. Raises ImproperlyConfigured if it cannot use them."""
    if command in (*PREPARING, "migrate") and (file := _sqlite_file()):
        _require_writable(file.parent)
    if command in PREPARING and not settings.DISTVIZ_OPEN:
        _require_writable(Path(settings.STATIC_ROOT))
    if command == "backup" and (file := _sqlite_file()) and not os.path.exists(file):  # SQLite would back up a new, empty database
        raise ImproperlyConfigured(_unprepared())


@contextmanager
def one_sentence(command: str) -> Iterator[None]:
    """Exit without a traceback if a setting is invalid or the database cannot be used."""
    try:
        yield
    except ImproperlyConfigured as error:
        sys.exit(str(error))
    except (DatabaseError, sqlite3.DatabaseError) as error:
        file = _sqlite_file()
        no_table = str(error).startswith("no such table") or getattr(error.__cause__, "sqlstate", "") == UNDEFINED_TABLE
        if command not in (*PREPARING, "migrate") and (no_table or (file and not os.path.exists(file))):
            sys.exit(_unprepared())
        if type(error) not in (DatabaseError, OperationalError, sqlite3.DatabaseError, sqlite3.OperationalError):
            raise  # a violated constraint or a wrong query is a bug
        reason = str(error).partition("\n")[0].rstrip(".")
        sys.exit(f"The database {_name()} cannot be used: {reason}.")


def _require_writable(folder: Path) -> None:
    try:
        folder.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        raise ImproperlyConfigured(f"The folder {folder} cannot be created: {error.strerror}.") from error
    if not os.access(folder, os.W_OK | os.X_OK):
        raise ImproperlyConfigured(f"The folder {folder} is not writable.")


def _unprepared() -> str:
    return f"The database {_name()} has not been prepared: run `distviz prepare`, or check DISTVIZ_VAR and DATABASE_URL."


def _name() -> str:
    return str(settings.DATABASES["default"]["NAME"])


def _sqlite_file() -> Path | None:
    return Path(_name()) if "sqlite" in settings.DATABASES["default"]["ENGINE"] else None
