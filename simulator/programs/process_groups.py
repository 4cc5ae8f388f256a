"""Starts each node in a process group of its own, and has reaper.py watch over it."""

import atexit
import os
import secrets
import signal
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from simulator.programs import landlock
from simulator.programs.local_files import SCRATCH_PREFIX

MARKER = "DISTVIZ_TEST_ID"
PAGE_BYTES = os.sysconf("SC_PAGE_SIZE")
MAX_DESCENDANTS = 200


class _Reaper(NamedTuple):
    process: subprocess.Popen[bytes]
    marker: str
    owner: int
    scratch: str


_reapers: list[_Reaper] = []
"""At most one, which forked workers share."""


def start_group(
    argv: Sequence[str], cwd: str | None = None, variables: Mapping[str, str] | None = None, writable: Sequence[str] | None = None
) -> subprocess.Popen[bytes]:
    """Start a process with unbuffered pipes. With `writable` and Landlock, it can write only there. Raises OSError."""
    environment = {**os.environ, **(variables or {}), MARKER: _reaper().marker}

    def start() -> subprocess.Popen[bytes]:
        return subprocess.Popen(
            argv,
            bufsize=0,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            cwd=cwd,
            env=environment,
            start_new_session=True,
        )

    process = landlock.call_restricted(start, writable) if writable is not None and landlock.is_available() else start()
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
    total = 0
    for member in _family(pid):
        with suppress(OSError, IndexError), open(f"/proc/{member}/statm", "rb", buffering=0) as sizes:
            total += int(sizes.read().split()[1]) * PAGE_BYTES
    return total


def core_wait_ns(pid: int) -> int:
    """The longest that one thread of a process or its descendants has waited for a core in total; 0 where the system does not report it."""
    longest_ns = 0
    for member in _family(pid):
        with suppress(OSError, IndexError):
            for thread in os.listdir(f"/proc/{member}/task"):
                with suppress(FileNotFoundError), open(f"/proc/{member}/task/{thread}/schedstat", "rb", buffering=0) as times:
                    longest_ns = max(longest_ns, int(times.read().split()[1]))
    return longest_ns


def scratch_directory() -> str:
    """A directory that the reaper deletes."""
    return _reaper().scratch


@atexit.register
def stop_reaper() -> None:
    """Have the reaper kill whatever is left, and wait for it."""
    if _reapers and _reapers[0].owner == os.getpid():
        _notify("end")
        with suppress(BrokenPipeError), _reapers.pop().process:
            pass


def _family(pid: int) -> Iterator[str]:
    waiting = [str(pid)]
    for _ in range(MAX_DESCENDANTS):
        if not waiting:
            break
        yield (current := waiting.pop())
        with suppress(OSError):
            waiting += Path(f"/proc/{current}/task/{current}/children").read_text().split()


def _reaper() -> _Reaper:
    if not _reapers:
        marker, scratch = secrets.token_hex(16), tempfile.mkdtemp(prefix=SCRATCH_PREFIX)
        script, created_ns = Path(__file__).with_name("reaper.py"), os.stat(scratch).st_mtime_ns
        command = [sys.executable, "-I", "-S", str(script), f"{MARKER}={marker}", scratch, str(created_ns)]
        process = subprocess.Popen(command, bufsize=0, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, start_new_session=True)
        _reapers.append(_Reaper(process, marker, os.getpid(), scratch))
    return _reapers[0]


def _notify(line: str) -> None:
    pipe = _reaper().process.stdin
    assert pipe is not None
    with suppress(BrokenPipeError):
        pipe.write(f"{line}\n".encode())
