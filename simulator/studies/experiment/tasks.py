"""Computes the slots of an experiment and adds their results to its cells. The workers and the Python API both use it."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field

from simulator.engine.clock import ns_from_s
from simulator.judges.tail import Tail, together, unpacked
from simulator.scenarios import replication
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.recordings.recording import Recording
from simulator.studies.experiment.cell import added
from simulator.studies.experiment.data import CellData, ExperimentData, Record
from simulator.studies.experiment.kinds import kind_of
from simulator.studies.experiment.plan import warm_ups
from simulator.studies.experiment.results import Plan
from simulator.studies.experiment.sizing import PILOT


@dataclass
class SlotResults:
    """The results of some slots, by cell number."""

    pilots: dict[int, int] = field(default_factory=dict)
    records: dict[int, list[Record]] = field(default_factory=dict)
    tails: dict[int, list[Tail]] = field(default_factory=dict)

    def take(self, number: int, record: Record, tail: Tail) -> None:
        """Keep one replication of the cell `number`."""
        self.records.setdefault(number, []).append(record)
        self.tails.setdefault(number, []).append(tail)

    def run(
        self,
        plan: Plan,
        cell: CellData,
        document: ScenarioDocument,
        seed_index: int,
        inputs: Mapping[str, Recording],
        beat: Callable[[], None] = lambda: None,
    ) -> None:
        """Run one slot of `cell`, whose scenario is `document`: its pilot if `seed_index` is PILOT, otherwise a replication."""
        if seed_index == PILOT:
            self.pilots[cell.number] = replication.pilot(document, plan["first_seed"] + plan["seeds"], inputs, beat)
            return
        seed = plan["first_seed"] + seed_index
        self.take(cell.number, *kind_of(document).replicate(plan, cell, document, seed, inputs, beat))

    def add_to(self, cell: CellData, document: ScenarioDocument | None, seeds: int) -> None:
        """Add the results for `cell` to it. Its statistics are updated if `document` is given, and its histogram compressed at `seeds`."""
        cell.pilot_ns = self.pilots.get(cell.number, cell.pilot_ns)
        if cell.number not in self.records:
            return
        tail = together([unpacked(bytes(cell.tail)), *self.tails[cell.number]])
        cell.records = added(cell.records, self.records[cell.number])
        cell.tail = tail.pack(compress=len(cell.records) == seeds)
        if document:
            cell.facts = kind_of(document).summarise(cell, document, tail)


def planned_warm_up_ns(plan: Plan) -> int | None:
    """The warm-up of a new cell; None if its pilot run is to find it."""
    return None if plan["warm_up_s"] is None else ns_from_s(plan["warm_up_s"])


def apply_pilots(document: ScenarioDocument, plan: Plan, cells: Sequence[CellData]) -> list[CellData]:
    """Set the warm-up of the cells whose pilot runs have just finished, and return these cells. A grid must pass all of its cells."""
    pilots_ns = [(cell, cell.pilot_ns) for cell in cells if cell.warm_ns is None and cell.pilot_ns is not None]
    sizing = plan["sizing"]
    shared_ns = {} if sizing else warm_ups(document, plan, {tuple(cell.at): pilot_ns for cell, pilot_ns in pilots_ns})
    for cell, pilot_ns in pilots_ns:
        cell.warm_ns = max(pilot_ns, replication.least_warm_up(document, sizing["lost"])) if sizing else shared_ns[tuple(cell.at)]
    return [cell for cell, _pilot_ns in pilots_ns]


def probes(experiment: ExperimentData) -> dict[tuple[int, ...], dict[int, dict[str, object]]]:
    """The cells of a sizing by position and server count, each as {"number", "records", "warm_ns"}."""
    return probes_among(experiment.read_cells("records"))


def probes_among(cells: Iterable[CellData]) -> dict[tuple[int, ...], dict[int, dict[str, object]]]:
    """`probes` of cells that were read with their records."""
    found: dict[tuple[int, ...], dict[int, dict[str, object]]] = {}
    for cell in cells:
        assert cell.servers is not None, "every cell of a sizing has a server count"
        found.setdefault(tuple(cell.at), {})[cell.servers] = {"number": cell.number, "records": cell.records, "warm_ns": cell.warm_ns}
    return found
