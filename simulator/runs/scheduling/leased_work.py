"""Leases, which let runs and studies survive worker crashes.

A row is unfinished until a worker stores its final state. The worker that computes it, or a chunk of it, holds a lease and keeps renewing
it. An expired lease frees the work for another worker, so a crash only costs time. A chunk is abandoned after ATTEMPTS_AT_MOST crashes.
"""

import logging
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import datetime, timedelta
from functools import partial
from math import inf

from billiard.common import terminate_handler_fired
from celery.exceptions import SoftTimeLimitExceeded
from django.conf import settings
from django.db import Error as DatabaseError
from django.db.models import QuerySet
from django.utils import timezone

from simulator.custom_systems import limits
from simulator.custom_systems.folder import custom_error_message, folder_of
from simulator.engine.runtime.compiled import BackendError
from simulator.engine.words import N_
from simulator.runs import Mistake, Phrase
from simulator.runs.announce import announce
from simulator.runs.disk import failures, space
from simulator.runs.jobs import child, notes
from simulator.runs.jobs.limits import out_of_memory
from simulator.runs.models import UNFINISHED, Run, State, StudyRow
from simulator.scenarios.mistake import kept
from simulator.studies.hunt.seed_note import seed_of

ATTEMPTS_AT_MOST = 5
"""The number of unfinished attempts after which a step is assumed to crash its workers."""

STEP_S = 0.5
"""The target duration of a step of a study. Other users' runs are scheduled between steps."""

HEARTBEAT_S = 2.0
"""The interval of lease renewals and cancellation checks. It is reduced for short leases."""

DISK_CHECK_S = 0.02
"""How often a computation checks the free disk space."""

log = logging.getLogger(__name__)

FinalState = State | tuple[str, str]
"""A member of State. Without Django's stubs, mypy sees the (value, label) pair that it is declared as."""


class WorkCancelled(Exception):
    """The work was cancelled, deleted or reassigned to another task while it was being computed."""


class Limit(Exception):
    """The work cannot continue. It ends in `state`, with `sentence` as the reason."""

    def __init__(self, state: FinalState, sentence: Phrase) -> None:
        super().__init__(sentence)
        self.state, self.sentence = state, sentence


def lease() -> datetime:
    """The expiry of a lease that is granted or renewed now."""
    return timezone.now() + timedelta(seconds=settings.DISTVIZ_LEASE_S)


def still_active(row: StudyRow) -> QuerySet:
    """A queryset with `row`, provided that it is unfinished and no newer generation of steps has taken over."""
    return type(row).objects.filter(pk=row.pk, generation=row.generation, state__in=UNFINISHED)


@contextmanager
def ending_on_error(row: Run | StudyRow, finish: Callable[[FinalState, Phrase], None], too_long: Phrase) -> Iterator[None]:
    """Call `finish` with the final state if the block fails. `too_long` is the message for the time limit.

    `finish` must be picklable: if the job is killed at a limit, its supervisor calls it.
    """
    notes.on_limit(partial(finish, State.BUDGET), too_long)
    name = f"{row._meta.model_name} {row.pk}"
    try:
        with limits.computing(folder_of(row.document)):
            yield
    except WorkCancelled:
        log.debug("%s: stopped, this task no longer holds its lease", name)
    except Limit as limit:
        finish(limit.state, limit.sentence)
    except Mistake as mistake:
        finish(State.FAILED, mistake.sentence)
    except BackendError as error:
        finish(State.FAILED, Phrase(error.template, **error.values))
    except SoftTimeLimitExceeded:
        finish(State.BUDGET, too_long)
    except MemoryError:
        if child.inside():
            raise  # its supervisor reports it, once the memory is free
        finish(State.BUDGET, out_of_memory())
    except Exception as error:
        if failures.is_disk_full(error):
            failures.report(error)
            failures.vacuum(type(row))
            finish(State.FAILED, space.STOPPED)
        elif isinstance(error, DatabaseError):
            raise  # the row stays unfinished; the reconciler queues it again
        elif terminate_handler_fired():  # during shutdown, compiled code can turn SystemExit into another error
            raise SystemExit from error
        else:
            finish(State.FAILED, _bug_message(error, name))


def _bug_message(error: Exception, name: str) -> Phrase:
    """The message for an error in a custom system, or else in distviz, whose traceback is logged."""
    own = custom_error_message(error)
    if own is None:
        log.exception("%s failed", name)
    elif (seed := seed_of(error)) is not None:
        own = Phrase(N_("{error} (seed {seed})"), error=own, seed=seed)
    return own or Phrase(N_("An internal error occurred during the computation. It has been logged."))


def finish_study(row: StudyRow, state: FinalState, sentence: Phrase | str = "") -> None:
    """Store the final state of a study, unless it already has one."""
    unfinished = type(row).objects.filter(pk=row.pk, state__in=UNFINISHED)
    if unfinished.update(state=state, finished=timezone.now(), error=kept(sentence)):
        row.refresh_from_db()
        announce(row.pk, row.progress, str(state))


class LeaseHeartbeat:
    """Called frequently during a computation to renew the lease. Raises WorkCancelled if `extend` returns a false value.

    If the disk is nearly full, it waits for space, and then raises DiskFull. Inside `supervised`, the job's supervisor also renews the
    lease, however long the job goes without calling.
    """

    def __init__(self, extend: Callable[[datetime], object], defer: Callable[[], None] | None = None, writes: bool = True) -> None:
        """writes: whether the computation stores anything before it ends. If not, only the first call checks the disk."""
        self._lease = notes.Lease(extend, defer)
        self._disk_check_s = DISK_CHECK_S if writes else inf
        self._extend, self._every_s = extend, min(HEARTBEAT_S, settings.DISTVIZ_LEASE_S / 4)
        self._next = time.monotonic() + self._every_s
        self._next_disk_check = 0.0

    @contextmanager
    def supervised(self) -> Iterator["LeaseHeartbeat"]:
        """See jobs.notes.holding."""
        with notes.holding(self._lease):
            yield self

    def __call__(self) -> None:
        """Check the disk and renew the lease, if they are due."""
        limits.alive()
        now = time.monotonic()
        if now >= self._next_disk_check:
            self._next_disk_check = now + self._disk_check_s
            space.check_running_work(self._renew_while_waiting)
        if now >= self._next:
            self._renew()

    def _renew_while_waiting(self) -> None:
        try:
            if time.monotonic() >= self._next:
                self._renew()
        except DatabaseError as error:
            if not failures.is_disk_full(error):
                raise
            failures.react(error)

    def _renew(self) -> None:
        self._next = time.monotonic() + self._every_s
        if not self._extend(lease()):
            raise WorkCancelled
