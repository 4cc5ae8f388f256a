"""Puts a run that is being computed back in the queue, with its segments and followers."""

from django.db import transaction

from simulator.runs.announce import announce
from simulator.runs.models import Run, State
from simulator.runs.runs.sharing import advance
from simulator.runs.scheduling import task_queue
from simulator.runs.scheduling.leased_work import lease


def requeue(run: Run, reason: str) -> None:
    """Try `run` again after a delay, storing `reason` as its runner. Does nothing if another task has taken it."""
    if _mark_queued(run, reason):
        task_queue.queue_again(task_queue.RUN, str(run.pk))


def preempt(run: Run, priority: int) -> None:
    """Queue the rest of `run` with this priority. Does nothing if another task has taken it."""
    if _mark_queued(run, ""):
        task_queue.queue(run.pk, priority)


def _mark_queued(run: Run, reason: str) -> bool:
    ours = Run.objects.filter(pk=run.pk, state=State.RUNNING, runner=run.runner)
    with transaction.atomic():
        if not ours.update(state=State.QUEUED, runner=reason, attempts=0, lease_until=lease()):
            return False
        others = advance(run, state=State.QUEUED, lease_until=lease())
        count = Run.objects.values_list("segment_count", flat=True).get(pk=run.pk)
    for key in (run.pk, *others):
        announce(key, count, str(State.QUEUED))
    return True
