"""The Celery tasks that compute Runs, Hunts and Experiments. Each is harmless when delivered twice, or again after its worker was killed."""

from functools import partial
from uuid import UUID

from celery import shared_task

from simulator.runs.experiments import speed
from simulator.runs.jobs.supervisor import supervised
from simulator.runs.models import Experiment, Hunt
from simulator.runs.runs.worker import execute
from simulator.runs.scheduling.task_queue import EXPERIMENT, HUNT, PACE, PREPARATION, RUN
from simulator.runs.studies.turns import take_turn


@shared_task(bind=True, name=RUN)
def simulate(self, run_id: str) -> None:
    """Compute what is missing of a Run, unless others have it."""
    supervised(partial(execute, alone=False), UUID(run_id), self.request.id)


@shared_task(name=HUNT)
def hunt(hunt_id: str, generation: int) -> None:
    """One turn of a Hunt."""
    supervised(take_turn, Hunt, UUID(hunt_id), generation)


@shared_task(name=EXPERIMENT)
def experiment(experiment_id: str, generation: int) -> None:
    """One turn of an Experiment."""
    supervised(take_turn, Experiment, UUID(experiment_id), generation)


@shared_task(name=PACE)
def pace() -> None:
    """Measure how fast this worker computes experiments."""
    supervised(speed.measure)


@shared_task(name=PREPARATION)
def prepare_scenarios(place: int) -> None:
    """Discard a request to precompute scenarios, which an earlier release may have left in the broker."""
