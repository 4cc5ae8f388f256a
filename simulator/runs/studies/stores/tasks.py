"""Keeps any TaskStudy in an Experiment. Each task is a cell: `at` is the task, and the only one of its `records` has the result."""

from collections.abc import Sequence
from uuid import UUID

from simulator.runs.models import Chunk, ExperimentCell
from simulator.runs.studies.stores.store import ExperimentStore, Finished
from simulator.studies.registry import AnyTaskStudy
from simulator.studies.single_flight import SingleFlight
from simulator.studies.study import Stage, TaskResult

Task = tuple[object, ...]
Results = dict[Task, TaskResult]

_setups: SingleFlight[tuple[UUID, str, int], TaskResult] = SingleFlight(8)
"""By study, engine version and stage. Another engine restarts the study."""


class TaskStore(ExperimentStore[Task, Results]):
    """The cells are numbered in the order in which the tasks were listed, so the current stage has the last ones."""

    study: AnyTaskStudy

    def open_stage(self, stage: Stage[Task]) -> None:
        """As cells without records."""
        self._write([ExperimentCell(number=number, at=task) for number, task in enumerate(stage.tasks, self.row.total)])
        self.row.total += len(stage.tasks)

    def find_cell(self, chunk: Chunk) -> int:
        """The other tasks have the following cells."""
        return int(self.row.total - self.row.stage_slots + chunk.number)

    def read_tasks(self, chunk: Chunk) -> Sequence[Task]:
        """From their cells."""
        first = self.find_cell(chunk)
        cells = self.row.cells.filter(number__gte=first, number__lt=first + chunk.count).order_by("number")
        return [self.study.read_task(at) for at in cells.values_list("at", flat=True)]

    def read_setup(self) -> TaskResult:
        """A worker reads it once for each stage."""
        key = (self.row.pk, self.row.engine_version, self.row.stage)
        return _setups.do(key, lambda: self.study.find_setup(self.read_results()))

    def add(self, chunk: Chunk, finished: Finished[Task]) -> None:
        """Each in its cell."""
        self._count(finished)
        self._write_results(self.find_cell(chunk), [(task, performed.result) for task, performed in finished])

    def read_results(self) -> Results:
        """Earlier releases stored the result of a repeat as the record itself."""
        cells = self.row.cells.order_by("number").values_list("at", "records")
        return {self.study.read_task(at): records[0].get("result", records[0]) for at, records in cells if records}

    def complete(self, results: Results) -> None:
        """What seals the results is stored like further tasks."""
        sealed = self.study.seal(results)
        self._write_results(self.row.total, list(sealed.items()))
        self.row.done = self.row.total = self.row.total + len(sealed)

    def _write_results(self, first: int, results: Sequence[tuple[Task, object]]) -> None:
        cells = [ExperimentCell(number=number, at=task, records=[{"result": found}]) for number, (task, found) in enumerate(results, first)]
        self._write(cells, "records")
