"""Computes an experiment in memory, on local cores. The stages and slots are those of a server's workers, so the results are the same."""

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import groupby
from pathlib import Path
from time import thread_time
from typing import cast
from uuid import UUID, uuid4

from pydantic import JsonValue

from simulator.engine.runtime import compiled
from simulator.python_api.pool import Pool, Progress
from simulator.python_api.shared_work import SharedWork
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.kernels import compile_on_demand
from simulator.scenarios.recordings.recording import Recording
from simulator.studies.experiment import sizing
from simulator.studies.experiment.data import Record
from simulator.studies.experiment.plan import cell_document, cells, needs_pilot
from simulator.studies.experiment.results import CellFacts, Plan
from simulator.studies.experiment.tasks import SlotResults, apply_pilots, planned_warm_up_ns, probes

TASK_S = 0.1
"""The CPU time of one task: far above the cost of sending it, and short enough that the cores finish together."""


@dataclass
class LocalCell:
    """A CellData in memory."""

    number: int
    at: list[int]
    servers: int | None = None
    pilot_ns: int | None = None
    warm_ns: int | None = None
    records: Sequence[Record] = ()
    tail: bytes = b""
    facts: CellFacts | None = None
    stamp: int = 0


@dataclass
class LocalExperiment:
    """An ExperimentData in memory. It is read only when it is complete."""

    document: dict[str, JsonValue]
    plan: Plan
    cells: list[LocalCell] = field(default_factory=list)
    pk: UUID = field(default_factory=uuid4)
    stamp: int = 0
    unfinished: bool = False

    def read_cells(self, *_fields: str) -> Iterator[LocalCell]:
        """The cells in order."""
        return iter(self.cells)

    def read_cell(self, number: int, *_fields: str) -> LocalCell:
        """One cell."""
        return self.cells[number]

    @property
    def done(self) -> int:
        """The number of replications and pilot runs."""
        return sum(len(cell.records) + (cell.pilot_ns is not None) for cell in self.cells)


Stage = list[tuple[LocalCell, Sequence[int]]]
"""Cells with the indices of the seeds to run next. The index of a pilot run is sizing.PILOT."""


def run_experiment(experiment: LocalExperiment, recordings: Mapping[str, Recording], jobs: int | None, progress: Progress | None) -> None:
    """Compute all cells of a new experiment."""
    document = parse(experiment.document)
    with Pool(jobs) as pool, _setups.share(document, experiment.plan, recordings, pool.jobs) as path, compile_on_demand():
        runner = _Runner(experiment, _setups.read(path), path, pool, progress)
        for stage in (_sizing_stages if experiment.plan["sizing"] else _grid_stages)(experiment):
            runner.run(stage)
            apply_pilots(document, experiment.plan, experiment.cells)
    if progress and experiment.plan["sizing"]:  # its total was an estimate
        progress(runner.done, runner.done)


def _grid_stages(experiment: LocalExperiment) -> Iterator[Stage]:
    plan = experiment.plan
    positions = cells([dict(axis) for axis in plan["axes"]])
    experiment.cells += [LocalCell(number, list(at), warm_ns=planned_warm_up_ns(plan)) for number, at in enumerate(positions)]
    if needs_pilot(plan):
        yield [(cell, [sizing.PILOT]) for cell in experiment.cells]
    yield [(cell, range(plan["seeds"])) for cell in experiment.cells]


def _sizing_stages(experiment: LocalExperiment) -> Iterator[Stage]:
    plan, known = experiment.plan, dict[tuple[tuple[int, ...], int], LocalCell]()
    while wanted := sizing.wanted(plan, needs_pilot(plan), probes(experiment)):
        for at, servers, _seeds in wanted:
            if (at, servers) not in known:
                known[at, servers] = LocalCell(len(known), list(at), servers, warm_ns=planned_warm_up_ns(plan))
                experiment.cells.append(known[at, servers])
        yield [(known[at, servers], seeds) for at, servers, seeds in wanted]


@dataclass
class _Setup:
    """The inputs that all tasks of an experiment share."""

    document: ScenarioDocument
    plan: Plan
    recordings: Mapping[str, Recording]
    documents: dict[int, ScenarioDocument] = field(default_factory=dict)

    def document_of(self, cell: LocalCell) -> ScenarioDocument:
        if cell.number not in self.documents:
            self.documents[cell.number] = cell_document(self.document, self.plan, tuple(cell.at), cell.servers)
        return self.documents[cell.number]


_setups = SharedWork(_Setup)


def _run_slots(path: Path, cell: LocalCell, seed_indices: Sequence[int], runs: float) -> tuple[int, SlotResults, float]:
    """One task. Returns the cell's number, the results and the CPU time. runs: this process's share of the experiment."""
    setup, results, began = _setups.read(path), SlotResults(), thread_time()
    with compiled.allow_compiling(lambda: None), compiled.expect_runs(runs):  # a fresh worker process inherits no permission
        for seed_index in seed_indices:
            results.run(setup.plan, cell, setup.document_of(cell), seed_index, setup.recordings)
    return cell.number, results, thread_time() - began


class _Runner:
    """Divides each stage into tasks and adds their results to the cells. The results do not depend on the division."""

    def __init__(self, experiment: LocalExperiment, setup: _Setup, path: Path, pool: Pool, progress: Progress | None) -> None:
        self._experiment, self._setup, self._path, self._pool, self._progress = experiment, setup, path, pool, progress
        self._slot_s = TASK_S
        self.done = 0

    def run(self, stage: Stage) -> None:
        total = self._total(stage)
        self._report(total)
        for number, finished in groupby(self._pool.map(_run_slots, self._tasks(stage, total / self._pool.jobs)), lambda task: task[0]):
            cell, whole = self._experiment.cells[number], SlotResults()
            for _number, results, cpu_s in finished:
                records = results.records.get(number, [])
                whole.pilots |= results.pilots
                for record, tail in zip(_as_stored(records), results.tails.get(number, []), strict=True):
                    whole.take(number, record, tail)
                count = len(records) + len(results.pilots)
                self.done, self._slot_s = self.done + count, max(cpu_s / count, 1e-6)
                self._report(total)
            whole.add_to(cell, self._setup.document_of(cell), self._setup.plan["seeds"])

    def _tasks(self, stage: Stage, runs: float) -> Iterator[tuple[Path, LocalCell, Sequence[int], float]]:
        for cell, seed_indices in stage:
            empty = LocalCell(cell.number, cell.at, cell.servers, warm_ns=cell.warm_ns)
            start, count = 0, 1
            while start < len(seed_indices):
                yield self._path, empty, seed_indices[start : start + count], runs
                start += count
                count = max(1, min(2 * count, int(TASK_S / self._slot_s)))  # grows slowly: this cell may cost more than the last

    def _total(self, stage: Stage) -> int:
        """The number of slots in all stages. For a sizing it is an estimate."""
        plan = self._setup.plan
        if not plan["sizing"]:
            return len(stage) * (plan["seeds"] + needs_pilot(plan))
        expected = sizing.remaining(plan, needs_pilot(plan), probes(self._experiment))
        return self.done + max(expected, sum(len(seed_indices) for _cell, seed_indices in stage))

    def _report(self, total: int) -> None:
        if self._progress:
            self._progress(self.done, total)


def _as_stored(records: Sequence[Record]) -> list[Record]:
    """The records as a database returns them: plain JSON values."""
    return cast(list[Record], json.loads(json.dumps(records)))
