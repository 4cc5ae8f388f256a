"""The independent tasks that answer a question."""

from typing import NamedTuple

from simulator.scenarios.document import ScenarioDocument
from simulator.studies.question import guesses
from simulator.studies.question.lower_bounds import throttling
from simulator.studies.question.recovery_setup import Setup
from simulator.studies.question.request import RECOVERY, Question
from simulator.studies.question.sizing import has_limited_connections, sized_option
from simulator.studies.question.trials import get_diagram, situation
from simulator.systems.architecture.options.unknown_limits import Limit, unknown_limits

LIFTED, SLOWER, FASTER, UNTHROTTLED = range(3, 7)
"""Further variants of a row of a recovery map: the worse one without the limit that holds it back, those of margins.py, and the worse
one without the limits that hold retries back."""


class Task(NamedTuple):
    """variant: of the guesses. row: the index of a load of a recovery map, or -1 for its setup and for other questions."""

    variant: int = guesses.AS_DRAWN
    row: int = -1
    is_mitigated: bool = False


def guesses_of(document: ScenarioDocument, question: Question, of_connections: bool = False) -> list[guesses.Guess]:
    """The guesses on which the answer may depend. The value that a question asks for is not one of them.

    of_connections: the answer of a sizing is a pool size or a connection limit, so it may depend on the size of its component too.
    """
    config, name = get_diagram(document), question["component"]
    if question["key"] == "size" and not of_connections:
        return guesses.guessed(config, name, tuple(sized_option(part) for part in config.parts if part.name == name))
    return guesses.guessed(config, name, ("arrivals",) if question["key"] == "capacity" else ())


def limits_of(document: ScenarioDocument, question: Question, of_connections: bool = False) -> list[Limit]:
    """The same for unknown limits."""
    config = get_diagram(document)
    asked = [(sized_option(part), part.name) for part in config.parts if question["key"] == "size" and part.name == question["component"]]
    return [limit for limit in unknown_limits(config) if of_connections or (limit.option, limit.name) not in asked]


def variants(document: ScenarioDocument, question: Question, of_connections: bool = False) -> list[int]:
    """The variants that differ from the diagram. A single core, for example, cannot be halved."""
    trial, found, limits = (
        situation(document),
        guesses_of(document, question, of_connections),
        limits_of(document, question, of_connections),
    )
    return [variant for variant in (guesses.WORSE, guesses.BETTER) if guesses.varied(trial, found, variant, limits) != trial]


def first_tasks(document: ScenarioDocument, question: Question) -> list[Task]:
    """The answer and its variants, or the setup of a recovery map."""
    if question["key"] == RECOVERY:
        return [Task()]
    needed = set(variants(document, question))
    if question["key"] == "size" and has_limited_connections(get_diagram(document), question["component"]):
        needed.update(variants(document, question, of_connections=True))
    return [Task(), *map(Task, sorted(needed))]


def map_tasks(document: ScenarioDocument, question: Question, setup: Setup) -> list[Task]:
    """The rows of a recovery map, starting with those that decide the verdict."""
    own = setup["loads"].index(setup["load"])
    rows = [
        Task(row=row, is_mitigated=is_mitigated)
        for row in sorted(range(len(setup["loads"])), key=lambda row: abs(row - own))
        for is_mitigated in (False, True)
    ]
    return [*rows[:2], *checks(document, question, setup), *rows[2:]]


def checks(document: ScenarioDocument, question: Question, setup: Setup) -> list[Task]:
    """The variants of the row of the diagram's own load. The verdict is open until they have finished."""
    own = setup["loads"].index(setup["load"])
    tasks = [Task(variant, own) for variant in variants(document, question)]
    if Task(guesses.WORSE, own) in tasks and limits_of(document, question):
        tasks += [Task(guesses.WORSE, own, True), Task(LIFTED, own)]
        if find_throttling(document, question):
            tasks += [Task(UNTHROTTLED, own), Task(UNTHROTTLED, own, True)]
    return tasks + [Task(variant, own) for variant in (SLOWER, FASTER) if setup.get("is_sensitive")]


def find_throttling(document: ScenarioDocument, question: Question) -> list[Limit]:
    """The unknown limits that hold retries back."""
    return throttling(get_diagram(document), limits_of(document, question))
