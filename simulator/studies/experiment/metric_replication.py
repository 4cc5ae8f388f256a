"""Replications of a system that defines `experiment_metrics`: the record of one seed, and the statistics of a cell.

Both store the titles and units of their metrics, so they stay readable if the system's metrics change later.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from math import inf, isfinite

from simulator.engine.measure import OF_SYSTEM
from simulator.scenarios import play
from simulator.scenarios.document import ScenarioDocument
from simulator.studies.experiment.cell import estimate
from simulator.studies.experiment.results import Estimate, Metric, MetricFacts, MetricRecord

DIGITS = 12
"""Significant digits to keep. Otherwise two sums that differ only by rounding would differ in every seed and appear significant."""


def record(document: ScenarioDocument, seed: int, beat: Callable[[], None] = lambda: None) -> MetricRecord:
    """Run one seed and return its record. `beat` is called after every sample and may raise to abort the run."""
    run = play.prepare(document, seed, keep=False)
    for _segment in run.segments(first=len(run.plan.windows()), lived=beat):
        pass
    summary = run.summary()
    run.close()
    reported = {metric["key"]: metric for metric in summary["metrics"]}
    better = {measure.at: measure.better for measure in document.facts.reporting.measures}
    deciding = {measure.at: measure.better for measure in document.facts.reporting.client_measures}
    return {
        "seed": seed,
        "events": summary["events"],
        "metrics": [
            {
                "key": key,
                "title": reported[key]["title"],
                "unit": reported[key]["unit"],
                "value": _number(reported[key]["value"]),
                "better": (deciding | better).get(OF_SYSTEM + key, 0),
            }
            for key in recorded_keys(document)
            if key in reported
        ],
        "breaches": sorted(violation["property"] for violation in summary["breaches"]),
        "worst_ns": min((violation["at_ns"] for violation in summary["breaches"]), default=None),
    }


def recorded_keys(document: ScenarioDocument) -> list[str]:
    """The system's `experiment_metrics`, and any other metrics that decide which setup is better."""
    measures = document.facts.reporting.client_measures
    deciding = (measure.at.removeprefix(OF_SYSTEM) for measure in measures if measure.at.startswith(OF_SYSTEM))
    return list(dict.fromkeys([*document.facts.experiments.experiment_metrics, *deciding]))


def facts(document: ScenarioDocument, records: Sequence[MetricRecord]) -> MetricFacts:
    """The statistics of one or more records."""
    reported = _reported_metrics(document, records)
    worst = min(records, key=lambda replication: _worst_first(replication, reported))
    return {
        "done": len(records),
        "metrics": [{**metric, "estimate": _estimate(list(column(records, metric["key"]).values()))} for metric in reported],
        "broken": sum(bool(replication["breaches"]) for replication in records),
        "breaches": dict(Counter(key for replication in records for key in replication["breaches"])),
        "worst": {"seed": worst["seed"], "at_ns": worst["worst_ns"]},
    }


def metrics(document: ScenarioDocument, cells: Sequence[MetricFacts]) -> list[Metric]:
    """The metrics that have a value in at least one cell. The primary metric is always included."""
    with_values = {metric["key"] for cell in cells for metric in cell["metrics"] if metric["estimate"]}
    return [metric for index, metric in enumerate(_reported_metrics(document, cells)) if index == 0 or metric["key"] in with_values]


def values(replication: MetricRecord) -> dict[str, float | None]:
    """The values of one seed, by metric key."""
    return {metric["key"]: metric["value"] for metric in replication["metrics"]}


def estimates(cell: MetricFacts) -> dict[str, Estimate | None]:
    """The estimates of a cell, by metric key."""
    return {metric["key"]: metric["estimate"] for metric in cell["metrics"]}


def column(records: Iterable[MetricRecord], key: str) -> dict[int, float]:
    """The values of one metric by seed. Seeds without a value are left out."""
    by_seed = ((replication["seed"], values(replication).get(key)) for replication in records)
    return {seed: value for seed, value in by_seed if value is not None}


def _reported_metrics(document: ScenarioDocument, sources: Iterable[MetricRecord | MetricFacts]) -> list[Metric]:
    """Every metric that appears in these records or cells, in the system's order. A config need not report all of them."""
    by_key: dict[str, Metric] = {metric["key"]: metric for source in sources for metric in source["metrics"]}
    ordered = [by_key[key] for key in dict.fromkeys([*document.facts.experiments.experiment_metrics, *by_key]) if key in by_key]
    return [Metric(key=metric["key"], title=metric["title"], unit=metric["unit"], better=metric["better"]) for metric in ordered]


def _estimate(samples: Sequence[float]) -> Estimate | None:
    """Estimate the mean. Identical values get an interval of width 0, without rounding errors."""
    if len(samples) > 1 and len(set(samples)) == 1:
        return {"mean": samples[0], "half": 0.0, "count": len(samples)}
    return estimate(samples)


def _number(value: object) -> float | None:
    """A finite number rounded to DIGITS. Booleans count as 1 and 0; anything else is None."""
    return float(f"{value:.{DIGITS}g}") if isinstance(value, (int, float)) and isfinite(value) else None


def _worst_first(replication: MetricRecord, reported: Sequence[Metric]) -> tuple[float, ...]:
    """Sort key with the worst seed first: earliest invariant violation, then each metric in order. A missing value is the worst."""
    by_key = values(replication)
    scores = (-inf if (value := by_key.get(metric["key"])) is None else metric["better"] * value for metric in reported)
    return inf if replication["worst_ns"] is None else replication["worst_ns"], *scores, replication["seed"]
