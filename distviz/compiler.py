"""Compiles the Numba kernels in a low-priority background process, one for each worker.

Only one process compiles at a time (simulator/runs/scheduling/compiler.py). A killed compiler is restarted and resumes at the same
function.
"""

import os
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path
from threading import Thread

from distviz.parent import die_with_parent, kill_group, start_watchdog

NICE = 10
BACKOFF_S = (1.0, 5.0, 30.0, 300.0)
"""Restart backoff. The last value applies to all further restarts."""
AWAITED_RESTARTS = 2
"""Tasks wait through this many restarts. After that they wait only while a compiler runs, and otherwise compile on demand."""


def supervise() -> Thread:
    """Start the compiler, and restart it until it exits successfully."""
    thread = Thread(target=_supervise, name="compiler", daemon=True)
    thread.start()
    return thread


def _supervise() -> None:
    from simulator.runs.scheduling.compiler import withdraw

    crashes = 0
    try:
        while run() != 0:
            if crashes >= AWAITED_RESTARTS:
                withdraw()
            time.sleep(BACKOFF_S[min(crashes, len(BACKOFF_S) - 1)])
            crashes += 1
    finally:
        withdraw()


def run() -> int:
    """Run a compiler process, and return its exit code."""
    process = start()
    code = process.wait()
    kill_group(process.pid)
    return code


def start() -> subprocess.Popen[bytes]:
    """Start a compiler process, which dies with this one."""
    command = [sys.executable, "-c", "from distviz.compiler import main; main()"]
    root = Path(__file__).resolve().parent.parent
    # start_watchdog takes no lock that another thread could hold during the fork.
    return subprocess.Popen(command, cwd=root, stdin=subprocess.DEVNULL, start_new_session=True, preexec_fn=start_watchdog)  # noqa: PLW1509


def main(parent: int | None = None) -> None:
    """Compile the missing kernels. On Linux, it exits when the process `parent` does, if one is given."""
    if parent is not None:
        die_with_parent(parent=parent)
    _lower_priority()
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "distviz.settings")
    import django

    django.setup()
    from simulator.runs import warm

    warm.compile_all()


def _lower_priority() -> None:
    """Lower the CPU priority. With Linux autogroup scheduling, a process's niceness only counts within its session."""
    if os.getsid(0) != os.getpid():  # or the rest of the caller's session would be slowed down too
        os.setsid()
    os.nice(NICE)
    with suppress(OSError):  # autogroup is not available everywhere
        Path("/proc/self/autogroup").write_text(str(NICE), encoding="ascii")
