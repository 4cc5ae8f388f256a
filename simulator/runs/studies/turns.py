"""The Celery task of a study. It gives its turn to a study that deserves it more, or else computes steps until other work is waiting."""

import time
from functools import partial
from uuid import UUID

import redis
from django.conf import settings

from simulator.runs.models import StudyRow
from simulator.runs.scheduling import fair_share, long_steps, task_queue
from simulator.runs.scheduling.fair_share import Active
from simulator.runs.studies.worker import take_step

TURN_S = 4.0
"""No further step begins after this time, or after a twentieth of the job's time limit, which its grace period makes up for."""


def take_turn(model: type[StudyRow], key: UUID, generation: int) -> None:
    """Handle one queued step of this study. Its chain goes on in either case."""
    preferred = _find_preferred(key, generation)
    if preferred is None:
        until_s = time.monotonic() + min(TURN_S, settings.DISTVIZ_TASK_S / 20)
        take_step(model, key, generation, may_continue=partial(_may_continue, key, until_s))
        return
    task_queue.queue_steps(model(pk=key), generation, 1)  # first, because the job is killed if the other study is cancelled
    take_step(preferred.model, preferred.key, preferred.generation, has_chain=False)


def _find_preferred(key: UUID, generation: int) -> Active | None:
    active = fair_share.list_active()
    own = next((study for study in active if (study.key, study.generation) == (key, generation)), None)
    if own is None or not own.is_waiting or len(active) == 1:
        return None
    preferred = fair_share.list_preferred(own, active, fair_share.count_running())
    return next((study for study in preferred if long_steps.can_start(study.slot_s)), None)


def _may_continue(key: UUID, until_s: float) -> bool:
    """A step that goes through the broker costs several times as much as one that does not."""
    if time.monotonic() > until_s or any(study.is_waiting and study.key != key for study in fair_share.list_active()):
        return False
    try:
        return not task_queue.waiting_runs()
    except redis.RedisError:
        return False
