"""The type of `Report.document()`, as far as typed code reads it. The classes in model.py explain the fields."""

from typing import TypedDict


class SeriesJson(TypedDict):
    """A Series."""

    lane: int
    values: list[float]


class ChartJson(TypedDict):
    """A Chart."""

    title: str
    unit: str
    series: list[SeriesJson]


class FindingJson(TypedDict):
    """A ReportFinding."""

    chart: ChartJson | None


class ColumnJson(TypedDict):
    """A Column."""

    key: str
    title: str
    unit: str


class CellJson(TypedDict):
    """A Cell."""

    value: float | str | None
    text: str
    severity: str | None


class RowJson(TypedDict):
    """A Row."""

    name: str
    cells: list[CellJson]


class TableJson(TypedDict):
    """A Table."""

    head: str
    columns: list[ColumnJson]
    rows: list[RowJson]


class ReportJson(TypedDict):
    """A Report."""

    severity: str
    headline: str
    conditions: str
    lanes: list[str]
    findings: list[FindingJson]
    tables: list[TableJson]
