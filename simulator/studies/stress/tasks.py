"""A stress test is computed in stages of independent tasks: the setup, the cells, and whatever their results call for."""

from collections.abc import Mapping
from typing import NamedTuple

from simulator.studies.study import TaskResult


class Task(NamedTuple):
    """The indices of a cell. Negative rows are other tasks. variant: of a diagram's guesses. pool: its index, if there are several."""

    row: int
    test: int = 0
    variant: int = 0
    pool: int = 0


SETUP = Task(-1)
"""The only task of the first stage. All others get its result."""


Results = Mapping[Task, TaskResult]
"""Those of the finished tasks."""
