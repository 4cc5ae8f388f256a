"""Queues runs, hunts and experiments by task name, so that callers need not import the simulation code."""

import logging
import time
from collections.abc import Sequence
from contextlib import suppress
from uuid import UUID

from celery import current_app
from django.conf import settings
from django.utils import timezone
from kombu.exceptions import OperationalError

from simulator.runs.announce import connection, failed
from simulator.runs.models import Experiment, Hunt, Run, State, StudyRow
from simulator.runs.scheduling import workers

RUN, HUNT, EXPERIMENT = "simulator.runs.simulate", "simulator.runs.hunt", "simulator.runs.experiment"
PACE = "simulator.runs.pace"
PREPARATION = "simulator.runs.prepare"
"""Task names. They must stay stable, because messages may remain in the broker during an upgrade."""

RETRIES = {"max_retries": 1, "interval_start": 0, "interval_step": 0.1, "interval_max": 0.1}
"""A connection from before a Redis restart fails once. A Redis outage must not block the request."""

CHAINS = 4
"""The maximum number of concurrent steps of one hunt or experiment. Each step queues the next."""

RUN_PRIORITIES = FIRST_SEGMENTS, OTHER_SEGMENTS, RESULTS = 0, 3, 6
"""The priorities of the phases of a run (runs/preemption.py), most urgent first. Redis has these three and the next."""

LOW_PRIORITY = 9
"""The lowest priority in Redis. A new run waits only for running steps, not for queued ones."""

AGAIN_S = 2
"""The delay before retrying a task that cannot start yet."""

SILENT_S = 1.0
"""Sends fail immediately for this long after a failure, so that a batch of sends waits for only one timeout."""

log = logging.getLogger(__name__)
_silent_until = [0.0]


def queue(run_id: UUID, priority: int = FIRST_SEGMENTS) -> None:
    """Queue a run. If the broker is down, the reconciler queues it after recovery."""
    try:
        _send(RUN, [str(run_id)], priority=priority)
    except OperationalError as error:
        log.warning("run %s is not queued yet: %s", run_id, error)
        Run.objects.filter(pk=run_id, state=State.QUEUED).update(lease_until=timezone.now())


def queue_again(task: str, *arguments: str | int) -> None:
    """Requeue a task with a delay. If the broker is down, the reconciler queues it once the lease expires."""
    with suppress(OperationalError):
        _send(task, arguments, countdown=AGAIN_S)


def count_chains(row: StudyRow) -> int:
    """The chains for its current stage. More than there are cores would end no sooner, and each process would prepare the study again."""
    return int(min(CHAINS, row.stage_slots, workers.count_cores() or CHAINS))


def queue_steps(row: StudyRow, generation: int, chains: int = CHAINS) -> None:
    """Queue the next step of a study `chains` times, under the task name of its model."""
    (queue_hunt if isinstance(row, Hunt) else queue_experiment)(row.pk, generation, chains)


def queue_hunt(hunt_id: UUID, generation: int, chains: int = CHAINS) -> None:
    """Queue the next step of a hunt `chains` times. If the broker is down, the reconciler queues it later."""
    _send_steps(Hunt, HUNT, hunt_id, generation, chains)


def queue_experiment(experiment_id: UUID, generation: int, chains: int = CHAINS) -> None:
    """Queue the next step of an experiment `chains` times. If the broker is down, the reconciler queues it later."""
    _send_steps(Experiment, EXPERIMENT, experiment_id, generation, chains)


def queue_pace() -> None:
    """Queue the measurement of the experiments' pace. It is dropped if the broker is down."""
    with suppress(OperationalError):
        _send(PACE, [], priority=LOW_PRIORITY)


def waiting(priority: int) -> int:
    """The queue length at this priority. Raises RedisError if the broker is unreachable."""
    from kombu.transport.redis import Channel  # deferred: producers do not need this import

    step = max(step for step in Channel.priority_steps if step <= priority)  # kombu keeps a list for each
    queue = settings.CELERY_TASK_DEFAULT_QUEUE
    return int(connection().llen(f"{queue}{Channel.sep}{step}" if step else queue))


def waiting_runs(until: int = RESULTS) -> int:
    """The number of queued runs in the phases up to `until`. Raises RedisError if the broker is unreachable."""
    return sum(waiting(priority) for priority in RUN_PRIORITIES if priority <= until)


def _send_steps(kind: type[StudyRow], task: str, key: UUID, generation: int, chains: int) -> None:
    try:
        for _chain in range(chains):
            _send(task, [str(key), generation], priority=LOW_PRIORITY)
    except OperationalError as error:
        log.warning("%s %s is not queued yet: %s", kind._meta.model_name, key, error)
        kind.objects.filter(pk=key, generation=generation).update(lease_until=timezone.now())


def _send(task: str, arguments: Sequence[str | int], **options: int) -> None:
    """Send a task. Raises OperationalError if the broker does not accept it within a few seconds."""
    if time.monotonic() < _silent_until[0]:
        raise OperationalError("the broker was unreachable a moment ago")
    try:
        current_app.send_task(task, arguments, retry=True, retry_policy=RETRIES, **options)
    except OperationalError:
        _silent_until[0] = time.monotonic() + SILENT_S
        failed()
        raise
