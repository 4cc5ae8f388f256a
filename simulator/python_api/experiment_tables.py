"""The tables that are derived from an experiment's answer."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from statistics import fmean
from typing import cast

from simulator.python_api.tables import Table
from simulator.reports import model
from simulator.studies.experiment.exports.charts import Summary
from simulator.studies.experiment.exports.labels import shown_in
from simulator.studies.experiment.results import (
    LatencyPoint,
    MetricPoint,
    Position,
)
from simulator.studies.experiment.verdict.readings import (
    compared_in,
    differences_in,
    loads_in,
    measures_in,
    points_in,
    sizes_in,
)
from simulator.studies.experiment.verdict.standings import FAILED_OR_LATE
from simulator.studies.experiment.verdict.tables import BRIEF, FURTHER_ESTIMATES, MAIN_ESTIMATES, brief

Row = dict[str, object]
DIFFERENCE_COLUMNS = ("a", "b", "metric", "difference", "half", "seeds", "p", "significant", "a_mean", "b_mean")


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


def quantities(summary: Summary, cells: Table) -> dict[str, Quantity]:
    """The estimated quantities by metric key, the most important first."""
    if "metrics" in summary:
        return {
            metric["key"]: Quantity(f"metrics.{metric['key']}", metric["title"], *shown_in(metric["unit"])) for metric in summary["metrics"]
        }
    known = latency_quantities()
    return known | {name: Quantity(name, name) for name in cells.columns if f"{name}_half" in cells.columns and name not in known}


def latency_quantities() -> dict[str, Quantity]:
    """The quantities that every latency experiment estimates, by metric key."""
    known = {}
    for of in (*BRIEF, *MAIN_ESTIMATES, *FURTHER_ESTIMATES, FAILED_OR_LATE):
        name = f"{of.key.partition('.')[2]}_ms" if of.unit == "ms" else of.key
        known[name] = Quantity(name, of.title, *(("requests/s", 1) if of.unit == "1/s" else shown_in(of.unit)))
    return known


def overview_of(whole: model.Table) -> Table:
    """The main estimates in a report's table of configurations, as text."""
    table = brief(whole)
    columns: dict[str, list[object]] = {"cell": [int(row.cells[-1].value or 0) for row in whole.rows]}
    rows = ([row.name, *(cell.text for cell in row.cells)] for row in table.rows)
    for title, *texts in zip([table.head, *(column.title for column in table.columns)], *rows, strict=True):
        columns[f"{title} [{len(columns)}]" if title in columns else str(title)] = [*map(str, texts)]
    return Table(columns)


def differences(summary: Summary) -> Table:
    """The paired differences, b minus a, for each point, pair of compared values and metric."""
    answer, rows = summary["answer"], []
    compared = compared_in(answer)
    if compared is None:
        return Table.from_rows((), DIFFERENCE_COLUMNS)
    for point in points_in(answer):
        for pair in point["pairs"]:
            by_metric = differences_in(pair)
            sides = {"a": _value(summary, compared, pair["a"]), "b": _value(summary, compared, pair["b"])}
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
                    "a_mean": found["mean_a"],
                    "b_mean": found["mean_a"] + found["difference"],
                }
                for metric in measures_in(answer)
                if (found := by_metric.get(metric))
            ]
    return Table.from_rows(rows, () if rows else DIFFERENCE_COLUMNS)


def ranking(summary: Summary, cells: Table, replications: Table) -> Table:
    """The compared values for each point and metric, best first."""
    rows, estimated = [], quantities(summary, cells)
    by_cell: dict[object, list[Row]] = {}
    for replication in replications:
        by_cell.setdefault(replication["cell"], []).append(replication)
    for point in points_in(summary["answer"]):
        ranks = _metric_ranks(point) if "ranks" in point else _latency_ranks(point, cells, estimated)
        for metric, index, status in ranks:
            cell, column = cells[point["cells"][index]], estimated[metric].column
            at = [index if other is None else other for other in point["at"]]
            seeds = [value for row in by_cell[cell["cell"]] if isinstance(value := row.get(column), int | float)]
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
    """The highest load that is stable and within the error limit, and the knee, for each combination of the other axes' values."""
    return Table.from_rows(
        _values(summary, limit["at"]) | {name: value for name, value in limit.items() if name not in ("at", "axis", "power")}
        for limit in loads_in(summary["answer"])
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
        for size in sizes_in(summary["answer"])
    ]
    return Table.from_rows(rows, () if rows else ("servers", "cell", "verdict"))


def sized_title(summary: Summary) -> str:
    """The title of the quantity that a sizing varies."""
    return "Load" if summary["sizing"] and summary["sizing"].get("largest") else "Servers"


def _metric_ranks(point: MetricPoint) -> Iterator[tuple[str, int, str]]:
    for metric, rank in point["ranks"].items():
        groups = {"best": rank["best"], "undecided": rank["undecided"], "behind": rank["behind"], "lacking": rank["lacking"]}
        yield from ((metric, index, status) for status, indices in groups.items() for index in indices)


def _latency_ranks(point: LatencyPoint, cells: Table, estimated: Mapping[str, Quantity]) -> Iterator[tuple[str, int, str]]:
    for metric, best in point["bests"].items():
        estimates = (estimated[metric].of(cells[number]) for number in point["cells"])
        means = [estimate[0] if estimate else None for estimate in estimates]
        for index in sorted(range(len(means)), key=lambda index: (index not in point["served"], means[index] is None, means[index], index)):
            failing = "error limit exceeded" if cells[point["cells"][index]]["stable"] else "not sustained"
            yield metric, index, "best" if index == best else "sustained" if index in point["served"] else failing


def _values(summary: Summary, at: Position | list[int]) -> Row:
    """The values at a position, by path. An axis whose index is None is left out."""
    return {
        axis["path"]: _value(summary, number, index)
        for number, (axis, index) in enumerate(zip(summary["axes"], at, strict=True))
        if index is not None
    }


def _value(summary: Summary, axis: int, index: int) -> object:
    """An axis value, or its label if the axis holds objects or lists."""
    values = summary["axes"][axis]["values"]
    return values[index]["label"] if any(isinstance(other["value"], dict | list) for other in values) else values[index]["value"]
