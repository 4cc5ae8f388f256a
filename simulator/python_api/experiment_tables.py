"""The tables that are derived from an experiment's answer, and the short one that it displays."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from math import floor, log10
from statistics import fmean
from typing import cast

from simulator.python_api.experiment_summary import Summary, value_label
from simulator.python_api.tables import Table
from simulator.scenarios.experiments.results import LatencyPoint, MetricPoint, PairedDifference, Position

Row = dict[str, object]
DIFFERENCE_COLUMNS = ("a", "b", "metric", "difference", "half", "seeds", "p", "significant")
SHOWN_METRICS = 4
POOLED = "Percentiles are those of the requests of all seeds together; their intervals and differences come from each seed's own."
NOISE = 1e-9
"""An interval this small relative to its mean is rounding error."""


@dataclass(frozen=True)
class Quantity:
    """A column of the cells that holds an estimate. For display in `unit`, its values are multiplied by `factor`."""

    column: str
    name: str
    unit: str = ""
    factor: float = 1

    @property
    def title(self) -> str:
        """The name with the unit."""
        return f"{self.name} ({self.unit})" if self.unit else self.name

    def of(self, row: Mapping[str, object]) -> tuple[float, float | None] | None:
        """The mean and the half-width of its interval in `row`; None if it has no value."""
        mean, half = cast(tuple[float | None, float | None], (row[self.column], row[f"{self.column}_half"]))
        return None if mean is None else (mean * self.factor, half and half * self.factor)


LATENCY_QUANTITIES = (
    Quantity("p99_ms", "p99 latency", "ms"),
    Quantity("mean_ms", "Mean latency", "ms"),
    Quantity("goodput_per_s", "Goodput", "requests/s"),
    Quantity("failure_share", "Errors", "%", 100),
    Quantity("p50_ms", "p50 latency", "ms"),
    Quantity("p90_ms", "p90 latency", "ms"),
    Quantity("p99_9_ms", "p99.9 latency", "ms"),
    Quantity("throughput_per_s", "Throughput", "requests/s"),
    Quantity("offered_per_s", "Offered load", "requests/s"),
    Quantity("utilisation", "Utilisation", "%", 100),
    Quantity("server_hours", "Server-hours"),
)


def quantities(summary: Summary, cells: Table) -> dict[str, Quantity]:
    """The estimated quantities by metric key, the most important first."""
    if "metrics" in summary:
        from simulator.standalone.experiment_report.labels import shown_in

        return {
            metric["key"]: Quantity(f"metrics.{metric['key']}", metric["title"], *shown_in(dict(metric))) for metric in summary["metrics"]
        }
    known = {quantity.column: quantity for quantity in LATENCY_QUANTITIES}
    return known | {name: Quantity(name, name) for name in cells.columns if f"{name}_half" in cells.columns and name not in known}


def differences(summary: Summary) -> Table:
    """The paired differences, b minus a, for each point, pair of compared values and metric."""
    answer, rows = summary["answer"], []
    for point in answer.get("points", ()):
        for pair in cast(list[Row], point["pairs"]):
            by_metric = cast(Mapping[str, PairedDifference | None], pair.get("metrics", pair))
            sides = {side: _compared_value(summary, cast(int, pair[side])) for side in ("a", "b")}
            rows += [
                _values(summary, point["at"])
                | sides
                | {
                    "metric": metric,
                    "difference": found["difference"],
                    "half": found["half"],
                    "seeds": found["count"],
                    "p": found["p"],
                    "significant": found["significant"],
                }
                for metric in answer["measures"]
                if (found := by_metric.get(metric))
            ]
    return Table.from_rows(rows, () if rows else DIFFERENCE_COLUMNS)


def ranking(summary: Summary, cells: Table, replications: Table) -> Table:
    """The compared values for each point and metric, best first."""
    rows, estimated = [], quantities(summary, cells)
    by_cell: dict[object, list[Row]] = {}
    for replication in replications:
        by_cell.setdefault(replication["cell"], []).append(replication)
    for point in summary["answer"].get("points", ()):
        ranks = _metric_ranks(cast(MetricPoint, point)) if "metrics" in summary else _latency_ranks(cast(LatencyPoint, point), cells)
        for metric, index, status in ranks:
            cell, column = cells[point["cells"][index]], estimated[metric].column
            at = [index if other is None else other for other in point["at"]]
            seeds = [cast(float, row[column]) for row in by_cell[cell["cell"]] if row.get(column) is not None]
            rows.append(
                {
                    "metric": metric,
                    **_values(summary, at),
                    "cell": cell["cell"],
                    "estimate": cell[column],
                    "seed_mean": fmean(seeds) if seeds and cell[column] is not None else None,
                    "half": cell[f"{column}_half"],
                    "status": status,
                }
            )
    return Table.from_rows(rows, () if rows else ("metric", "cell", "estimate", "seed_mean", "half", "status"))


def load_limits(summary: Summary) -> Table:
    """The highest stable and sustained load, and the knee, for each combination of the other axes' values."""
    return Table.from_rows(
        _values(summary, limit["at"]) | {name: value for name, value in limit.items() if name not in ("at", "axis", "power")}
        for limit in summary["answer"].get("loads", ())
    )


