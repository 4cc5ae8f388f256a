"""Writes a report on a terminal."""

import shutil
from collections.abc import Iterable, Sequence

from simulator.reports import model
from simulator.reports.model import Report, Severity, Table
from simulator.reports.units import quantity
from simulator.scenarios.content import in_language
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import counted
from simulator.terminal.page import Cell, Figure, Page, Styled, Tone

ROWS_SHOWN = 20
TONES = {
    Severity.VIOLATION: Tone.BAD,
    Severity.FAILURE: Tone.BAD,
    Severity.WARNING: Tone.WARNING,
    Severity.UNDECIDED: Tone.WARNING,
    Severity.OK: Tone.GOOD,
    Severity.NOTE: Tone.NOTE,
}


def write_report(page: Page, report: Report, context: Sequence[str] = (), tables: bool = True) -> None:
    """The headline, assumptions, findings and warnings, then the tables. context: what was simulated or read."""
    page.verdict(TONES[report.severity], report.headline, report.conditions, report.basis)
    page.section()
    if context:
        page.aside((" · " if page.screen.is_terminal else "; ").join(dict.fromkeys(context)))
    page.section("Findings")
    for finding in report.findings:
        page.item(TONES[finding.severity], finding.title)
        for line in filter(None, (finding.detail, *finding.steps)):
            page.prose(Styled(line, "" if line in finding.steps else "dim"), indent=2)
    page.items(Tone.WARNING, report.warnings, "Warnings")
    for table in report.tables if tables else ():
        write_table(page, table)


def write_table(page: Page, table: Table, max_rows: int = ROWS_SHOWN) -> None:
    """A table in the layout that suits it: a list of checks, a list of figures, or columns."""
    page.section(table.title)
    marked = page.screen.is_terminal
    rows = [(row.name, [_cell(cell, marked) for cell in row.cells]) for row in table.rows]
    if table.transposed and len(rows) == 1:
        page.figures(Figure(column.title, cell) for column, cell in zip(table.columns, rows[0][1], strict=True))
    elif table.transposed:
        by_column = [(column.title, *(cells[index] for _name, cells in rows)) for index, column in enumerate(table.columns)]
        page.table(("Metric", *(name for name, _cells in rows)), by_column)
    elif len(table.columns) == 1 and all(row.cells[0].severity for row in table.rows):
        page.checks((TONES[row.cells[0].severity or Severity.NOTE], row.name, _cell(row.cells[0], marked)) for row in table.rows)
    else:
        align = "".join("<" if column.unit == "text" else ">" for column in table.columns)
        page.table(
            (table.head, *(column.title for column in table.columns)), [(name, *cells) for name, cells in rows[:max_rows]], f"<{align}"
        )
        if len(rows) > max_rows:
            page.aside(f"{counted(len(rows) - max_rows, 'more row')} in --json.")
    if marked and any(cell.best for row in table.rows for cell in row.cells):
        page.aside("* The winners, in the measure that decides. One seed cannot show whether a difference is significant.")
    page.aside(table.note)


def write_ending(page: Page, report: Report, commands: Iterable[tuple[str, str]]) -> None:
    """The commands to type next, each after its purpose. The headline is repeated if it has scrolled out of sight."""
    page.section("Next")
    for purpose, command in commands:
        page.command(purpose, command)
    if page.screen.is_terminal and len(page) + 2 > shutil.get_terminal_size().lines:
        page.section()
        page.verdict(TONES[report.severity], report.headline, report.conditions)


def described(document: ScenarioDocument, *variants: ScenarioDocument) -> list[str]:
    """What was simulated, without what differs in one of the `variants`."""
    title, bug = in_language(document.title, "en"), document.config.get("faulty", "none")
    parts = [
        title if title != "Untitled" else "",
        document.facts.title if document.facts.title not in title else "",
        f"planted bug {bug}" if bug != "none" else "",
        f"{quantity(document.duration_s, 's')} simulated",
    ]
    return [part for part in parts if part and all(part in described(variant) for variant in variants)]


def _cell(cell: model.Cell, marked: bool) -> Cell:
    if cell.best and marked:
        return Styled(f"* {cell.text}", "bold green")
    return Styled(cell.text, "red" if cell.severity in (Severity.VIOLATION, Severity.FAILURE) else "")
