"""Steps of hunts and experiments that have turned out to be long wait for a slot (jobs/slots.py), behind the long runs."""

from django.db import transaction
from django.db.models import F, QuerySet
from django.utils import timezone

from simulator.runs.jobs import notes
from simulator.runs.jobs.slots import SHORT_S
from simulator.runs.models import Hunt
from simulator.runs.runs import long_runs
from simulator.runs.scheduling import task_queue
from simulator.runs.scheduling.leased_work import Chunk, Search, lease, still_active


def must_wait(row: Search) -> bool:
    """Whether a step of this search is long and cannot start yet; if so, its task has been queued again."""
    duration_s = getattr(row, _duration(row)) or 0
    if duration_s < SHORT_S:
        return False
    # Long runs that wait come first, because a viewer is watching each of them.
    if not long_runs.waiting().exists() and notes.reserve_slot():
        return False
    still_active(row).update(lease_until=lease())
    _queue_again(row)
    return True


def defer_chunk(row: Search, chunk: Chunk) -> None:
    """Free `chunk` for a task that has a slot. This does not count as an attempt."""
    _defer(row, type(chunk).objects.filter(pk=chunk.pk, attempts=chunk.attempts), "lease_until")


def defer_turn(hunt: Hunt) -> None:
    """Like `defer_chunk`, for a step that minimises a hunt's schedule."""
    _defer(hunt, still_active(hunt).filter(attempts__gt=0), "turn_until")


def _defer(row: Search, held: QuerySet, until: str) -> None:
    with transaction.atomic():
        held.update(**{until: timezone.now()}, attempts=F("attempts") - 1)
        still_active(row).update(**{_duration(row): max(getattr(row, _duration(row)) or 0, SHORT_S)}, lease_until=lease())
    _queue_again(row)


def _duration(row: Search) -> str:
    """The field that holds how many seconds one seed takes."""
    return "seed_s" if isinstance(row, Hunt) else "slot_s"


def _queue_again(row: Search) -> None:
    task_queue.queue_again(task_queue.HUNT if isinstance(row, Hunt) else task_queue.EXPERIMENT, str(row.pk), row.generation)
