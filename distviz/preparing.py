"""Brings the database up to date before the first page; skipped where nothing has changed since the last time."""

import os
import subprocess
import sys
from collections.abc import Callable
from hashlib import sha256
from pathlib import Path

from distviz.environment import database
from distviz.house import Refused
from distviz.parent import kill_group, start_watchdog

STAMP = "prepared"
PATTERNS = ("requirements.txt", "distviz/settings.py", "simulator/*/migrations/*.py", "simulator/scenarios/**/*.json")


def prepare(root: Path, var: Path, environment: dict, on_start: Callable[[], None] | None = None) -> str:
    """Run `manage.py prepare` where it has something to do; what it says to the person, "" for nothing.

    `on_start` is called first in that case. From then until it has succeeded, the file STAMP does not exist.
    """
    stamp, now = var / STAMP, fingerprint(root, environment)
    if stamp.exists() and stamp.read_text() == now and _has_database(root, var, environment.get("DATABASE_URL", "")):
        return ""
    stamp.unlink(missing_ok=True)
    if on_start:
        on_start()
    parent = os.getpid()
    with subprocess.Popen(
        [sys.executable, "-m", "distviz", "prepare"], cwd=root, env=environment, stdout=subprocess.PIPE, text=True,
        start_new_session=True, preexec_fn=lambda: start_watchdog(parent=parent)) as process:  # noqa: PLW1509  there is no other thread yet
        try:
            output, _errors = process.communicate()
        finally:
            kill_group(process.pid)
    if process.returncode != 0:
        raise Refused("the database or the static files could not be prepared; see the error above.")
    stamp.write_text(now)
    return output.strip()


def _has_database(root: Path, var: Path, url: str) -> bool:
    """False if an SQLite file has been removed since it was prepared."""
    found = database(url, var.absolute())
    return "sqlite" not in found["ENGINE"] or (root / found["NAME"]).exists()


def fingerprint(root: Path, environment: dict) -> str:
    """Changes whenever `prepare` may have something to do."""
    whole = sha256()
    for name in ("DATABASE_URL", "DISTVIZ_OPEN", "DISTVIZ_SYSTEMS", "DISTVIZ_BACKEND"):
        whole.update(f"{name}={environment.get(name, '')}\n".encode())
    for path in sorted(path for pattern in PATTERNS for path in root.glob(pattern)):
        whole.update(os.fsencode(path.relative_to(root)) + b"\0" + path.read_bytes())
    return whole.hexdigest()
