"""The small chart of an experiment in an expanded row: one metric, with a mean and its interval for each configuration."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple, TypedDict, cast

from django.utils.translation import gettext as _

from simulator.rendering.series_colours import series_colours, strategy_at
from simulator.rendering.told import said
from simulator.reports.columns import P99
from simulator.reports.report_json import CellJson, ColumnJson, ReportJson, TableJson
from simulator.reports.units import estimate
from simulator.studies.experiment.results import Estimate, LabelledAxis, LatencyPoint
from simulator.studies.experiment.verdict.tables import ERRORS, NUMBER, RESULT

MAX_LINES = 8
DECIMALS = 1
AXIS = "axis."
"""Begins the key of an axis's column."""


class CellPlace(TypedDict):
    """A cell of an experiment, with its index on each axis. Its other keys hold its estimates."""

    number: int
    at: list[int]


class _Answer(TypedDict, total=False):
    points: list[LatencyPoint]  # only a latency grid has them


class ChartedExperiment(TypedDict):
    """What a chart needs of an experiment's JSON. `answer` is None until every cell has two seeds."""

    answer: _Answer | None
    report: ReportJson
    axes: list[LabelledAxis]
    cells: list[CellPlace]


class Line(TypedDict):
    """positions: the low end, the mean and the high end in percent of the axis; empty without a value. colour: a CSS class."""

    label: str
    text: str
    positions: list[float]
    colour: str
    has_failed: bool


class Chart(TypedDict):
    """`ends`: the labels of the axis."""

    caption: str
    lines: list[Line]
    ends: list[str]


class _Value(NamedTuple):
    label: str
    text: str
    interval: Sequence[float]
    colour: str
    has_failed: bool = False


class _Configuration(NamedTuple):
    """A row of the report's table with its cells by the column's key, and the experiment's cell that it describes."""

    name: str
    columns: dict[str, CellJson]
    cell: CellPlace

    def list_labels(self) -> list[str]:
        """Its value on each axis. The first axis names the row, and each further one has a column."""
        return [self.name, *(shown["text"] for key, shown in self.columns.items() if key.startswith(AXIS))]


def repeats_chart(report: ReportJson, strategies: Sequence[str | None]) -> Chart | None:
    """The first estimate of the report of repeats. strategies: that of each lane."""
    chart = next((finding["chart"] for finding in report["findings"] if finding["chart"]), None)
    if chart is None:
        return None
    titles, unit = report["lanes"], chart["unit"]
    colours = series_colours(strategies) if titles else [""]
    values = []
    for series in chart["series"]:
        lane = series["lane"]
        mean, low, high = series["values"]
        values.append(_Value(titles[lane] if titles else "", estimate(mean, high - mean, unit), (low, mean, high), colours[lane]))
    return _scaled(chart["title"], unit, values)


def experiment_chart(experiment: ChartedExperiment) -> Chart | None:
    """From an experiment's JSON. The texts and verdicts are those of its report's table of configurations."""
    if not experiment["answer"]:
        return None
    table = experiment["report"]["tables"][0]
    rows = _list_configurations(table, experiment["cells"])
    if len(rows) > MAX_LINES:
        numbers = _choose_point(experiment["answer"])
        rows = [row for row in rows if row.cell["number"] in numbers]
    if not 0 < len(rows) <= MAX_LINES:
        return None
    metric = _choose_metric(table, rows)
    if metric is None:
        return None

    # A line's label has only the axes whose values differ among the lines. The caption gives the others.
    labels = [row.list_labels() for row in rows]
    varying = [axis for axis, texts in enumerate(zip(*labels, strict=True)) if len(set(texts)) > 1]
    colours = _choose_colours(experiment["axes"], rows)
    values = []
    for row, texts, colour in zip(rows, labels, colours, strict=True):
        label = " · ".join(texts[axis] for axis in varying)
        found = _find_estimate(row.cell, metric["key"])
        values.append(_value(label, row.columns[metric["key"]], row.columns[RESULT.key], found, colour))
    return _scaled(_write_title(table, metric, labels[0], varying), metric["unit"], values)


