"""Measures CPU time, and the host's speed relative to the reference machine."""

import time
from collections import deque
from contextlib import suppress
from statistics import fmean

import psutil

from tests.bench._peers import simpy_pattern

REFERENCE_PER_S = 30_000
"""The reference machine has two idle cores, and runs SimPy's documented pattern at this many requests per CPU-second."""


def cpu_s() -> float:
    """CPU time of this process and all its descendants, running or exited: Chromium, the distviz stack, other interpreters."""
    me = psutil.Process()
    ended = me.cpu_times()
    total = time.process_time() + ended.children_user + ended.children_system
    return total + _add_cpu_s(me.children(recursive=True))


def family_cpu_s(process: psutil.Process) -> float:
    """The same for another process."""
    return _add_cpu_s([process, *process.children(recursive=True)])


def _add_cpu_s(processes: list[psutil.Process]) -> float:
    total = 0.0
    for process in processes:
        with suppress(psutil.Error):  # it has exited in the meantime
            total += sum(process.cpu_times()[:4])
    return total


class Yardstick:
    """The host's speed relative to the reference machine. Measured every few seconds, because the speed of a shared machine varies."""

    REQUESTS, EVERY_S = 3000, 4.0

    def __init__(self) -> None:
        self._speeds: deque[float] = deque(maxlen=3)
        self._due_s = 0.0

    def speed(self) -> float:
        """The mean of the last few measurements."""
        if time.monotonic() >= self._due_s:
            self._speeds.append(self.REQUESTS / simpy_pattern(16, self.REQUESTS)[0] / REFERENCE_PER_S)
            self._due_s = time.monotonic() + self.EVERY_S
        return fmean(self._speeds)
