"""Interrupts code that makes no progress. It measures CPU time, uses no signals, and works in any thread."""

import ctypes
import sys
import threading
import time
from collections.abc import Callable
from types import FrameType

LIMIT_S = 3.0
POLL_S = 0.05
ATTEMPTS = 200
"""The watchdog looks this many times for a moment in the checked code, so that the traceback has a line of it."""


class Stuck(BaseException):
    """Raised in the guarded thread. It is not an Exception, so `except Exception` in a handler does not catch it."""


class Watchdog:
    """A context manager that raises Stuck after LIMIT_S of CPU time without a call of `alive`.

    `is_checked` tells whether a file name belongs to the checked code. `halfway` is what `probe` returned when half the time was over.
    """

    def __init__(self, is_checked: Callable[[str], bool], probe: Callable[[], tuple[int, int] | None] = lambda: None) -> None:
        self._is_checked, self._probe = is_checked, probe
        self._guarded = threading.get_ident()
        self._over, self._lock = threading.Event(), threading.Lock()
        self.alive()

    def __enter__(self) -> "Watchdog":
        threading.Thread(target=self._watch, name="distviz-watchdog", daemon=True).start()
        return self

    def __exit__(self, *_error: object) -> None:
        with self._lock:
            self._over.set()

    def alive(self) -> None:
        """Start counting again."""
        self._since_s, self._has_probed = time.process_time(), False
        self.halfway: tuple[int, int] | None = None

    def _watch(self) -> None:
        attempts = 0
        while not self._over.wait(POLL_S / 50 if attempts else POLL_S):
            spent_s = time.process_time() - self._since_s
            if spent_s > LIMIT_S / 2 and not self._has_probed:
                self.halfway, self._has_probed = self._probe(), True
            elif spent_s <= LIMIT_S:
                attempts = 0
            elif (attempts := attempts + 1) > ATTEMPTS or self._is_in_checked_code():
                self._interrupt()
                self._since_s = time.process_time() - LIMIT_S * 0.9  # once more soon, in case a bare `except` has caught it
                attempts = 0

    def _is_in_checked_code(self) -> bool:
        frame: FrameType | None = sys._current_frames().get(self._guarded)
        while frame is not None and frame.f_globals.get("__name__") != f"{__package__}.runner":  # a test's own frames are further out
            if self._is_checked(frame.f_code.co_filename):
                return True
            frame = frame.f_back
        return False

    def _interrupt(self) -> None:
        with self._lock:
            if not self._over.is_set():
                ctypes.pythonapi.PyThreadState_SetAsyncExc(ctypes.c_ulong(self._guarded), ctypes.py_object(Stuck))
