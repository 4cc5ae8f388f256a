"""The values that an import had to guess, and the trials in which they are wrong."""

from collections.abc import Sequence
from dataclasses import replace

from simulator.engine.action import Action
from simulator.studies.question import edits
from simulator.studies.question.lower_bounds import at_lower_bounds
from simulator.studies.question.trials import Trial
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.options.diagram import ServicePart
from simulator.systems.architecture.options.unknown_limits import Limit

AS_DRAWN, WORSE, BETTER = range(3)

KINDS = {
    "cores": "cores",
    "instances": "instances",
    "threads": "pool",
    "connections": "pool",
    "at_once": "pool",
    "arrivals": "load",
    "endpoints": "work",
    "steps": "work",
    "work": "work",
    "read": "work",
    "write": "work",
    "speed": "speed",
}
"""The options that are varied, and the kind of guess that each is."""
FACTORS = {"cores": (0.5, 4.0), "instances": (0.5, 4.0), "pool": (0.5, 4.0), "work": (2.0, 0.5), "load": (2.0, 0.5)}
"""By kind, for WORSE and BETTER. A speed has its own range in the diagram."""
WAITS = (1.15, 1 / 1.15)
"""The same for the waits of a service whose speed is guessed. If its threads are limited, these decide its capacity as much."""

Guess = tuple[str, str]
"""(component, option)."""


def guessed(config: Config, first: str = "", ignored: tuple[str, ...] = ()) -> list[Guess]:
    """The guesses to vary, those of the component `first` first. `ignored`: options of that component, or of all if there is none.

    Cores and instances have the same effect, so only one of them is varied.
    """
    found: list[Guess] = []
    for part in sorted(config.parts, key=lambda part: part.name != first):
        options = [
            option
            for option in part.guessed
            if option in KINDS and getattr(part, option, None) and not (option in ignored and first in ("", part.name))
        ]
        by_kind = {
            KINDS[option]: option
            for option in options
            if option != "instances" or not ("cores" in options or getattr(part, "autoscaling", None))
        }
        found += [(part.name, option) for option in by_kind.values()]
    return found


def unbounded(guesses: list[Guess], limits: Sequence[Limit]) -> list[Guess]:
    """The guesses that have no lower bound."""
    bounded = {(limit.name, limit.option) for limit in limits}
    return [guess for guess in guesses if guess not in bounded]


def varied(
    trial: Trial, guesses: list[Guess], variant: int, limits: Sequence[Limit] = (), lifted: Sequence[Limit] = (), may_merge: bool = False
) -> Trial:
    """`trial` with all guesses wrong in the same direction. In WORSE, the unknown `limits` other than `lifted` are at their bounds.

    may_merge: see `at_lower_bounds`.
    """
    if variant == AS_DRAWN:
        return trial
    config, faults = trial.config, trial.actions
    if variant == WORSE:
        config = at_lower_bounds(config, (limit for limit in limits if limit not in lifted), may_merge)
        guesses = unbounded(guesses, limits)
    for name, option in sorted(guesses, key=lambda guess: KINDS[guess[1]] == "work"):  # slow down the final instances
        part = edits.component(config, name)
        if part.kind == "service" and option == "speed":
            config, faults = _with_other_speed(config, faults, part, variant)
            continue
        factor = FACTORS[KINDS[option]][variant - 1]
        if KINDS[option] == "work":
            config, faults = edits.slowed(config, faults, name, factor)
        elif part.kind == "clients":
            config = edits.edited(config, name, arrivals=edits.scaled(part.arrivals, factor))
        else:
            low, high = 1, 1000 if option == "cores" else 100_000
            if option == "instances":
                low, high = edits.fewest_instances(name, faults), edits.most_instances(config, name)
            config = edits.edited(config, name, **{option: min(high, max(low, int(getattr(part, option) * factor)))})
    return replace(trial, config=config, actions=faults)


def _with_other_speed(config: Config, faults: list[Action], service: ServicePart, variant: int) -> tuple[Config, list[Action]]:
    speed = (service.min_speed if variant == WORSE else service.max_speed) or 1.0
    if not service.threads:
        return edits.faster(config, service.name, speed), faults
    factor = WAITS[variant - 1]
    callees = [link.target for link in config.links if link.source == service.name]
    for name in dict.fromkeys([service.name, *callees]):
        config, faults = edits.slowed(config, faults, name, factor)
    return edits.faster(config, service.name, speed * factor), faults  # its work has been slowed with its pauses
