"""Reads the results of a question's tasks. The question and the task decide which type each has: see plan.perform."""

from collections.abc import Mapping
from typing import cast

from simulator.studies.question.answers import Answer
from simulator.studies.question.plan import LiftedRow, Task
from simulator.studies.question.recovery import Cell
from simulator.studies.question.recovery_setup import Setup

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
