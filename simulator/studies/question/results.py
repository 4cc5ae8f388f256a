"""Stores and reads the results of a question's tasks. The question and the task decide which type each has: see tasks.perform."""

from collections.abc import Callable, Mapping
from typing import TypeVar, cast

from simulator.rendering.told import said
from simulator.scenarios.mistake import Phrase, kept
from simulator.studies.question.answers import Answer
from simulator.studies.question.plan import Task
from simulator.studies.question.recovery import Cell
from simulator.studies.question.recovery_setup import Setup
from simulator.studies.question.tasks import LiftedRow

Results = Mapping[Task, object]
"""Those of the finished tasks."""


def get_answers(found: Results) -> dict[int, Answer]:
    """Of any question but recovery, by variant."""
    return {task.variant: cast(Answer, answer) for task, answer in found.items()}


def get_setup(found: Results) -> Setup:
    """The result of the first task of a recovery map, which must be done."""
    return cast(Setup, found[Task()])


def find_row(found: Results, task: Task) -> list[Cell] | None:
    """A row of a recovery map; None until it is done."""
    return cast(list[Cell] | None, found.get(task))


def get_lifted_row(found: Results, task: Task) -> LiftedRow:
    """The result of a task with the variant LIFTED, which must be done."""
    return cast(LiftedRow, found[task])


Value = TypeVar("Value")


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


def restore_results(stored: Mapping[Task, object]) -> Results:
    """All results with their Phrases."""
    return {task: restore_result(result) for task, result in stored.items()}
