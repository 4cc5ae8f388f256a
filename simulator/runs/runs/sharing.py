"""Trace sharing: a run identical to a finished one reuses its trace, and one identical to a running one follows it.

A follower is `running` under the leader's lease, and the leader's worker updates its progress and final state. If the leader is cancelled,
deleted or stopped by a lower limit, one follower takes over from there and the others follow that one.
"""

from collections.abc import Iterable
from functools import partial
from uuid import UUID

from django.conf import settings
from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone

from simulator.runs.models import Loan, Run, State
from simulator.runs.owners.owned import Visibility
from simulator.runs.owners.owner_keys import same_owner
from simulator.runs.program_runs.storage import is_recorded, storable
from simulator.runs.recordings.storage import traffic_of
from simulator.runs.runs.identity import trace_key
from simulator.runs.runs.lineage import joined, part
from simulator.runs.scheduling import task_queue
from simulator.runs.scheduling.leased_work import FinalState, lease


def share(run: Run) -> bool:
    """Attach `run` to an identical finished or running run, and return whether there is one. The row is modified but not saved.

    A run never gets more than its own limits allow. Call this in a transaction, so that the other run cannot be deleted meanwhile.
    """
    if run.older and run.older["digest"]:
        return False  # it is recomputed for comparison with an older engine's result
    key, now = trace_key(run), timezone.now()
    others = Run.objects.select_for_update(no_key=True).filter(trace_key=key).exclude(pk=run.pk).order_by("created", "pk")
    if settings.DISTVIZ_PRIVATE_TRACES:
        precomputed = Q(owner=None, session_key="")
        others = others.filter(same_owner(run) | Q(visibility=Visibility.PUBLIC) | precomputed)
    known = others.filter(state=State.DONE, summary__events__lte=run.budget_events, trace_bytes__lte=run.budget_bytes).first()
    if known is not None:
        _attach(run, known)
        run.state, run.follows, run.finished = State.DONE, None, now
        run.digest, run.summary = known.digest, summary_for(run, known.summary)
    else:
        leader = others.filter(
            state=State.RUNNING, follows=None, lease_until__gt=now, budget_events__lte=run.budget_events, budget_bytes__lte=run.budget_bytes
        ).first()
        if leader is None:
            return False
        _attach(run, leader)
        run.state, run.follows, run.lease_until = State.RUNNING, leader, leader.lease_until
    run.trace_key, run.started, run.runner = key, run.started or now, ""
    return True


def borrow(run: Run) -> None:
    """Record which runs hold the segments of the saved `run`."""
    holders = {UUID(holder) for _first, holder in run.lineage} - {run.pk}
    if holders:
        Loan.objects.bulk_create([Loan(run=run, holder_id=holder) for holder in sorted(holders)], ignore_conflicts=True)


def summary_for(run: Run, summary: dict[str, object]) -> dict[str, object]:
    """A shared trace's summary, adapted to `run`: the details of how a log was parsed are private to each owner."""
    if is_recorded(run):
        return storable(summary)
    reading = traffic_of(run.document, run)
    return {name: value for name, value in summary.items() if name != "recording"} | ({"recording": reading} if reading else {})


def followers(run: Run) -> QuerySet:
    """The running runs that follow `run`."""
    return Run.objects.filter(follows=run.pk, state=State.RUNNING)


def advance(run: Run, **progress: object) -> list[UUID]:
    """Update the followers with `progress`, and return their ids."""
    found = followers(run)
    return list(found.values_list("pk", flat=True)) if found.update(**progress) else []


def end(run: Run, state: FinalState, facts: dict[str, object]) -> list[UUID]:
    """Give the followers the final state of `run`, and return their ids. Followers with higher limits are requeued instead."""
    found = followers(run)
    if state == State.BUDGET:
        _requeue(found.filter(Q(budget_events__gt=run.budget_events) | Q(budget_bytes__gt=run.budget_bytes)))
    ended = list(found.defer("summary"))
    summary = facts.get("summary")
    for follower in ended:
        own = facts | {"summary": summary_for(follower, summary)} if summary and isinstance(summary, dict) else facts
        Run.objects.filter(pk=follower.pk).update(state=state, follows=None, finished=timezone.now(), **own)
    return [follower.pk for follower in ended]


def release(run: Run) -> None:
    """Requeue the followers of `run`, which is no longer being computed."""
    _requeue(followers(run))


def _requeue(left: QuerySet) -> None:
    found = list(left.values_list("pk", flat=True))
    Run.objects.filter(pk__in=found).update(state=State.QUEUED, follows=None, lease_until=lease())
    _queue(found)


def _queue(found: Iterable[UUID]) -> None:
    for key in found:
        transaction.on_commit(partial(task_queue.queue, key))


def _attach(run: Run, other: Run) -> None:
    """Make `run` use the current and future segments of `other`."""
    before = run.segment_count if run.segment_count > other.segment_count else 0
    run.lineage = joined(part(run.lineage, 0, before), part(other.lineage, before))
    if not before:
        run.segment_count, run.progress_ns, run.trace_bytes = other.segment_count, other.progress_ns, other.trace_bytes
