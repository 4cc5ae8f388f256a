"""Starts a process that can write only to given paths, with Linux's Landlock: https://docs.kernel.org/userspace-api/landlock.html."""

import os
import stat
import struct
import sys
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import cache
from typing import TypeVar

_Result = TypeVar("_Result")

_CREATE_RULESET, _ADD_RULE, _RESTRICT_SELF = 444, 445, 446
_GET_VERSION = 1
_RULE_PATH_BENEATH = 1
_PR_SET_NO_NEW_PRIVS = 38

_WRITE_FILE = 1 << 1
_CHANGE_FOLDER = sum(1 << bit for bit in range(4, 14))
"""Removing, creating, linking and renaming, for every type of file."""
_TRUNCATE = 1 << 14
_RENAME_VERSION, _TRUNCATE_VERSION = 2, 3


def is_available() -> bool:
    """The first version does not count, because it forbids every rename between folders, even a node's own."""
    return _read_version() >= _RENAME_VERSION


def call_restricted(start: Callable[[], _Result], writable: Iterable[str]) -> _Result:
    """Call `start`. It and the processes that it starts can write only to `writable` files and within such folders. Raises OSError."""
    # Landlock binds a thread for good, so this one is thrown away. A `preexec_fn` would need a full fork, which is slow.
    with ThreadPoolExecutor(1) as thread:
        thread.submit(_restrict_thread, writable).result()
        return thread.submit(start).result()


@cache
def _read_version() -> int:
    if sys.platform == "linux":
        with suppress(OSError):
            return _call("syscall", _CREATE_RULESET, 0, 0, _GET_VERSION)
    return 0


def _restrict_thread(writable: Iterable[str]) -> None:
    file_rights = _WRITE_FILE | (_TRUNCATE if _read_version() >= _TRUNCATE_VERSION else 0)
    handled = struct.pack("=Q", file_rights | _CHANGE_FOLDER)
    ruleset = _call("syscall", _CREATE_RULESET, handled, len(handled), 0)
    try:
        for path in writable:
            with suppress(OSError):  # a path that is missing or takes no rule, such as a pipe, gets no rights
                _allow(ruleset, path, file_rights)
        _call("prctl", _PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0)
        _call("syscall", _RESTRICT_SELF, ruleset, 0)
    finally:
        os.close(ruleset)


def _allow(ruleset: int, path: str, file_rights: int) -> None:
    descriptor = os.open(path, os.O_PATH)
    try:
        is_folder = stat.S_ISDIR(os.fstat(descriptor).st_mode)
        rule = struct.pack("=Qi", file_rights | (_CHANGE_FOLDER if is_folder else 0), descriptor)
        _call("syscall", _ADD_RULE, ruleset, _RULE_PATH_BENEATH, rule, 0)
    finally:
        os.close(descriptor)


def _call(name: str, *arguments: int | bytes) -> int:
    """Call a variadic function of the C library, which reads each number as a long. Raises OSError."""
    import ctypes  # a browser may lack it

    function = ctypes.CDLL(None, use_errno=True)[name]
    result: int = function(*(ctypes.c_long(value) if isinstance(value, int) else value for value in arguments))
    if result < 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
    return result
