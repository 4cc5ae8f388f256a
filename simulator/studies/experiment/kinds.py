"""The interface that the two kinds of experiment implement. Plans, chunks, leases and stages are the same for both."""

from collections.abc import Callable, Mapping, Sequence
from typing import Protocol

from pydantic import JsonValue

from simulator.judges.tail import Tail
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.recordings.recording import Recording
from simulator.studies.experiment.data import CellData, ExperimentData
from simulator.studies.experiment.design import design_of
from simulator.studies.experiment.latency import LatencyExperiment
from simulator.studies.experiment.metrics import MetricExperiment
from simulator.studies.experiment.results import (
    Axis,
    AxisOption,
    CellFacts,
    LatencyAnswer,
    MetricAnswer,
    Plan,
)


class ExperimentKind(Protocol):
    """Everything that depends on whether an experiment measures latency under load or a system's own metrics.

    Methods that return JSON or table rows translate their texts into the active language.
    """

    # Creation

    def default_axes(self, document: ScenarioDocument, options: Sequence[AxisOption]) -> tuple[list[Axis], list[Axis]]:
        """The axes that the form starts with: (for a grid, for a sizing)."""

    # Execution

    def replicate(
        self,
        plan: Plan,
        warm_ns: int | None,
        document: ScenarioDocument,
        seed: int,
        inputs: Mapping[str, Recording],
        beat: Callable[[], None],
    ) -> tuple[Mapping[str, object], Tail]:
        """Run the cell's scenario `document` with `seed` on the recordings `inputs`. Return its record and its latency histogram."""

    def summarise(self, cell: CellData, document: ScenarioDocument, tail: Tail) -> CellFacts:
        """The statistics of the cell's records. `tail` is their merged latency histogram."""

    # Presentation

    def answer(self, row: ExperimentData, document: ScenarioDocument) -> LatencyAnswer | MetricAnswer:
        """The result of a grid with at least two seeds in every cell."""

    def assumptions(self, row: ExperimentData, document: ScenarioDocument) -> list[Phrase]:
        """The assumptions behind the result."""

    def experiment_fields(self, row: ExperimentData, document: ScenarioDocument) -> dict[str, object]:
        """Additional fields for the JSON of the experiment."""

    def axis_unit(self, document: ScenarioDocument, path: str) -> str:
        """The unit to display on an axis."""

    def value_fields(self, document: ScenarioDocument, path: str, value: JsonValue) -> dict[str, object]:
        """Additional fields for the JSON of a value on an axis."""

    def cell_fields(self, row: ExperimentData, document: ScenarioDocument, cell: CellData) -> dict[str, object]:
        """The statistics of a cell as JSON."""

    def cell_details(self, cell: CellData) -> dict[str, object]:
        """Additional fields for a cell that is requested on its own, such as its replications."""

    # Export

    def cell_rows(self, row: ExperimentData, document: ScenarioDocument, cells: Sequence[CellData]) -> list[dict[str, object]]:
        """One table row per cell, all with the same columns."""

    def replication_exporter(self, row: ExperimentData, document: ScenarioDocument) -> Callable[[CellData], list[dict[str, object]]]:
        """A function that returns one table row per replication of a cell, with the same columns for every cell."""

    def example_replication(self, row: ExperimentData, document: ScenarioDocument) -> dict[str, object]:
        """A placeholder row that defines the columns and their types while there is no replication."""


def kind_of(document: ScenarioDocument) -> ExperimentKind:
    """The kind of experiment that the system of `document` supports."""
    return MetricExperiment() if design_of(document).of_metrics else LatencyExperiment()
