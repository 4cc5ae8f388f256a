"""Compiles what simulations need as machine code, in a process that each worker has and that leaves the processor to others.

Of several only one compiles at a time (simulator/runs/scheduling/compiler.py). If it is killed, it is started again and resumes
at the same function.
"""

import os
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path
from threading import Thread

from distviz.parent import die_with_parent

NICE = 10
PAUSES_S = (1.0, 5.0, 30.0, 300.0)
"""How long after its death it is started again; the last one holds for all further deaths."""
WAITED_FOR_DEATHS = 2
"""Work waits for so many restarts. After that it waits only while a compiler runs, and otherwise compiles what it needs itself."""


def look_after() -> Thread:
    """Start it, and again whenever it dies before it is done."""
    thread = Thread(target=_look_after, name="compiler", daemon=True)
    thread.start()
    return thread


def _look_after() -> None:
    from simulator.runs.scheduling.compiler import withdraw

    deaths = 0
    try:
        while start().wait() != 0:
            if deaths >= WAITED_FOR_DEATHS:
                withdraw()
            time.sleep(PAUSES_S[min(deaths, len(PAUSES_S) - 1)])
            deaths += 1
    finally:
        withdraw()


def start() -> subprocess.Popen[bytes]:
    """One such process. The thread that starts it must live as long as it does."""
    command = [sys.executable, "-c", f"from distviz.compiler import main; main({os.getpid()})"]
    return subprocess.Popen(command, cwd=Path(__file__).resolve().parent.parent, stdin=subprocess.DEVNULL)


def main(parent: int) -> None:
    """Compile what is missing, as long as the process `parent` lives."""
    die_with_parent(parent=parent)
    _stand_back()
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "distviz.settings")
    import django

    django.setup()
    from simulator.runs import warm

    warm.compile_all()


def _stand_back() -> None:
    """Leave the processor to others. Where Linux shares it among sessions first, how nice a process is counts within its own alone."""
    os.setsid()
    os.nice(NICE)
    with suppress(OSError):  # it does not, everywhere
        Path("/proc/self/autogroup").write_text(str(NICE), encoding="ascii")
