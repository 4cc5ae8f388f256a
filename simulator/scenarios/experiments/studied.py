"""Replications of a system that names the metrics to be `studied`: the record of one seed, and what the seeds of a Cell come to.

RECORD: {"seed", "events", "metrics": [METRIC with "value": a number | None], "breaches": keys of the promises that were broken,
"worst_ns": when the first one was | None}
METRIC: {"key", "title", "unit", "better": 1 more, -1 less, 0 neither}
FACTS: {"done": seeds, "metrics": [METRIC with "estimate": ESTIMATE (cell.py) of the seeds that have a value | None], "broken": seeds that
broke a promise, "breaches": {a promise's key: seeds}, "worst": {"seed", "at_ns"}}

Both say what their numbers are called, so they can be read whatever the system studies later.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from math import inf, isfinite
from typing import Any

from simulator.engine.measure import OF_SYSTEM
from simulator.scenarios import play
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.experiments.cell import estimate

DIGITS = 12
"""Of a value, so many are kept: two sums that differ by their rounding alone would do so in every seed, and be significant."""

Record = Mapping[str, Any]


def record(document: ScenarioDocument, seed: int, beat: Callable[[], None] = lambda: None) -> dict[str, Any]:
    """The RECORD of one seed: what the summary of its Run says. `beat` is called after every sample; it may raise to end it."""
    playing = play.prepare(document, seed, keep=False)
    for _segment in playing.segments(first=len(playing.plan.windows()), lived=beat):
        pass
    summary = playing.summary()
    told = {metric["key"]: metric for metric in summary["metrics"]}
    better = {measure.at: measure.better for measure in document.facts.measures}
    return {
        "seed": seed, "events": summary["events"],
        "metrics": [{**told[key], "value": _number(told[key]["value"]), "better": better.get(OF_SYSTEM + key, 0)}
                    for key in document.facts.experiment_metrics if key in told],
        "breaches": sorted(breach["property"] for breach in summary["breaches"]),
        "worst_ns": min((breach["at_ns"] for breach in summary["breaches"]), default=None),
    }


def facts(document: ScenarioDocument, records: Sequence[Record]) -> dict[str, Any]:
    """The FACTS of one or more records."""
    told = _told(document, records)
    worst = min(records, key=lambda one: _rank(one, told))
    return {
        "done": len(records),
        "metrics": [{**metric, "estimate": _estimate(list(column(records, metric["key"]).values()))} for metric in told],
        "broken": sum(bool(one["breaches"]) for one in records),
        "breaches": dict(Counter(key for one in records for key in one["breaches"])),
        "worst": {"seed": worst["seed"], "at_ns": worst["worst_ns"]},
    }


def metrics(document: ScenarioDocument, cells: Sequence[Record]) -> list[dict[str, Any]]:
    """The METRICs of which the FACTS of some Cell have a value; the most telling one even where none has."""
    valued = {metric["key"] for one in cells for metric in one["metrics"] if metric["estimate"]}
    return [metric for place, metric in enumerate(_told(document, cells)) if place == 0 or metric["key"] in valued]


def by_key(holder: Record, field: str) -> dict[str, Any]:
    """Each "value" of a RECORD, or each "estimate" of FACTS, by the key of its metric."""
    return {metric["key"]: metric[field] for metric in holder["metrics"]}


def column(records: Iterable[Record], key: str) -> dict[int, float]:
    """The values of one metric by seed, of the seeds that have one."""
    values = ((one["seed"], by_key(one, "value").get(key)) for one in records)
    return {seed: value for seed, value in values if value is not None}


def _told(document: ScenarioDocument, holders: Iterable[Record]) -> list[dict[str, Any]]:
    """Every METRIC that one of these RECORDs or FACTS tells of, the most telling first: a Config need not have them all."""
    found = {metric["key"]: metric for holder in holders for metric in holder["metrics"]}
    return [{name: found[key][name] for name in ("key", "title", "unit", "better")}
            for key in dict.fromkeys([*document.facts.experiment_metrics, *found]) if key in found]


def _estimate(values: Sequence[float]) -> dict[str, Any] | None:
    """What is the same in every seed has no interval, not even one of rounding errors."""
    return {"mean": values[0], "half": 0.0, "count": len(values)} if len(values) > 1 and len(set(values)) == 1 else estimate(values)


def _number(value: object) -> float | None:
    """Yes and no count as 1 and 0; a text is no number."""
    return float(f"{value:.{DIGITS}g}") if isinstance(value, (int, float)) and isfinite(value) else None


def _rank(one: Record, told: Sequence[Record]) -> tuple[float, ...]:
    """Least of the worst seed: that which breaks a promise soonest, else by metric after metric, no value being worse than any."""
    values = by_key(one, "value")
    goodness = (-inf if values.get(metric["key"]) is None else metric["better"] * values[metric["key"]] for metric in told)
    return inf if one["worst_ns"] is None else one["worst_ns"], *goodness, one["seed"]
