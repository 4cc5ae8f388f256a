"""Starts each node in a process group of its own, and has reaper.py watch over it."""

import atexit
import os
import secrets
import signal
import subprocess
import sys
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

MARKER = "DISTVIZ_TEST_ID"
PAGE_BYTES = os.sysconf("SC_PAGE_SIZE")
MAX_DESCENDANTS = 200


class _Reaper(NamedTuple):
    process: subprocess.Popen[bytes]
    marker: str
    owner: int


_reapers: list[_Reaper] = []
"""At most one, which forked workers share."""


def start_group(argv: Sequence[str]) -> subprocess.Popen[bytes]:
    """Start a process with unbuffered pipes. Raises OSError."""
    environment = {**os.environ, MARKER: _reaper().marker}
    process = subprocess.Popen(
        argv, bufsize=0, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, env=environment, start_new_session=True
    )
    _notify("\n".join([f"+{process.pid}", *(f"|{os.fstat(pipe.fileno()).st_ino}" for pipe in (process.stdout, process.stderr) if pipe)]))
    return process


def signal_group(process: subprocess.Popen[bytes], number: int) -> None:
    """Send a signal to the process and its children."""
    with suppress(ProcessLookupError, PermissionError):  # macOS reports a group of zombies as forbidden
        os.killpg(process.pid, number)


def kill_group(process: subprocess.Popen[bytes]) -> None:
    """Kill the process and its children, and release its pipes."""
    signal_group(process, signal.SIGKILL)
    _notify(f"-{process.pid}")
    with process:  # closes the pipes and waits
        pass


def resident_bytes(pid: int) -> int:
    """The memory of a process and its descendants; 0 where the system has no /proc."""
    total, waiting = 0, [str(pid)]
    for _ in range(MAX_DESCENDANTS):
        if not waiting:
            break
        current = waiting.pop()
        with suppress(OSError, IndexError), open(f"/proc/{current}/statm", "rb", buffering=0) as sizes:
            total += int(sizes.read().split()[1]) * PAGE_BYTES
            waiting += Path(f"/proc/{current}/task/{current}/children").read_text().split()
    return total


@atexit.register
def stop_reaper() -> None:
    """Have the reaper kill whatever is left, and wait for it."""
    if _reapers and _reapers[0].owner == os.getpid():
        _notify("end")
        with suppress(BrokenPipeError), _reapers.pop().process:
            pass


def _reaper() -> _Reaper:
    if not _reapers:
        marker = secrets.token_hex(16)
        command = [sys.executable, "-I", "-S", str(Path(__file__).with_name("reaper.py")), f"{MARKER}={marker}"]
        process = subprocess.Popen(command, bufsize=0, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, start_new_session=True)
        _reapers.append(_Reaper(process, marker, os.getpid()))
    return _reapers[0]


def _notify(line: str) -> None:
    pipe = _reaper().process.stdin
    assert pipe is not None
    with suppress(BrokenPipeError):
        pipe.write(f"{line}\n".encode())
