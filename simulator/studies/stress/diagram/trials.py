"""The runs of a diagram's stress test: its variants without a fault, and the trial of each cell."""

from dataclasses import replace

from simulator.engine.action import Action
from simulator.engine.clock import S
from simulator.judges.objective import Objective
from simulator.scenarios.document import ScenarioDocument
from simulator.studies.question import edits, faults, guesses
from simulator.studies.question.recovery_setup import steady
from simulator.studies.question.trials import Trial, situation
from simulator.studies.stress.diagram import suite
from simulator.studies.stress.diagram.records import Baseline, Details, Setup, TimedTest, Timing, find_baseline
from simulator.studies.stress.request import StressRequest
from simulator.studies.stress.suite import NO_FAULT, read_actions
from simulator.studies.stress.tasks import Task
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.options.unknown_limits import unknown_limits

FOLLOWED_SEEDS = 3
"""As in a recovery map, the time to recover is the median of this many seeds. The variants of guesses run only these."""


def build_drawn(document: ScenarioDocument, request: StressRequest) -> Trial:
    """The diagram without its actions and its nemesis, at the requested load."""
    trial = situation(document, [])
    return replace(trial, config=edits.with_load(trial.config, request.load), slo=request.objective or document.objective)


def list_guesses(config: Config) -> list[guesses.Guess]:
    """Those of the what-if questions. Here cores cannot stand in for instances, whose number decides what a crash does."""
    counts = [(part.name, "instances") for part in config.parts if "instances" in part.guessed and not getattr(part, "autoscaling", None)]
    return list(dict.fromkeys([*guesses.guessed(config), *counts]))


def list_variants(document: ScenarioDocument, request: StressRequest) -> list[int]:
    """The variants of the guesses and unknown limits that differ from the diagram."""
    drawn = build_drawn(document, request)
    return [variant for variant in (guesses.WORSE, guesses.BETTER) if vary(drawn, variant) != drawn]


def vary(trial: Trial, variant: int) -> Trial:
    """`trial` with all its guesses wrong in the same direction."""
    return guesses.varied(trial, list_guesses(trial.config), variant, unknown_limits(trial.config))


def build_steady(document: ScenarioDocument, request: StressRequest, setup: Setup, variant: int) -> Trial:
    """A variant under steady load, with its SLO."""
    drawn = build_drawn(document, request)
    return vary(replace(drawn, config=steady(drawn.config, setup["rates"]), slo=Objective.model_validate(setup["slo"])), variant)


def settle(trial: Trial, busy_cores: dict[str, float], timing: Timing) -> Trial:
    """`trial` as long as `timing` says, and with its autoscalers at their equilibrium."""
    config = edits.at_equilibrium(trial.config, busy_cores, trial.actions)
    return replace(trial, config=config, duration_s=timing["end_s"], warm_up_s=timing["warm_s"])


def build_cell_trial(document: ScenarioDocument, request: StressRequest, details: Details, setup: Setup, task: Task) -> Trial:
    """The trial of a cell, with its actions in order of time. Its runs differ only in the seed."""
    test, baseline = details["tests"][task.test], find_baseline(setup, task.variant)
    trial = settle(build_steady(document, request, setup, task.variant), baseline["busy_cores"], test["timing"])
    if test["actions"]:
        added = read_actions(test["actions"])
    else:
        added = [] if test["key"] == NO_FAULT else _list_episode(trial, test, details["rows"][task.row]["name"], baseline)
    return replace(trial, actions=sorted([*trial.actions, *added], key=lambda action: action.at_ns))


def _list_episode(trial: Trial, test: TimedTest, name: str, baseline: Baseline) -> list[Action]:
    """The action `flush` empties all caches, so one of several is restarted instead."""
    from_ns, until_ns = round(test["timing"]["from_s"] * S), round(test["timing"]["until_s"] * S)
    if test["key"] == suite.FLUSH and sum(part.kind == "cache" for part in trial.config.parts) == 1:
        return [Action(from_ns, "flush")]
    instances = edits.instances(edits.component(trial.config, name))
    begun = suite.list_faults(test["key"], test["params"], instances, baseline["critical"][name])
    repairs = [Action(until_ns, "errors", name, {"share": 0})] if test["key"] == suite.ERRORS else []
    return [*faults.episode(begun, trial.actions, from_ns, until_ns), *repairs]
