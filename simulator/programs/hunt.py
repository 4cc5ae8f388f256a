"""Searches seeds for a failing test of a deterministic program, and shrinks it: first its faults, then its length."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from math import ceil
from typing import cast

from simulator.engine.action import Action
from simulator.engine.system import enlist_unlisted
from simulator.maelstrom.config import Config
from simulator.maelstrom.definition import maelstrom_system
from simulator.maelstrom.phases import longest_ns
from simulator.programs.host import Logging
from simulator.programs.lock_step import LockStepHost
from simulator.programs.recorded_run import scenario_of
from simulator.programs.recorder import Recorder
from simulator.programs.runner import Trial
from simulator.python_api.hunt_search import Shrinking, Tally, search_with, shrink_with
from simulator.python_api.pool import Pool, Progress
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.hunts import minimization

KEY = "maelstrom_program"
"""The system that starts the program. It exists only in the process of a hunt, and in the workers that it forks."""
STEPS_PER_S = 10
"""The time limit is shrunk to a multiple of a tenth of a second."""


@dataclass(frozen=True)
class Found:
    """`tally` and `shrinking` are as in scenarios/hunts. `minimal` is the smallest failing test, if a seed failed."""

    tally: Tally
    shrinking: Shrinking | None
    minimal: Trial | None


def hunt(trial: Trial, seeds: range, jobs: int | None, stop_at_first: bool, step: Callable[[str, str], Progress | None]) -> Found:
    """Run `trial` with each seed. `step(title, unit)` announces a step, and returns where to report its progress."""
    command = trial.command
    enlist_unlisted(maelstrom_system(KEY, command.name, lambda config: LockStepHost(command, config, Recorder(config, False), Logging())))
    document = _scenario(trial, trial.config)
    with Pool(jobs) as pool:
        if not pool.forked.has_room():  # a fresh interpreter would not have the system
            pool.jobs = 1
        tally = search_with(pool, document, seeds, "", step("Searching", "seeds"), stop_at_first)
        shrinking = shrink_with(pool, document, tally, cast(Callable[[int], None] | None, step("Shrinking", "attempts")))
    if shrinking is None:
        return Found(tally, None, None)
    failing = replace(trial, seed=cast(int, shrinking["seed"]))
    if shrinking["state"] == "lost":
        return Found(tally, shrinking, failing)
    return Found(tally, shrinking, _shortest(failing, shrinking))


def _scenario(trial: Trial, config: Config) -> ScenarioDocument:
    return scenario_of(trial.command.name, config, trial.seed, longest_ns(config), system=KEY)


def _shortest(trial: Trial, shrinking: Shrinking) -> Trial:
    """The test with only the minimal faults, and with a time limit found by bisection. A shorter test has the same first requests."""
    actions, invariant = cast(list[dict[str, object]], shrinking["actions"]), str(shrinking["property"])
    quiet = trial.config.model_copy(update={"nemesis": trial.config.nemesis.model_copy(update={"faults": ()})})
    best, passing, failing = quiet, 0, ceil(quiet.time_limit_s * STEPS_PER_S)
    while invariant not in ("progress", "availability", "targets") and failing - passing > 1:  # those depend on the length
        middle = (passing + failing) // 2
        config = quiet.model_copy(update={"time_limit_s": middle / STEPS_PER_S})
        document = _scenario(trial, config)
        due = [action for action in actions if cast(int, action["at_ns"]) < document.duration_ns]
        if broken := minimization.attempt(document, trial.seed, due, invariant):
            best, failing, actions = config, middle, broken["actions"]
        else:
            passing = middle
    return replace(trial, config=best, actions=[Action(**action) for action in actions])  # type: ignore[arg-type]
