"""An experiment as a study: a grid or a sizing."""

from collections.abc import Iterable, Sequence
from functools import cached_property
from math import prod
from typing import cast

from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.judges.tail import Tail, together, unpacked
from simulator.scenarios import replication
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.loads import Load, find_load
from simulator.scenarios.mistake import Phrase
from simulator.studies.experiment import plan as planning
from simulator.studies.experiment.axes import cells
from simulator.studies.experiment.cell import added
from simulator.studies.experiment.data import CellData, LocalCell, LocalExperiment, Record
from simulator.studies.experiment.exports.tables import Row, export_cell, read_exported_cell
from simulator.studies.experiment.kinds import kind_of
from simulator.studies.experiment.preparation import prepare_plan
from simulator.studies.experiment.results import Plan
from simulator.studies.experiment.sizing import PILOT
from simulator.studies.experiment.tasks import Slot, list_grid_slots, list_sizing_slots
from simulator.studies.study import Beat, Cost, Inputs, Limits, Performed, Request, Stage, Study, TaskResult, copy_as_json

Results = dict[int, CellData]
"""By the cell's number."""


class ExperimentStudy(Study[Plan, Slot, Results, LocalExperiment]):
    """A grid has two stages: its pilot runs, if it needs any, and all replications. A sizing has as many as its bisection needs.

    The replications of a cell are merged as they finish, so that only one histogram is kept for each.
    """

    key = "experiment"

    @classmethod
    def make_plan(cls, document: ScenarioDocument, request: Request, inputs: Inputs, limits: Limits) -> Plan:
        """request: a Wanted."""
        plan = planning.planned(document, dict(request))
        prepare_plan(document, plan, lambda _cell: inputs)
        return plan

    @classmethod
    def name(cls, plan: Plan) -> Phrase:
        """The same for all."""
        return Phrase(N_("Experiment"))

    def estimate(self) -> Cost:
        """For a sizing, an upper bound."""
        return Cost(self._count_runs(), planning.expected_requests(self.document, self.plan, lambda _cell: self.inputs))

    def list_loads(self) -> Iterable[Load]:
        """One for each cell. A sizing counts with the size that suits its load best, because its search soon leaves the others."""
        sizing, runs = self.plan["sizing"], planning.replications_a_cell(self.plan)
        for number, at in enumerate(cells([dict(axis) for axis in self.plan["axes"]])):
            if sizing:
                document = planning.cell_document(self.document, self.plan, at, sizing["low" if sizing.get("largest") else "high"])
            else:
                document = self._build_document(LocalCell(number, list(at), None))
            yield find_load(document, self.inputs, runs)

    def estimate_kernel_runs(self) -> float:
        """All of them."""
        return self._count_runs()

    def start(self) -> Results:
        """No cell."""
        return {}

    def list_tasks(self, results: Results) -> Stage[Slot]:
        """The progress counts replications and pilot runs. For a sizing its total is an estimate."""
        list_slots = list_sizing_slots if self.plan["sizing"] else list_grid_slots
        return list_slots(self.document, self.plan, results)

    def perform(self, task: Slot, setup: TaskResult, beat: Beat) -> Performed:
        """The warm-up that a pilot run finds, or the record and the latencies of a replication."""
        document, first_seed = self._build_document(task), self.plan["first_seed"]
        if task.seed_index == PILOT:
            return Performed(replication.pilot(document, first_seed + self.plan["seeds"], self.inputs, beat), 0, 0)
        record, tail = kind_of(document).replicate(self.plan, task.warm_ns, document, first_seed + task.seed_index, self.inputs, beat)
        return Performed((record, tail), cast(int, record["events"]), cast(int, record.get("sent", 0)))

    def add(self, results: Results, finished: Sequence[tuple[Slot, object]]) -> None:
        """`results` needs only the cells of these slots. One that it lacks is made."""
        replications: dict[int, list[tuple[Record, Tail]]] = {}
        for slot, result in finished:
            cell = results.setdefault(slot.number, LocalCell(slot.number, list(slot.at), slot.servers))
            if slot.seed_index == PILOT:
                cell.pilot_ns = cast(int, result)
            else:
                cell.warm_ns = slot.warm_ns
                replications.setdefault(slot.number, []).append(cast(tuple[Record, Tail], result))
        for number, found in replications.items():
            self._add_replications(results[number], found)

    def conclude(self, results: Results) -> LocalExperiment:
        """The complete experiment, which verdict/ and exports/ read as they do a stored one."""
        return LocalExperiment(self.document.document(), self.plan, [results[number] for number in sorted(results)])

    def dump(self, results: Results) -> JsonValue:
        """The cells in order."""
        return cast(JsonValue, [export_cell(results[number]) for number in sorted(results)])

    def load(self, dumped: JsonValue) -> Results:
        """The inverse of `dump`."""
        cells = map(read_exported_cell, cast(list[Row], dumped))
        return {cell.number: cell for cell in cells}

    def _count_runs(self) -> int:
        probes = planning.probes_at_most(self.plan["sizing"]) if self.plan["sizing"] else 1
        return prod(len(axis["values"]) for axis in self.plan["axes"]) * probes * planning.replications_a_cell(self.plan)

    def _add_replications(self, cell: CellData, found: Sequence[tuple[Record, Tail]]) -> None:
        """The histogram is compressed once all seeds are there."""
        records, tails = zip(*found, strict=True)
        tail = together([unpacked(bytes(cell.tail)), *tails])
        cell.records = added(cell.records, cast(list[Record], copy_as_json(records)))
        cell.tail = tail.pack(compress=len(cell.records) == self.plan["seeds"])
        document = self._build_document(cell)
        cell.facts = kind_of(document).summarise(cell, document, tail)

    def _build_document(self, cell: Slot | CellData) -> ScenarioDocument:
        if cell.number not in self._documents:
            self._documents[cell.number] = planning.cell_document(self.document, self.plan, tuple(cell.at), cell.servers)
        return self._documents[cell.number]

    @cached_property
    def _documents(self) -> dict[int, ScenarioDocument]:
        """Each is needed for every seed."""
        return {}
