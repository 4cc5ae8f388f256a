"""What the supervisor needs of the machine: a folder for itself, free ports, and a note of who runs."""

import contextlib
import fcntl
import json
import os
import socket
import time
from collections.abc import Iterator
from pathlib import Path

from distviz.places import START, make_data_folder

VALKEY_S = 10.0
RELEASE_S = 1.0
"""How long the web server of a killed supervisor may take to release its port."""


class Refused(Exception):
    """It cannot start; the text is one sentence for the person at the terminal."""


@contextlib.contextmanager
def alone(var: Path) -> Iterator[None]:
    """Hold the folder `var` for this process; Refused where another holds it."""
    try:
        make_data_folder(var)
        lock = open(var / "lock", "a+")
    except OSError as trouble:
        raise Refused(f"{var} must be a writable folder: {trouble}.") from trouble
    with lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise Refused(f"distviz is already running with the data in {var}; stop it first, or set DISTVIZ_VAR.") from None
        yield


def needs_free(port: int) -> None:
    """Refused where something listens on the port."""
    deadline = time.monotonic() + RELEASE_S
    while not _is_free(port):
        if time.monotonic() > deadline:
            raise Refused(f"port {port} is already in use; choose another: {START.format(port + 1)}.")
        time.sleep(0.02)


def _is_free(port: int) -> bool:
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind(("127.0.0.1", port))
        except PermissionError:
            raise Refused(f"port {port} requires root privileges; choose one above 1023: {START.format(8001)}.") from None
        except OSError:
            return False
    return True


def needs_folder(path: str, contents: str = "systems") -> None:
    """Refused where `path` names no folder; "" names none that is needed."""
    if path and not os.path.isdir(path):
        raise Refused(f"the folder of custom {contents}, {path}, does not exist.")


def free_port() -> int:
    """A port of the loopback interface that nobody uses at the moment."""
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def wait_for_port(port: int) -> None:
    """Wait until somebody listens; Refused after ten seconds."""
    deadline = time.monotonic() + VALKEY_S
    while time.monotonic() < deadline:
        try:
            socket.create_connection(("127.0.0.1", port), timeout=1).close()
            return
        except OSError:
            time.sleep(0.01)
    raise Refused("Valkey did not start; see var/valkey/valkey.log, or set REDIS_URL to use a running server.")


def write_pids(var: Path, pids: dict[str, int | None]) -> None:
    """Note the process ids in var/pids.json, whole or not at all."""
    draft = var / "pids.json.new"
    try:
        draft.write_text(json.dumps(pids))
        os.replace(draft, var / "pids.json")
    except OSError:  # distviz must run on a full disk too, or nothing could be deleted
        (var / "pids.json").unlink(missing_ok=True)
