"""The line charts of an experiment, made from its results as JSON (presentation.py)."""

from collections.abc import Iterable, Sequence
from typing import NotRequired, TypedDict, cast

from simulator.rendering.charts import Axis, Line, LineChart, Point
from simulator.rendering.series_colours import series_colours, strategy_at
from simulator.reports.language import gettext as _
from simulator.studies.experiment.data import ExperimentData
from simulator.studies.experiment.exports.labels import place, servers_title, shown_in
from simulator.studies.experiment.exports.presentation import whole_cell_json
from simulator.studies.experiment.results import Estimate, ExperimentAnswer, LabelledAxis, Metric, PoolSize, SizingTarget
from simulator.studies.experiment.verdict.readings import points_in, sizes_in

MAX_LINES = 8
"""There are no more colours and marks."""
NEGLIGIBLE_SHARE = 1e-4
"""A tail leaves out latencies below this share of the longest: nearly all requests took longer, so the chart would be empty there."""


class Cell(TypedDict):
    """The fields of a cell that charts read. A metric experiment's has only `metrics`, and any other only the rest."""

    number: int
    at: list[int]
    latency_ms: dict[str, Estimate] | None
    goodput_per_s: Estimate | None
    metrics: dict[str, Estimate | None]


class Summary(TypedDict):
    """The fields of an experiment's results that tables and charts read. docs/reference/rest.md describes the others."""

    title: str
    seeds: int
    axes: list[LabelledAxis]
    sizing: SizingTarget | None
    cells: list[Cell]
    answer: ExperimentAnswer
    warnings: list[str]
    compared: NotRequired[int | None]
    metrics: NotRequired[list[Metric]]


def choose_x_axis(summary: Summary) -> tuple[int, str] | None:
    """The index and title of the axis to plot along: the load, or an axis of numbers. None if there is none, and for a sizing."""
    axes = summary["axes"]
    numeric = [index for index, axis in enumerate(axes) if axis["load"]] or [
        index
        for index, axis in enumerate(axes)
        if len(axis["values"]) > 1 and all(type(value["value"]) in (int, float) for value in axis["values"])
    ]
    if not numeric or summary["sizing"]:
        return None
    along = min(numeric, key=lambda index: index == summary.get("compared"))
    return along, _add_unit(axes[along]["title"], _("requests/s") if axes[along]["unit"] == "1/s" else axes[along]["unit"])


def group_lines(axes: Sequence[LabelledAxis], along: int | None, points: Iterable[tuple[Sequence[int], Point]]) -> list[Line]:
    """A line for each combination of the other axes' values. points: each after the position of its cell."""
    lines: dict[tuple[int | None, ...], list[Point]] = {}
    for at, point in points:
        lines.setdefault(tuple(None if axis == along else index for axis, index in enumerate(at)), []).append(point)
    for line in lines.values():
        line.sort(key=lambda point: point.x)
    colours = series_colours([strategy_at(axes, at) for at in lines])
    return [Line(place(axes, at), colour, lines[at], has_marks=True) for at, colour in zip(lines, colours, strict=True)]


def chart_estimates(summary: Summary) -> list[LineChart]:
    """Each metric, or else latency and goodput, along the x-axis. Empty if there is no such axis."""
    if (x_axis := choose_x_axis(summary)) is None:
        return []
    along, x_title = x_axis
    xs = [cast(float, value["value"]) for value in summary["axes"][along]["values"]]
    charts = []
    for title, factor, estimates in _list_estimates(summary):
        points = [
            (cell["at"], _build_point(xs[cell["at"][along]], estimate, factor))
            for cell, estimate in zip(summary["cells"], estimates, strict=True)
        ]
        charts.append(LineChart(title, group_lines(summary["axes"], along, points), Axis(x_title), Axis()))
    return charts


def chart_tails(row: ExperimentData, summary: Summary) -> LineChart:
    """The complementary latency distributions of the cells that the answer is about."""
    tails = []
    cells = (row.read_cell(number, "records", "tail") for number in sorted(_choose_tails(summary)[:MAX_LINES]))
    for cell in sorted(cells, key=lambda cell: cell.at):
        whole = whole_cell_json(row, cell)
        tail = cast(dict[str, list[float]], whole["tail"])
        points = [Point(ms, share) for ms, share in zip(tail["ms"], tail["share"], strict=True) if ms > tail["ms"][-1] * NEGLIGIBLE_SHARE]
        servers = "" if cell.servers is None else servers_title(cell.servers, cast(PoolSize | None, whole.get("pool")))
        name = ", ".join(filter(None, [place(summary["axes"], cell.at), servers]))
        tails.append((name, strategy_at(summary["axes"], cell.at), points))
    return _chart_distributions(_("Tail latency"), tails)


def chart_replay(shares: Sequence[float], curves: Iterable[tuple[str, dict[str, list[float]]]]) -> LineChart:
    """The latency distributions of a log and its replay, each after its name. Their "ms" are the latencies at `shares`."""
    tails = [(name, "", [Point(ms, 1 - share) for ms, share in zip(curve["ms"], shares, strict=True) if ms > 0]) for name, curve in curves]
    return _chart_distributions(_("Calibration"), tails)


def _build_point(x: float, estimate: Estimate | None, factor: float) -> Point:
    """A cell without a value, such as an unstable one, leaves a gap, so that the axis still spans all that was tested."""
    return Point(x, factor * estimate["mean"], estimate["half"] and factor * estimate["half"]) if estimate else Point(x, None)


def _list_estimates(summary: Summary) -> list[tuple[str, float, list[Estimate | None]]]:
    """For each chart its title, the factor that converts to its unit, and the estimate of each cell."""
    cells = summary["cells"]
    if "metrics" not in summary:
        return [
            (_("Mean latency (ms)"), 1, [(cell["latency_ms"] or {}).get("mean") for cell in cells]),
            (_("p99 latency (ms)"), 1, [(cell["latency_ms"] or {}).get("p99") for cell in cells]),
            (_("Goodput (requests/s)"), 1, [cell["goodput_per_s"] for cell in cells]),
        ]
    return [
        (_add_unit(metric["title"], unit), factor, [cell["metrics"].get(metric["key"]) for cell in cells])
        for metric in summary["metrics"]
        for unit, factor in [shown_in(metric["unit"])]
    ]


def _choose_tails(summary: Summary) -> list[int]:
    """The cells that a sizing found, or those of the last load at which the most are stable, or else all that are stable."""
    stable, answer = [cell["number"] for cell in summary["cells"] if cell["latency_ms"]], summary["answer"]
    if answer and summary["sizing"]:
        return [probe["cell"] for size in sizes_in(answer) for probe in size["probes"] if probe["servers"] == size["servers"]] or stable
    if not answer or not (points := points_in(answer)):
        return stable
    best = max(reversed(points), key=lambda point: (sum(number in stable for number in point["cells"]), point["at"].count(None)))
    return [number for number in best["cells"] if number in stable]


def _chart_distributions(title: str, tails: Sequence[tuple[str, str, list[Point]]]) -> LineChart:
    """tails: the name, strategy and points of each line."""
    colours = series_colours([strategy for _name, strategy, _points in tails])
    lines = [Line(name, colour, points) for (name, _strategy, points), colour in zip(tails, colours, strict=True) if points]
    return LineChart(title, lines, Axis(_("Latency (ms)"), is_log=True), Axis(_("Fraction of slower requests"), is_log=True))


def _add_unit(title: str, unit: str) -> str:
    return f"{title} ({unit})" if unit else title
