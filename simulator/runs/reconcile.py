"""Queues again what the database says is unfinished and nobody is at work on."""

import logging
from collections.abc import Callable
from datetime import datetime

from django.utils import timezone

from simulator.runs.scheduling import task_queue, workers
from simulator.runs.scheduling.leased_work import lease
from simulator.runs.models import UNFINISHED, Experiment, Hunt, Run, State

AT_ONCE = 100

log = logging.getLogger(__name__)


def reconcile() -> int:
    """Queue every unfinished Run, Hunt and Experiment whose lease is over; how many there were.

    While the queue still holds tasks of a kind, what is queued of that kind is taken to be among them. RedisError where
    the broker does not answer: then nothing can be queued either.
    """
    now = timezone.now()
    runs, steps = ((State.RUNNING,) if count else UNFINISHED for count in (task_queue.waiting_runs(), task_queue.waiting(task_queue.LOW_PRIORITY)))
    if runs != UNFINISHED:
        _renew_queued(now)
    if steps != UNFINISHED and not workers.live_count():
        steps = ()  # they stay RUNNING, and would be queued again after every lease until a worker comes
    return _runs(runs, now) + _searches(Hunt, task_queue.queue_hunt, steps, now) + _searches(Experiment, task_queue.queue_experiment, steps, now)


def _renew_queued(now: datetime) -> None:
    """Keep the leases of queued Runs alive in a backlog, or its last Runs would be queued twice as it ends."""
    until = lease()
    Run.objects.filter(state=State.QUEUED, lease_until__gt=now, lease_until__lt=now + (until - now) / 2).update(lease_until=until)


def _runs(states: tuple, now: datetime) -> int:
    stale = Run.objects.filter(state__in=states, lease_until__lt=now).order_by("created")
    queued = 0
    for run_id, state in stale.values_list("pk", "state")[:AT_ONCE]:
        # Whoever is still at work on it, stuck or slow, loses it here and stops at its next Segment.
        mine = Run.objects.filter(pk=run_id, state=state, lease_until__lt=now)
        if mine.update(state=State.QUEUED, runner="", lease_until=lease()):
            log.info("run %s was %s with an expired lease: requeued", run_id, state)
            task_queue.queue(run_id)
            queued += 1
    return queued


def _searches(kind: type[Hunt | Experiment], queue: Callable, states: tuple, now: datetime) -> int:
    """Of what goes on in chains of steps."""
    queued = 0
    stale = kind.objects.filter(state__in=states, lease_until__lt=now).order_by("created")
    for key, generation in stale.values_list("pk", "generation")[:AT_ONCE]:
        # A step of the old generation that was only slow stops after it has stored what it found.
        mine = kind.objects.filter(pk=key, generation=generation, state__in=states, lease_until__lt=now)
        if mine.update(generation=generation + 1, lease_until=lease()):
            log.info("%s %s is unfinished with an expired lease: requeued", kind._meta.model_name, key)
            queue(key, generation + 1)
            queued += 1
    return queued
