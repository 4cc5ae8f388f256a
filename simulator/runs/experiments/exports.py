"""Takes an Experiment out of the database as tables for other tools: a row a Cell, or a row a replication."""

import json
from collections.abc import Iterable, Iterator
from functools import partial

from django.utils.translation import gettext

from simulator.engine.clock import S
from simulator.judges.objective import Objective
from simulator.runs.access import Who
from simulator.runs.privacy.redaction import discreet
from simulator.runs.experiments import metrics
from simulator.runs.experiments.parquet import parquet
from simulator.runs.experiments.presentation import RATES, REPLICATION, experiment_json, replication_json
from simulator.runs.models import Experiment, ExperimentCell
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.experiments import verdicts
from simulator.scenarios.experiments.axes import label_of
from simulator.scenarios.experiments.cell import LATENCIES

FORMAT = "distviz-experiment/1"
ESTIMATES = ("throughput_per_s", "goodput_per_s", "offered_per_s", "failure_share", "utilisation", "server_hours")


def export_cells(row: Experiment) -> list[dict]:
    """A dict a Cell, all with the same keys: its place on each axis, then every number with half its interval."""
    document = parse(row.document)
    cells = list(row.cells.order_by("number").defer("records", "tail"))
    if document.facts.experiment_metrics:
        keys = metrics.keys(row, document)
        return [_place(document, row.plan, cell) | metrics.cell_row(cell, keys) for cell in cells]
    extras = sorted({name for cell in cells if cell.facts for name in cell.facts["extras"]})
    outcomes = sorted({name for cell in cells if cell.facts for name in cell.facts["outcomes"]})
    objective = verdicts.objective_of(document, row.plan)
    return [_place(document, row.plan, cell) | _numbers(cell, extras, outcomes, objective) for cell in cells]


def export_replications(row: Experiment) -> list[dict]:
    """A dict a replication, by Cell and seed, all with the same keys."""
    return [one for rows in replication_rows(row) for one in rows]


def replication_rows(row: Experiment) -> Iterator[list[dict]]:
    """The rows of `export_replications`, one Cell at a time."""
    document = parse(row.document)
    written = partial(metrics.replication_row, columns=metrics.keys(row, document)) if document.facts.experiment_metrics else replication_json
    for cell in row.cells.order_by("number").defer("tail", "records"):
        place = _place(document, row.plan, cell)
        yield [place | written(record) for record in row.cells.values_list("records", flat=True).get(pk=cell.pk)]


def like_replications(row: Experiment) -> dict:
    """A replication that never was, to tell the columns while there is none."""
    document = parse(row.document)
    place = _place(document, row.plan, row.cells.first())
    if document.facts.experiment_metrics:
        return place | metrics.like_replication(metrics.keys(row, document))
    return place | {"seed": 0, "stable": True} | dict.fromkeys(REPLICATION, 0.5)


def export_parquet(rows: Iterable[dict], like: dict | None = None) -> bytes:
    """Rows as an Apache Parquet file; without any, its columns are those of `like`."""
    return parquet(rows, like)


def export_results(row: Experiment, who: Who) -> dict:
    """The whole Experiment as JSON, with the Scenario and the plan that it was made from: the two fix every number."""
    whole = experiment_json(row, who)
    for mine in ("mine", "stamp", "visibility"):
        del whole[mine]
    inputs = discreet({"document": row.document, "plan": row.plan}, row, who)
    return {"format": FORMAT, "engine_version": row.engine_version, **inputs, **whole}


def _place(document: ScenarioDocument, plan: dict, cell: ExperimentCell) -> dict:
    """Where a Cell lies: {"cell", each axis' path: its value, of an object its JSON, with what it is called beside it}."""
    place = {"cell": cell.number}
    for axis, index in zip(plan["axes"], cell.at, strict=True):
        value = axis["values"][index]
        if any(isinstance(one, (dict, list)) for one in axis["values"]):
            place[f"{axis['path']}_label"] = label_of(document, axis["path"], value).say(gettext)
            value = json.dumps(value, sort_keys=True, ensure_ascii=False)
        place[axis["path"]] = value
    return place | ({"servers": cell.servers} if plan["sizing"] else {})


def _numbers(cell: ExperimentCell, extras: list[str], outcomes: list[str], objective: Objective | None) -> dict:
    facts = cell.facts or {"done": 0, "unstable": 0, "stable": None, "latency_ms": None, "extras": {}, "outcomes": {}} | dict.fromkeys(RATES[:6])
    latency = facts["latency_ms"] or dict.fromkeys(LATENCIES)
    service = verdicts.served(cell.facts, objective)
    found = {"seeds": facts["done"], "unstable_seeds": facts["unstable"], "stable": facts["stable"], "served": service and service.served,
             "warm_up_s": None if cell.warm_ns is None else cell.warm_ns / S, "requests": facts.get("requests")}
    estimates = {LATENCIES[name]: latency[name] for name in LATENCIES} | {name: facts[name] for name in ESTIMATES}
    estimates |= {name: facts["extras"].get(name) for name in extras}
    for name, estimate in estimates.items():
        found |= {name: estimate and estimate["mean"], f"{name}_half": estimate and estimate["half"]}
    worst = facts.get("worst") or {"seed": None, "at_ns": None}
    if objective is not None:
        held = verdicts.held(cell.facts, objective)
        within = facts.get("within")
        found |= {"objective_met": held and held.met, "within": within and within["mean"], "within_half": within and within["half"]}
    return found | {f"share_{name}": facts["outcomes"].get(name) for name in outcomes} | {"worst_seed": worst["seed"], "worst_at_ns": worst["at_ns"]}
