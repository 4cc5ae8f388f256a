"""The one chart that shows an experiment: lines along a numeric axis, otherwise bars."""

from collections.abc import Sequence
from typing import cast

from simulator.python_api.experiment_tables import Quantity, sized_title
from simulator.python_api.tables import Table, printable
from simulator.rendering.charts import Axis, Bar, BarChart, Line, LineChart, Point
from simulator.rendering.series_colours import series_colours, strategy_at
from simulator.reports import units
from simulator.studies.experiment.exports.charts import MAX_LINES, Summary, choose_x_axis, group_lines
from simulator.studies.experiment.exports.labels import place
from simulator.studies.experiment.verdict.readings import sizes_in

MAX_BARS = 40
LOG_RATIO = 30
"""The y-axis is logarithmic if its values differ by more than this factor."""


def metric_chart(summary: Summary, cells: Table, quantity: Quantity) -> LineChart | BarChart:
    """One quantity of all cells, with its confidence intervals."""
    rows = [(cell["at"], row, quantity.of(row)) for cell, row in zip(summary["cells"], cells, strict=True)]
    x_axis = (None, sized_title(summary)) if summary["sizing"] else choose_x_axis(summary)
    if x_axis is None or not any(estimate for _at, _row, estimate in rows):
        return _chart_bars(quantity.title, [_describe_bar(summary, *row) for row in rows])
    along, x_title = x_axis
    points = []
    for at, row, estimate in rows:
        x = row["servers"] if along is None else summary["axes"][along]["values"][at[along]]["value"]
        if estimate:
            points.append((at, Point(cast(float, x), *estimate)))
    missing, reason = len(rows) - len(points), "no value" if "metrics" in summary else "unstable or no value"
    notes = [f"Not shown: {missing:,} of {len(rows):,} configurations ({reason})."] if missing else []
    return _chart_lines(group_lines(summary["axes"], along, points), x_title, quantity.title, notes)


def sizing_chart(summary: Summary) -> LineChart | BarChart:
    """The answer for each combination of the axes' values. Without axes, the latency of each tested value beside the SLO."""
    sizes, target, axes = sizes_in(summary["answer"]), summary["sizing"], summary["axes"]
    assert target is not None, "it is a sizing"
    probes = sorted(sizes[0]["probes"], key=lambda probe: probe["servers"])
    points = [Point(probe["servers"], probe["percentile_ms"]) for probe in probes if probe["percentile_ms"] is not None]
    if axes or not points:
        bars = []
        for size in sizes:
            text = "none in the range" if size["servers"] is None else f"{size['servers']:,}"
            bars.append((strategy_at(axes, size["at"]), Bar(place(axes, size["at"]), text, size["servers"])))
        return _chart_bars("Highest load that meets the SLO" if target.get("largest") else "Servers needed", bars)
    name, colours = f"p{100 * target['percentile']:.6g} latency", series_colours(["", ""])
    slo = Line(f"SLO: {target['below_ms']:,.6g} ms", colours[1], [Point(probe["servers"], target["below_ms"]) for probe in probes])
    missing = [f"{probe['servers']:,}" for probe in probes if probe["percentile_ms"] is None]
    notes = [f"Not shown: {', '.join(missing)} (unstable or too many errors)."] if missing else []
    return _chart_lines([Line(name, colours[0], points, has_marks=True), slo], sized_title(summary), f"{name} (ms)", notes)


def _describe_bar(summary: Summary, at: list[int], row: dict[str, object], estimate: tuple[float, float | None] | None) -> tuple[str, Bar]:
    """A cell's strategy and its bar."""
    size = f"{sized_title(summary)} = {row['servers']}" if summary["sizing"] else ""
    name = ", ".join(filter(None, [place(summary["axes"], at), size]))
    text = units.estimate(*estimate) if estimate else "unstable" if row.get("stable") is False else "no value"
    return strategy_at(summary["axes"], at), Bar(name, text, *(estimate or (None, None)))


def _chart_lines(lines: Sequence[Line], x_title: str, y_title: str, notes: list[str]) -> LineChart:
    shown = [line._replace(name=printable(line.name)) for line in lines[:MAX_LINES]]
    values = [point.y for line in shown for point in line.points if point.y is not None]
    is_log = min(values) > 0 and max(values) > LOG_RATIO * min(values)
    if len(lines) > MAX_LINES:
        notes = [*notes, f"The first {MAX_LINES} of {len(lines):,} lines."]
    y_axis = Axis(printable(f"{y_title}, log scale" if is_log else y_title), is_log)
    return LineChart(printable(f"{y_title} by {x_title}"), shown, Axis(printable(x_title)), y_axis, 640, 320, notes=notes)


def _chart_bars(title: str, bars: Sequence[tuple[str, Bar]]) -> BarChart:
    """bars: each after its strategy, which gives it its colour."""
    strategies = list(dict.fromkeys(strategy for strategy, _bar in bars[:MAX_BARS]))
    colours = dict(zip(strategies, series_colours(strategies), strict=True))
    shown = [bar._replace(name=printable(bar.name), colour=colours[strategy]) for strategy, bar in bars[:MAX_BARS]]
    return BarChart(printable(title), shown, [f"The first {MAX_BARS} of {len(bars):,} configurations."] if len(bars) > MAX_BARS else [])
