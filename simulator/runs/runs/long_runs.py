"""Long runs wait for a slot (jobs/slots.py), in an order that is fair between users."""

from collections import Counter
from uuid import UUID

from django.db import transaction
from django.db.models import QuerySet

from simulator.runs.jobs import notes
from simulator.runs.models import Run, State
from simulator.runs.runs.requeue import requeue
from simulator.runs.runs.sharing import followers
from simulator.runs.scheduling import task_queue
from simulator.runs.scheduling.leased_work import lease

MARK = "long"
"""The runner of a run that waits for a slot."""


def waiting() -> QuerySet:
    """The runs that wait for a slot."""
    return Run.objects.filter(state=State.QUEUED, runner=MARK)


def defer(run: Run) -> None:
    """Make a run that is being computed wait for a slot."""
    requeue(run, MARK)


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
    """The oldest waiting run of the user with the fewest running runs."""
    running = Counter(Run.objects.filter(state=State.RUNNING, follows=None).values_list("owner", "session_key"))
    rows = waiting().order_by("created", "lane").values_list("pk", "owner", "session_key")
    return min(rows, key=lambda row: running[row[1:]], default=[None])[0]
