"""Runs independent tasks on all local cores.

The caller is one of the workers. In a user's program the others start only if the work lasts, so a short job pays nothing. They are
loky's fresh interpreters, and a script needs no `if __name__ == "__main__"`. A library must not fork its host, but a program that owns its
process can opt in with `allow_forking`.
"""

import os
import signal
import sys
import threading
import time
import warnings
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import Executor, Future
from contextlib import AbstractContextManager, contextmanager, nullcontext, suppress
from contextvars import ContextVar
from functools import partial
from itertools import chain, islice
from pathlib import Path
from typing import TYPE_CHECKING, Generic, NamedTuple, TypeVar, TypeVarTuple, cast

from simulator.python_api.cores import usable_cores
from simulator.python_api.errors import DistvizError

if TYPE_CHECKING:
    from loky import ProcessPoolExecutor

Arguments = TypeVarTuple("Arguments")
Result = TypeVar("Result")
Task = TypeVar("Task")
Progress = Callable[[int, int], None]
"""Called with the work that is done and the total."""
Pause = Callable[[], AbstractContextManager[object]]
"""Returns a block during which the program's own threads do not exist."""

START_AFTER_S = 0.25
"""Starting a worker costs about this much, so shorter work stays in the calling process."""
TASKS_PER_WORKER = 2
"""One runs and one is queued, so that a worker does not wait for the busy caller."""
SWITCH_INTERVAL_S = 0.0001
"""The threads that start and feed the workers wait this long for the busy caller after every system call. Python's default is 5 ms."""
MAX_JOBS = 256
ONE_THREAD = dict.fromkeys(("OMP_NUM_THREADS", "OPENBLAS_NUM_THREADS", "MKL_NUM_THREADS"), "1")
THREAD_EXIT_CHECKS, THREAD_EXIT_CHECK_S = 50, 0.001
"""A thread that has been joined takes a moment to disappear."""
PARENT_CHECK_S = 0.5

_pause: ContextVar[Pause | None] = ContextVar("pause_for_forking", default=None)


@contextmanager
def allow_forking(pause: Pause = nullcontext) -> Iterator[None]:
    """Let the pools that are created in this block fork their workers. That is safe only on Linux and without other threads."""
    token = _pause.set(pause if sys.platform == "linux" else None)
    try:
        yield
    finally:
        _pause.reset(token)


class Outcome(NamedTuple):
    """The result of a task, or the reason why there is none."""

    result: object = None
    failure: str = ""


class Pool:
    """A context manager for `jobs` working processes. None means one per core that this process may use.

    at_once: the work is known to be long, so fresh interpreters start without the usual delay.
    """

    def __init__(self, jobs: int | None = None, at_once: bool = False) -> None:
        if jobs is not None and (isinstance(jobs, bool) or not isinstance(jobs, int) or not 1 <= jobs <= MAX_JOBS):
            raise DistvizError(f"jobs must be an integer from 1 to {MAX_JOBS}.", "jobs")
        self.jobs = jobs or min(usable_cores(), MAX_JOBS)
        self._pause = _pause.get() if self.jobs > 1 else None
        self._start_at = time.monotonic() + (0 if at_once else START_AFTER_S)
        self._executor: Executor | None = None
        self._kill: Callable[[], None] = lambda: None
        self._lock = threading.Lock()
        self._closed = False

    def __enter__(self) -> "Pool":
        self._switch_interval_s = sys.getswitchinterval()
        if self.jobs > 1:
            sys.setswitchinterval(SWITCH_INTERVAL_S)
        return self

    def __exit__(self, *_exception: object) -> None:
        if self._switch_interval_s > 2 * SWITCH_INTERVAL_S:  # else a pool in another thread restores it
            sys.setswitchinterval(self._switch_interval_s)
        self.close()

    def close(self) -> None:
        """End the worker processes at once. Any further task runs in the caller."""
        with self._lock:
            was_closed, self._closed = self._closed, True
        if not was_closed:
            self._kill()

    def fork(self) -> Executor | None:
        """Fork the workers now, if that is allowed and possible. Call it before `map`, which otherwise does. Returns their executor."""
        pause, self._pause = self._pause, None
        if pause and not self._closed:
            from simulator.python_api.forked_executor import ForkedExecutor

            with pause(), suppress(OSError):  # the limit of processes or open files
                if _is_only_thread():
                    self._executor = executor = ForkedExecutor(self.jobs - 1, _follow)
                    self._kill, self._start_at = executor.kill, 0
                    return executor
        return None

    def map(self, function: Callable[[*Arguments], Result], arguments: Iterable[tuple[*Arguments]]) -> Iterator[Result]:
        """Yield `function(*each)` for each tuple, in order. `function` must be deterministic and defined at module level.

        A task that fails in a worker is repeated in the caller, so an exception has its complete traceback.
        """
        errors: list[Exception] = []
        waiting = _until_error(arguments, errors)
        first = list(islice(waiting, 2))
        if len(first) > 1:
            self.fork()
            yield from self._map_with_caller(function, chain(first, waiting))
        elif first:
            yield function(*first[0])
        if errors:
            raise errors[0]

    def _map_with_caller(self, function: Callable[[*Arguments], Result], waiting: Iterator[tuple[*Arguments]]) -> Iterator[Result]:
        first, tasks = next(waiting), _Tasks(waiting)
        for _ in range((self.jobs - 1) * TASKS_PER_WORKER):
            threading.Thread(target=self._feed, args=(function, tasks), name="distviz-pool", daemon=True).start()
        try:
            yield function(*first)
            while task := tasks.oldest(function):
                each, future = task
                yield self._result(function, each, future.result())
        finally:
            tasks.over.set()

    def _result(self, function: Callable[[*Arguments], Result], each: tuple[*Arguments], outcome: Outcome) -> Result:
        result = function(*each) if outcome.failure else cast(Result, outcome.result)
        if outcome.failure and not self._closed:
            self.close()
            warnings.warn(f"A worker process failed, so the work continues on one core: {outcome.failure}", RuntimeWarning, 2)
        return result

    def _feed(self, function: Callable[[*Arguments], object], tasks: "_Tasks[*Arguments]") -> None:
        signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGINT])  # so that Ctrl-C wakes the caller's thread
        if tasks.over.wait(max(0, self._start_at - time.monotonic())):
            return
        # Until a worker is ready, the caller may finish without it. A failure here recurs with the first task, and is reported then.
        self._in_worker(_load, (function,))
        while not (tasks.over.is_set() or self._closed) and (task := tasks.take()):
            each, future = task
            future.set_result(self._in_worker(function, each))
            if future.result().failure:
                return

    def _in_worker(self, function: Callable[[*Arguments], object], each: tuple[*Arguments]) -> Outcome:
        try:
            with self._lock:
                if self._closed:
                    return Outcome(failure="the pool is closed")
                if self._executor is None:
                    self._executor = executor = _spawn(self.jobs - 1)
                    self._kill = partial(executor.shutdown, kill_workers=True)
                future = self._executor.submit(function, *each)
            return Outcome(future.result())
        except BaseException as error:  # also a task's SystemExit: the caller waits for an outcome
            return Outcome(failure=repr(error))