def sizes(summary: Summary) -> Table:
    """The result of a sizing for each combination of the axes' values."""
    rows = [
        _values(summary, size["at"])
        | {
            "servers": size["servers"],
            "cell": next((probe["cell"] for probe in size["probes"] if probe["servers"] == size["servers"]), None),
            "verdict": size["said"],
        }
        for size in summary["answer"].get("sizes", ())
    ]
    return Table.from_rows(rows, () if rows else ("servers", "cell", "verdict"))


def overview(summary: Summary, cells: Table, positions: Sequence[list[int]]) -> Table:
    """The main estimates of each cell, formatted for reading. `positions` has each cell's indices on the axes."""
    shown = list(quantities(summary, cells).values())[:SHOWN_METRICS]
    servers = cast(list[int], cells["servers"]) if summary["sizing"] else [0] * len(cells)
    order = sorted(range(len(cells)), key=lambda number: (positions[number], servers[number]))
    rows = [cells[number] for number in order]
    columns = [("cell", [row["cell"] for row in rows])]
    columns += [
        (axis["title"], [value_label(axis, positions[number][index]) for number in order]) for index, axis in enumerate(summary["axes"])
    ]
    columns += [(sized_title(summary), [row["servers"] for row in rows])] if summary["sizing"] else []
    columns += [(quantity.title, [formatted(quantity.of(row)) for row in rows]) for quantity in shown]
    columns.append(("Seeds with violations" if "metrics" in summary else "Result", [outcome(summary, row) for row in rows]))
    titles = [title for title, _values in columns]
    return Table({title if titles.index(title) == index else f"{title} [{index}]": values for index, (title, values) in enumerate(columns)})


def sized_title(summary: Summary) -> str:
    """The title of the quantity that a sizing varies."""
    return "Load" if summary["sizing"] and summary["sizing"].get("largest") else "Servers"


def outcome(summary: Summary, row: Row) -> object:
    """The verdict of a cell in a word or two, or its number of seeds with a violation."""
    if "metrics" in summary:
        return row["broken_seeds"]
    if not row["stable"]:
        return "unstable"
    probes = (probe for size in summary["answer"].get("sizes", ()) for probe in size["probes"] if probe["cell"] == row["cell"])
    if probe := next(probes, None):
        return "inconclusive" if probe["undecided"] else "SLO met" if probe["holds"] else "SLO missed"
    if "objective_met" in row:
        return "SLO met" if row["objective_met"] else "SLO missed"
    return "sustained" if row["served"] else "not sustained"


def formatted(estimate: tuple[float, float | None] | None) -> str | None:
    """A mean with four significant digits, and the half-width of its interval with two."""
    if estimate is None:
        return None
    mean, half = estimate
    return _digits(mean, 4) + (f" ± {_digits(half, 2)}" if half and half > NOISE * abs(mean) else "")


def _digits(value: float, count: int) -> str:
    """Without an exponent or trailing zeros."""
    text = f"{value:,.{min(12, max(0, count - 1 - floor(log10(abs(value))))) if value else 0}f}"
    return text.rstrip("0").rstrip(".") if "." in text else text


def _metric_ranks(point: MetricPoint) -> Iterator[tuple[str, int, str]]:
    for metric, rank in point["ranks"].items():
        for status in ("best", "undecided", "behind", "lacking"):
            yield from ((metric, index, status) for index in rank[status])


def _latency_ranks(point: LatencyPoint, cells: Table) -> Iterator[tuple[str, int, str]]:
    for metric, best in point["bests"].items():
        means = [cast(float | None, cells[number][metric]) for number in point["cells"]]
        for index in sorted(range(len(means)), key=lambda index: (index not in point["served"], means[index] is None, means[index], index)):
            yield metric, index, "best" if index == best else "sustained" if index in point["served"] else "not sustained"


def _values(summary: Summary, at: Position | list[int]) -> Row:
    """The values at a position, by path. An axis whose index is None is left out."""
    return {
        axis["path"]: _value(summary, number, index)
        for number, (axis, index) in enumerate(zip(summary["axes"], at, strict=True))
        if index is not None
    }


def _compared_value(summary: Summary, index: int) -> object:
    return _value(summary, cast(int, summary["answer"]["compared"]), index)


def _value(summary: Summary, axis: int, index: int) -> object:
    """An axis value, or its label if the axis holds objects or lists."""
    values = summary["axes"][axis]["values"]
    return values[index]["label"] if any(isinstance(other["value"], dict | list) for other in values) else values[index]["value"]
