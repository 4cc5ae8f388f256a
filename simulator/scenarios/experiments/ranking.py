"""Ranks the configurations of a metric experiment at each point of the grid by paired differences, and describes the ranking."""

from collections.abc import Iterable, Sequence
from itertools import takewhile
from typing import Literal, NamedTuple

from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.experiments import metric_replication
from simulator.scenarios.experiments.axes import label_of, setting_of, unit_of
from simulator.scenarios.experiments.headlines import MAX_NAMED, joined, listed
from simulator.scenarios.experiments.pairs import PackedColumn, Pair, diffs, lines, pairs_of
from simulator.scenarios.experiments.plan import all_pairs, compared_axis
from simulator.scenarios.experiments.results import (
    Estimate,
    Metric,
    MetricAnswer,
    MetricCell,
    MetricFacts,
    MetricPair,
    MetricPoint,
    Plan,
    Position,
    Rank,
)
from simulator.scenarios.mistake import Phrase

BEST = N_("{subject}: best with {best}; significantly worse with {behind}.")
HIGHEST = N_("{subject}: highest with {best}; significantly lower with {behind}.")
NO_DIFFERENCE = N_("{subject}: no significant difference between the {count} configurations.")
ONLY = N_("{subject}: only {best} produced a value for every seed.")
ALL_INCOMPLETE = N_("{subject}: no configuration produced a value for every seed.")
UNRANKED: dict[Literal["undecided", "lacking"], str] = {
    "undecided": N_("Too uncertain to rank: {names}."),
    "lacking": N_("Not ranked because some seeds produced no value: {names}."),
}
MEAN = N_("{subject}: {mean} on average.")
NO_VALUE = N_("{subject}: no seed produced a value.")
AT = N_("{metric} (with {places})")
EVERYWHERE = N_("{metric} at all {count} points")
ELSEWHERE = N_("Other points with a different ranking: {count}.")
OTHERS = N_("Metrics with significant differences: {metrics}.")
VIOLATED = N_("An invariant was violated in {broken} of {count} replications.")
VIOLATED_WITH = N_("An invariant was violated in {broken} of {count} replications, with {names}.")


class Name(NamedTuple):
    """The label of a value or point as the first item of a list and as a later item: "Attackers = 2 and 4"."""

    first: Phrase
    later: Phrase


class PackedCell(NamedTuple):
    """The statistics of a cell, and the per-seed values of each metric in place of its records."""

    facts: MetricFacts
    columns: dict[str, PackedColumn]


def conclusion(document: ScenarioDocument, plan: Plan, stored: Iterable[MetricCell]) -> tuple[MetricAnswer, dict[str, Phrase]]:
    """The result of a grid and its summary for each metric, from all its cells in order."""
    cells, compare_all = [_packed(cell) for cell in stored], all_pairs(document, plan)
    compared, metrics = compared_axis(document, plan), metric_replication.metrics(document, [cell.facts for cell in cells])
    points = [] if compared is None else [_point(at, numbers, cells, metrics, compare_all) for at, numbers in lines(plan, compared)]
    result: MetricAnswer = {
        "compared": compared,
        "measures": [metric["key"] for metric in metrics],
        "points": points,
        "broken": sum(cell.facts["broken"] for cell in cells),
    }
    if compared is None:
        names, sentences = [], {metric["key"]: [_mean_sentence(metric, cells[0])] for metric in metrics}
    else:
        axis = plan["axes"][compared]
        names = [_name(document, axis["path"], value) for value in axis["values"]]
        places = [_point_name(document, plan, point["at"]) for point in points]
        sentences = {
            metric["key"]: _ranking_sentences(metric, points, places, names, cells) + _other_metrics(metric, metrics, points)
            for metric in metrics
        }
    return result, {key: joined([*parts, *_violations(result, names, cells)]) for key, parts in sentences.items()}


def _packed(cell: MetricCell) -> PackedCell:
    keys = metric_replication.estimates(cell["facts"])
    return PackedCell(cell["facts"], {key: PackedColumn(metric_replication.column(cell["records"], key)) for key in keys})


