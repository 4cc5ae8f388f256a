"""The limits of a job, how the operating system enforces them, and the messages that report them."""

import os
import resource
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

from django.conf import settings

from simulator.engine.words import N_
from simulator.runs import Phrase

MB = 1024 * 1024

LEAST_HEADROOM = 64 * MB
"""The minimum memory a job may allocate, even if the interpreter alone exceeds the limit."""

PROC = Path("/proc")


@dataclass(frozen=True, slots=True)
class Limits:
    """Resident memory of the whole job process, and wall time of one job."""

    memory_mb: int
    seconds: float


class Usage(NamedTuple):
    """Memory of a process in bytes. `private` leaves out mapped files; `mapped` is what RLIMIT_DATA counts, touched or not."""

    resident: int
    private: int
    mapped: int


def configured(time_factor: int = 1) -> Limits:
    """The limits in the settings."""
    return Limits(settings.DISTVIZ_MEMORY_MB, settings.DISTVIZ_TASK_S * time_factor)


def usage(pid: int) -> Usage:
    """The memory of a process; zeros if it has ended."""
    if not PROC.is_dir():  # macOS
        listed = subprocess.run(["ps", "-o", "rss=", "-p", str(pid)], capture_output=True, check=False).stdout
        resident = int(listed.strip() or 0) * 1024
        return Usage(resident, resident, resident)
    try:
        _size, resident, shared, _text, _unused, data, *_rest = map(int, (PROC / f"{pid}/statm").read_bytes().split())
    except (OSError, ValueError):
        return Usage(0, 0, 0)
    page = resource.getpagesize()
    return Usage(resident * page, (resident - shared) * page, data * page)


def limit_memory(memory_mb: int, start: Usage) -> None:
    """Make allocations fail that would take this process beyond the limit. `start` is its usage before its first job.

    Libraries reserve address space that they never touch, more on machines with many cores, so the limit is set relative to `start`.
    Only Linux counts mmap against RLIMIT_DATA; elsewhere the parent's watch over the resident size is the limit.
    """
    if sys.platform != "linux":
        return
    now = usage(os.getpid())
    libraries = now.resident - now.private  # an earlier job may have loaded more, and RLIMIT_DATA does not count their code
    limit = start.mapped + max(memory_mb * MB - start.private - libraries, LEAST_HEADROOM)
    _soft, hard = resource.getrlimit(resource.RLIMIT_DATA)
    resource.setrlimit(resource.RLIMIT_DATA, (limit if hard == resource.RLIM_INFINITY else min(limit, hard), hard))


def out_of_memory() -> Phrase:
    """The message for the memory limit."""
    sentence = N_("Memory limit reached: this needs more than {most:,} MB. Use a smaller input, or raise DISTVIZ_MEMORY_MB.")
    return Phrase(sentence, most=settings.DISTVIZ_MEMORY_MB)


def out_of_time(allowed: Limits) -> Phrase:
    """The message for the time limit of a request."""
    sentence = N_("Time limit reached: this takes more than {most:,} s. Use a smaller input, or raise DISTVIZ_TASK_S.")
    return Phrase(sentence, most=round(allowed.seconds))
