"""Ranks the configurations of a metric experiment at each point of the grid by paired differences."""

from collections.abc import Sequence
from itertools import takewhile
from typing import NamedTuple

from simulator.scenarios.document import ScenarioDocument
from simulator.studies.experiment import metric_replication
from simulator.studies.experiment.plan import all_pairs, compared_axis
from simulator.studies.experiment.results import (
    Metric,
    MetricAnswer,
    MetricFacts,
    MetricPair,
    MetricPoint,
    MetricRecord,
    Plan,
    Position,
    Rank,
)
from simulator.studies.experiment.verdict.pairs import PackedColumn, Pair, diffs, lines, pairs_of


class PackedCell(NamedTuple):
    """The statistics of a cell, and the per-seed values of each metric in place of its records."""

    facts: MetricFacts
    columns: dict[str, PackedColumn]


def answer(document: ScenarioDocument, plan: Plan, cells: Sequence[PackedCell]) -> MetricAnswer:
    """The result of a grid, from all its cells in order."""
    compare_all = all_pairs(document, plan)
    compared, metrics = compared_axis(document, plan), metric_replication.metrics(document, [cell.facts for cell in cells])
    return {
        "compared": compared,
        "measures": [metric["key"] for metric in metrics],
        "points": [] if compared is None else [_point(at, numbers, cells, metrics, compare_all) for at, numbers in lines(plan, compared)],
        "broken": sum(cell.facts["broken"] for cell in cells),
    }


def pack_cell(facts: MetricFacts, records: Sequence[MetricRecord]) -> PackedCell:
    """What `answer` needs of a cell."""
    return PackedCell(facts, {key: PackedColumn(metric_replication.column(records, key)) for key in metric_replication.estimates(facts)})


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
    estimates = [metric_replication.estimates(cell.facts).get(key) for cell in line]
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
