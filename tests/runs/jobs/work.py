"""Functions for job processes to run."""

import ctypes
import mmap
import os
import signal
from itertools import count
from pathlib import Path

import numpy as np

from simulator.runs.jobs import child
from simulator.runs.jobs.limits import MB

KEPT = []


def allocate(mb):
    """Allocate and keep `mb` MB of resident memory."""
    KEPT.append(np.ones(mb * MB, np.uint8))
    return os.getpid()


def map_file(path):
    """Keep a file resident, like the code of a library."""
    with open(path, "rb") as file:
        KEPT.append(mmap.mmap(file.fileno(), 0, mmap.MAP_SHARED | mmap.MAP_POPULATE, mmap.PROT_READ))


def grow():
    while True:
        KEPT.append([{} for _ in range(10_000)])


def grow_without_rlimit():
    """As on a system that does not enforce RLIMIT_DATA; it gives up at 1 GB."""
    import resource

    hard = resource.getrlimit(resource.RLIMIT_DATA)[1]
    resource.setrlimit(resource.RLIMIT_DATA, (hard, hard))
    for _ in range(100):
        allocate(10)
    signal.pause()


def hold_the_interpreter():
    child.notify("holding")
    block()


def block():
    """Block forever while holding the GIL, like a compiled kernel. Sets the process name to show this."""
    Path("/proc/self/comm").write_text("blocked")
    while True:
        ctypes.PyDLL(None).pause()


def use_up_time(seconds, least_s):
    """Bring the job's time limit forward, as if it had already run for `seconds` more. A job without a limit gets none."""
    left_s, _interval = signal.getitimer(signal.ITIMER_REAL)
    if left_s:
        signal.setitimer(signal.ITIMER_REAL, max(left_s - seconds, least_s))


def numbers():
    yield from count()


def unpicklable_error():
    class Local(Exception):
        pass

    raise Local("cannot be pickled")


def expire_at_once():
    """Make this job process exit as soon as it is idle."""
    child.IDLE_S = 0
    return os.getpid()
