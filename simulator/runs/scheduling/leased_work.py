"""Leased work: what keeps Runs, Hunts and Experiments safe from workers that die.

A row is unfinished until a worker says how it ended. Whoever computes it, or a chunk of it, holds a lease and
extends it while at work. A lease that runs out frees the work for somebody else, so a dead worker costs time only.
A chunk that has cost ATTEMPTS_AT_MOST workers their lives is given up.
"""

import logging
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import datetime, timedelta
from functools import partial
from typing import Any
from uuid import UUID

from billiard.common import terminate_handler_fired
from celery.exceptions import SoftTimeLimitExceeded
from django.conf import settings
from django.db import Error as DatabaseTrouble
from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from simulator.engine.words import N_
from simulator.runs import Mistake, Phrase
from simulator.runs.announce import announce
from simulator.runs.custom_systems import limits
from simulator.runs.custom_systems.folder import blamed, engine_of, folder_of, needs_sound
from simulator.runs.jobs import child, notes
from simulator.runs.jobs.limits import out_of_memory
from simulator.runs.models import UNFINISHED, Experiment, ExperimentChunk, Hunt, HuntChunk, Run, State
from simulator.runs.scheduling import task_queue
from simulator.runs.told import kept

ATTEMPTS_AT_MOST = 5
"""Starts of one step without an end, after which it is believed to kill its workers."""

STEP_S = 0.5
"""How long a step of a Hunt or an Experiment should take: Runs of other people come in between."""

GROWTH = 4
"""A chunk is at most so many times as large as all before it: nobody knows yet what a part of it costs."""

BEAT_S = 2.0
"""How often what takes long extends its lease, and looks whether it is still wanted; more often where leases are short."""

log = logging.getLogger(__name__)

Ending = Any
"""A State. mypy takes the members of Django's choices for the pairs that they are written as."""

Search = Hunt | Experiment
"""Work that goes on in chains of steps, each queued by the one before."""

Chunk = HuntChunk | ExperimentChunk
"""A part of a Search that one task computes."""


class Unwanted(Exception):
    """The work was cancelled, deleted or handed to another task while it was computed."""


class Limit(Exception):
    """The work cannot go on. It ends in `state`, with a sentence that says why."""

    def __init__(self, state: Ending, sentence: Phrase) -> None:
        super().__init__(sentence)
        self.state, self.sentence = state, sentence


def lease() -> datetime:
    """Until when whoever begins or extends some work now is believed to be at it."""
    return timezone.now() + timedelta(seconds=settings.DISTVIZ_LEASE_S)


def wanted(row: Search) -> QuerySet:
    """The row of a step, as long as it is unfinished and no newer generation of steps has taken over."""
    return type(row).objects.filter(pk=row.pk, generation=row.generation, state__in=UNFINISHED)


@contextmanager
def endings(row: Run | Search, finish: Callable[[Ending, Phrase], None], too_long: Phrase) -> Iterator[None]:
    """Ends the row by `finish` where the work inside cannot go on; `too_long` is said where its time is up.

    `finish` must be picklable: if the job is killed at a limit, its supervisor calls it.
    """
    notes.on_limit(partial(finish, State.BUDGET), too_long)
    name = f"{row._meta.model_name} {row.pk}"
    try:
        with limits.computing(folder_of(row.document)):
            yield
    except Unwanted:
        log.debug("%s: stopped, it is no longer this task's", name)
    except Limit as limit:
        finish(limit.state, limit.sentence)
    except Mistake as mistake:
        finish(State.FAILED, mistake.sentence)
    except SoftTimeLimitExceeded:
        finish(State.BUDGET, too_long)
    except MemoryError:
        if child.inside():
            raise  # its supervisor reports it, once the memory is free
        finish(State.BUDGET, out_of_memory())
    except DatabaseTrouble:
        raise  # the row stays unfinished; the reconciler queues it again
    except Exception as error:  # our mistake: the log has the trace, the person a sentence, the worker lives on
        if terminate_handler_fired():  # but where it was told to stop: compiled code can turn its SystemExit into another error
            raise SystemExit from error
        own = blamed(error)
        if own is None:
            log.exception("%s failed", name)
        finish(State.FAILED, own or Phrase(N_("An internal error occurred during the computation. It has been logged.")))


