"""Hands Runs, Hunts and Experiments to the workers, by the names of their tasks: whoever queues need not import what computes."""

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
from simulator.runs.models import Experiment, Hunt, Run, State

RUN, HUNT, EXPERIMENT = "simulator.runs.simulate", "simulator.runs.hunt", "simulator.runs.experiment"
PREPARATION = "simulator.runs.prepare"
"""Names of tasks. Messages under these names may lie in the broker while distviz is updated."""

RETRIES = {"max_retries": 1, "interval_start": 0, "interval_step": 0.1, "interval_max": 0.1}
"""A connection from before a restart of Redis fails once; a Redis that is away must not hold up the page."""

CHAINS = 4
"""Steps of one Hunt or Experiment that are under way at a time, at most; each queues the next one."""

LOW_PRIORITY = 9
"""Redis' last: whoever presses Run waits for the steps that are under way, not for those that are queued."""

AGAIN_S = 2
"""How long a task waits that cannot be done yet."""

SILENT_S = 1.0
"""How long nothing is queued after a failure: whoever queues several things waits for a silent Redis once."""

log = logging.getLogger(__name__)
_silent_until = [0.0]


def queue(run_id: UUID) -> None:
    """Hand a Run to the workers. Where the broker is away, the reconciler does it once it is back."""
    try:
        _send(RUN, [str(run_id)])
    except OperationalError as trouble:
        log.warning("run %s is not queued yet: %s", run_id, trouble)
        Run.objects.filter(pk=run_id, state=State.QUEUED).update(lease_until=timezone.now())


def queue_again(task: str, *arguments: str | int) -> None:
    """Hand out a task after a while that cannot be done yet. Where the broker is away, the reconciler does it once the lease is over."""
    with suppress(OperationalError):
        _send(task, arguments, countdown=AGAIN_S)


def queue_hunt(hunt_id: UUID, generation: int, chains: int = CHAINS) -> None:
    """Hand the next step of a Hunt to the workers, `chains` times. Where the broker is away, the reconciler does it later."""
    _queue_steps(Hunt, HUNT, hunt_id, generation, chains)


def queue_experiment(experiment_id: UUID, generation: int, chains: int = CHAINS) -> None:
    """Hand the next step of an Experiment to the workers, `chains` times. Where the broker is away, the reconciler does it later."""
    _queue_steps(Experiment, EXPERIMENT, experiment_id, generation, chains)


def queue_preparation(place: int = 0) -> None:
    """Have the built-in Scenarios computed, from number `place` on, when the workers have nothing else to do. Nobody waits for it."""
    try:
        _send(PREPARATION, [place], priority=LOW_PRIORITY)
    except OperationalError as trouble:
        log.warning("built-in scenarios are computed only when somebody asks for them: %s", trouble)


def waiting(priority: int) -> int:
    """Tasks of that priority that no worker has taken yet. RedisError where the broker does not answer."""
    from kombu.transport.redis import Channel  # whoever only queues need not wait for it

    step = max(step for step in Channel.priority_steps if step <= priority)  # kombu keeps a list for each
    queue = settings.CELERY_TASK_DEFAULT_QUEUE
    return int(connection().llen(f"{queue}{Channel.sep}{step}" if step else queue))


def _queue_steps(kind: type[Hunt | Experiment], task: str, key: UUID, generation: int, chains: int) -> None:
    try:
        for _chain in range(chains):
            _send(task, [str(key), generation], priority=LOW_PRIORITY)
    except OperationalError as trouble:
        log.warning("%s %s is not queued yet: %s", kind._meta.model_name, key, trouble)
        kind.objects.filter(pk=key, generation=generation).update(lease_until=timezone.now())


def _send(task: str, arguments: Sequence[str | int], **options: int) -> None:
    """Put a task into the queue; OperationalError where the broker does not take it within a few seconds."""
    if time.monotonic() < _silent_until[0]:
        raise OperationalError("the broker did not answer a moment ago")
    try:
        current_app.send_task(task, arguments, retry=True, retry_policy=RETRIES, **options)
    except OperationalError:
        _silent_until[0] = time.monotonic() + SILENT_S
        failed()
        raise
