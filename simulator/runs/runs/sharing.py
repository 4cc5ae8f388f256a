"""Trace sharing: a run identical to a finished one reuses its trace, and one identical to a running one follows it.

A follower has the leader's state and lease, and the leader's worker updates its progress. If the leader is cancelled, deleted or stopped
by a lower limit, its followers are queued again, and reuse each other's work where they may.

No run shows what another user has run before it (`reuse_key`). A class still shares its simultaneous branches: a new branch may follow
another user's if no worker has begun that one, because it is then computed after it was asked for, like any other.
"""

import math
from datetime import datetime
from functools import partial
from uuid import UUID

from django.db import connection, transaction
from django.db.models import Q, QuerySet
from django.utils import timezone

from simulator.runs import plain_sql
from simulator.runs.models import UNFINISHED, Loan, Run, State
from simulator.runs.privacy.private_sources import recording_keys
from simulator.runs.program_runs.storage import is_recorded, storable
from simulator.runs.recordings.storage import traffic_of
from simulator.runs.runs.identity import reuse_key, trace_key
from simulator.runs.runs.lineage import joined, part
from simulator.runs.scheduling import task_queue
from simulator.runs.scheduling.leased_work import FinalState, lease

LEADER = """follows_id IS NULL AND (state = 'running' OR state = 'queued' AND runner = '')
AND lease_until > %s AND budget_events <= %s AND budget_bytes <= %s"""
"""A queued run with a `runner` waits for a slot, in an order of its own."""


def share(run: Run) -> bool:
    """Attach `run` to an identical finished or running run, and return whether there is one. The row is modified but not saved.

    A run never gets more than its own limits allow. Call this in a transaction, so that the other run cannot be deleted meanwhile.
    """
    if run.older and run.older["digest"]:
        return False  # it is recomputed for comparison with an older engine's result
    key, now = trace_key(run), timezone.now()
    own_key = reuse_key(run, key)
    if finished := _find_finished(run, own_key):
        _attach(run, finished)
        run.state, run.follows, run.finished = State.DONE, None, now
        run.digest, run.summary = finished.digest, summary_for(run, finished.summary)
    elif leader := _find_leader(run, own_key, now) or _find_waiting(run, key, now):
        _attach(run, leader)
        run.state, run.follows, run.lease_until = leader.state, leader, leader.lease_until
    else:
        if run.branch_at_ns is not None:
            run.trace_key = key  # a class makes the same branch many times before a worker begins the first
        return False
    run.trace_key, run.started, run.runner = own_key, run.started or now, ""
    return True


def _find_finished(run: Run, key: str) -> Run | None:
    """An identical run that is done, and that stayed within the limits of `run`."""
    finished = _identical(run, key, "state = 'done' AND trace_bytes <= %s", run.budget_bytes)
    if finished is None:
        return None
    events = (finished.summary or {}).get("events", math.inf)
    return finished if events <= run.budget_events else None


def _find_leader(run: Run, key: str, now: datetime) -> Run | None:
    """The oldest identical run that is being computed, or is about to be."""
    stored_now = connection.ops.adapt_datetimefield_value(now)
    return _identical(run, key, f"{LEADER} ORDER BY created", stored_now, run.budget_events, run.budget_bytes)


def _find_waiting(run: Run, key: str, now: datetime) -> Run | None:
    """The oldest identical branch of any user that no worker has begun. Only such a branch still has its plain `trace_key`."""
    is_new_branch = run._state.adding and run.branch_at_ns is not None  # a worker should not leave its run to one that nobody has begun
    return _find_leader(run, key, now) if is_new_branch else None


def _identical(run: Run, key: str, condition: str, *parameters: object) -> Run | None:
    """Another run with the trace `key` that meets the SQL `condition`. It cannot change during the transaction."""
    lock = " FOR SHARE" if connection.features.has_select_for_update else ""
    found = plain_sql.load(Run, f"trace_key = %s AND id <> %s AND {condition} LIMIT 1{lock}", key, run.pk, *parameters)
    return found[0] if found else None


def borrow(run: Run) -> None:
    """Record which runs hold the segments of the saved `run`."""
    Loan.objects.bulk_create(loans(run), ignore_conflicts=True)


def loans(run: Run) -> list[Loan]:
    """An unsaved loan for each other run that holds segments of `run`."""
    holders = {UUID(holder) for _first, holder in run.lineage}
    return [Loan(run_id=run.pk, holder_id=holder) for holder in sorted(holders - {run.pk})]


def summary_for(run: Run, summary: dict[str, object]) -> dict[str, object]:
    """A shared trace's summary, adapted to `run`: the details of how a log was parsed are private to each owner."""
    if is_recorded(run):
        return storable(summary)
    reading = traffic_of(run.document, run)
    return {name: value for name, value in summary.items() if name != "recording"} | ({"recording": reading} if reading else {})


def followers(run: Run) -> QuerySet:
    """The unfinished runs that follow `run`."""
    return Run.objects.filter(follows=run.pk, state__in=UNFINISHED)


def advance(run: Run, **progress: object) -> list[UUID]:
    """Update the followers with `progress`, and return their ids."""
    found = followers(run)
    return list(found.order_by().values_list("pk", flat=True)) if found.update(**progress) else []


def end(run: Run, state: FinalState, facts: dict[str, object]) -> list[UUID]:
    """Give the followers the final state of `run`, and return their ids. Followers with higher limits are requeued instead."""
    found = followers(run)
    if state == State.BUDGET:
        _requeue(found.filter(Q(budget_events__gt=run.budget_events) | Q(budget_bytes__gt=run.budget_bytes)))
    ended, summary = list(found.order_by().values_list("pk", flat=True)), facts.get("summary")
    if not ended:
        return []
    found.update(state=state, follows=None, finished=timezone.now(), **facts)
    if isinstance(summary, dict) and recording_keys(run):
        for follower in Run.objects.filter(pk__in=ended).defer("summary"):
            Run.objects.filter(pk=follower.pk).update(summary=summary_for(follower, summary))
    return ended


def release(run: Run) -> None:
    """Requeue the followers of `run`, which is no longer being computed."""
    _requeue(followers(run))


def _requeue(left: QuerySet) -> None:
    found = list(left.values_list("pk", flat=True))
    # Without its key nobody follows it: its lineage still ends at the former leader.
    Run.objects.filter(pk__in=found).update(state=State.QUEUED, follows=None, trace_key=None, lease_until=lease())
    for key in found:
        transaction.on_commit(partial(task_queue.queue, key))


def _attach(run: Run, other: Run) -> None:
    """Make `run` use the current and future segments of `other`."""
    if run.segment_count > other.segment_count:
        # Viewers may already know of these segments, so `run` keeps them, and takes only later ones from `other`.
        own_count = run.segment_count
        run.lineage = joined(part(run.lineage, 0, own_count), part(other.lineage, own_count))
    else:
        run.lineage = joined(part(other.lineage, 0))
        run.segment_count, run.progress_ns, run.trace_bytes = other.segment_count, other.progress_ns, other.trace_bytes
