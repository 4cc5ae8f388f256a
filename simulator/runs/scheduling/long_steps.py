"""Steps of studies that have turned out to be long wait for a slot (jobs/slots.py), behind the long runs."""

from django.db import transaction
from django.utils import timezone

from simulator.runs.jobs import notes
from simulator.runs.jobs.slots import SHORT_S
from simulator.runs.models import Chunk, Hunt, StudyRow
from simulator.runs.runs import long_runs
from simulator.runs.scheduling import task_queue
from simulator.runs.scheduling.leased_work import lease, still_active


def can_start(slot_s: float | None) -> bool:
    """Whether a step with tasks of this length is short, or else has got a slot."""
    if (slot_s or 0) < SHORT_S:
        return True
    # Long runs that wait come first, because a viewer is watching each of them.
    return not long_runs.waiting().exists() and notes.reserve_slot()


def must_wait(row: StudyRow) -> bool:
    """Whether a step of this study is long and cannot start yet; if so, its task has been queued again."""
    if can_start(row.slot_s):
        return False
    still_active(row).update(lease_until=lease())
    _queue_again(row)
    return True


def defer_chunk(row: StudyRow, chunk: Chunk) -> None:
    """Free `chunk` for a task that has a slot. This does not count as an attempt."""
    with transaction.atomic():
        Chunk.objects.filter(pk=chunk.pk, attempts=chunk.attempts).update(lease_until=timezone.now(), attempts=chunk.attempts - 1)
        still_active(row).update(slot_s=max(row.slot_s or 0, SHORT_S), lease_until=lease())
    _queue_again(row)


def _queue_again(row: StudyRow) -> None:
    task_queue.queue_again(task_queue.HUNT if isinstance(row, Hunt) else task_queue.EXPERIMENT, str(row.pk), row.generation)
