"""The data of an experiment, wherever it is kept: in the database, or in memory for the Python API."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Protocol
from uuid import UUID, uuid4

from pydantic import JsonValue

from simulator.studies.experiment.results import CellFacts, LatencyFacts, Plan
from simulator.studies.experiment.verdict.readings import latency_facts_in

Record = Mapping[str, object]
"""The result of one replication; see scenarios/replication.py and metric_replication.py."""


class CellData(Protocol):
    """One configuration with its results so far. The fields are those of the model ExperimentCell."""

    number: int
    at: list[int]
    servers: int | None
    pilot_ns: int | None
    warm_ns: int | None
    records: Sequence[Record]
    tail: bytes
    facts: CellFacts | None
    stamp: int


class ExperimentData(Protocol):
    """An experiment with its cells. The fields are those of the model Experiment."""

    pk: UUID
    stamp: int
    document: dict[str, JsonValue]
    plan: Plan

    @property
    def unfinished(self) -> bool:
        """Whether more results are to come."""

    def read_cells(self, *fields: str) -> Iterator[CellData]:
        """The cells in order. The large fields, "records" and "tail", are loaded only if they are named."""

    def read_cell(self, number: int, *fields: str) -> CellData:
        """One cell, with the large fields that are named."""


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
    """A complete ExperimentData in memory."""

    document: dict[str, JsonValue]
    plan: Plan
    cells: list[CellData]
    pk: UUID = field(default_factory=uuid4)
    stamp: int = 0
    unfinished: bool = False

    def read_cells(self, *_fields: str) -> Iterator[CellData]:
        """The cells in order."""
        return iter(self.cells)

    def read_cell(self, number: int, *_fields: str) -> CellData:
        """One cell."""
        return self.cells[number]

    @property
    def done(self) -> int:
        """The number of replications and pilot runs."""
        return sum(len(cell.records) + (cell.pilot_ns is not None) for cell in self.cells)


def latency_facts(cell: CellData) -> LatencyFacts | None:
    """The statistics of a cell of a latency experiment; None before its first seed."""
    return latency_facts_in(cell.facts)
