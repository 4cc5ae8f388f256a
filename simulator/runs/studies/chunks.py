"""Divides the tasks of a stage among the steps that run at once. A step holds a lease on its chunk, which frees it after a crash."""

from datetime import datetime
from functools import partial

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from simulator.runs.models import Chunk, StudyRow
from simulator.runs.scheduling import leased_work, long_steps, task_queue
from simulator.runs.scheduling.leased_work import LeaseHeartbeat, lease, still_active

GROWTH = 4
"""A chunk is at most this many times as large as all finished ones together, because the cost of a task is not yet known."""

LEAST_SHARE = 2
"""The last tasks of a stage are shared, but a chunk fills at least this fraction of a step, because each step has an overhead."""


def claim(row: StudyRow) -> Chunk | None:
    """A chunk with an expired lease, or else a new one. None if all are taken, or a new generation has begun. `row` is refreshed."""
    generation, changing = row.generation, [field.attname for field in row._meta.concrete_fields if field.name not in row.REQUESTED]
    while True:
        row.refresh_from_db(fields=changing)
        if not row.unfinished or row.generation != generation:
            return None
        abandoned = row.chunks.filter(stage=row.stage, lease_until__lt=timezone.now()).order_by("number").first()
        if abandoned is None and row.claimed >= row.stage_slots:
            return None
        if chunk := _reclaim(abandoned) if abandoned else _create(row):
            return chunk


def release(chunk: Chunk, count: int) -> bool:
    """Record that its first `count` tasks are done, and free the rest. False if another step has claimed or finished it meanwhile."""
    deleted, _by_model = _select_held(chunk).delete()
    if deleted and count < chunk.count:
        rest = {"number": chunk.number + count, "count": chunk.count - count, "attempts": 0, "lease_until": timezone.now()}
        Chunk.objects.create(hunt_id=chunk.hunt_id, experiment_id=chunk.experiment_id, stage=chunk.stage, **rest)
    return bool(deleted)


def make_heartbeat(row: StudyRow, chunk: Chunk) -> LeaseHeartbeat:
    """Keeps the lease while the chunk is computed. It stops the work if the study has ended or another step has claimed the chunk."""
    return LeaseHeartbeat(partial(_extend, row, chunk), partial(long_steps.defer_chunk, row, chunk), writes=False)


def choose_size(row: StudyRow) -> int:
    """The number of tasks that takes about one step. The last ones are shared, so that the stage does not wait for one worker."""
    left = row.stage_slots - row.claimed
    fitting = max(1, int(leased_work.STEP_S / max(row.slot_s, 1e-6))) if row.slot_s else 1
    fitting = min(fitting, GROWTH * max(1, row.progress), left)
    share = -(-left // task_queue.count_chains(row))
    return int(min(fitting, max(share, fitting // LEAST_SHARE)))


def _create(row: StudyRow) -> Chunk | None:
    """None if another step has just taken these tasks."""
    count = choose_size(row)
    with transaction.atomic():
        if not still_active(row).filter(stage=row.stage, claimed=row.claimed).update(claimed=row.claimed + count):
            return None
        chunk: Chunk = row.chunks.create(stage=row.stage, number=row.claimed, count=count, lease_until=lease())
        return chunk


def _reclaim(chunk: Chunk) -> Chunk | None:
    if not _select_held(chunk).filter(lease_until=chunk.lease_until).update(lease_until=lease(), attempts=chunk.attempts + 1):
        return None
    chunk.attempts += 1
    return chunk


def _extend(row: StudyRow, chunk: Chunk, until: datetime) -> bool:
    return bool(still_active(row).update(lease_until=until) and _select_held(chunk).update(lease_until=until))


def _select_held(chunk: Chunk) -> QuerySet:
    return Chunk.objects.filter(pk=chunk.pk, attempts=chunk.attempts)
