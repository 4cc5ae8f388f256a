"""The order of a question's tasks and the stored form of their results. A server's workers and local processes share both."""

from collections.abc import Callable, Iterable, Mapping
from typing import TypeVar, cast

from simulator.rendering.told import said
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase, kept
from simulator.studies.question import plan
from simulator.studies.question.plan import Question, Task
from simulator.studies.question.recovery_setup import Setup
from simulator.studies.question.results import get_setup

Value = TypeVar("Value")
Perform = Callable[[list[Task], Setup | None], Iterable[object]]
"""Gives the results of a stage's tasks, in their order. It also gets the setup of a recovery map, once that is known."""


def list_next_tasks(document: ScenarioDocument, question: Question, count: int, setup: Setup | None) -> list[Task]:
    """The tasks that follow the first `count`. There are none once the question is answered."""
    if count == 0:
        return plan.first_tasks(document, question)
    return plan.map_tasks(document, question, setup) if count == 1 and setup else []


def run_stages(document: ScenarioDocument, question: Question, perform: Perform) -> dict[Task, object]:
    """The results of all tasks of a question."""
    found: dict[Task, object] = {}
    setup = None
    while tasks := list_next_tasks(document, question, len(found), setup):
        found.update(zip(tasks, perform(tasks, setup), strict=True))
        setup = get_setup(found) if question["key"] == plan.RECOVERY else None
    return found


def translate_phrases(value: Value) -> Value:
    """A copy in which each Phrase is a plain string in the active language. Its structure stays, and so does its type."""
    return cast(Value, map_phrases(value, said))


def map_phrases(value: object, change: Callable[[Phrase], object]) -> object:
    """A copy of nested dicts and lists with `change` applied to each Phrase."""
    if isinstance(value, Phrase):
        return change(value)
    if isinstance(value, Mapping):
        return {key: map_phrases(item, change) for key, item in value.items()}
    return [map_phrases(item, change) for item in value] if isinstance(value, list | tuple) else value


def store_result(result: object) -> object:
    """A task's result as JSON that keeps its Phrases."""
    return map_phrases(result, kept)


def restore_result(value: object) -> object:
    """The inverse of `store_result`."""
    if isinstance(value, list):
        return [restore_result(item) for item in value]
    if not isinstance(value, dict):
        return value
    if value.keys() == {"template", "values"} and isinstance(value["template"], str):
        return Phrase(value["template"], **{name: restore_result(item) for name, item in value["values"].items()})
    return {key: restore_result(item) for key, item in value.items()}
