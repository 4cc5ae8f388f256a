"""A Celery pool process that supervises a job process.

It computes nothing itself, so its timers are reliable. It renews the job's lease, kills a job that was cancelled or runs long without a
slot, and records the failure of a job that reached a limit.
"""

import logging
import sys
import time
from collections.abc import Callable
from contextlib import closing, suppress
from dataclasses import replace

import redis
from celery.exceptions import Reject, SoftTimeLimitExceeded
from django.conf import settings
from django.db import Error as DatabaseError
from django.db import connections

from simulator.custom_systems import folder
from simulator.runs.jobs import child, limits
from simulator.runs.jobs.child import Job
from simulator.runs.jobs.notes import Lease, OnLimit, SlotWanted, Unsaved
from simulator.runs.jobs.process import Died, JobProcess, OutOfMemory, OutOfTime
from simulator.runs.jobs.slots import SHORT_S, Slot
from simulator.runs.scheduling import task_queue
from simulator.runs.scheduling.leased_work import WorkCancelled, lease

RENEW_S = 1.0
"""How often the lease is renewed, which is also how a cancellation is noticed. Most steps of a study end sooner."""

log = logging.getLogger(__name__)
_enabled = [False]
_process: list[JobProcess] = []


class Deferred(Exception):
    """The job has become long, and no slot is free."""


def enable() -> None:
    """Make this process a supervisor. Otherwise, as in an eager task, `supervised` calls its function directly."""
    _enabled[0] = True


def grace_s() -> float:
    """Time beyond DISTVIZ_TASK_S in which a run can finish its segment and write its summary. It ends before Celery's soft limit."""
    return float(min(2 + settings.DISTVIZ_TASK_S / 20, 15))


def supervised(function: Callable[..., object], *arguments: object) -> None:
    """Run the body of a task as a job."""
    if not _enabled[0]:
        _task(function, *arguments)
        return
    if not (_process and _process[0].ready):
        _process[:] = [JobProcess(fork=sys.platform == "linux")]  # macOS does not support a fork without exec
    allowed = limits.configured()
    Supervisor(_process[0]).run(Job(_task, (function, *arguments), replace(allowed, seconds=allowed.seconds + grace_s())))


def _task(function: Callable[..., object], *arguments: object) -> None:
    folder.refresh(settings.DISTVIZ_SYSTEMS)
    function(*arguments)


class Supervisor:
    """The state of one job, as reported by its notifications."""

    def __init__(self, process: JobProcess) -> None:
        self._process, self._slot = process, Slot()
        self._lease: Lease | None = None
        self._on_limit: OnLimit | None = None
        self._unsaved: list[Callable[[], object]] = []
        self._held_since = self._renewed = 0.0

    def run(self, job: Job) -> None:
        """Run `job` and handle every outcome. Reject makes Celery redeliver the task, as it does when a pool process dies."""
        try:
            self._follow(job)
        except WorkCancelled:
            log.info("a job was killed: its work was cancelled or reassigned to another task")
        except Deferred:
            self._save()
            assert self._lease and self._lease.defer
            self._lease.defer()
        except (OutOfMemory, OutOfTime, SoftTimeLimitExceeded) as stop:
            if self._on_limit is None:
                raise
            self._save()
            self._on_limit.end(limits.out_of_memory() if isinstance(stop, OutOfMemory) else self._on_limit.too_long)
        except Died as death:
            log.warning("%s", death)
            raise Reject(str(death), requeue=True) from None
        finally:
            self._slot.free()

    def _follow(self, job: Job) -> None:
        with closing(self._process.messages(job, self._watch)) as messages:
            for kind, value in messages:
                if kind == child.NOTE:
                    self._note(value)
                elif isinstance(value, SlotWanted):
                    self._process.reply(self._slot.take())
                elif kind == child.REQUEST:
                    self._lease = None
                    self._process.reply(None)

    def _note(self, note: object) -> None:
        match note:
            case Lease():
                self._lease = note
                self._held_since = self._renewed = time.monotonic()
            case OnLimit():
                self._on_limit = note
            case Unsaved(save):
                self._unsaved = [*self._unsaved, save] if save else []

    def _save(self) -> None:
        with suppress(WorkCancelled):
            for save in self._unsaved:
                save()

    def _watch(self) -> None:
        now = time.monotonic()
        if self._lease is None or now - self._renewed < min(RENEW_S, settings.DISTVIZ_LEASE_S / 4):
            return
        self._renewed = now
        try:
            renewed = self._lease.extend(lease())
        except DatabaseError:  # it may be restarting; the job fails on its own if the outage lasts
            connections.close_all()
            return
        if not renewed:
            raise WorkCancelled
        held_s = now - self._held_since
        if self._lease.defer and held_s > SHORT_S and not self._slot.take() and (held_s > 5 * SHORT_S or _others_queued()):
            raise Deferred


def _others_queued() -> bool:
    try:
        return bool(task_queue.waiting_runs() or task_queue.waiting(task_queue.LOW_PRIORITY))
    except redis.RedisError:
        return False
