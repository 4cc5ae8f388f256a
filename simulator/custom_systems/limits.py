"""A watchdog that interrupts infinite loops in custom code, which would block a request or a worker forever.

It measures CPU time, so a busy machine does not trigger it.
"""

import signal
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from threading import current_thread, main_thread
from types import FrameType
from typing import TYPE_CHECKING

from simulator.custom_systems.files import is_inside

if TYPE_CHECKING:
    from _typeshed import TraceFunction

LOADING_S = 5.0
WATCHDOG_S = 15.0
"""CPU time without a call of `alive` after which the watchdog checks whether custom code is running."""

REPEAT_S = 1.0
"""The watchdog fires again at this interval if the code catches its exception."""


class WatchdogTimeout(Exception):
    """Custom code was interrupted after `seconds` of CPU time."""

    def __init__(self, seconds: float) -> None:
        super().__init__(f"stopped after {seconds:g} s")
        self.seconds = seconds


@contextmanager
def loading(folder: Path, seconds: float = LOADING_S) -> Iterator[None]:
    """Raise WatchdogTimeout in custom code that is still executing after `seconds`."""
    until, before = time.thread_time() + seconds, sys.gettrace()

    def trace(frame: FrameType, _event: str, _argument: object) -> "TraceFunction | None":
        if not is_inside(frame.f_code.co_filename, folder):
            return None
        if time.thread_time() > until:
            raise WatchdogTimeout(seconds)
        frame.f_trace_opcodes = True  # a one-line loop produces no other trace events
        return trace

    sys.settrace(trace)
    try:
        yield
    finally:
        sys.settrace(before)


@contextmanager
def computing(folder: Path | None, seconds: float = WATCHDOG_S) -> Iterator[None]:
    """Raise WatchdogTimeout if custom code runs for `seconds` without a call of `alive`."""
    if folder is None or current_thread() is not main_thread():
        yield
        return

    def on_alarm(_number: int, frame: FrameType | None) -> None:
        while frame is not None and not is_inside(frame.f_code.co_filename, folder):
            frame = frame.f_back
        if frame is not None:
            raise WatchdogTimeout(seconds)
        alive()

    before = signal.signal(signal.SIGVTALRM, on_alarm)
    _timeout_s[:] = [seconds]
    try:
        alive()
        yield
    finally:
        _timeout_s.clear()
        signal.setitimer(signal.ITIMER_VIRTUAL, 0)
        signal.signal(signal.SIGVTALRM, before)


def alive() -> None:
    """Reset the watchdog timer."""
    if _timeout_s:
        signal.setitimer(signal.ITIMER_VIRTUAL, _timeout_s[0], REPEAT_S)


_timeout_s: list[float] = []
