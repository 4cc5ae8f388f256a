"""The order of an experiment's configurations at each point of its grid, by the rule that also decides between lanes."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from math import hypot, inf
from typing import NamedTuple

from pydantic import JsonValue

from simulator.engine import client_measure as common
from simulator.engine.client_measure import ClientMeasure
from simulator.engine.measure import OF_SYSTEM
from simulator.engine.words import N_
from simulator.reports.columns import LATENCIES, column
from simulator.reports.conclusion import Contest, Setup
from simulator.reports.measures import FAILED_SHARE, VIOLATION, Measured, tabulate, with_plain_phrase
from simulator.reports.model import Column
from simulator.reports.sentences import invariant_name
from simulator.studies.experiment import metric_replication
from simulator.studies.experiment.axes import value_at
from simulator.studies.experiment.results import Estimate, LatencyPoint, MetricPoint
from simulator.studies.experiment.verdict.grid import Configuration, Grid
from simulator.studies.experiment.verdict.readings import baselines_in, compared_in, differences_in, estimates_in, points_in

Point = LatencyPoint | MetricPoint
FAILED_OR_LATE = column("failed_or_late", common.FAILED_OR_LATE.title, "share", -1)
ERRORS = column("failure_share", N_("Error rate"), "share", -1)
PAIRED = {"mean_ms": LATENCIES["mean"], "p99_ms": LATENCIES["p99"], "failure_share": ERRORS, "failed_or_late": FAILED_OR_LATE}
"""The columns of a latency experiment, by their keys in a pair."""


class Criterion(NamedTuple):
    """A client measure as an experiment has it. key: that of its paired differences."""

    measure: ClientMeasure
    key: str
    column: Column


class Line(NamedTuple):
    """The compared values at one point. Setup i of the contest is `cells[i]`, and its measures are VIOLATION and then the `criteria`."""

    point: Point
    cells: Sequence[Configuration]
    criteria: Sequence[Criterion]
    contest: Contest

    @property
    def order(self) -> list[int]:
        """All setups: the best first, and ideal baselines last."""
        return [*self.contest.standing.order, *self.contest.baselines]

    @property
    def deciding(self) -> list[Criterion]:
        """Those that the conclusion rests on, or else the first."""
        return [self.criteria[index - 1] for index in self.contest.conclusion.evidence if index] or [self.criteria[0]]


def rank_lines(grid: Grid, most: int | None = None) -> list[Line]:
    """A line for each point or for `most` of them, that of `main_position` first. Empty if nothing can be ranked."""
    points, criteria = points_in(grid.answer), list_criteria(grid)
    if not points or not criteria:
        return []
    main = main_position(grid)
    return [rank_line(grid, point, criteria) for point in sorted(points, key=lambda point: point["at"] != main)[:most]]


def rank_line(grid: Grid, point: Point, criteria: Sequence[Criterion]) -> Line:
    """The order at `point` by these criteria."""
    cells = [grid.cells[number] for number in point["cells"]]
    baselines = baselines_in(grid.answer)
    # If several keep up, that is not what sets the winner apart.
    is_load_decisive = sum(not _is_unstable(cell) for index, cell in enumerate(cells) if index not in baselines) <= 1
    setups = [
        Setup(
            grid.compared(index),
            "growing" if is_load_decisive and _is_unstable(cell) else "",
            index in baselines,
            _name_invariant(grid, cell),
        )
        for index, cell in enumerate(cells)
    ]
    violated = [bool(setup.invariant) for setup in setups]
    violation = tabulate(VIOLATION, column(VIOLATION.at, VIOLATION.title, VIOLATION.unit, -1), violated, lambda _first, _second: 0.0)
    measures = [violation, *(_measure(grid, point, cells, criterion) for criterion in criteria)]
    return Line(point, cells, criteria, Contest(setups, measures))


def main_position(grid: Grid) -> list[int | None]:
    """The point of the headline: on each axis that is not compared, the scenario's own value or the nearest."""
    compared = compared_in(grid.answer)
    return [
        None if number == compared else _find_nearest(axis["values"], value_at(grid.document, axis["path"]))
        for number, axis in enumerate(grid.plan["axes"])
    ]


def is_own_point(grid: Grid, at: Sequence[int | None]) -> bool:
    """Whether the scenario has the values of this point."""
    tested = ((axis, index) for axis, index in zip(grid.plan["axes"], at, strict=True) if index is not None)
    return all(axis["values"][index] == value_at(grid.document, axis["path"]) for axis, index in tested)


