"""Shrinks a failing test: its time limit, its faults, and its time limit again."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial
from math import ceil
from typing import NamedTuple

from simulator.engine.action import Action
from simulator.maelstrom.results import AVAILABILITY, PROGRESS, TARGETS, fault_of
from simulator.programs.runner import Trial
from simulator.programs.search.seeds import SeedResult, patient, run_schedule, with_longer_recovery
from simulator.python_api.pool import Pool
from simulator.scenarios.summary import Step
from simulator.studies.hunt.minimization import OVER, TRIES_AT_MOST, advanced, next_schedule
from simulator.studies.hunt.results import Reproduction, ShrinkingProgress

Schedule = list[Step]

STEPS_PER_S = 10
"""The time limit is shrunk to a multiple of a tenth of a second."""
DEPEND_ON_LENGTH = (PROGRESS, AVAILABILITY, TARGETS)
"""A very short test can violate these although the program is correct, so their time limit stays."""
MAX_INPUTS, INPUTS_PER_START, MIN_ATTEMPTS = 200_000, 300, 20
"""Removing faults may cost this many messages and timers, where a node's start counts as several. A limit in seconds would not repeat."""


class Shrunk(NamedTuple):
    """`is_minimal`: no single fault could be removed."""

    trial: Trial
    is_minimal: bool


def shrink(failing: SeedResult, extends_recovery: bool, pool: Pool, attempted: Callable[[int], None] | None) -> Shrunk:
    """A smaller test in which a check of the same group fails."""
    assert failing.check is not None
    group = failing.check.group
    shorter = _shortest(failing, group)
    cost = shorter.inputs + INPUTS_PER_START * len(shorter.trial.config.nodes)
    begun: ShrinkingProgress = {"state": "began", "actions": _schedule(shorter), "size": 0, "place": 0, "shorter": False, "tried": 0}
    most = min(TRIES_AT_MOST, max(MIN_ATTEMPTS, MAX_INPUTS // cost))
    ended = remove_faults(begun, partial(_attempt, shorter.trial, group), pool, attempted, most)
    minimal = shorter
    if ended["actions"] != begun["actions"]:
        minimal = _shortest(run_schedule(_with_actions(shorter.trial, ended["actions"])), group)
    if extends_recovery and with_longer_recovery(minimal):  # shrinking has turned a loss into a mere delay
        return shrink(run_schedule(patient(failing.trial)), False, pool, attempted)
    return Shrunk(minimal.trial, ended["state"] == "done")


def remove_faults(
    shrinking: ShrinkingProgress,
    attempt: Callable[[Schedule], Reproduction | None],
    pool: Pool,
    attempted: Callable[[int], None] | None,
    max_attempts: int,
) -> ShrinkingProgress:
    """`shrinking` at its end, with exactly the result and the attempt count of studies/hunt/minimization.py.

    Delta debugging is sequential, but most attempts do not reproduce the violation. The pool therefore runs ahead as if none did.
    """
    outcomes = pool.map(attempt, _predict_schedules(shrinking))
    while shrinking["state"] not in OVER:
        if next_schedule(shrinking) is None:
            shrinking = advanced(shrinking, None)
            continue
        if shrinking["tried"] == max_attempts:
            return {**shrinking, "state": "exhausted"}
        reproduced = next(outcomes)
        shrinking = advanced(shrinking, reproduced)
        if reproduced:
            outcomes = pool.map(attempt, _predict_schedules(shrinking))
        if attempted:
            attempted(shrinking["tried"])
    return shrinking


def _predict_schedules(shrinking: ShrinkingProgress) -> Iterator[tuple[Schedule]]:
    while shrinking["state"] not in OVER:
        if (schedule := next_schedule(shrinking)) is not None:
            yield (schedule,)
        shrinking = advanced(shrinking, None)


def _attempt(trial: Trial, group: str, schedule: Schedule) -> Reproduction | None:
    result = run_schedule(_with_actions(trial, schedule))
    return {"actions": _schedule(result)} if result.fails(group) else None


def _schedule(result: SeedResult) -> Schedule:
    return [*map(fault_of, result.trial.actions)]


def _with_actions(trial: Trial, schedule: Schedule) -> Trial:
    return replace(trial, actions=[Action(**action) for action in schedule])


def _shortest(result: SeedResult, group: str) -> SeedResult:
    """The failing test with the time limit that bisection finds. A shorter test begins with the same requests."""
    passing, failing = 0, ceil(result.trial.config.time_limit_s * STEPS_PER_S)
    while group not in DEPEND_ON_LENGTH and failing - passing > 1:
        middle = (passing + failing) // 2
        shorter = run_schedule(replace(result.trial, config=result.trial.config.model_copy(update={"time_limit_s": middle / STEPS_PER_S})))
        if shorter.fails(group) and shorter.fails(PROGRESS) <= result.fails(PROGRESS):  # a second failure would distract
            result, failing = shorter, middle
        else:
            passing = middle
    return result
