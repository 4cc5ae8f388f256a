"""A stress test as records and as a CSV table for spreadsheets. Texts are in the active language."""

from typing import cast

from simulator.rendering import spreadsheet
from simulator.reports.language import gettext
from simulator.reports.model import as_json
from simulator.studies.stress.verdict.model import StressCell, StressResult, StressRow, StressTest, Value

_UNKNOWN = Value(None, "")
_PASSED = {"pass": True, "near": False, "fail": False}


def list_cells(result: StressResult) -> list[dict[str, object]]:
    """One record for each cell that is computed. An unknown number is None."""
    records = [
        _describe_cell(result, row, test, cell)
        for row in result.rows
        for test, cell in zip(result.tests, row.cells, strict=True)
        if cell.state != "pending"
    ]
    return cast(list[dict[str, object]], as_json(records, gettext))


def list_columns(result: StressResult) -> list[str]:
    """The keys of every record of `list_cells`."""
    return list(_describe_cell(result, StressRow("", "", ()), StressTest("", ""), StressCell("pending")))


def as_csv(result: StressResult) -> str:
    """The records of `list_cells`, below a header."""
    return spreadsheet.write_csv([list_columns(result), *(record.values() for record in list_cells(result))])


def _describe_cell(result: StressResult, row: StressRow, test: StressTest, cell: StressCell) -> dict[str, object]:
    numbers: dict[str, float | None] = {}
    for measure in result.measures:
        value = cell.values.get(measure.key, _UNKNOWN)
        name = measure.key
        if measure.unit and not name.endswith(f"_{measure.unit}"):
            name = f"{name}_{measure.unit.replace('1/s', 'per_s')}"
        numbers |= {name: value.value, f"{name}_half": value.half}
    return {
        "row": row.key,
        "row_title": row.title,
        "is_own": row.is_own,
        "is_recommended": row.is_recommended,
        "test": test.key,
        "test_title": test.title,
        "test_detail": test.detail,
        "state": cell.state,
        "passed": _PASSED.get(cell.state),
        "is_worse": cell.is_worse,
        **numbers,
        "seeds": result.seeds,
        "mark": cell.mark,
        "cause": cell.cause,
    }
