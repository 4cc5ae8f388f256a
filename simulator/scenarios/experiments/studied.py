"""Replications of a system that defines `experiment_metrics`: the record of one seed, and the statistics of a cell.

Both store the titles and units of their metrics, so they stay readable if the system's metrics change later.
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
"""Significant digits to keep. Otherwise two sums that differ only by rounding would differ in every seed and appear significant."""

Record = Mapping[str, Any]


def record(document: ScenarioDocument, seed: int, beat: Callable[[], None] = lambda: None) -> dict[str, Any]:
    """Run one seed and return its record. `beat` is called after every sample and may raise to abort the run."""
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
    """The statistics of one or more records."""
    told = _told(document, records)
    worst = min(records, key=lambda replication: _rank(replication, told))
    return {
        "done": len(records),
        "metrics": [{**metric, "estimate": _estimate(list(column(records, metric["key"]).values()))} for metric in told],
        "broken": sum(bool(replication["breaches"]) for replication in records),
        "breaches": dict(Counter(key for replication in records for key in replication["breaches"])),
        "worst": {"seed": worst["seed"], "at_ns": worst["worst_ns"]},
    }


def metrics(document: ScenarioDocument, cells: Sequence[Record]) -> list[dict[str, Any]]:
    """The metrics that have a value in at least one cell. The primary metric is always included."""
    valued = {metric["key"] for cell in cells for metric in cell["metrics"] if metric["estimate"]}
    return [metric for place, metric in enumerate(_told(document, cells)) if place == 0 or metric["key"] in valued]


def by_key(holder: Record, field: str) -> dict[str, Any]:
    """The values of a record, by metric key."""
    return {metric["key"]: metric[field] for metric in holder["metrics"]}


def column(records: Iterable[Record], key: str) -> dict[int, float]:
    """The values of one metric by seed. Seeds without a value are left out."""
    values = ((replication["seed"], by_key(replication, "value").get(key)) for replication in records)
    return {seed: value for seed, value in values if value is not None}


def _told(document: ScenarioDocument, holders: Iterable[Record]) -> list[dict[str, Any]]:
    """Every metric that appears in these records or cells, in the system's order. A config need not report all of them."""
    found = {metric["key"]: metric for holder in holders for metric in holder["metrics"]}
    return [{name: found[key][name] for name in ("key", "title", "unit", "better")}
            for key in dict.fromkeys([*document.facts.experiment_metrics, *found]) if key in found]


def _estimate(values: Sequence[float]) -> dict[str, Any] | None:
    """Estimate the mean. Identical values get an interval of width 0, without rounding errors."""
    return {"mean": values[0], "half": 0.0, "count": len(values)} if len(values) > 1 and len(set(values)) == 1 else estimate(values)


def _number(value: object) -> float | None:
    """A finite number rounded to DIGITS. Booleans count as 1 and 0; anything else is None."""
    return float(f"{value:.{DIGITS}g}") if isinstance(value, (int, float)) and isfinite(value) else None


def _rank(replication: Record, told: Sequence[Record]) -> tuple[float, ...]:
    """Sort key with the worst seed first: earliest invariant violation, then each metric in order. A missing value is the worst."""
    values = by_key(replication, "value")
    goodness = (-inf if values.get(metric["key"]) is None else metric["better"] * values[metric["key"]] for metric in told)
    return inf if replication["worst_ns"] is None else replication["worst_ns"], *goodness, replication["seed"]
