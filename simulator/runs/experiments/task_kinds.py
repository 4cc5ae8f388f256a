"""The kinds of experiment that consist of independent tasks instead of configurations. Each task is a cell with one slot."""

from collections.abc import Callable, Sequence
from typing import Protocol

from simulator.runs import Phrase
from simulator.runs.experiments import fix, questions, repeats, stress
from simulator.runs.models import Experiment, ExperimentCell


class TaskKind(Protocol):
    """The functions of such a kind's module."""

    def heading(self, row: Experiment) -> Phrase:
        """What lists call it."""

    def next_tasks(self, row: Experiment, count: int) -> Sequence[Sequence[object]]:
        """The `at` of each cell of the stage that follows the first `count` cells. There are none at the end."""

    def perform(self, row: Experiment, cell: ExperimentCell, beat: Callable[[], None]) -> dict[str, object]:
        """Compute a cell and return its record."""


TASK_KINDS: dict[str, TaskKind] = {questions.KIND: questions, repeats.KIND: repeats, stress.KIND: stress, fix.KIND: fix}


def task_kind(row: Experiment) -> TaskKind | None:
    """None for a grid or a sizing."""
    return TASK_KINDS.get(row.plan["kind"])
