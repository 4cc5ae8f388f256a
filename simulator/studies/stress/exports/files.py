"""A stress test as records and as a CSV table for spreadsheets. Texts are in the active language."""

from collections.abc import Sequence
from typing import cast

from simulator.rendering import spreadsheet
from simulator.reports.language import gettext
from simulator.reports.model import as_json
from simulator.studies.stress.verdict.measures import FAILED_OR_LATE, P99
from simulator.studies.stress.verdict.model import RouteResult, StressCell, StressResult, StressRow, StressTest, Value

ROUTE_COLUMNS = ("row", "test", "route", "method", "title", "late_ms", "requests", "state", "failed_or_late_share", "p99_ms")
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


def list_routes(tests: Sequence[StressTest], rows: Sequence[StressRow]) -> list[dict[str, object]]:
    """One record for each route and method of each cell, with ROUTE_COLUMNS."""
    records = [
        dict(zip(ROUTE_COLUMNS, (row.key, test.key, *_describe_route(route)), strict=True))
        for row in rows
        for test, cell in zip(tests, row.cells, strict=True)
        for route in cell.routes
    ]
    return cast(list[dict[str, object]], as_json(records, gettext))


def list_columns(result: StressResult) -> list[str]:
    """The keys of every record of `list_cells`."""
    return list(_describe_cell(result, StressRow("", "", ()), StressTest("", ""), StressCell("pending")))


def as_csv(result: StressResult) -> str:
    """The records of `list_cells`, below a header."""
    return spreadsheet.write_csv([list_columns(result), *(record.values() for record in list_cells(result))])


def _describe_route(route: RouteResult) -> tuple[object, ...]:
    share, p99_ms = (route.values.get(key, _UNKNOWN).value for key in (FAILED_OR_LATE, P99))
    return route.route, route.method, route.title, route.late_ms, route.requests, route.state, share, p99_ms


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
        **({"dropped": cell.dropped, "assumptions": result.application.text} if result.application else {}),
        **({"pool": result.pool} if result.pool else {}),
    }
