"""The claims about a grid of a system's own metrics: wrong results, missing values and rankings."""

from collections.abc import Iterator, Sequence
from typing import cast

from simulator.engine.words import N_
from simulator.reports.experiment_grid import MAX_NAMED, Claim, Configuration, Grid, at_place, shortlist, trade_off
from simulator.reports.model import Severity
from simulator.reports.sentences import counted, joined, listed, quoted, sentence
from simulator.reports.units import estimate, number
from simulator.scenarios.experiments import metric_replication
from simulator.scenarios.experiments.results import Estimate, Metric, MetricAnswer, MetricPoint
from simulator.scenarios.mistake import Phrase


def metrics_of(grid: Grid) -> list[Metric]:
    """Those measured so far, the primary one first."""
    return metric_replication.metrics(grid.document, [cell.metrics for cell in grid.cells if cell.facts])


def metric_claims(grid: Grid) -> Iterator[Claim]:
    """In the order of the headline."""
    points, metrics = cast(MetricAnswer, grid.answer)["points"], metrics_of(grid)
    equal = [
        metric
        for metric in metrics[1:]
        if points and all(len(point["ranks"][metric["key"]]["best"]) == len(point["cells"]) for point in points)
    ]
    yield from _wrong_results(grid)
    for metric in metrics:
        key, title = metric["key"], _title(metric)
        if lacking := [cell for cell in grid.cells if (_estimate(cell, key) or {"count": 0})["count"] < cell.metrics["done"]]:
            some, none = N_("{metric} has no value for some seeds {where}"), N_("{metric} has no value for any seed {where}")
            has_some = any((_estimate(cell, key) or {"count": 0})["count"] for cell in lacking)
            text = Phrase(some if has_some else none, metric=title, where=grid.where(lacking))
            yield Claim("lacking", Severity.WARNING if metric is metrics[0] else Severity.NOTE, text, metric=key)
        elif not points:
            text = Phrase(N_("{metric} is {mean} on average"), metric=title, mean=_mean(grid.cells[0], metric))
            yield Claim("mean", Severity.NOTE, text, metric=key)
        yield from _ranking(grid, metric, points, "" if metric in equal else "ranking")
    if equal:
        text = Phrase(N_("there is no significant difference in {metrics}"), metrics=listed(map(_title, equal)))
        yield Claim("no_difference", Severity.NOTE, text, leads=False)
    if sides := next((sides for point in points if metrics for sides in _trade_offs(grid, point, metrics)), ""):
        yield Claim("trade_off", Severity.NOTE, sides, metric=metrics[0]["key"])


def _wrong_results(grid: Grid) -> Iterator[Claim]:
    """The counts that should stay at 0, as in the report of a run. The headline has the worst."""
    leads = True
    for count in grid.document.facts.findings.counts:
        means = [(cell, found["mean"]) for cell in grid.cells if (found := _estimate(cell, count.metric)) and found["mean"] > 0]
        if means:
            most, where = max(mean for _cell, mean in means), grid.where([cell for cell, _mean in means])
            text = Phrase(N_("an average run has up to {what} {where}"), what=counted(most, count.forms), where=where)
            yield Claim(
                "count",
                Severity(count.severity),
                text,
                leads,
                evidence={"metric": count.metric, "most": most, "configurations": len(means)},
            )
            leads = False


def _ranking(grid: Grid, metric: Metric, points: Sequence[MetricPoint], kind: str) -> Iterator[Claim]:
    """Points with the same ranking share a clause. The title has the most common ranking with a significant difference."""
    key = metric["key"]
    by_ranking: dict[tuple[frozenset[int], ...], list[MetricPoint]] = {}
    for point in points:
        rank = point["ranks"][key]
        if len(rank["lacking"]) < len(point["cells"]) - 1:
            by_ranking.setdefault(tuple(map(frozenset, (rank["best"], rank["behind"], rank["undecided"]))), []).append(point)
    groups = sorted(by_ranking.values(), key=lambda group: (not group[0]["ranks"][key]["behind"], -len(group)))
    if not groups:
        return
    first, *others = (
        at_place(shortlist([grid.place(point["at"]) for point in group]) if len(group) < len(points) else "", _ranked(grid, metric, group))
        for group in groups[:MAX_NAMED]
    )
    omitted = sum(map(len, groups[MAX_NAMED:]))
    more = Phrase(N_("Other points with a different ranking: {count}."), count=number(omitted)) if omitted else ""
    yield Claim(kind, Severity.NOTE, first, metric=key, detail=joined(*map(sentence, others), more), evidence={"figure": key})


def _ranked(grid: Grid, metric: Metric, group: Sequence[MetricPoint]) -> Phrase:
    """A single point is reported with its means."""
    rank = group[0]["ranks"][metric["key"]]

    def named(indices: Sequence[int]) -> str:
        if group[1:]:
            return grid.compared(*indices)
        means = {index: _mean(grid.cells[group[0]["cells"][index]], metric) for index in indices}
        return shortlist([Phrase(N_("{name} ({mean})"), name=grid.compared(index), mean=mean) for index, mean in means.items()])

    if not rank["behind"]:
        template = N_("{metric} does not differ significantly between {best}")
    elif metric["better"]:
        template = N_("{metric} is best with {best}, and significantly worse with {behind}")
    else:
        template = N_("{metric} is highest with {best}, and significantly lower with {behind}")
    text = Phrase(template, metric=_title(metric), best=named(rank["best"]), behind=named(rank["behind"]))
    return Phrase(N_("{claim}, while {names} cannot be ranked"), claim=text, names=named(rank["undecided"])) if rank["undecided"] else text


def _trade_offs(grid: Grid, point: MetricPoint, metrics: Sequence[Metric]) -> Iterator[str]:
    """Between the best value in the primary metric and one that it beats there."""

    def beats(first: int, second: int, metric: Metric) -> bool:
        pair = next((pair for pair in point["pairs"] if (pair["a"], pair["b"]) == (min(first, second), max(first, second))), None)
        found = pair["metrics"][metric["key"]] if pair and {first, second}.isdisjoint(point["ranks"][metric["key"]]["lacking"]) else None
        return bool(found and found["significant"] and metric["better"] * found["difference"] * (first - second) > 0)

    primary, rank = metrics[0], point["ranks"][metrics[0]["key"]]
    for other in (other for other in rank["behind"] if beats(rank["best"][0], other, primary)):
        for metric in (metric for metric in metrics[1:] if beats(other, rank["best"][0], metric)):
            text = trade_off(grid.compared(rank["best"][0]), _title(primary), grid.compared(other), _title(metric))
            yield at_place(grid.place(point["at"]), text)


def _title(metric: Metric) -> Phrase:
    return quoted(Phrase(metric["title"]))


def _estimate(cell: Configuration, key: str) -> Estimate | None:
    return metric_replication.estimates(cell.metrics).get(key)


def _mean(cell: Configuration, metric: Metric) -> str:
    found = _estimate(cell, metric["key"])
    return estimate(found["mean"] if found else None, None, metric["unit"])
