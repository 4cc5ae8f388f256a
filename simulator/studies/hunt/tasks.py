"""The tasks of a hunt: its seeds, and then the steps that shrink the fault schedule of the earliest violation."""

from typing import NamedTuple

from simulator.scenarios.document import ScenarioDocument
from simulator.studies.hunt import minimization
from simulator.studies.hunt.results import Shrinking, Violation
from simulator.studies.hunt.seed_note import note_seed
from simulator.studies.study import Beat


class ShrinkStep(NamedTuple):
    """before: the state from which it starts; None for the first step, which records the schedule."""

    violation: Violation
    before: Shrinking | None


Task = int | ShrinkStep
"""A number is a seed."""


def list_steps(violation: Violation, shrinking: Shrinking | None, count: int) -> list[ShrinkStep]:
    """The next step, and those that follow if none reproduces the violation; `count` at most.

    Delta debugging is sequential, but most of its attempts fail, so idle workers can run ahead.
    """
    if shrinking is None:
        return [ShrinkStep(violation, None)]
    steps: list[ShrinkStep] = []
    while len(steps) < count and shrinking["state"] not in minimization.OVER:
        steps.append(ShrinkStep(violation, shrinking))
        shrinking = _skip_idle_steps(minimization.advanced(shrinking, None))
    return steps


def take_step(document: ScenarioDocument, step: ShrinkStep, beat: Beat) -> Shrinking:
    """The state before the next attempt, or the last one."""
    seed = step.violation["seed"]
    try:
        if step.before is None:
            return minimization.begin(document, seed, step.violation["property"])
        return _skip_idle_steps(minimization.step(document, step.before, beat))
    except Exception as error:
        note_seed(error, seed, shrinking=True)
        raise


def _skip_idle_steps(shrinking: Shrinking) -> Shrinking:
    """A step that only begins the next pass is not worth a task."""
    while shrinking["state"] not in minimization.OVER and minimization.next_schedule(shrinking) is None:
        shrinking = minimization.advanced(shrinking, None)
    return shrinking
