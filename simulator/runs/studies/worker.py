"""Computes any study in a worker, step by step: it claims some tasks, performs them, stores their results and queues the next step.

A step is about half a second of computing, so that other users' runs come in between. Its results are stored in the transaction that
releases its chunk, and only by the step that claimed the chunk last. So a worker that dies costs only time, and a message that is
delivered twice adds nothing twice.
"""

import time
from collections.abc import Callable
from functools import partial
from uuid import UUID

from django.conf import settings
from django.db import transaction
from django.utils import timezone

from simulator.custom_systems.folder import check_loadable, engine_of
from simulator.engine.runtime.compiled import expect_runs
from simulator.engine.words import N_
from simulator.runs import Phrase
from simulator.runs.announce import announce
from simulator.runs.models import UNFINISHED, Chunk, Hunt, State, StudyRow
from simulator.runs.scheduling import leased_work, long_steps, task_queue
from simulator.runs.scheduling.leased_work import (
    ATTEMPTS_AT_MOST,
    LeaseHeartbeat,
    Limit,
    ending_on_error,
    finish_study,
    lease,
    still_active,
)
from simulator.runs.scheduling.task_queue import CHAINS
from simulator.runs.studies import chunks, stages
from simulator.runs.studies.stores.opening import AnyStore, StoredInputs, build_study, open_store
from simulator.runs.studies.stores.store import Finished
from simulator.scenarios.document import parse
from simulator.scenarios.proxy_names import drop_names
from simulator.studies.registry import AnyStudy
from simulator.studies.single_flight import SingleFlight
from simulator.studies.study import Beat

OVERRUN = 2
"""A step that has computed this many times as long as it should leaves the rest of its chunk to others."""

LONGEST_S = 2.0
"""The same limit by the clock, because other processes use the processor too."""

_studies: SingleFlight[tuple[UUID, str], AnyStudy] = SingleFlight(8)
"""By id and engine version. A study keeps what its tasks share, such as the scenarios of a grid's cells."""


def take_step(
    model: type[StudyRow], key: UUID, generation: int, may_continue: Callable[[], bool] = lambda: False, has_chain: bool = True
) -> None:
    """Run one step of a study, and more while it `may_continue`; then queue the next ones. The results of another engine are discarded.

    has_chain: False in the turn of another study, which adds no chain to those of the current stage.
    """
    row = model.objects.filter(pk=key, generation=generation, state__in=UNFINISHED).first()
    if row is None:
        return
    with ending_on_error(row, partial(finish_study, row), _explain_time_limit(row)):
        LeaseHeartbeat(lambda until: still_active(row).update(lease_until=until))()  # waits for disk space
        check_loadable(row.document)
        if row.engine_version != engine_of(row.document):
            _restart(row)
        else:
            _work(row, may_continue, has_chain)


def open_for_work(row: StudyRow) -> AnyStore:
    """The store of a row, with a study that has its inputs."""
    study = _studies.do((row.pk, row.engine_version), lambda: build_study(row, parse(drop_names(row.document))))
    study.inputs = StoredInputs(row)  # a recording may have been deleted since the last step
    return open_store(row, study)


def perform(store: AnyStore, chunk: Chunk, beat: Beat) -> Finished[object]:
    """Compute the tasks of a chunk, or as many of them as fit into a step."""
    study, setup, finished = store.study, store.read_setup(), []
    began_s, until_s = time.thread_time(), time.monotonic() + LONGEST_S

    def has_time(steps: float) -> bool:
        return time.thread_time() - began_s <= steps * leased_work.STEP_S and time.monotonic() <= until_s

    for task in store.read_tasks(chunk):
        finished.append((task, study.perform(task, setup, beat)))
        if not has_time(OVERRUN):
            break
    while has_time(1) and (task := store.find_successor(finished)) is not None:
        finished.append((task, study.perform(task, setup, beat)))
    return finished


def add(store: AnyStore, chunk: Chunk, finished: Finished[object], seconds: float = 0.0, has_chain: bool = True) -> int:
    """Store what was computed in so many seconds, unless the chunk is another step's by now. Returns the number of steps to queue."""
    count = min(len(finished), chunk.count)
    with transaction.atomic():
        if not chunks.release(chunk, count):  # a write comes first, so that SQLite too lets one step through at a time
            return 0
        row = _lock(store.row)
        if row is None:
            return 0
        locked = open_store(row, store.study)
        locked.add(chunk, finished)
        row.state, row.started, row.lease_until = State.RUNNING, row.started or timezone.now(), lease()
        row.stage_done, row.slot_s = row.stage_done + count, seconds / len(finished)
        ends_stage = row.stage_done == row.stage_slots
        if ends_stage:
            stages.advance(locked)
        row.save()
    announce(row.pk, row.progress, row.state)
    if row.is_over_budget:
        raise Limit(State.BUDGET, Phrase(N_("Limit reached: {most:,} events."), most=row.budget_events))
    if ends_stage:
        return task_queue.count_chains(row)
    return int(count < chunk.count or (has_chain and row.claimed < row.stage_slots))


def _explain_time_limit(row: StudyRow) -> Phrase:
    of_seed = N_("Time limit reached: one seed takes more than {most} s. Shorten duration_s, or raise DISTVIZ_TASK_S.")
    of_replication = N_("Time limit reached: one replication takes more than {most} s. Shorten duration_s, or raise DISTVIZ_TASK_S.")
    return Phrase(of_seed if isinstance(row, Hunt) else of_replication, most=settings.DISTVIZ_TASK_S)


def _work(row: StudyRow, may_continue: Callable[[], bool], has_chain: bool) -> None:
    """If other steps have the last chunks of the stage, this chain ends. The step that ends the stage queues new ones."""
    generation, store = row.generation, None
    while not long_steps.must_wait(row) and (chunk := chunks.claim(row)):
        store = store or open_for_work(row)
        finished, seconds = _compute(store, chunk)
        chains = add(store, chunk, finished, seconds, has_chain)
        continues = chains > 0 and may_continue()
        if chains > continues:
            task_queue.queue_steps(row, generation, chains - continues)
        if not continues:
            return


def _compute(store: AnyStore, chunk: Chunk) -> tuple[Finished[object], float]:
    """The results of a chunk, and their CPU time."""
    if chunk.attempts > ATTEMPTS_AT_MOST:
        raise store.explain_crashes(chunk)
    done, total = store.row.count_progress()
    runs = store.study.estimate_kernel_runs() * (1 - done / max(1, total)) / CHAINS
    began_s = time.thread_time()
    with chunks.make_heartbeat(store.row, chunk).supervised() as beat, expect_runs(runs):
        finished = perform(store, chunk, beat)
    return finished, time.thread_time() - began_s


def _restart(row: StudyRow) -> None:
    """Reset the row for the current engine and queue it again, unless another step got there first."""
    with transaction.atomic():
        if not still_active(row).update(generation=row.generation + 1, lease_until=lease()):
            return
        row.refresh_from_db()
        row.engine_version = engine_of(row.document)
        stages.restart(open_for_work(row))
        row.save()
    task_queue.queue_steps(row, row.generation)


def _lock(row: StudyRow) -> StudyRow | None:
    """Its current state, unless it has ended. What was requested is long and does not change, so it is neither read nor written."""
    rows = type(row).objects.select_for_update().defer(*row.REQUESTED).filter(pk=row.pk, state__in=UNFINISHED)
    locked: StudyRow | None = rows.first()
    return locked
