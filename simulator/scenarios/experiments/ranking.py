"""Ranks the configurations of a metric experiment at each point of the grid by paired differences, and describes the ranking."""

from collections.abc import Iterable, Mapping, Sequence
from itertools import takewhile
from typing import Any, NamedTuple

from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.experiments import studied
from simulator.scenarios.experiments.axes import label_of, setting_of, unit_of
from simulator.scenarios.experiments.headlines import NAMED_AT_MOST, joined, listed
from simulator.scenarios.experiments.pairs import PackedColumn, Pair, diffs, lines, pairs_of
from simulator.scenarios.experiments.plan import all_pairs, compared_axis
from simulator.scenarios.mistake import Phrase

Json = Mapping[str, Any]

BEST = N_("{subject}: best with {best}; significantly worse with {behind}.")
HIGHEST = N_("{subject}: highest with {best}; significantly lower with {behind}.")
LEVEL = N_("{subject}: no significant difference between the {count} configurations.")
ONLY = N_("{subject}: only {best} has a value in every seed.")
NOBODY = N_("{subject}: every configuration has seeds with no value.")
UNRANKED = {"undecided": N_("Too uncertain to rank: {names}."),
            "lacking": N_("Not ranked because some seeds have no value: {names}.")}
MEAN = N_("{subject}: {mean} on average.")
NO_VALUE = N_("{subject}: no seed has a value.")
AT = N_("{metric} (with {places})")
EVERYWHERE = N_("{metric} at all {count} points")
ELSEWHERE = N_("Other points with a different ranking: {count}.")
OTHERS = N_("Metrics with significant differences: {metrics}.")
BROKEN = N_("An invariant was violated in {broken} of {count} replications.")
BROKEN_WITH = N_("An invariant was violated in {broken} of {count} replications, with {names}.")


class Name(NamedTuple):
    """The label of a value or point as the first item of a list and as a later item: "Attackers = 2 and 4"."""

    first: Phrase
    later: Phrase


def answer(document: ScenarioDocument, plan: dict[str, Any], cells: Iterable[Json]) -> tuple[dict[str, Any], dict[str, Phrase]]:
    """The result of a grid and its summary for each metric, from all its cells in order."""
    cells, every = [_packed(cell) for cell in cells], all_pairs(document, plan)
    compared, metrics = compared_axis(document, plan), studied.metrics(document, [cell["facts"] for cell in cells])
    points = [] if compared is None else [_point(at, numbers, cells, metrics, every) for at, numbers in lines(plan, compared)]
    found = {"compared": compared, "measures": [metric["key"] for metric in metrics], "points": points,
             "broken": sum(cell["facts"]["broken"] for cell in cells)}
    if compared is None:
        names, said = [], {metric["key"]: [_alone(metric, cells[0])] for metric in metrics}
    else:
        axis = plan["axes"][compared]
        names = [_name(document, axis["path"], value) for value in axis["values"]]
        places = [_place(document, plan, point["at"]) for point in points]
        said = {metric["key"]: _ranked(metric, points, places, names, cells) + _others(metric, metrics, points) for metric in metrics}
    return found, {key: joined([*sentences, *_promises(found, names, cells)]) for key, sentences in said.items()}


def _packed(cell: Json) -> Json:
    keys = studied.by_key(cell["facts"], "estimate")
    return {"facts": cell["facts"], "columns": {key: PackedColumn(studied.column(cell["records"], key)) for key in keys}}


def _point(at: list[int | None], numbers: list[int], cells: Sequence[Json], metrics: Sequence[Json], every: bool) -> dict[str, Any]:
    """Unless `every` pair is compared, each metric is ranked against its own leader, and only the first metric's pairs are listed."""
    here = [cells[number] for number in numbers]
    rows = _rows(here, pairs_of(len(here), None if every else [_leader(metric, here) for metric in metrics[:1]]), metrics)
    ranks = {metric["key"]: _rank(metric, here, rows if every else _rows(here, pairs_of(len(here), [_leader(metric, here)]), [metric]))
             for metric in metrics}
    return {"at": at, "cells": numbers, "ranks": ranks, "pairs": rows}


def _rows(here: Sequence[Json], pairs: Sequence[Pair], metrics: Sequence[Json]) -> list[dict[str, Any]]:
    found = {key: diffs([cell["columns"][key].unpacked() if key in cell["columns"] else {} for cell in here], pairs)
             for key in (metric["key"] for metric in metrics)}
    return [{"a": a, "b": b, "metrics": {key: found[key][place] for key in found}} for place, (a, b) in enumerate(pairs)]


def _leader(metric: Json, here: Sequence[Json]) -> int:
    return next(iter(_rank(metric, here, [])["best"]), 0)


def _rank(metric: Json, here: Sequence[Json], rows: Sequence[Json]) -> dict[str, list[int]]:
    """Rank by mean. A cell with a missing value is not ranked: the mean of the jobs that finished hides those that did not."""
    key, sign = metric["key"], metric["better"] or 1
    estimates = [_estimate(cell, key) for cell in here]
    means = {place: estimate["mean"] for place, estimate in enumerate(estimates) if estimate and estimate["count"] == here[place]["facts"]["done"]}
    decided = [(row, row["metrics"][key]) for row in rows if row["a"] in means and row["b"] in means]
    beaten = {row["a" if sign * diff["difference"] > 0 else "b"] for row, diff in decided if diff and diff["significant"]}
    order = sorted(means, key=lambda place: -sign * means[place])
    best = list(takewhile(lambda place: place not in beaten, order))
    return {"best": best, "behind": [place for place in order if place in beaten],
            "undecided": [place for place in order[len(best):] if place not in beaten],
            "lacking": [place for place in range(len(here)) if place not in means]}


