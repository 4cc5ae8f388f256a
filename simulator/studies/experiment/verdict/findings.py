"""What a grid says as a whole: who is better on the same seeds, and what load each bears. results.py has the type, LatencyAnswer."""

from collections.abc import Iterable, Sequence

from simulator.engine.measure import OF_SYSTEM
from simulator.judges.knee import load
from simulator.scenarios.document import ScenarioDocument
from simulator.studies.experiment.verdict import verdicts
from simulator.studies.experiment.cell import measure
from simulator.studies.experiment.verdict.pairs import PackedColumn, diffs, lines, pairs_of
from simulator.studies.experiment.plan import all_pairs, cell_document, compared_axis, load_axis
from simulator.studies.experiment.verdict.prediction_interval import widening_of_differences
from simulator.studies.experiment.results import LatencyFacts


MEASURES = ("mean_ms", "p99_ms", "failure_share")
RANKED = ("p99_ms", "mean_ms")
STABLE = {(True, True): "both", (True, False): "a", (False, True): "b", (False, False): "neither"}


def answer(document: ScenarioDocument, plan: dict, cells: Iterable[dict]) -> dict:
    """The LatencyAnswer of all Cells in order, each {"facts", "records"} with two seeds or more. It keeps the records of one at a time."""
    measures = [*MEASURES, *(["failed_or_late"] if "late_ms" in plan else [])]
    extras = [measure.at.removeprefix(OF_SYSTEM) for measure in document.facts.reporting.client_measures]
    cells, every = [_packed(cell, measures, extras) for cell in cells], all_pairs(document, plan)
    compared, loads = compared_axis(document, plan), load_axis(document, plan)
    objective = verdicts.objective_of(document, plan)
    able = [verdicts.served(cell["facts"], objective).served for cell in cells]
    met = [verdicts.meets(cell["facts"], objective) for cell in cells] if objective else None
    return {
        "compared": compared, "measures": measures, "baselines": [] if compared is None else _baselines(document, plan, compared),
        "points": [] if compared is None else [_point(at, numbers, cells, able, every) for at, numbers in lines(plan, compared)],
        "loads": [] if loads is None else [_load(plan, loads, at, numbers, cells, able, met) for at, numbers in lines(plan, loads)],
        "served": sum(able),
    }


def ranked(facts: Sequence[LatencyFacts], served: Iterable[int], name: str) -> dict[int, float]:
    """The latency `name`, one of RANKED, of the values that serve the load, by index and lowest first."""
    found = {place: latency[name.removesuffix("_ms")]["mean"] for place in served if (latency := facts[place]["latency_ms"])}
    return dict(sorted(found.items(), key=lambda item: item[1]))


def _baselines(document: ScenarioDocument, plan: dict, compared: int) -> list[int]:
    """The values that make an ideal baseline, tried with the first value of each other axis."""
    is_baseline = document.facts.reporting.is_baseline
    if is_baseline is None:
        return []
    at, _numbers = next(lines(plan, compared))
    positions = (tuple(index if fixed is None else fixed for fixed in at) for index in range(len(plan["axes"][compared]["values"])))
    return [position[compared] for position in positions if is_baseline(cell_document(document, plan, position).options)]


def _packed(cell: dict, measures: Sequence[str], extras: Sequence[str]) -> dict:
    return {"facts": cell["facts"], "widening": widening_of_differences(cell["records"]),
            "columns": {name: PackedColumn(_column(cell, name)) for name in measures},
            "extras": {name: PackedColumn({record["seed"]: record["extras"].get(name, 0) for record in cell["records"]})
                       for name in extras if name in cell["facts"]["extras"]}}


def _point(at: list, numbers: list[int], cells: Sequence[dict], able: Sequence[bool], every: bool) -> dict:
    here = [cells[number] for number in numbers]
    served = [place for place, number in enumerate(numbers) if able[number]]
    leaders = [next(iter(ranked([cell["facts"] for cell in here], served, name)), 0) for name in RANKED]
    shares = {place: cell["facts"]["failed_or_late"]["mean"] for place, cell in enumerate(here) if "failed_or_late" in cell["facts"]}
    leaders += sorted(shares, key=lambda place: (shares[place], place != leaders[0]))[:1]
    pairs = pairs_of(len(here), None if every else leaders)
    found = {name: _differences(here, pairs, name) for name in here[0]["columns"]}
    rows = [{"a": a, "b": b, **{name: found[name][place] for name in found},
             "stable": STABLE[here[a]["facts"]["stable"], here[b]["facts"]["stable"]]} for place, (a, b) in enumerate(pairs)]
    for name in dict.fromkeys(name for cell in here for name in cell["extras"]):
        columns = [cell["extras"][name].unpacked() if name in cell["extras"] else {} for cell in here]
        for row, difference in zip(rows, diffs(columns, pairs, here[0]["widening"]), strict=True):
            row.setdefault("extras", {})[name] = difference
    bests = {name: _best(served, here, rows, name) for name in RANKED}
    return {"at": at, "cells": numbers, "served": served, "best": bests["mean_ms"], "bests": bests, "pairs": rows}


def _differences(here: Sequence[dict], pairs: list[tuple], name: str) -> list[dict | None]:
    """The PairedDifference of every pair in one measure, None where one of the two has no such number."""
    return diffs([cell["columns"][name].unpacked() for cell in here], pairs, here[0]["widening"])


def _column(cell: dict, name: str) -> dict[int, float]:
    """The numbers of a Cell by seed; none of latency where it is unstable."""
    if name.endswith("_ms") and not cell["facts"]["stable"]:
        return {}
    values = ((record["seed"], measure(record, name)) for record in cell["records"])
    return {seed: value for seed, value in values if value is not None}


def _best(served: Sequence[int], here: Sequence[dict], rows: list[dict], name: str) -> int | None:
    """Fast answers to fewer requests are no better: who does not serve the load is out of the race."""
    wins = dict.fromkeys(served, 0)
    for row in rows:
        if row["a"] in wins and row["b"] in wins and row[name] and row[name]["lower"]:
            wins[row[row[name]["lower"]]] += 1
    return next((place for place in served if wins[place] == len(served) - 1 and here[place]["facts"]["latency_ms"]), None)


def _load(plan: dict, axis: int, at: list, numbers: list[int], cells: Sequence[dict], able: Sequence[bool], met: Sequence[bool] | None) -> dict:
    here = [cells[number]["facts"] for number in numbers]
    rates = [one["throughput_per_s"]["mean"] if one["throughput_per_s"] else None for one in here]
    latencies = [one["latency_ms"]["mean"]["mean"] if one["latency_ms"] else None for one in here]
    values = [*plan["axes"][axis]["values"], None]  # None is where not even the first is borne

    def borne(good: Sequence[bool]) -> tuple:
        found = load(good, rates, latencies)
        return values[-1 if found.largest is None else found.largest], found.open, found

    stable, is_open, _found = borne([one["stable"] for one in here])
    served, served_open, found = borne([able[number] for number in numbers])
    largest_met, met_open, _found = borne([met[number] for number in numbers]) if met else (None, False, None)
    return {
        "at": at, "axis": axis, "largest_stable": stable, "open": is_open, "largest_served": served, "served_open": served_open,
        **({"largest_met": largest_met, "met_open": met_open} if met else {}),
        "knee": values[-1 if found.knee is None else found.knee], "knee_open": found.knee_open, "power": list(found.powers),
    }
