"""Worker processes that are copies of this one, so that they start in milliseconds with everything loaded.

Forking is safe only on Linux and in a process without other threads, and a library must not do it to its host. A program that owns
its process opts in with `allow_forking`.
"""

import gc
import os
import signal
import sys
import threading
import time
from collections.abc import Callable, Hashable, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext, suppress
from contextvars import ContextVar
from typing import TYPE_CHECKING, NamedTuple, TypeVarTuple

from simulator.custom_systems import folder
from simulator.engine.runtime import compiled

if TYPE_CHECKING:
    from multiprocessing.connection import Connection
    from multiprocessing.process import BaseProcess

Arguments = TypeVarTuple("Arguments")
Pause = Callable[[], AbstractContextManager[object]]
"""Returns a block during which the program's own threads do not exist."""

THREAD_EXIT_CHECKS, THREAD_EXIT_CHECK_S = 50, 0.001
"""A thread that has been joined takes a moment to disappear."""
PARENT_CHECK_S = 0.5

_pause: ContextVar[Pause | None] = ContextVar("pause_for_forking", default=None)


@contextmanager
def allow_forking(pause: Pause = nullcontext) -> Iterator[None]:
    """Let the pools that are created in this block fork their workers."""
    token = _pause.set(pause if sys.platform == "linux" else None)
    try:
        yield
    finally:
        _pause.reset(token)


class Outcome(NamedTuple):
    """The result of a task, or the reason why there is none."""

    result: object = None
    failure: str = ""


class ForkedWorkers:
    """Up to `most` workers, forked as they are needed. Each has one task at a time, so no task waits behind a slow one."""

    def __init__(self, most: int) -> None:
        self._pause = _pause.get()
        self._most = most if self._pause else 0
        self._processes: dict[Connection, BaseProcess] = {}
        self._idle: list[Connection] = []
        self._busy: dict[Connection, Hashable] = {}

    def __len__(self) -> int:
        return len(self._processes)

    @property
    def running(self) -> list[Hashable]:
        """The keys of the tasks that `finished` has not yet returned."""
        return list(self._busy.values())

    def has_room(self) -> bool:
        """Whether a task can start now. Forks a worker if that is needed and possible."""
        if not self._idle and len(self) < self._most and self._pause:
            with self._pause(), suppress(OSError):  # at the limit of processes or open files, the existing workers do the work
                if _is_only_thread():
                    self._fork()
            if not self._idle:
                self._most = len(self)
        return bool(self._idle)

    def start(self, key: Hashable, function: Callable[[*Arguments], object], arguments: tuple[*Arguments]) -> None:
        """Start a task, after `has_room`. `finished` returns its outcome with `key`."""
        connection = self._idle.pop()
        self._busy[connection] = key
        with suppress(OSError):  # the worker has died, which `finished` reports
            connection.send((function, arguments))

    def finished(self) -> tuple[Hashable, Outcome]:
        """Wait for any of the running tasks."""
        from multiprocessing.connection import wait

        assert self._busy, "no task is running"
        ready = wait(list(self._busy))
        connection = next(each for each in self._busy if each in ready)
        key = self._busy.pop(connection)
        try:
            outcome = connection.recv()
        except Exception as error:  # the worker has died, or its result cannot be unpickled
            return key, Outcome(failure=repr(error))
        self._idle.append(connection)
        return key, outcome

    def close(self) -> None:
        """End all workers at once, and fork no more."""
        processes, self._processes, self._idle, self._busy, self._most = self._processes, {}, [], {}, 0
        for process in processes.values():
            process.kill()
        for connection, process in processes.items():
            process.join()
            connection.close()

    def _fork(self) -> None:
        from multiprocessing import get_context

        context = get_context("fork")
        ours, theirs = context.Pipe()
        process = context.Process(target=_serve, args=(theirs, os.getpid(), not self._processes), daemon=True)
        mask = signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGINT])  # the worker inherits this: Ctrl-C is for the caller to handle
        try:
            with theirs:
                process.start()
            self._processes[ours] = process
            self._idle.append(ours)
        finally:
            signal.pthread_sigmask(signal.SIG_SETMASK, mask)


def _is_only_thread() -> bool:
    """Threads that native libraries have started count too."""
    for _ in range(THREAD_EXIT_CHECKS if threading.active_count() == 1 else 0):
        if len(os.listdir("/proc/self/task")) == 1:
            return True
        time.sleep(THREAD_EXIT_CHECK_S)
    return False


def _serve(connection: "Connection", parent: int, is_first: bool) -> None:
    threading.Thread(target=exit_with, args=(parent,), daemon=True).start()
    gc.freeze()  # collecting the inherited objects would copy their memory
    if not is_first:
        compiled.mute_notice()  # one notice is enough
    if folder.current():
        from simulator.custom_systems import stalls

        stalls.watch(stalls.watched())  # a fork does not inherit timers
    while True:
        try:
            function, arguments = connection.recv()
            outcome = Outcome(function(*arguments))
            sys.stdout.flush()  # what a custom system has printed, since a worker ends by being killed
            connection.send(outcome)
        except BaseException as error:
            connection.send(Outcome(failure=repr(error)))


def exit_with(parent: int) -> None:
    """End this worker when its parent is gone. Runs in a thread, since the worker may be in a task that never ends."""
    while os.getppid() == parent:
        time.sleep(PARENT_CHECK_S)
    os._exit(1)
