"""Puts a run that is being computed back in the queue."""

from simulator.runs.announce import announce
from simulator.runs.models import Run, State
from simulator.runs.scheduling import task_queue
from simulator.runs.scheduling.leased_work import lease


def requeue(run: Run, reason: str) -> None:
    """Requeue `run` with its segments and followers, storing `reason` as its runner. Does nothing if another task has taken it."""
    ours = Run.objects.filter(pk=run.pk, state=State.RUNNING, runner=run.runner)
    if ours.update(state=State.QUEUED, runner=reason, attempts=0, lease_until=lease()):
        announce(run.pk, Run.objects.values_list("segment_count", flat=True).get(pk=run.pk), str(State.QUEUED))
        task_queue.queue_again(task_queue.RUN, str(run.pk))