def _estimate(cell: Json, key: str) -> Any:
    return studied.by_key(cell["facts"], "estimate").get(key)


# Sentences


def _alone(metric: Json, cell: Json) -> Phrase:
    """The sentence for a grid without a compared axis."""
    subject, estimate = Phrase(metric["title"]), _estimate(cell, metric["key"])
    return Phrase(MEAN, subject=subject, mean=_written(estimate["mean"], metric["unit"])) if estimate else Phrase(NO_VALUE, subject=subject)


def _ranked(metric: Json, points: Sequence[Json], places: Sequence[Name], names: Sequence[Name], cells: Sequence[Json]) -> list[Phrase]:
    """Points with the same ranking share a sentence. A point with a unique ranking is reported with its means."""
    key, title = metric["key"], Phrase(metric["title"])
    alike: dict[tuple[frozenset[int], ...], list[int]] = {}
    for number, point in enumerate(points):
        alike.setdefault(tuple(map(frozenset, point["ranks"][key].values())), []).append(number)
    groups, said = list(alike.values()), []
    for group in groups[:NAMED_AT_MOST]:
        if len(groups) > 1:
            subject = Phrase(AT, metric=title, places=_listed([places[number] for number in group]))
        else:
            subject = Phrase(EVERYWHERE, metric=title, count=len(points)) if len(points) > 1 else title
        point = points[group[0]]
        said += _verdict(metric, subject, point["ranks"][key], names if len(group) > 1 else _with_means(metric, point, names, cells))
    untold = sum(map(len, groups[NAMED_AT_MOST:]))
    return [*said, Phrase(ELSEWHERE, count=untold)] if untold else said


def _with_means(metric: Json, point: Json, names: Sequence[Name], cells: Sequence[Json]) -> list[Name]:
    def told(place: int, name: Name) -> Name:
        mean = _written(_estimate(cells[point["cells"][place]], metric["key"])["mean"], metric["unit"])
        return Name(*(Phrase(N_("{name} ({mean})"), name=form, mean=mean) for form in name))

    return [name if place in point["ranks"][metric["key"]]["lacking"] else told(place, name) for place, name in enumerate(names)]


def _verdict(metric: Json, subject: Phrase, rank: Json, names: Sequence[Name]) -> list[Phrase]:
    best, behind = ([names[place] for place in rank[part]] for part in ("best", "behind"))
    if not best:
        return [Phrase(NOBODY, subject=subject)]
    if behind:
        said = Phrase(BEST if metric["better"] else HIGHEST, subject=subject, best=_listed(best), behind=_listed(behind))
    elif len(best) > 1:
        said = Phrase(LEVEL, subject=subject, count=len(best))
    else:
        return [Phrase(ONLY, subject=subject, best=best[0].first)]
    return [said, *(Phrase(words, names=_listed([names[place] for place in rank[part]]))
                    for part, words in UNRANKED.items() if rank[part])]


def _others(metric: Json, metrics: Sequence[Json], points: Sequence[Json]) -> list[Phrase]:
    """If this metric shows no significant difference, name the metrics that do."""
    telling = [other for other in metrics if any(point["ranks"][other["key"]]["behind"] for point in points)]
    return [Phrase(OTHERS, metrics=listed([Phrase(other["title"]) for other in telling]))] if telling and metric not in telling else []


def _promises(found: Json, names: Sequence[Name], cells: Sequence[Json]) -> list[Phrase]:
    """The sentence about invariant violations, if there were any."""
    if not found["broken"]:
        return []
    counts = {"broken": found["broken"], "count": sum(cell["facts"]["done"] for cell in cells)}
    guilty = [name for place, name in enumerate(names) if any(cells[point["cells"][place]]["facts"]["broken"] for point in found["points"])]
    return [Phrase(BROKEN_WITH, names=_listed(guilty), **counts) if guilty else Phrase(BROKEN, **counts)]


def _name(document: ScenarioDocument, path: str, value: object) -> Name:
    label, unit = label_of(document, path, value), unit_of(document, path)
    return Name(setting_of(document, path, value), Phrase("{number} {unit}", number=label, unit=unit) if unit and value else label)


def _place(document: ScenarioDocument, plan: Json, at: Sequence[int | None]) -> Name:
    """Name a point by its values on the other axes that have more than one value."""
    names = [_name(document, axis["path"], axis["values"][place])
             for axis, place in zip(plan["axes"], at, strict=True) if place is not None and len(axis["values"]) > 1]
    if len(names) == 1:
        return names[0]
    whole = joined([name.first for name in names] or [Phrase("")], "{this} · {that}")
    return Name(whole, whole)


def _listed(names: Sequence[Name]) -> Phrase:
    return listed([names[0].first, *(name.later for name in names[1:])])


def _written(mean: float, unit: str) -> str:
    """Format a mean to three significant digits, or as an integer if it is larger: "0.123 s", "93.1 %", "12,345"."""
    number, unit = (100 * mean, "%") if unit in ("share", "yes") else (mean, unit)
    digits = f"{number:,.0f}" if abs(number) >= 100 else f"{float(f'{number:.3g}'):.10g}"
    return f"{digits} {unit}".strip()
