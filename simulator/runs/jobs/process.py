"""The parent side of a job process: starts it, sends it jobs, monitors it, and stops it when it has grown or reached a limit."""

import os
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Callable, Generator
from contextlib import suppress
from math import inf
from multiprocessing.connection import Connection
from pathlib import Path

from django.db import connections

from simulator.runs.jobs import child
from simulator.runs.jobs.child import Job
from simulator.runs.jobs.limits import LEAST_HEADROOM, MB, Usage, usage

ROOT = Path(__file__).resolve().parents[3]

TICK_S = 0.1
"""The interval at which the parent polls a job."""

MAX_GROWTH_BYTES = 250 * MB
"""A process that has grown by more is not used again, which returns its memory. Loaded kernels and a few cached runs fit in this."""

REUSE_S = child.IDLE_S - 10
"""A process whose last job began longer ago gets no other, because it might exit just as that arrives."""

START_S = 30
"""Slack in the parent's deadline. The child sets its own alarm only after it has started."""

NEAR_LIMIT = 0.75
"""C libraries abort when an allocation fails. A process that dies above this share of its limit has run out of memory."""


class OutOfMemory(Exception):
    """The job reached its memory limit."""


class OutOfTime(Exception):
    """The job reached its time limit."""


class Died(Exception):
    """The job process ended for another reason, such as a kill from outside."""


class JobProcess:
    """Runs one job at a time. It is kept between jobs for a few minutes, since starting one can take longer than most runs."""

    def __init__(self, fork: bool = False, niceness: int = 0) -> None:
        """fork: copy this process, which must have one thread, instead of starting a new interpreter."""
        ours, theirs = socket.socketpair()
        watched, self._lifeline = os.pipe()
        self._channel = Connection(ours.detach())
        self._spawned: subprocess.Popen[bytes] | None = None
        self._code: int | None = None
        self._start: Usage | None = None
        self._latest = Usage(0, 0, 0)
        self._used_at = self._checked_at = time.monotonic()
        try:
            self.pid = self._fork(theirs.fileno(), watched) if fork else self._spawn(theirs.fileno(), watched, niceness)
        except OSError:
            self._close()
            raise
        finally:
            theirs.close()
            os.close(watched)

    def _fork(self, channel: int, lifeline: int) -> int:
        connections.close_all()  # a connection must not be used by two processes
        pid = os.fork()
        if pid == 0:
            self._close()
            child.serve(channel, lifeline)
        return pid

    def _spawn(self, channel: int, lifeline: int, niceness: int) -> int:
        path = os.pathsep.join(filter(None, [str(ROOT), os.environ.get("PYTHONPATH")]))
        environment = {"OPENBLAS_NUM_THREADS": "1", **os.environ, "PYTHONPATH": path}
        command = [sys.executable, "-P", "-m", "simulator.runs.jobs.start", *map(str, (channel, lifeline, niceness))]
        self._spawned = subprocess.Popen(command, env=environment, stdin=subprocess.DEVNULL, pass_fds=(channel, lifeline))
        return self._spawned.pid

    @property
    def ready(self) -> bool:
        """Whether it can take a job. An idle process sends nothing, so a readable channel means that it has ended."""
        is_expiring = time.monotonic() - self._used_at > REUSE_S
        if self._code is None and (is_expiring or self._channel.poll()):
            self.stop()
        return self._code is None

    def messages(self, job: Job, watch: Callable[[], None]) -> Generator[tuple[str, object], None, None]:
        """Run `job` and yield its messages; the last is its RESULT. `watch` is called every tick and may raise to end the job.

        Raises the job's own exception, OutOfMemory, OutOfTime or Died. If the job does not return, the process is stopped.
        """
        returned = False
        self._used_at = time.monotonic()
        try:
            with suppress(ConnectionError):  # the receive below determines the cause
                self._channel.send(job)
            deadline = time.monotonic() + job.limits.seconds + START_S
            while not returned:
                kind, value = self._receive(job, watch, deadline)
                returned = kind in (child.RESULT, child.ERROR)
                if returned and self._has_grown():
                    self.stop()
                if kind == child.ERROR:
                    assert isinstance(value, Exception)
                    raise value
                yield kind, value
                if kind == child.ITEM:
                    deadline = time.monotonic() + job.limits.seconds + START_S
        finally:
            if not returned:
                self.stop()

    def reply(self, value: object) -> None:
        """Answer the job's REQUEST."""
        with suppress(ConnectionError):
            self._channel.send(value)

    def kill(self) -> None:
        """End the process from any thread; the thread that runs its job gets Died."""
        if self._code is None:
            with suppress(ProcessLookupError):
                os.kill(self.pid, signal.SIGKILL)

    def stop(self) -> int:
        """End the process and wait for it; its exit code, negative for a signal."""
        if self._code is None:
            self.kill()
            self._code = self._spawned.wait() if self._spawned else os.waitstatus_to_exitcode(os.waitpid(self.pid, 0)[1])
            self._close()
        return self._code

    def _close(self) -> None:
        self._channel.close()
        os.close(self._lifeline)

    def _receive(self, job: Job, watch: Callable[[], None], deadline: float) -> tuple[str, object]:
        while True:
            watch()
            if self._channel.poll(TICK_S):
                break
            self._check(job, deadline)
        if time.monotonic() - self._checked_at > TICK_S:  # a job that is never silent has a memory limit too
            self._check(job, inf)
        try:
            kind, value = self._channel.recv()
        except (EOFError, OSError):
            raise self._cause_of_death(job) from None
        if kind == child.STARTED:
            self._start = value
            return self._receive(job, watch, deadline)
        return kind, value

    def _check(self, job: Job, deadline: float) -> None:
        """Enforce the limits from the parent. This is the only memory check where the kernel does not enforce RLIMIT_DATA."""
        now, self._checked_at = usage(self.pid), time.monotonic()
        self._latest = now if now.resident else self._latest
        if self._start and now.private > max(job.limits.memory_mb * MB, self._start.private + LEAST_HEADROOM):
            raise OutOfMemory
        if time.monotonic() > deadline:
            raise OutOfTime

    def _has_grown(self) -> bool:
        self._latest = usage(self.pid)
        return self._start is not None and self._latest.private - self._start.private > MAX_GROWTH_BYTES

    def _cause_of_death(self, job: Job) -> Exception:
        code = self.stop()
        used = self._start.resident + self._latest.mapped - self._start.mapped if self._start else 0
        if code == -signal.SIGALRM:
            return OutOfTime()
        if code == child.OUT_OF_MEMORY or used > NEAR_LIMIT * job.limits.memory_mb * MB:
            return OutOfMemory()
        return Died(f"a job process ended with exit code {code}")
