"""Keeps a grid or a sizing in an Experiment. Each configuration is a cell, into which its replications are merged."""

from collections.abc import Iterator, Sequence
from itertools import groupby, islice

from simulator.runs.models import Chunk, ExperimentCell
from simulator.runs.studies.stores.store import ExperimentStore, Finished
from simulator.studies.experiment.sizing import PILOT
from simulator.studies.experiment.study import Results
from simulator.studies.experiment.tasks import Slot
from simulator.studies.study import Stage


class CellStore(ExperimentStore[Slot, Results]):
    """A stage may have a million slots, so the row lists only runs of them: the consecutive seeds of one cell."""

    def open_stage(self, stage: Stage[Slot]) -> None:
        """A cell is shown from its first slot on. The total of a sizing counts only the slots so far."""
        cells, self.row.slots = {}, []
        for (number, _offset), run in groupby(enumerate(stage.tasks), lambda found: (found[1].number, found[1].seed_index - found[0])):
            first, *others = (slot for _place, slot in run)
            cells[number] = ExperimentCell(number=number, at=first.at, servers=first.servers, warm_ns=first.warm_ns)
            self.row.slots.append([number, first.seed_index, 1 + len(others)])
        self._write(list(cells.values()), "warm_ns")
        self.row.total = self.row.total + len(stage.tasks) if self.study.plan["sizing"] else stage.total

    def find_cell(self, chunk: Chunk) -> int:
        """From the runs of slots."""
        return next(self._list_slots(chunk.number))[0]

    def read_tasks(self, chunk: Chunk) -> Sequence[Slot]:
        """With the position and the warm-up of their cells."""
        slots = list(islice(self._list_slots(chunk.number), chunk.count))
        rows = self.row.cells.filter(number__in={number for number, _seed_index in slots}).values_list("number", "at", "servers", "warm_ns")
        cells = {number: (tuple(at), servers, warm_ns) for number, at, servers, warm_ns in rows}
        return [Slot(number, *cells[number], seed_index) for number, seed_index in slots]

    def add(self, chunk: Chunk, finished: Finished[Slot]) -> None:
        """Only the cells of these slots are read."""
        self._count(finished)
        cells = {cell.number: cell for cell in self.row.cells.filter(number__in={slot.number for slot, _performed in finished})}
        self.study.add(cells, [(slot, performed.result) for slot, performed in finished])
        has_replications = any(slot.seed_index != PILOT for slot, _performed in finished)
        self._write(list(cells.values()), "pilot_ns", *(("records", "tail", "facts") if has_replications else ()))

    def read_results(self) -> Results:
        """With one query."""
        return {cell.number: cell for cell in self.row.read_cells("records", "tail")}

    def read_outline(self) -> Results:
        """Only a sizing decides by its records."""
        fields = ["records"] if self.study.plan["sizing"] else []
        return {cell.number: cell for cell in self.row.read_cells(*fields)}

    def _list_slots(self, skipped: int) -> Iterator[tuple[int, int]]:
        """The cell and the seed index of each slot of the stage, except the first few."""
        for number, first, count in self.row.slots:
            if skipped < count:
                yield from ((number, seed_index) for seed_index in range(first + skipped, first + count))
            skipped = max(0, skipped - count)
