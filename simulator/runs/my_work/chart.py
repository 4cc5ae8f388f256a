"""The small chart of an experiment in an expanded row: one metric, with a mean and its interval for each configuration."""

from collections.abc import Mapping, Sequence
from functools import reduce
from typing import NamedTuple, TypedDict, cast

from django.utils.translation import gettext as _

from simulator.presentation.series_colours import series_colours, strategy_at
from simulator.presentation.told import said
from simulator.reports.columns import P99
from simulator.reports.experiment_tables import ERRORS, NUMBER, RESULT
from simulator.reports.units import estimate
from simulator.scenarios.experiments.results import Estimate, LatencyPoint

MAX_LINES = 8
DECIMALS = 1

Json = Mapping[str, object]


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


def repeats_chart(report: Json, strategies: Sequence[str | None]) -> Chart | None:
    """The first estimate of the report of repeats. strategies: that of each lane."""
    chart = next((cast(Json, finding["chart"]) for finding in _all(report, "findings") if finding["chart"]), None)
    if chart is None:
        return None
    titles, unit = cast(Sequence[str], report["lanes"]), str(chart["unit"])
    colours = series_colours(strategies) if titles else [""]
    values = []
    for series in _all(chart, "series"):
        lane, (mean, low, high) = cast(int, series["lane"]), cast(Sequence[float], series["values"])
        values.append(_Value(titles[lane] if titles else "", estimate(mean, high - mean, unit), (low, mean, high), colours[lane]))
    return _scaled(str(chart["title"]), unit, values)


def experiment_chart(experiment: Json) -> Chart | None:
    """From an experiment's JSON. The texts and verdicts are those of its report's table of configurations."""
    if not experiment["answer"]:
        return None
    table = _all(cast(Json, experiment["report"]), "tables")[0]
    columns = {str(column["key"]): column for column in _all(table, "columns")}
    rows = [(str(row["name"]), dict(zip(columns, _all(row, "cells"), strict=True))) for row in _all(table, "rows")]
    cells = {cell["number"]: cell for cell in _all(experiment, "cells")}
    rows.sort(key=lambda row: cast(list[int], cells[row[1][NUMBER.key]["value"]]["at"]))  # a sweep shows its trend only in the axes' order
    if len(rows) > MAX_LINES:
        numbers = _one_point(cast(Json, experiment["answer"]))
        rows = [(name, row) for name, row in rows if row[NUMBER.key]["value"] in numbers]
    if not 0 < len(rows) <= MAX_LINES:
        return None
    has_errors = any(row[RESULT.key]["value"] == "errors" for _name, row in rows)  # then latency says little
    key = next((key for key in columns if key.startswith("metrics.")), ERRORS.key if has_errors else P99.key)
    if key not in columns:
        return None
    labels = [[name, *(str(cell["text"]) for of, cell in row.items() if of.startswith("axis."))] for name, row in rows]
    by_axis = list(zip(*labels, strict=True))
    varying = [axis for axis, texts in enumerate(by_axis) if len(set(texts)) > 1]
    shown = [cells[row[NUMBER.key]["value"]] for _name, row in rows]
    strategies = [strategy_at(_all(experiment, "axes"), cast(Sequence[int], cell["at"])) for cell in shown]
    distinct = list(dict.fromkeys(filter(None, strategies)))
    colours = dict(zip(distinct, series_colours(distinct), strict=True))
    values = [
        _value(" · ".join(texts[axis] for axis in varying), row[key], row[RESULT.key], _estimate(cell, key), colours.get(strategy, ""))
        for texts, (_name, row), cell, strategy in zip(labels, rows, shown, strategies, strict=True)
    ]
    titles = [str(table["head"]), *(str(column["title"]) for of, column in columns.items() if of.startswith("axis."))]
    axes = [title if axis in varying else f"{title} = {labels[0][axis]}" for axis, title in enumerate(titles)]
    title = _("{metric} by {options}").format(metric=columns[key]["title"], options=" · ".join(axes))
    return _scaled(title if titles[0] else str(columns[key]["title"]), str(columns[key]["unit"]), values)


def _all(parent: Json, name: str) -> Sequence[Json]:
    return cast(Sequence[Json], parent[name])


def _one_point(answer: Json) -> Sequence[int]:
    """The cells of a large grid that are shown: those of the last point, usually the highest load, that some configuration serves."""
    points = cast(Sequence[LatencyPoint], answer.get("points", ()))
    return next((point["cells"] for point in (*(point for point in points[::-1] if point.get("served")), *points)), ())


def _estimate(cell: Json, key: str) -> Estimate | None:
    return cast(Estimate | None, reduce(lambda found, name: cast(Json, found or {}).get(name), key.split(".", 1), cast(object, cell)))


def _value(label: str, cell: Json, result: Json, found: Estimate | None, colour: str) -> _Value:
    has_failed = result["severity"] in ("failure", "violation")
    if not found or result["value"] == "growing":  # the figures of an unstable run depend on how long it lasts
        return _Value(label, str(result["text"] if has_failed else cell["text"]), (), colour, has_failed)
    mean, half = found["mean"], found["half"] or 0
    text = f"{cell['text']} · {result['text']}" if has_failed and result["value"] != "errors" else str(cell["text"])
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
