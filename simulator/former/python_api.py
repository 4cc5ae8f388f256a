"""Former names of the modules of python_api."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import TypedDict

from pydantic import TypeAdapter

from simulator.engine.simulation import Plan, plan
from simulator.python_api.errors import user_errors
from simulator.python_api.experiment_summary import LabelledAxis, Summary
from simulator.python_api.experiment_tables import Row, latency_quantities, overview_of
from simulator.python_api.scenarios import Scenario
from simulator.python_api.tables import Table
from simulator.reports import model, units
from simulator.reports.columns import P99 as P99_COLUMN
from simulator.reports.experiment_tables import BRIEF, RESULT
from simulator.reports.experiment_tables import POOLED as POOLED
from simulator.scenarios.experiments.results import LatencyPoint, LoadLimit, MetricPoint, Size
from simulator.stage import lanes
from simulator.stage.data import JsonObject

P99, NOISE, SHOWN_METRICS = P99_COLUMN.key, units.NOISE, len(BRIEF)
LATENCY_QUANTITIES = tuple(latency_quantities().values())


class Answer(TypedDict, total=False):
    """The overall result: `points` and `loads` for a grid, `sizes` for a sizing."""

    sentence: str
    sentences: dict[str, str]
    compared: int | None
    measures: list[str]
    points: list[LatencyPoint] | list[MetricPoint]
    loads: list[LoadLimit]
    sizes: list[Size]


@dataclass(frozen=True)
class Lane:
    """A finished run. `payloads` are its segments, `told` is its client history, and `programs` has the recording of a program."""

    document: JsonObject
    seed: int
    journal: list[JsonObject]
    label: str
    plan: Plan
    payloads: list[bytes]
    summary: JsonObject
    told: list[JsonObject] | None
    quorums: object
    programs: Mapping[str, object]


def play_lane(scenario: Scenario, label: str = "", max_bytes: int = lanes.MAX_TRACE_BYTES) -> Lane:
    """Simulate `scenario` for a stage. Raises DistvizError if its trace is larger than `max_bytes`."""
    with user_errors():
        lane = lanes.play_lane(scenario.inputs, label, max_bytes)
    run, document, facts = lane.run, scenario.document, scenario.document.facts
    quorums = facts.quorums(document.options) if facts.quorums and lane.history is not None else None
    cut, programs = plan(document.duration_ns), lane.recordings if facts.replays_program else {}
    summary = dict(run.summary or {})
    return Lane(dict(run.document), run.seed, run.journal, label, cut, lane.payloads, summary, lane.history, quorums, programs)


def value_label(axis: LabelledAxis, index: int) -> str:
    """The label of an axis value, with its unit if it is a number."""
    value = axis["values"][index]
    unit = axis["unit"] if type(value["value"]) in (int, float) else ""
    return value["label"] + ("/s" if unit in ("1/s", "/s") else f" {unit}".rstrip())


def overview(summary: Summary, cells: Table, positions: Sequence[list[int]]) -> Table:
    """The main estimates of each cell as text. The summary's report has all that is needed."""
    return overview_of(_configurations(summary))


def outcome(summary: Summary, row: Row) -> object:
    """The verdict of a cell in a few words, or its number of seeds with a violation."""
    if "metrics" in summary:
        return row["broken_seeds"]
    table = _configurations(summary)
    index = [column.key for column in table.columns].index(RESULT.key)
    return next(other.cells[index].text for other in table.rows if other.cells[-1].value == row["cell"])


def formatted(estimate: tuple[float, float | None] | None) -> str | None:
    """A mean with the half-width of its interval."""
    return None if estimate is None else units.estimate(*estimate)


def _configurations(summary: Mapping[str, object]) -> model.Table:
    return TypeAdapter(model.Report).validate_python(summary["report"]).tables[0]