def _point(at: Position, numbers: list[int], cells: Sequence[PackedCell], metrics: Sequence[Metric], compare_all: bool) -> MetricPoint:
    """Without `compare_all`, each metric is ranked against its own leader, and only the first metric's pairs are listed."""
    line = [cells[number] for number in numbers]
    leaders = None if compare_all else [_leader(metric, line) for metric in metrics[:1]]
    rows = _pair_differences(line, pairs_of(len(line), leaders), metrics)
    ranks = {}
    for metric in metrics:
        tested = rows if compare_all else _pair_differences(line, pairs_of(len(line), [_leader(metric, line)]), [metric])
        ranks[metric["key"]] = _rank(metric, line, tested)
    return {"at": at, "cells": numbers, "ranks": ranks, "pairs": rows}


def _pair_differences(line: Sequence[PackedCell], pairs: Sequence[Pair], metrics: Sequence[Metric]) -> list[MetricPair]:
    differences = {
        key: diffs([cell.columns[key].unpacked() if key in cell.columns else {} for cell in line], pairs)
        for key in (metric["key"] for metric in metrics)
    }
    return [{"a": a, "b": b, "metrics": {key: differences[key][index] for key in differences}} for index, (a, b) in enumerate(pairs)]


def _leader(metric: Metric, line: Sequence[PackedCell]) -> int:
    return next(iter(_rank(metric, line, [])["best"]), 0)


def _rank(metric: Metric, line: Sequence[PackedCell], rows: Sequence[MetricPair]) -> Rank:
    """Rank by mean. A cell with a missing value is not ranked: the mean of the jobs that finished hides those that did not."""
    key, sign = metric["key"], metric["better"] or 1
    estimates = [_estimate(cell, key) for cell in line]
    means = {
        index: estimate["mean"] for index, estimate in enumerate(estimates) if estimate and estimate["count"] == line[index].facts["done"]
    }
    decided = [(row, row["metrics"][key]) for row in rows if row["a"] in means and row["b"] in means]
    beaten = {row["a" if sign * diff["difference"] > 0 else "b"] for row, diff in decided if diff and diff["significant"]}
    order = sorted(means, key=lambda index: -sign * means[index])
    best = list(takewhile(lambda index: index not in beaten, order))
    return {
        "best": best,
        "behind": [index for index in order if index in beaten],
        "undecided": [index for index in order[len(best) :] if index not in beaten],
        "lacking": [index for index in range(len(line)) if index not in means],
    }


def _estimate(cell: PackedCell, key: str) -> Estimate | None:
    return metric_replication.estimates(cell.facts).get(key)


# Sentences


def _mean_sentence(metric: Metric, cell: PackedCell) -> Phrase:
    """The sentence for a grid without a compared axis."""
    subject, estimate = Phrase(metric["title"]), _estimate(cell, metric["key"])
    if not estimate:
        return Phrase(NO_VALUE, subject=subject)
    return Phrase(MEAN, subject=subject, mean=_format_mean(estimate["mean"], metric["unit"]))


def _ranking_sentences(
    metric: Metric, points: Sequence[MetricPoint], places: Sequence[Name], names: Sequence[Name], cells: Sequence[PackedCell]
) -> list[Phrase]:
    """Points with the same ranking share a sentence. A point with a unique ranking is reported with its means."""
    key, title = metric["key"], Phrase(metric["title"])
    by_ranking: dict[tuple[frozenset[int], ...], list[int]] = {}
    for number, point in enumerate(points):
        by_ranking.setdefault(tuple(map(frozenset, point["ranks"][key].values())), []).append(number)
    groups, sentences = list(by_ranking.values()), []
    for group in groups[:MAX_NAMED]:
        if len(groups) > 1:
            subject = Phrase(AT, metric=title, places=_listed([places[number] for number in group]))
        else:
            subject = Phrase(EVERYWHERE, metric=title, count=len(points)) if len(points) > 1 else title
        point = points[group[0]]
        sentences += _verdict(metric, subject, point["ranks"][key], names if len(group) > 1 else _with_means(metric, point, names, cells))
    omitted = sum(map(len, groups[MAX_NAMED:]))
    return [*sentences, Phrase(ELSEWHERE, count=omitted)] if omitted else sentences


