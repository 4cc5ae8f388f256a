"""Runs that have turned out to be long wait for a slot (jobs/slots.py), in an order that is fair between people."""

from collections import Counter
from uuid import UUID

from django.db import transaction
from django.db.models import QuerySet

from simulator.runs import task_queue
from simulator.runs.announce import announce
from simulator.runs.jobs import notes
from simulator.runs.leased_work import lease
from simulator.runs.models import Run, State
from simulator.runs.runs.sharing import followers

MARK = "long"
"""The runner of a run that waits for a slot."""


def waiting() -> QuerySet:
    """The runs that wait for a slot."""
    return Run.objects.filter(state=State.QUEUED, runner=MARK)


def defer(run: Run) -> None:
    """Put a run back in the queue, with its stored segments and its followers."""
    ours = Run.objects.filter(pk=run.pk, state=State.RUNNING, runner=run.runner)
    if ours.update(state=State.QUEUED, runner=MARK, attempts=0, lease_until=lease()):
        announce(run.pk, Run.objects.values_list("segment_count", flat=True).get(pk=run.pk), str(State.QUEUED))
        task_queue.queue_again(task_queue.RUN, str(run.pk))


def must_wait(run_id: UUID) -> bool:
    """Whether this is a long run that cannot start yet; if so, its task has been queued again."""
    row = waiting().filter(pk=run_id)
    if not row.exists() or (_next() == run_id and notes.reserve_slot()):
        return False
    with transaction.atomic():
        row.update(lease_until=lease())
        followers(Run(pk=run_id)).update(lease_until=lease())
    task_queue.queue_again(task_queue.RUN, str(run_id))
    return True


def _next() -> UUID | None:
    """The oldest waiting run of whoever has the fewest runs being computed."""
    running = Counter(Run.objects.filter(state=State.RUNNING, follows=None).values_list("owner", "session_key"))
    rows = waiting().order_by("created", "lane").values_list("pk", "owner", "session_key")
    return min(rows, key=lambda row: running[row[1:]], default=[None])[0]