def take_step(kind: type[Search], key: UUID, generation: int, work: Callable[[Search], int],
              queue: Callable[[UUID, int, int], None], too_long: Phrase, begin: Callable[[Search], None]) -> None:
    """One step of a Hunt or an Experiment: `work` does it and answers how many steps are to follow.

    What an older engine has found is forgotten: `begin` makes the row as it was before its first step, and that is queued.
    """
    row = kind.objects.filter(pk=key, generation=generation, state__in=UNFINISHED).first()
    if row is None:
        return
    if row.engine_version != engine_of(row.document):
        if _begun_anew(row, begin):
            queue(row.pk, row.generation, task_queue.CHAINS)
        return
    with endings(row, partial(finish_search, row), too_long):
        needs_sound(row.document)
        chains = work(row)
        if chains:
            queue(row.pk, generation, chains)


def _begun_anew(row: Search, begin: Callable[[Search], None]) -> bool:
    """Whether it was this task that made the row today's engine's."""
    with transaction.atomic():
        if not wanted(row).update(generation=row.generation + 1, lease_until=lease()):
            return False
        row.refresh_from_db()
        row.engine_version = engine_of(row.document)
        begin(row)
        row.save()
    return True


def finish_search(row: Search, state: Ending, sentence: Phrase | str = "") -> None:
    """Say how a Hunt or an Experiment ended, unless somebody has."""
    unfinished = type(row).objects.filter(pk=row.pk, state__in=UNFINISHED)
    if unfinished.update(state=state, finished=timezone.now(), error=kept(sentence)):
        row.refresh_from_db()
        announce(row.pk, row.progress, state)


def claim(row: Search, open_chunks: Callable[[], QuerySet], new_chunk: Callable[[], Chunk | None], left: Callable[[], int],
          given_up: Callable[[Chunk], Phrase]) -> Chunk | None:
    """A chunk for this task: one whose task is gone, else a new one where something is left; None where all are taken.

    `open_chunks` are those without a result. `new_chunk` answers None where another task was quicker.
    """
    while True:
        row.refresh_from_db()
        if not row.unfinished:
            return None
        abandoned = open_chunks().filter(lease_until__lt=timezone.now()).order_by("number").first()
        if abandoned is not None:
            chunk = _retaken(open_chunks(), abandoned)
        elif left() <= 0:
            return None
        else:
            chunk = new_chunk()
        if chunk is not None and chunk.attempts > ATTEMPTS_AT_MOST:
            raise Limit(State.FAILED, given_up(chunk))
        if chunk is not None:
            return chunk


def _retaken(open_chunks: QuerySet, chunk: Chunk) -> Chunk | None:
    free = open_chunks.filter(pk=chunk.pk, attempts=chunk.attempts, lease_until=chunk.lease_until)
    if not free.update(lease_until=lease(), attempts=chunk.attempts + 1):
        return None
    chunk.attempts += 1
    return chunk


def chunk_size(seconds_each: float | None, before: int, left: int) -> int:
    """How many parts make about one step, where one takes `seconds_each` and `before` were given out or done before."""
    fitting = max(1, int(STEP_S / max(seconds_each, 1e-6))) if seconds_each else 1
    return min(fitting, GROWTH * max(1, before), left)


class Beat:
    """Called often while something is computed; now and then it extends the lease. Unwanted where `extend` says no.

    Inside `supervised` the job's supervisor extends the lease too, however long the job goes without calling.
    """

    def __init__(self, extend: Callable[[datetime], object], defer: Callable[[], None] | None = None) -> None:
        self._lease = notes.Lease(extend, defer)
        self._extend, self._every_s = extend, min(BEAT_S, settings.DISTVIZ_LEASE_S / 4)
        self._next = time.monotonic() + self._every_s

    @contextmanager
    def supervised(self) -> Iterator["Beat"]:
        """See jobs.notes.holding."""
        with notes.holding(self._lease):
            yield self

    def __call__(self) -> None:
        """Extend the lease if it is time to."""
        limits.alive()
        if time.monotonic() < self._next:
            return
        self._next = time.monotonic() + self._every_s
        if not self._extend(lease()):
            raise Unwanted
