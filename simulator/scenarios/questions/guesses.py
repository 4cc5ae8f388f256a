"""The values that an import had to guess, and how an answer changes if they are wrong."""

from collections.abc import Mapping
from dataclasses import replace
from functools import reduce

from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.questions import edits
from simulator.scenarios.questions.answers import Result
from simulator.scenarios.questions.trials import Trial
from simulator.scenarios.questions.wording import listed
from simulator.systems.architecture.config import Config

AS_DRAWN, WORSE, BETTER = range(3)
AGREEMENT = 0.1
"""Two results that differ by less than this share are the same answer. Counts must be equal."""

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
}
"""The options that are varied, and the kind of guess that each is."""
FACTORS = {"cores": (0.5, 4.0), "instances": (0.5, 4.0), "pool": (0.5, 4.0), "work": (2.0, 0.5), "load": (2.0, 0.5)}
TEXTS = {
    "cores": (N_("the cores of {names}"), N_("half the cores"), N_("4× the cores")),
    "instances": (N_("the instances of {names}"), N_("half the instances"), N_("4× the instances")),
    "pool": (N_("the pool size of {names}"), N_("half the pool size"), N_("4× the pool size")),
    "work": (N_("the service time of {names}"), N_("twice the service time"), N_("half the service time")),
    "load": (N_("the load from {names}"), N_("twice the load"), N_("half the load")),
}
"""By kind: its name, and its change in the WORSE and the BETTER variant."""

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


def varied(trial: Trial, guesses: list[Guess], variant: int) -> Trial:
    """`trial` with all guesses wrong in the same direction."""
    if variant == AS_DRAWN:
        return trial
    config, faults = trial.config, trial.actions
    for name, option in sorted(guesses, key=lambda guess: KINDS[guess[1]] == "work"):  # slow down the final instances
        part, factor = edits.component(config, name), FACTORS[KINDS[option]][variant - 1]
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


def range_sentence(guesses: list[Guess], results: Mapping[int, Result] | None) -> Phrase:
    """Names the guesses and gives the result of each variant, or says that all agree. `results` is None while some are missing."""
    kinds = list(dict.fromkeys(KINDS[option] for _name, option in guesses))
    groups = [Phrase(TEXTS[kind][0], names=listed([name for name, option in guesses if KINDS[option] == kind])) for kind in kinds]
    names = reduce(lambda first, second: Phrase(N_("{first}; {second}"), first=first, second=second), groups)
    if results is None or len(results) == 1:
        return Phrase(N_("The answer may depend on guessed values: {guesses}."), guesses=names)
    changes = {variant: listed([Phrase(TEXTS[kind][variant]) for kind in kinds], 5) for variant in results if variant != AS_DRAWN}
    if all(_agree(results[AS_DRAWN], result) for result in results.values()):
        return Phrase(N_("The answer does not depend on the guessed values ({guesses})."), guesses=names)
    ends = [Phrase(N_("With {change}: {result}."), change=changes[variant], result=results[variant]["text"]) for variant in sorted(changes)]
    return Phrase(
        N_("The answer depends on guessed values: {guesses}. {worse} {better}"),
        guesses=names,
        worse=ends[0],
        better=ends[1] if ends[1:] else "",
    )


def _agree(first: Result, second: Result) -> bool:
    tolerance = 0.0 if first["kind"] == "count" else AGREEMENT * max(first["value"], second["value"])
    return first["kind"] == second["kind"] and abs(first["value"] - second["value"]) <= tolerance
