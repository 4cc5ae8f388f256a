"""Stores and reads the results of a question's tasks. The question and the task decide which type each has: see tasks.perform."""

from collections.abc import Mapping
from typing import cast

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


def store_result(result: object) -> object:
    """A task's result as JSON that keeps its Phrases."""
    if isinstance(result, Phrase):
        return kept(result)
    if isinstance(result, Mapping):
        return {key: store_result(item) for key, item in result.items()}
    return [store_result(item) for item in result] if isinstance(result, list | tuple) else result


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
