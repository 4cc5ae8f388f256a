"""The columns of a stress test, and its rows as the tables of a report."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from simulator.engine.words import N_
from simulator.reports.model import Cell, Column, Row, Severity, Table
from simulator.reports.units import number
from simulator.scenarios.mistake import Phrase
from simulator.studies.stress.suite import SuiteTest
from simulator.studies.stress.verdict.measures import MEASURES
from simulator.studies.stress.verdict.model import Measure, StressCell, StressRow, StressTest

SEVERITIES = {"pass": Severity.OK, "near": Severity.WARNING, "fail": Severity.FAILURE, "undecided": Severity.UNDECIDED}


def describe_test(test: SuiteTest, params: Mapping[str, float], detail: str = "") -> StressTest:
    """A test of the suite as a column. params: the values that differ from its defaults, or all."""
    shown = tuple(replace(param, title=Phrase(param.title), value=params.get(param.key, param.value)) for param in test.params)
    return StressTest(test.key, Phrase(test.title), detail, Phrase(test.reason), shown)


def count_passes(cells: Sequence[StressCell]) -> tuple[int, str]:
    """`passed` and `passes` of a row. Tests that do not apply or are undecided do not count."""
    passed, applied = sum(cell.state == "pass" for cell in cells), sum(cell.state not in ("none", "undecided") for cell in cells)
    is_pending = any(cell.state == "pending" for cell in cells)
    return passed, "" if is_pending else Phrase(N_("{count} of {all}"), count=number(passed), all=number(applied))


def build_tables(tests: Sequence[StressTest], rows: Sequence[StressRow], head: str, note: str) -> tuple[Table, ...]:
    """One table for each measure. head: what the rows are."""
    return tuple(_build_table(measure, tests, rows, head, note) for measure in MEASURES)


def _build_table(measure: Measure, tests: Sequence[StressTest], rows: Sequence[StressRow], head: str, note: str) -> Table:
    columns = [Column(test.key, test.title, measure.unit, -1) for test in tests]
    passes = Column("passes", Phrase(N_("Passes")), better=1)
    lines = [Row(row.title, (*(_convert_cell(cell, measure) for cell in row.cells), Cell(row.passed, row.passes))) for row in rows]
    return Table(measure.key, measure.heading, (*columns, passes), tuple(lines), head, note)


def _convert_cell(cell: StressCell, measure: Measure) -> Cell:
    value = cell.values.get(measure.key)
    return Cell(value.value, value.text, severity=SEVERITIES.get(cell.state)) if value else Cell(None, "")
