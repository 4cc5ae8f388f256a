"""Takes an Experiment out of the database as tables for other tools: a row a Cell, or a row a replication."""

import json
from collections.abc import Iterable, Iterator

from django.utils.translation import gettext

from simulator.runs.access import Who
from simulator.runs.privacy.redaction import redact
from simulator.runs.experiments.kinds import kind_of
from simulator.runs.experiments.parquet import parquet
from simulator.runs.experiments.presentation import experiment_json
from simulator.runs.models import Experiment, ExperimentCell
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.experiments.axes import label_of

FORMAT = "distviz-experiment/1"


def export_cells(row: Experiment) -> list[dict]:
    """A dict a Cell, all with the same keys: its place on each axis, then every number with half its interval."""
    document = parse(row.document)
    cells = list(row.cells.order_by("number").defer("records", "tail"))
    rows = kind_of(document).cell_rows(row, document, cells)
    return [_place(document, row.plan, cell) | numbers for cell, numbers in zip(cells, rows, strict=True)]


def export_replications(row: Experiment) -> list[dict]:
    """A dict a replication, by Cell and seed, all with the same keys."""
    return [one for rows in replication_rows(row) for one in rows]


def replication_rows(row: Experiment) -> Iterator[list[dict]]:
    """The rows of `export_replications`, one Cell at a time."""
    document = parse(row.document)
    rows_of = kind_of(document).replication_exporter(row, document)
    for cell in row.cells.order_by("number").defer("tail", "records"):
        place = _place(document, row.plan, cell)
        yield [place | numbers for numbers in rows_of(ExperimentCell.objects.only("records").get(pk=cell.pk))]


def like_replications(row: Experiment) -> dict:
    """A replication that never was, to tell the columns while there is none."""
    document = parse(row.document)
    return _place(document, row.plan, row.cells.first()) | kind_of(document).example_replication(row, document)


def export_parquet(rows: Iterable[dict], like: dict | None = None) -> bytes:
    """Rows as an Apache Parquet file; without any, its columns are those of `like`."""
    return parquet(rows, like)


def export_results(row: Experiment, who: Who) -> dict:
    """The whole Experiment as JSON, with the Scenario and the plan that it was made from: the two fix every number."""
    whole = experiment_json(row, who)
    for mine in ("mine", "stamp", "visibility"):
        del whole[mine]
    inputs = redact({"document": row.document, "plan": row.plan}, row, who)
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