def list_criteria(grid: Grid) -> list[Criterion]:
    """The system's client measures that were recorded. If it declares none of its metrics as such, all that have a direction."""
    if not grid.of_metrics:
        return list(_list_load_criteria(grid))
    recorded = {criterion.column.key: criterion for criterion in list_metrics(grid)}
    declared = [measure for measure in grid.document.facts.reporting.client_measures if measure.at in recorded]
    criteria = [recorded[measure.at]._replace(measure=measure) for measure in declared]
    return criteria or [criterion for criterion in recorded.values() if criterion.measure.better]


def list_metrics(grid: Grid) -> Iterator[Criterion]:
    """Each metric that a metric experiment has measured so far, the primary one first."""
    for metric in metric_replication.metrics(grid.document, [cell.metrics for cell in grid.cells if cell.facts]):
        of = column(OF_SYSTEM + metric["key"], metric["title"], metric["unit"], metric["better"])
        shown = replace(of, unit="share") if of.unit == "yes" else of  # the mean of yes and no
        yield Criterion(with_plain_phrase(ClientMeasure(of.key, "", of.better), of), metric["key"], shown)


def _list_load_criteria(grid: Grid) -> Iterator[Criterion]:
    extras = {name for cell in grid.cells for name in cell.latency.get("extras") or ()}
    keys = {of.key: key for key, of in PAIRED.items()}
    for measure in grid.document.facts.reporting.client_measures or common.UNDER_LOAD:
        if measure == common.FAILED_OR_LATE and "late_ms" not in grid.plan:  # an earlier release stored the experiment
            yield Criterion(FAILED_SHARE, ERRORS.key, ERRORS)
        elif measure.at in keys:
            yield Criterion(measure, keys[measure.at], PAIRED[keys[measure.at]])
        elif (name := measure.at.removeprefix(OF_SYSTEM)) in extras:
            yield Criterion(measure, name, column(f"extras.{name}", measure.title or name, measure.unit, measure.better))


def _measure(grid: Grid, point: Point, cells: Sequence[Configuration], criterion: Criterion) -> Measured:
    estimates = [_find_estimate(grid, cell, criterion) for cell in cells]
    values = [_read(cell, found, criterion.measure) for cell, found in zip(cells, estimates, strict=True)]
    differences = {(pair["a"], pair["b"]): differences_in(pair).get(criterion.key) for pair in point["pairs"]}

    def noise(first: int, second: int) -> float:
        if criterion.measure.noise == "defect" and not (values[first] and values[second]):
            return 0.0
        if paired := differences.get((min(first, second), max(first, second))):
            return paired["half"]
        # A large grid has only the pairs of its leaders.
        return hypot(*((found["half"] or 0.0) if found else 0.0 for found in (estimates[first], estimates[second])))

    return tabulate(criterion.measure, criterion.column, values, noise)


def _find_estimate(grid: Grid, cell: Configuration, criterion: Criterion) -> Estimate | None:
    """A metric needs a value in every seed: the mean of the jobs that finished hides those that did not."""
    if grid.of_metrics:
        found = metric_replication.estimates(cell.metrics).get(criterion.key)
        return found if found and found["count"] == cell.done else None
    return estimates_in(cell.latency).get(criterion.column.key)


def _read(cell: Configuration, found: Estimate | None, measure: ClientMeasure) -> float | None:
    if measure == FAILED_SHARE and _is_unstable(cell):  # it leaves out the requests in the growing queue
        return None
    if found:
        return found["mean"]
    if measure.noise != "none":  # a design in which it cannot happen has no such metric
        return 0.0
    is_never = measure.never and (measure.at.startswith(OF_SYSTEM) or _is_unstable(cell))
    return -measure.better * inf if is_never else None


def _is_unstable(cell: Configuration) -> bool:
    return cell.latency.get("stable") is False


def _name_invariant(grid: Grid, cell: Configuration) -> str:
    statements = {check.key: check.sentence for check in grid.document.facts.actors.properties}
    return next((invariant_name(statements.get(key, key)) for key in sorted(cell.breaches)), "")


def _find_nearest(values: Sequence[JsonValue], own: JsonValue) -> int:
    if own in values:
        return values.index(own)
    distances = [abs(value - own) if isinstance(value, int | float) and isinstance(own, int | float) else inf for value in values]
    return distances.index(min(distances))
