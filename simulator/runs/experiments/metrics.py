"""An Experiment of `studied` metrics as JSON and as rows of tables, where that differs from one of latencies; in the language in force."""

from collections.abc import Mapping, Sequence
from functools import lru_cache
from typing import Any
from uuid import UUID

from django.utils.translation import gettext

from simulator.runs.models import Experiment, ExperimentCell
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.experiments import studied
from simulator.scenarios.experiments.plan import compared_axis

NO_SEED: Mapping[str, Any] = {"done": 0, "metrics": [], "broken": 0, "breaches": {}, "worst": None}
"""The facts of a Cell before its first seed."""


def heading(row: Experiment, document: ScenarioDocument) -> dict[str, Any]:
    """{"metrics": what its Cells have measured so far, "compared": the axis whose values are compared}."""
    return {"metrics": [{**metric, "title": gettext(metric["title"])} for metric in _measured(row.pk, row.stamp)],
            "compared": compared_axis(document, row.plan)}


def cell_numbers(cell: ExperimentCell, document: ScenarioDocument) -> dict[str, Any]:
    """What the seeds of a Cell come to."""
    facts = cell.facts or NO_SEED
    promises = {one.key: gettext(one.sentence) for one in document.facts.properties if one.key in facts["breaches"]}
    return {
        "metrics": studied.by_key(facts, "estimate"), "broken": facts["broken"], "worst": facts["worst"],
        "breaches": [{"property": key, "sentence": promises.get(key, key), "seeds": count}
                     for key, count in sorted(facts["breaches"].items())],
    }


def replication_json(record: Mapping[str, Any]) -> dict[str, Any]:
    """One seed."""
    return {"seed": record["seed"], "events": record["events"], "metrics": studied.by_key(record, "value"),
            "breaches": record["breaches"], "worst_ns": record["worst_ns"]}


def keys(row: Experiment, document: ScenarioDocument) -> list[str]:
    """The metrics that tables have columns for, also before the first seed."""
    return list(dict.fromkeys([*document.facts.experiment_metrics, *(metric["key"] for metric in _measured(row.pk, row.stamp))]))


def cell_row(cell: ExperimentCell, columns: Sequence[str]) -> dict[str, Any]:
    """Of every metric the mean, half its interval, and how many seeds have a value. No option is called as these columns are."""
    facts = cell.facts or NO_SEED
    estimates, worst = studied.by_key(facts, "estimate"), facts["worst"] or {"seed": None, "at_ns": None}
    found = {"seeds": facts["done"], "broken_seeds": facts["broken"]}
    for key in columns:
        estimate = estimates.get(key) or {"mean": None, "half": None, "count": 0}
        found |= {f"metrics.{key}": estimate["mean"], f"metrics.{key}_half": estimate["half"], f"metrics.{key}_seeds": estimate["count"]}
    return found | {"worst_seed": worst["seed"], "worst_at_ns": worst["at_ns"]}


def replication_row(record: Mapping[str, Any], columns: Sequence[str]) -> dict[str, Any]:
    """One seed, with the promises that it broke in one text."""
    values = studied.by_key(record, "value")
    return {"seed": record["seed"], **{f"metrics.{key}": values.get(key) for key in columns}, "breaches": " ".join(record["breaches"]),
            "worst_ns": record["worst_ns"], "events": record["events"]}


def like_replication(columns: Sequence[str]) -> dict[str, Any]:
    """The row of a seed that never was, each value of its column's type."""
    return replication_row({"seed": 0, "events": 0, "metrics": [], "breaches": [], "worst_ns": 0}, columns)


@lru_cache(maxsize=16)
def _measured(key: UUID, _stamp: int) -> list[dict[str, Any]]:
    """The stamp decides what is in the database, so this stays right."""
    row = Experiment.objects.get(pk=key)
    return studied.metrics(parse(row.document), [facts for facts in row.cells.values_list("facts", flat=True) if facts])