def _list_configurations(table: TableJson, cells: Sequence[CellPlace]) -> list[_Configuration]:
    """In the order of the axes, not that of the table: only then does a sweep show its trend."""
    keys = [column["key"] for column in table["columns"]]
    by_number: dict[object, CellPlace] = {cell["number"]: cell for cell in cells}
    rows = []
    for row in table["rows"]:
        columns = dict(zip(keys, row["cells"], strict=True))
        rows.append(_Configuration(row["name"], columns, by_number[columns[NUMBER.key]["value"]]))
    return sorted(rows, key=lambda row: row.cell["at"])


def _choose_point(answer: _Answer) -> Sequence[int]:
    """The cells of a large grid that are shown: those of the last point, usually the highest load, that some configuration serves."""
    points = answer.get("points", [])
    served = [point for point in points if point.get("served")]
    if served:
        return served[-1]["cells"]
    return points[0]["cells"] if points else ()


def _choose_metric(table: TableJson, rows: Sequence[_Configuration]) -> ColumnJson | None:
    """A system's first own metric. Otherwise p99, or the errors if a configuration has too many: then latency says little."""
    columns = {column["key"]: column for column in table["columns"]}
    has_errors = any(row.columns[RESULT.key]["value"] == "errors" for row in rows)
    usual = ERRORS.key if has_errors else P99.key
    return columns.get(next((key for key in columns if key.startswith("metrics.")), usual))


def _choose_colours(axes: Sequence[LabelledAxis], rows: Sequence[_Configuration]) -> list[str]:
    """The colour of each row's strategy; "" if no axis sets it."""
    strategies = [strategy_at(axes, row.cell["at"]) for row in rows]
    distinct = list(dict.fromkeys(filter(None, strategies)))
    colours = dict(zip(distinct, series_colours(distinct), strict=True))
    return [colours.get(strategy, "") for strategy in strategies]


def _write_title(table: TableJson, metric: ColumnJson, labels: Sequence[str], varying: Sequence[int]) -> str:
    """Such as "p99 by Strategy · Rate = 80". labels: those of any one line."""
    if not table["head"]:  # there is no axis
        return metric["title"]
    titles = [table["head"], *(column["title"] for column in table["columns"] if column["key"].startswith(AXIS))]
    axes = [title if axis in varying else f"{title} = {labels[axis]}" for axis, title in enumerate(titles)]
    return _("{metric} by {options}").format(metric=metric["title"], options=" · ".join(axes))


def _find_estimate(cell: Mapping[str, object], key: str) -> Estimate | None:
    """A column's key is the path of its estimate, such as "latency_ms.p99". Only the first dot separates: a metric's name may have more."""
    group, _dot, name = key.partition(".")
    found = cell.get(group)
    if name and isinstance(found, dict):
        found = found.get(name)
    return cast(Estimate | None, found)


def _value(label: str, cell: CellJson, result: CellJson, found: Estimate | None, colour: str) -> _Value:
    has_failed = result["severity"] in ("failure", "violation")
    if not found or result["value"] == "growing":  # the figures of an unstable run depend on how long it lasts
        return _Value(label, result["text"] if has_failed else cell["text"], (), colour, has_failed)
    mean, half = found["mean"], found["half"] or 0
    text = f"{cell['text']} · {result['text']}" if has_failed and result["value"] != "errors" else cell["text"]
    return _Value(label, text, (mean - half, mean, mean + half), colour, has_failed)


def _scaled(title: str, unit: str, values: Sequence[_Value]) -> Chart | None:
    """The axis includes 0, and an interval ends there if no mean is negative."""
    intervals = [value.interval for value in values if value.interval]
    if not intervals:
        return None
    start = min(low for low, _mean, _high in intervals) if any(mean < 0 for _low, mean, _high in intervals) else 0
    end = max(0, *(high for _low, _mean, high in intervals))

    def line(value: _Value) -> Line:
        positions = [round(100 * max(0, at - start) / (end - start or 1), DECIMALS) for at in value.interval]
        return Line(label=value.label, text=said(value.text), positions=positions, colour=value.colour[2:], has_failed=value.has_failed)

    ends = [said(estimate(at, None, unit)) if at else "0" for at in (start, end)]
    caption = _("{title}, with 95 % confidence intervals").format(title=title)
    return Chart(caption=caption, lines=[*map(line, values)], ends=ends if end > start else ends[:1])
