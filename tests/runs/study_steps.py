"""One step of a stored study, as a worker takes it: (id, generation)."""

from functools import partial

from simulator.runs.models import Experiment, Hunt
from simulator.runs.studies.worker import take_step

step_hunt = partial(take_step, Hunt)
step_experiment = partial(take_step, Experiment)
