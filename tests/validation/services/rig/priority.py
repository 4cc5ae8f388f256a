"""Keeps other work on the machine from delaying a run, where the user is permitted to. Otherwise it does nothing."""

import os
from collections.abc import Iterable, Iterator
from contextlib import suppress
from pathlib import Path

AUTOGROUP = Path("/proc/self/autogroup")
SERVICES, GENERATOR = 1, 2


def raise_session() -> None:
    """The caller must lead its own session. With autogroups, nice counts only within one."""
    with suppress(OSError):
        AUTOGROUP.write_text("-20")


def raise_for(process_ids: Iterable[int], computing_core: int | None) -> None:
    """For these processes, their descendants and the caller.

    Threads that mostly wait get real-time scheduling, because even at nice -20 a wakeup can take milliseconds on a busy core.
    Those on `computing_core` keep the ordinary scheduler, whose time slices are part of what is measured.
    """
    for thread in _threads(process_ids):
        with suppress(OSError):
            os.setpriority(os.PRIO_PROCESS, thread, -20)
            if os.sched_getaffinity(thread) != {computing_core}:
                os.sched_setscheduler(thread, os.SCHED_RR, os.sched_param(SERVICES))
    with suppress(OSError):
        os.sched_setscheduler(0, os.SCHED_RR | os.SCHED_RESET_ON_FORK, os.sched_param(GENERATOR))


def restore() -> None:
    """The caller's ordinary priority."""
    with suppress(OSError):
        os.sched_setscheduler(0, os.SCHED_OTHER, os.sched_param(0))
        AUTOGROUP.write_text("0")


def _threads(process_ids: Iterable[int]) -> Iterator[int]:
    for process_id in process_ids:
        for task in Path(f"/proc/{process_id}/task").glob("*"):
            yield int(task.name)
            with suppress(OSError):
                yield from _threads(map(int, (task / "children").read_text().split()))
