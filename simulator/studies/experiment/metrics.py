"""Metric experiments: estimates of a system's `experiment_metrics` over whole runs, with the invariants that were violated."""

from collections.abc import Callable, Mapping, Sequence
from typing import cast
from uuid import UUID

from pydantic import JsonValue

from simulator.judges.tail import NOTHING, Tail
from simulator.reports.language import gettext
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.recordings.recording import Recording
from simulator.studies.experiment import metric_replication
from simulator.studies.experiment.axes import setting_of, unit_of
from simulator.studies.experiment.data import CellData, ExperimentData
from simulator.studies.experiment.plan import compared_axis
from simulator.studies.experiment.proposal import proposed_axes
from simulator.studies.experiment.results import (
    Axis,
    AxisOption,
    Metric,
    MetricAnswer,
    MetricFacts,
    MetricRecord,
    Plan,
)
from simulator.studies.experiment.verdict import ranking
from simulator.studies.experiment.verdict.assumptions import metric_assumptions
from simulator.studies.experiment.verdict.readings import EMPTY_FACTS, metric_facts_in
from simulator.studies.single_flight import SingleFlight

_metrics: SingleFlight[tuple[UUID, int], list[Metric]] = SingleFlight(16)
"""By experiment and stamp. The stamp changes with every update of the experiment, so the cache cannot go stale."""


class MetricExperiment:
    """The ExperimentKind of systems that define `experiment_metrics`."""

    def default_axes(self, document: ScenarioDocument, options: Sequence[AxisOption]) -> tuple[list[Axis], list[Axis]]:
        """The axes from the scenario's lanes or the system's defaults. There is no sizing."""
        return proposed_axes(document, options), []

    def replicate(
        self,
        plan: Plan,
        warm_ns: int | None,
        document: ScenarioDocument,
        seed: int,
        inputs: Mapping[str, Recording],
        beat: Callable[[], None],
    ) -> tuple[Mapping[str, object], Tail]:
        """Measure a whole run. The latency histogram stays empty."""
        return metric_replication.record(document, seed, beat), Tail(NOTHING)

    def summarise(self, cell: CellData, document: ScenarioDocument, tail: Tail) -> MetricFacts:
        """The estimate of each metric, and the violations."""
        return metric_replication.facts(document, _records(cell))

    def answer(self, row: ExperimentData, document: ScenarioDocument) -> MetricAnswer:
        """The ranking of the configurations on each metric."""
        cells = [ranking.pack_cell(_facts(cell), _records(cell)) for cell in row.read_cells("records")]
        return ranking.answer(document, row.plan, cells)

    def assumptions(self, row: ExperimentData, document: ScenarioDocument) -> list[Phrase]:
        """The assumptions about missing values, violations and ranking."""
        return metric_assumptions(document, dict(row.plan))

    def experiment_fields(self, row: ExperimentData, document: ScenarioDocument) -> dict[str, object]:
        """The metrics measured so far, and the compared axis."""
        return {
            "metrics": [{**metric, "title": gettext(metric["title"])} for metric in _measured(row, document)],
            "compared": compared_axis(document, row.plan),
        }

    def axis_unit(self, document: ScenarioDocument, path: str) -> str:
        """The option's unit. Pages would display "1/s" as requests per second, which these systems do not count."""
        unit = unit_of(document, path)
        return "/s" if unit == "1/s" else unit

    def value_fields(self, document: ScenarioDocument, path: str, value: JsonValue) -> dict[str, object]:
        """A label that also names the option, such as "Attackers = 2"."""
        return {"setting": setting_of(document, path, value).say(gettext)}

    def cell_fields(self, row: ExperimentData, document: ScenarioDocument, cell: CellData) -> dict[str, object]:
        """The estimates, the violated invariants and the worst seed."""
        facts = _facts(cell)
        invariants = {prop.key: gettext(prop.sentence) for prop in document.facts.actors.properties if prop.key in facts["breaches"]}
        return {
            "metrics": metric_replication.estimates(facts),
            "broken": facts["broken"],
            "worst": facts["worst"],
            "breaches": [
                {"property": key, "sentence": invariants.get(key, key), "seeds": count} for key, count in sorted(facts["breaches"].items())
            ],
        }

    def cell_details(self, cell: CellData) -> dict[str, object]:
        """The replications."""
        return {"replications": [_replication_json(record) for record in _records(cell)]}

    def cell_rows(self, row: ExperimentData, document: ScenarioDocument, cells: Sequence[CellData]) -> list[dict[str, object]]:
        """For each metric: its mean, the half-width of its interval, and the number of seeds with a value."""
        keys = _metric_keys(row, document)
        return [_cell_row(_facts(cell), keys) for cell in cells]

    def replication_exporter(self, row: ExperimentData, document: ScenarioDocument) -> Callable[[CellData], list[dict[str, object]]]:
        """One column per metric, and one with the keys of the violated invariants."""
        keys = _metric_keys(row, document)
        return lambda cell: [_replication_row(record, keys) for record in _records(cell)]

    def example_replication(self, row: ExperimentData, document: ScenarioDocument) -> dict[str, object]:
        """A replication without metric values."""
        return _replication_row({"seed": 0, "events": 0, "metrics": [], "breaches": [], "worst_ns": 0}, _metric_keys(row, document))


def _facts(cell: CellData) -> MetricFacts:
    return metric_facts_in(cell.facts) or EMPTY_FACTS


def _records(cell: CellData) -> list[MetricRecord]:
    return cast(list[MetricRecord], cell.records)


def _replication_json(record: MetricRecord) -> dict[str, object]:
    return {
        "seed": record["seed"],
        "events": record["events"],
        "metrics": metric_replication.values(record),
        "breaches": record["breaches"],
        "worst_ns": record["worst_ns"],
    }


def _metric_keys(row: ExperimentData, document: ScenarioDocument) -> list[str]:
    """The metrics that tables have columns for, even before the first seed."""
    return list(dict.fromkeys([*metric_replication.recorded_keys(document), *(metric["key"] for metric in _measured(row, document))]))


def _cell_row(facts: MetricFacts, keys: Sequence[str]) -> dict[str, object]:
    """The column names are chosen so that they cannot collide with an option's path."""
    estimates, worst = metric_replication.estimates(facts), facts["worst"]
    columns: dict[str, object] = {"seeds": facts["done"], "broken_seeds": facts["broken"]}
    for key in keys:
        estimate = estimates.get(key)
        columns[f"metrics.{key}"] = estimate["mean"] if estimate else None
        columns[f"metrics.{key}_half"] = estimate["half"] if estimate else None
        columns[f"metrics.{key}_seeds"] = estimate["count"] if estimate else 0
    return columns | {"worst_seed": worst["seed"] if worst else None, "worst_at_ns": worst["at_ns"] if worst else None}


def _replication_row(record: MetricRecord, keys: Sequence[str]) -> dict[str, object]:
    values = metric_replication.values(record)
    return {
        "seed": record["seed"],
        **{f"metrics.{key}": values.get(key) for key in keys},
        "breaches": " ".join(record["breaches"]),
        "worst_ns": record["worst_ns"],
        "events": record["events"],
    }


def _measured(row: ExperimentData, document: ScenarioDocument) -> list[Metric]:
    """The metrics measured so far."""
    return _metrics.do((row.pk, row.stamp), lambda: metric_replication.metrics(document, [_facts(cell) for cell in row.read_cells()]))
