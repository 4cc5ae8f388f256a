"""The child side of a job process: it runs jobs one after another, each under its own limits.

Messages to the parent are (kind, value) pairs. The process exits with OUT_OF_MEMORY as soon as an allocation fails. The kernel ends it
with SIGALRM at its time limit and with SIGIO when its parent exits, even inside compiled code.
"""

import fcntl
import os
import pickle
import resource
import signal
import sys
import traceback
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from multiprocessing.connection import Connection
from typing import NoReturn

from django.db import connections
from django.utils import translation

from simulator.runs.jobs.limits import Limits, limit_memory, usage

OUT_OF_MEMORY = 86
"""Exit code."""

IDLE_S = 240.0
"""The process exits after this long without a job, which returns its memory."""

STARTED = "started"
RESULT = "result"
ERROR = "error"
ITEM = "item"
NOTE = "note"
REQUEST = "question"

_parent: list[Connection] = []


@dataclass(frozen=True, slots=True)
class Job:
    """A call of a module-level function. If it is `streamed`, it returns an iterator, and the time limit applies to each item."""

    function: Callable[..., object]
    arguments: tuple[object, ...]
    limits: Limits
    language: str | None = None
    streamed: bool = False


def inside() -> bool:
    """Whether this is a job process."""
    return bool(_parent)


def notify(note: object) -> None:
    """Send a note to the parent, if this is a job process."""
    if _parent:
        _parent[0].send((NOTE, note))


def request(message: object) -> object:
    """Send a message to the parent and wait for the reply. Returns None outside a job process."""
    if not _parent:
        return None
    _parent[0].send((REQUEST, message))
    return _parent[0].recv()


def wait_for_input(message: object) -> object:
    """The parent's reply to `message`. The wait does not count against the time limit."""
    left_s, _interval = signal.setitimer(signal.ITIMER_REAL, 0)
    reply = request(message)
    _alarm(left_s)
    return reply


def serve(channel: int, lifeline: int) -> NoReturn:
    """Run the jobs that arrive on the socket `channel`, until it has been idle for IDLE_S or the pipe `lifeline` is closed."""
    code = 1
    try:
        _reset_signals()
        _end_with_parent(lifeline)
        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
        _parent[:] = [Connection(channel)]
        start = usage(os.getpid())
        _parent[0].send((STARTED, start))
        while _parent[0].poll(IDLE_S):
            job = _parent[0].recv()
            limit_memory(job.limits.memory_mb, start)
            _run(job)
            del job
        code = 0
    except (EOFError, ConnectionError):
        code = 0
    except MemoryError:
        code = OUT_OF_MEMORY
    except BaseException:
        traceback.print_exc()
    finally:
        os._exit(code)  # a fork must not run its parent's exit handlers


def _run(job: Job) -> None:
    _alarm(job.limits.seconds)
    translation.activate(job.language or "en")
    try:
        result = job.function(*job.arguments)
        if job.streamed:
            assert isinstance(result, Iterator)
            _send_items(result, job.limits.seconds)
            result = None
        reply = pickle.dumps((RESULT, result))
    except MemoryError:
        raise
    except Exception as error:
        reply = pickle.dumps((ERROR, _portable(error)))
    connections.close_all()
    _alarm(0)
    _parent[0].send_bytes(reply)


def _send_items(items: Iterator[object], seconds: float) -> None:
    for item in items:
        _alarm(0)  # time spent waiting for a slow download does not count
        _parent[0].send((ITEM, item))
        _alarm(seconds)


def _portable(error: Exception) -> Exception:
    """`error` with its traceback as a note, or a stand-in if it cannot be pickled."""
    trace = traceback.format_exc()
    error.add_note(trace)
    try:
        pickle.loads(pickle.dumps(error))
    except Exception:  # a constructor may raise anything
        return RuntimeError(trace)
    return error


def _alarm(seconds: float) -> None:
    signal.setitimer(signal.ITIMER_REAL, seconds)


def _reset_signals() -> None:
    """Undo the handlers of a forked Celery process. Ctrl-C is for the parent."""
    for number in (signal.SIGALRM, signal.SIGTERM, signal.SIGUSR1, signal.SIGQUIT, signal.SIGHUP):
        signal.signal(number, signal.SIG_DFL)
    signal.signal(signal.SIGINT, signal.SIG_IGN)


def _end_with_parent(lifeline: int) -> None:
    """Have the kernel send SIGIO when the parent's end of the pipe closes. On Linux its default action ends the process."""
    signal.signal(signal.SIGIO, signal.SIG_DFL if sys.platform == "linux" else lambda _number, _frame: os._exit(1))
    fcntl.fcntl(lifeline, fcntl.F_SETOWN, os.getpid())
    fcntl.fcntl(lifeline, fcntl.F_SETFL, os.O_ASYNC | os.O_NONBLOCK)
    with suppress(BlockingIOError):
        os.read(lifeline, 1)
        raise EOFError  # the pipe was already closed