def _with_means(metric: Metric, point: MetricPoint, names: Sequence[Name], cells: Sequence[PackedCell]) -> list[Name]:
    def with_mean(index: int, name: Name) -> Name:
        estimate = _estimate(cells[point["cells"][index]], metric["key"])
        assert estimate, "a ranked cell has a value in every seed"
        mean = _format_mean(estimate["mean"], metric["unit"])
        return Name(*(Phrase(N_("{name} ({mean})"), name=form, mean=mean) for form in name))

    return [name if index in point["ranks"][metric["key"]]["lacking"] else with_mean(index, name) for index, name in enumerate(names)]


def _verdict(metric: Metric, subject: Phrase, rank: Rank, names: Sequence[Name]) -> list[Phrase]:
    best, behind = [names[index] for index in rank["best"]], [names[index] for index in rank["behind"]]
    if not best:
        return [Phrase(ALL_INCOMPLETE, subject=subject)]
    if behind:
        sentence = Phrase(BEST if metric["better"] else HIGHEST, subject=subject, best=_listed(best), behind=_listed(behind))
    elif len(best) > 1:
        sentence = Phrase(NO_DIFFERENCE, subject=subject, count=len(best))
    else:
        return [Phrase(ONLY, subject=subject, best=best[0].first)]
    return [
        sentence,
        *(Phrase(template, names=_listed([names[index] for index in rank[part]])) for part, template in UNRANKED.items() if rank[part]),
    ]


def _other_metrics(metric: Metric, metrics: Sequence[Metric], points: Sequence[MetricPoint]) -> list[Phrase]:
    """If this metric shows no significant difference, name the metrics that do."""
    significant = [other for other in metrics if any(point["ranks"][other["key"]]["behind"] for point in points)]
    return (
        [Phrase(OTHERS, metrics=listed([Phrase(other["title"]) for other in significant]))]
        if significant and metric not in significant
        else []
    )


def _violations(result: MetricAnswer, names: Sequence[Name], cells: Sequence[PackedCell]) -> list[Phrase]:
    """The sentence about invariant violations, if there were any."""
    if not result["broken"]:
        return []
    counts = {"broken": result["broken"], "count": sum(cell.facts["done"] for cell in cells)}
    violating = [
        name for index, name in enumerate(names) if any(cells[point["cells"][index]].facts["broken"] for point in result["points"])
    ]
    return [Phrase(VIOLATED_WITH, names=_listed(violating), **counts) if violating else Phrase(VIOLATED, **counts)]


def _name(document: ScenarioDocument, path: str, value: object) -> Name:
    label, unit = label_of(document, path, value), unit_of(document, path)
    return Name(setting_of(document, path, value), Phrase("{number} {unit}", number=label, unit=unit) if unit and value else label)


def _point_name(document: ScenarioDocument, plan: Plan, at: Sequence[int | None]) -> Name:
    """Name a point by its values on the other axes that have more than one value."""
    names = [
        _name(document, axis["path"], axis["values"][index])
        for axis, index in zip(plan["axes"], at, strict=True)
        if index is not None and len(axis["values"]) > 1
    ]
    if len(names) == 1:
        return names[0]
    combined = joined([name.first for name in names] or [Phrase("")], "{this} · {that}")
    return Name(combined, combined)


def _listed(names: Sequence[Name]) -> Phrase:
    return listed([names[0].first, *(name.later for name in names[1:])])


def _format_mean(mean: float, unit: str) -> str:
    """Format a mean to three significant digits, or as an integer if it is larger: "0.123 s", "93.1 %", "12,345"."""
    number, unit = (100 * mean, "%") if unit in ("share", "yes") else (mean, unit)
    digits = f"{number:,.0f}" if abs(number) >= 100 else f"{float(f'{number:.3g}'):.10g}"
    return f"{digits} {unit}".strip()
