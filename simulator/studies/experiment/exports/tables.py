"""An experiment as table rows: one per cell, or one per replication. The downloads and the Python API both use them."""

import json
from base64 import b64decode, b64encode
from collections.abc import Iterator

from simulator.reports.language import gettext
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.studies.experiment.axes import label_of
from simulator.studies.experiment.data import CellData, ExperimentData, LocalCell
from simulator.studies.experiment.kinds import kind_of
from simulator.studies.experiment.results import Plan

Row = dict[str, object]
CELL_FIELDS = ("number", "at", "servers", "pilot_ns", "warm_ns", "records", "facts")
"""The fields of a cell that are JSON values."""


def export_cells(row: ExperimentData) -> list[Row]:
    """One row per cell, all with the same columns: its value on each axis, then each estimate with the half-width of its interval."""
    document = parse(row.document)
    cells = list(row.read_cells())
    rows = kind_of(document).cell_rows(row, document, cells)
    return [cell_columns(document, row.plan, cell) | numbers for cell, numbers in zip(cells, rows, strict=True)]


def export_replications(row: ExperimentData) -> list[Row]:
    """One row per replication, by cell and seed, all with the same columns."""
    return [replication for rows in replication_rows(row) for replication in rows]


def replication_rows(row: ExperimentData) -> Iterator[list[Row]]:
    """The rows of `export_replications`, one cell at a time."""
    document = parse(row.document)
    rows_of = kind_of(document).replication_exporter(row, document)
    for cell in list(row.read_cells()):  # a list, so that no cursor stays open during a slow download
        columns = cell_columns(document, row.plan, cell)
        yield [columns | numbers for numbers in rows_of(row.read_cell(cell.number, "records"))]


def like_replications(row: ExperimentData) -> Row:
    """A placeholder row that defines the columns while there is no replication."""
    document = parse(row.document)
    return cell_columns(document, row.plan, row.read_cell(0)) | kind_of(document).example_replication(row, document)


def export_records(row: ExperimentData) -> Iterator[Row]:
    """`export_cell` of each cell."""
    for number in [cell.number for cell in row.read_cells()]:
        yield export_cell(row.read_cell(number, "records", "tail"))


def export_cell(cell: CellData) -> Row:
    """Its fields as they are stored, with the packed latency histogram `tail` in Base64."""
    return {name: getattr(cell, name) for name in CELL_FIELDS} | {"tail": b64encode(cell.tail).decode()}


def read_exported_cell(exported: Row) -> LocalCell:
    """The inverse of `export_cell`."""
    cell = LocalCell(0, [], tail=b64decode(str(exported["tail"])))
    for name in CELL_FIELDS:
        setattr(cell, name, exported[name])
    return cell


def cell_columns(document: ScenarioDocument, plan: Plan, cell: CellData) -> Row:
    """The cell's number and its value on each axis, by path. An object is written as JSON, after a column with its label."""
    columns: Row = {"cell": cell.number}
    for axis, index in zip(plan["axes"], cell.at, strict=True):
        value = axis["values"][index]
        if any(isinstance(other, dict | list) for other in axis["values"]):
            columns[f"{axis['path']}_label"] = label_of(document, axis["path"], value).say(gettext)
            value = json.dumps(value, sort_keys=True, ensure_ascii=False)
        columns[axis["path"]] = value
    return columns | ({"servers": cell.servers} if plan["sizing"] else {})
