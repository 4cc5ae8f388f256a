"""Transfers the segments of a deleted or recomputed run to another run that shares them.

Segments that no other run shares are deleted with their last holder.
"""

from functools import partial

from simulator.runs.models import Loan, Run, Segment
from simulator.runs.runs.lineage import replaced, spans
from simulator.runs.runs.sharing import borrow, release


def leave(run: Run) -> None:
    """Prepare the deletion of `run`, whether from its page, REST, the admin or the deletion of its owner's account."""
    Loan.objects.filter(run=run).delete()  # it must not inherit segments from runs deleted together with it
    release(run)
    hand_over(run)


def hand_over(run: Run) -> None:
    """Give the Segments that `run` stores to another Run that shows them, if there is one; call it in a transaction."""
    users = list(Run.objects.select_for_update(no_key=True).filter(borrowed__holder=run).order_by("pk"))
    if not users:
        return
    name = str(run.pk)
    heir = max(users, key=partial(_shown, name))  # all share a prefix of one trace, so the longest covers them all
    own = replaced(heir.lineage, name, [[0, str(heir.pk)]])
    for first, end, holder in spans(heir.lineage):
        if holder == name:
            numbers = {"number__gte": first, "number__lt": min(end, heir.segment_count)}
            Segment.objects.filter(run=heir, **numbers).delete()  # identical bytes from a superseded attempt
            Segment.objects.filter(run=run, **numbers).update(run=heir)
    Loan.objects.filter(holder=run).delete()
    for user in users:
        user.lineage = replaced(user.lineage, name, own)
        user.save(update_fields=["lineage"])
        borrow(user)


def _shown(holder: str, run: Run) -> float:
    """The end of the range of segments that `run` uses from `holder`."""
    return max((min(end, run.segment_count) for _first, end, name in spans(run.lineage) if name == holder), default=0)
