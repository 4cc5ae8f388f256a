"""Searches seeds for a failing test of a deterministic program, and shrinks it: its length and its faults."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from math import ceil
from typing import cast

from simulator.engine.action import Action
from simulator.engine.system import enlist_unlisted
from simulator.maelstrom.definition import maelstrom_system
from simulator.maelstrom.nemesis import schedule
from simulator.maelstrom.phases import longest_ns
from simulator.maelstrom.results import AVAILABILITY, PROGRESS, TARGETS
from simulator.moved import forward
from simulator.programs.host import Logging
from simulator.programs.lock_step import LockStepHost
from simulator.programs.recorded_run import scenario_of
from simulator.programs.recorder import Recorder
from simulator.programs.runner import Trial
from simulator.python_api.hunt_search import Tally, search_with, shrink_with
from simulator.python_api.pool import Pool, Progress
from simulator.reports.hunt import Step
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.hunts import minimization
from simulator.scenarios.hunts.search import search

forward(__name__, "simulator.former.checks")

KEY = "maelstrom_program"
"""The system that starts the program. It exists only in the process of a hunt, and in the workers that it forks."""
STEPS_PER_S = 10
"""The time limit is shrunk to a multiple of a tenth of a second."""
DEPEND_ON_LENGTH = (PROGRESS, AVAILABILITY, TARGETS)
"""A very short test can violate these although the program is correct, so their time limit stays."""


@dataclass(frozen=True)
class Found:
    """`tally` is as in scenarios/hunts. If a seed failed, it had `actions`, and `minimal` is the shrunk test."""

    tally: Tally
    actions: int
    minimal: Trial | None


def hunt(trial: Trial, seeds: range, jobs: int | None, stop_at_first: bool, step: Callable[[str, str], Progress | None]) -> Found:
    """Run `trial` with each seed. `step(title, unit)` announces a step, and returns where to report its progress."""
    command = trial.command
    enlist_unlisted(maelstrom_system(KEY, command.name, lambda config: LockStepHost(command, config, Recorder(config, False), Logging())))
    with Pool(jobs) as pool:
        if not pool.forked.has_room():  # a fresh interpreter would not have the system
            pool.jobs = 1
        tally = search_with(pool, _scenario(trial), seeds, "", step("Searching", "seeds"), stop_at_first)
        if not tally["earliest"]:
            return Found(tally, 0, None)
        earliest = cast(list[dict[str, object]], tally["earliest"])[0]
        failing, invariant = replace(trial, seed=cast(int, earliest["seed"])), str(earliest["property"])
        attempted = step("Shrinking", "attempts")
        shorter = _shortest(failing, invariant, lambda candidate: candidate if _fails(candidate, invariant) else None)
        shrinking = shrink_with(pool, _scenario(shorter), tally, cast(Callable[[int], None] | None, attempted))
    assert shrinking is not None
    before = len(schedule(trial.config, failing.seed, 0))
    if shrinking["state"] == "lost":
        return Found(tally, before, shorter)
    quiet = shorter.config.model_copy(update={"nemesis": shorter.config.nemesis.model_copy(update={"faults": ()})})
    minimal = _with_actions(replace(shorter, config=quiet), shrinking["actions"])
    return Found(tally, before, _shortest(minimal, invariant, lambda candidate: _reproduced(candidate, invariant)))


def _scenario(trial: Trial) -> ScenarioDocument:
    return scenario_of(trial.command.name, trial.config, trial.seed, longest_ns(trial.config), system=KEY)


def _fails(trial: Trial, invariant: str) -> bool:
    return invariant in search(_scenario(trial), [trial.seed])["properties"]


def _reproduced(trial: Trial, invariant: str) -> Trial | None:
    """`trial` without the actions that were refused, if its actions still cause the violation."""
    document = _scenario(trial)
    due = [action.document() for action in trial.actions if action.at_ns < document.duration_ns]
    broken = minimization.attempt(document, trial.seed, due, invariant)
    return _with_actions(trial, broken["actions"]) if broken else None


def _with_actions(trial: Trial, actions: object) -> Trial:
    return replace(trial, actions=[Action(**action) for action in cast(list[Step], actions)])


def _shortest(trial: Trial, invariant: str, attempt: Callable[[Trial], Trial | None]) -> Trial:
    """The failing test with the time limit that bisection finds. A shorter test begins with the same requests."""
    passing, failing = 0, ceil(trial.config.time_limit_s * STEPS_PER_S)
    while invariant not in DEPEND_ON_LENGTH and failing - passing > 1:
        middle = (passing + failing) // 2
        if shorter := attempt(replace(trial, config=trial.config.model_copy(update={"time_limit_s": middle / STEPS_PER_S}))):
            trial, failing = shorter, middle
        else:
            passing = middle
    return trial
