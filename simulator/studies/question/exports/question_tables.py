"""The two recovery maps as tables of a report, for interfaces that cannot draw them."""

from math import floor

from simulator.reports.model import Cell, Column, Row, Severity, Table
from simulator.studies.question import recovery as measured
from simulator.studies.question.exports.question_json import Grid, MapJson
from simulator.studies.question.verdict.recovery import seconds
from simulator.studies.question.wording import load_text

MARKS = {"?": "rests on guessed values or unknown limits", "*": "seeds disagree"}


def tabulate_maps(found: MapJson) -> tuple[Table, Table]:
    """The time to recover, with a row for each load and a column for each length of the disturbance. The last explains both."""
    drawn, mitigated = _list_rows(found, found["drawn"]), _list_rows(found, found["mitigated"])
    texts = "".join(cell.text for row in (*drawn, *mitigated) for cell in row.cells)
    notes = [
        "Cells give the time to recover from a disturbance of the column's length.",
        *(f"{mark}: {meaning}." for mark, meaning in MARKS.items() if mark in texts),
        *["Unstable: the load is not sustained even without a disturbance."] * ("unstable" in texts),
        *(f"{definition['term']} {definition['text']}" for definition in found["definitions"]),
    ]
    columns = tuple(Column(str(length_s), seconds(length_s), "s", -1) for length_s in found["lengths_s"])
    return (
        Table("drawn", found["drawn"]["title"], columns, drawn, "Load"),
        Table("mitigated", found["mitigated"]["title"], columns, mitigated, "Load", " ".join(notes)),
    )


def _list_rows(found: MapJson, grid: Grid) -> tuple[Row, ...]:
    return tuple(
        Row(load_text(load, found["unit"]) + " (now)" * (load == found["load"]), tuple(_format_cell(found, cell) for cell in cells))
        for load, cells in zip(found["loads"], grid["rows"], strict=True)
        if cells
    )


def _format_cell(found: MapJson, cell: measured.Cell) -> Cell:
    state = cell["state"]
    text = {"recovers": _format_time(cell["recovery_s"] or 0), "slow": f"> {seconds(found['horizon_s'])}"}.get(state, state)
    marks = "?" * bool(cell.get("uncertain")) + "*" * (0 < cell["never_seeds"] < found["seeds"])
    return Cell(cell["recovery_s"], text + marks, severity=Severity.FAILURE if state in ("never", "unstable") else None)


def _format_time(recovery_s: float) -> str:
    rounded = floor(recovery_s + 0.5)  # as on the map's page
    return seconds(rounded) if rounded else "< 1 s"
