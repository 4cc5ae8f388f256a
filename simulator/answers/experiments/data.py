"""The data of an experiment, wherever it is kept: in the database, or in memory for the Python API."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Protocol, cast
from uuid import UUID

from pydantic import JsonValue

from simulator.scenarios.experiments import cell, results
from simulator.scenarios.experiments.results import LatencyFacts, Plan, WorstSeed

result_types, LATENCIES = results, cell.LATENCIES
"""REST derives its shapes from these."""

Record = Mapping[str, object]
"""The result of one replication; see scenarios/experiments/replication.py and metric_replication.py."""


class CellData(Protocol):
    """One configuration with its results so far. The fields are those of the model ExperimentCell."""

    number: int
    at: list[int]
    servers: int | None
    pilot_ns: int | None
    warm_ns: int | None
    records: Sequence[Record]
    tail: bytes
    facts: Mapping[str, object] | None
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


def latency_facts(cell: CellData) -> LatencyFacts | None:
    """The statistics of a cell of a latency experiment; None before its first seed."""
    return cast(LatencyFacts | None, cell.facts)


def worst_seed(cell: CellData) -> WorstSeed | None:
    """The worst seed of a cell; None before its first seed. Both kinds of experiment store it in the same way."""
    facts = latency_facts(cell)
    return facts["worst"] if facts else None
