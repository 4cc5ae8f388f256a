"""Ends processes when their parent dies, even by SIGKILL. All but `die_with_parent` work the same way on Linux and macOS."""

import atexit
import ctypes
import fcntl
import os
import signal
import subprocess
import sys
from contextlib import suppress

CHECK_S = 1.0
"""How often `terminate_with_parent` checks."""

_PR_SET_PDEATHSIG = 1
_LIBC = ctypes.CDLL(None, use_errno=True) if sys.platform == "linux" else None

_WATCHDOG = "exec 3<&0; trap '' TERM; (read line; kill -$1 -$2; sleep 2; kill -9 -$2) <&3 &"
"""Waits in the background for the end of its input, then sends signal $1 to process group $2, and SIGKILL if that was not enough."""


def _open_lifeline() -> int:
    """The read end of a pipe whose write end stays open, and unused, until this process and its forks have ended."""
    ends = os.pipe()
    reading, _writing = (fcntl.fcntl(end, fcntl.F_DUPFD_CLOEXEC, 3) for end in ends)  # not in place of a closed standard stream
    for end in ends:
        os.close(end)
    return reading


_LIFELINE = _open_lifeline()


def start_watchdog(number: int = signal.SIGKILL, parent: int | None = None) -> None:
    """The `preexec_fn` for a child with `start_new_session`: its process group gets the signal `number` when the parent dies.

    A shell in that group does the waiting, so the child may be any program, and may be busy or stopped. As a member, the shell also keeps
    the group's id from being reused. It ends with the group or the parent. If `parent`, its process id, is gone already, nothing starts.
    """
    if parent is not None and os.getppid() != parent:
        os._exit(1)
    command = ["/bin/sh", "-c", _WATCHDOG, "watchdog", str(int(number)), str(os.getpid())]
    subprocess.run(command, stdin=_LIFELINE, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=True)


def kill_group(leader: int) -> None:
    """Kill what is left of the process group of the child `leader`, including its watchdog."""
    with suppress(ProcessLookupError, PermissionError):  # nothing is left; macOS reports a group of zombies as forbidden
        os.killpg(leader, signal.SIGKILL)


def die_with_parent(number: int = signal.SIGKILL, parent: int | None = None) -> None:
    """Have Linux send this process the signal `number` when its parent dies. On other systems it does nothing.

    If `parent`, its process id, is gone already, the signal is sent now.
    """
    if _LIBC is None:
        return
    if _LIBC.prctl(_PR_SET_PDEATHSIG, int(number), 0, 0, 0) != 0:
        raise OSError(ctypes.get_errno(), "prctl(PR_SET_PDEATHSIG) failed")
    if parent is not None and os.getppid() != parent:
        os.kill(os.getpid(), number)


def terminate_with_parent(parent: int) -> None:
    """Send this process SIGTERM once `parent` has died. For a process that another program started, which passes it no pipe.

    It uses SIGALRM and not a thread, because the callers fork.
    """

    def check(_number: int, _frame: object) -> None:
        if os.getppid() != parent:
            os.kill(os.getpid(), signal.SIGTERM)

    signal.signal(signal.SIGALRM, check)
    signal.setitimer(signal.ITIMER_REAL, CHECK_S, CHECK_S)
    atexit.register(signal.setitimer, signal.ITIMER_REAL, 0)  # the interpreter removes the handler before it has exited
