"""What the worker needs of the place where a study is kept."""

from abc import ABC, abstractmethod
from collections.abc import Sequence
from typing import Generic, TypeVar

from simulator.engine.words import N_
from simulator.runs import Phrase
from simulator.runs.models import Chunk, Experiment, ExperimentCell, State, StudyRow
from simulator.runs.scheduling.leased_work import ATTEMPTS_AT_MOST, Limit
from simulator.studies.registry import AnyStudy
from simulator.studies.study import Performed, ResultsT, Stage, TaskResult, TaskT

RowT = TypeVar("RowT", bound=StudyRow)

Finished = Sequence[tuple[TaskT, Performed]]
"""The first tasks of a chunk, in order."""


class Store(ABC, Generic[RowT, TaskT, ResultsT]):
    """A row with its study. The methods that write are called in a transaction. They change the row, and the caller saves it."""

    def __init__(self, row: RowT, study: AnyStudy) -> None:
        self.row = row
        self.study = study

    @abstractmethod
    def clear(self) -> None:
        """Forget all tasks and results."""

    @abstractmethod
    def open_stage(self, stage: Stage[TaskT]) -> None:
        """Keep the tasks of a new stage."""

    @abstractmethod
    def read_tasks(self, chunk: Chunk) -> Sequence[TaskT]:
        """Those of a chunk of the current stage."""

    @abstractmethod
    def add(self, chunk: Chunk, finished: Finished[TaskT]) -> None:
        """Keep the results of a chunk."""

    @abstractmethod
    def read_results(self) -> ResultsT:
        """All results so far, as of one moment."""

    @abstractmethod
    def explain_crashes(self, chunk: Chunk) -> Limit:
        """How the study ends when a chunk has crashed too many workers."""

    def read_outline(self) -> ResultsT:
        """The results, as far as `list_tasks` needs them."""
        return self.read_results()

    def read_setup(self) -> TaskResult:
        """What `perform` gets in the current stage."""
        return None

    def find_successor(self, finished: Finished[TaskT]) -> TaskT | None:
        """A task of the next stage that can be added with these. This saves sequential work a step for each of its tasks."""
        return None

    def complete(self, results: ResultsT) -> None:
        """Is called once there are no more tasks."""


class ExperimentStore(Store[Experiment, TaskT, ResultsT]):
    """Keeps the results in the cells of an Experiment."""

    @abstractmethod
    def find_cell(self, chunk: Chunk) -> int:
        """The number of the cell of its first task."""

    def clear(self) -> None:
        """The stamp keeps growing, so that an open page notices."""
        self.row.cells.all().delete()
        self.row.total = self.row.done = self.row.events = self.row.requests = 0
        self.row.stamp += 1

    def explain_crashes(self, chunk: Chunk) -> Limit:
        """It fails."""
        sentence = N_("The experiment was aborted because the worker crashed on configuration {cell} (crashes: {count}).")
        return Limit(State.FAILED, Phrase(sentence, count=ATTEMPTS_AT_MOST, cell=self.find_cell(chunk)))

    def _count(self, finished: Finished[TaskT]) -> None:
        self.row.stamp += 1
        self.row.done += len(finished)
        self.row.events += sum(performed.events for _task, performed in finished)
        self.row.requests += sum(performed.requests for _task, performed in finished)

    def _write(self, cells: Sequence[ExperimentCell], *fields: str) -> None:
        """Insert these cells, or update these fields of them. One statement is quicker than one for each, or than bulk_update."""
        for cell in cells:
            cell.pk, cell.experiment_id, cell.stamp = None, self.row.pk, self.row.stamp
        key = ["experiment", "number"]
        ExperimentCell.objects.bulk_create(cells, update_conflicts=True, unique_fields=key, update_fields=["stamp", *fields])