class _Tasks(Generic[*Arguments]):
    """The tasks of one `map`, shared by the caller and the threads that feed the workers."""

    def __init__(self, waiting: Iterator[tuple[*Arguments]]) -> None:
        self._waiting = waiting
        self._lock = threading.Lock()
        self._taken: list[tuple[tuple[*Arguments], Future[Outcome]]] = []
        self.over = threading.Event()

    def take(self) -> tuple[tuple[*Arguments], Future[Outcome]] | None:
        with self._lock:
            for each in self._waiting:
                self._taken.append(task := (each, Future[Outcome]()))
                return task
        return None

    def oldest(self, function: Callable[[*Arguments], object]) -> tuple[tuple[*Arguments], Future[Outcome]] | None:
        """The oldest task that was not yet returned. Until it has finished, later ones are run here."""
        while not (self._taken and self._taken[0][1].done()) and (task := self.take()):
            each, future = task
            try:
                future.set_result(Outcome(function(*each)))
            except Exception as error:  # raised in its turn, so that the first error does not depend on timing
                future.set_exception(error)
                self.over.set()
                break
        return self._taken.pop(0) if self._taken else None


def _until_error(arguments: Iterable[Task], errors: list[Exception]) -> Iterator[Task]:
    """Arguments are read ahead, perhaps in another thread, so their error is kept until the earlier results have been returned."""
    try:
        yield from arguments
    except Exception as error:
        errors.append(error)


def _is_only_thread() -> bool:
    """Threads that native libraries have started count too."""
    for _ in range(THREAD_EXIT_CHECKS):
        if len(os.listdir("/proc/self/task")) == 1:
            return True
        time.sleep(THREAD_EXIT_CHECK_S)
    return False


def _spawn(workers: int) -> "ProcessPoolExecutor":
    from multiprocessing import resource_tracker

    from loky import ProcessPoolExecutor
    from loky.backend import resource_tracker as loky_tracker

    from simulator.custom_systems import folder, stalls
    from simulator.python_api.notebook_systems import export_systems

    for tracker in (resource_tracker, loky_tracker):  # starting one unblocks SIGINT in this thread
        tracker.ensure_running()
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGINT])  # workers inherit the mask: Ctrl-C is for the caller to handle
    loaded = folder.current()
    arguments = (os.getpid(), loaded and loaded.path, loaded and loaded.stamp, export_systems(), stalls.watched())
    return ProcessPoolExecutor(workers, initializer=_prepare_worker, initargs=arguments, env=ONE_THREAD)


def _prepare_worker(parent: int, path: Path | None, stamp: str | None, systems: bytes, findings: Path | None) -> None:
    """Give a worker the caller's custom systems."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    _follow(parent)
    from simulator.custom_systems import folder, stalls
    from simulator.python_api.notebook_systems import import_systems

    if path is not None:
        folder.refresh(path)
        loaded = folder.current()
        if loaded is None or loaded.stamp != stamp:
            raise RuntimeError(f"{path} has changed since it was loaded")
    import_systems(systems)
    stalls.watch(findings)


def _follow(parent: int) -> None:
    """End this worker when its parent is gone, even in a task that never ends."""

    def watch() -> None:
        while os.getppid() == parent:
            time.sleep(PARENT_CHECK_S)
        os._exit(1)

    threading.Thread(target=watch, daemon=True).start()


def _load(_function: object) -> None:
    """Receiving the argument imports its module."""
