"""Stops code of one's own that never ends, at the line where it is: a page or a worker would wait for it forever.

What counts is the time that the processor spends on it: a machine that is busy with other things is no reason to stop anything.
"""

import signal
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from threading import current_thread, main_thread
from types import FrameType
from typing import Any

from simulator.runs.custom_systems.files import lies_in

LOADING_S = 5.0
SILENT_S = 15.0
"""How long a simulation may compute without a sign of life before somebody looks whether code of the folder keeps it."""

AGAIN_S = 1.0
"""Code that caught what was to stop it is stopped again after so long."""


class Endless(Exception):
    """Code of the folder was stopped after so many `seconds`."""

    def __init__(self, seconds: float) -> None:
        super().__init__(f"stopped after {seconds:g} s")
        self.seconds = seconds


@contextmanager
def loading(folder: Path, seconds: float = LOADING_S) -> Iterator[None]:
    """Raise Endless in a line of the folder that is reached after so many seconds."""
    until, before = time.thread_time() + seconds, sys.gettrace()

    def look(frame: FrameType, _event: str, _argument: Any) -> Callable[..., Any] | None:
        if not lies_in(frame.f_code.co_filename, folder):
            return None
        if time.thread_time() > until:
            raise Endless(seconds)
        frame.f_trace_opcodes = True  # a loop in one line has no other events
        return look

    sys.settrace(look)
    try:
        yield
    finally:
        sys.settrace(before)


@contextmanager
def computing(folder: Path | None, seconds: float = SILENT_S) -> Iterator[None]:
    """Raise Endless where code of the folder runs for so many seconds without a call of `alive`."""
    if folder is None or current_thread() is not main_thread():
        yield
        return

    def ring(_number: int, frame: FrameType | None) -> None:
        while frame is not None and not lies_in(frame.f_code.co_filename, folder):
            frame = frame.f_back
        if frame is not None:
            raise Endless(seconds)
        alive()

    before = signal.signal(signal.SIGVTALRM, ring)
    _patience[:] = [seconds]
    try:
        alive()
        yield
    finally:
        _patience.clear()
        signal.setitimer(signal.ITIMER_VIRTUAL, 0)
        signal.signal(signal.SIGVTALRM, before)


def alive() -> None:
    """What is computed goes on: its time begins anew."""
    if _patience:
        signal.setitimer(signal.ITIMER_VIRTUAL, _patience[0], AGAIN_S)


_patience: list[float] = []
