"""`EditStress`, the result of `stress_edit`."""

import os
from collections.abc import Callable, Iterator, Mapping
from functools import cached_property

from simulator.importers.proxies.setup import ProxySetup
from simulator.python_api import display
from simulator.python_api.outcome import StrictOutcome
from simulator.python_api.tables import Table
from simulator.studies.edit.exports.digest import MEASURE, choose_detail, describe_conditions, group_findings, has_moved, order_rows
from simulator.studies.edit.exports.markdown import as_markdown
from simulator.studies.edit.exports.sarif import as_sarif
from simulator.studies.edit.model import EditCell, EditResult

SUFFIXES = (".json", ".md", ".sarif")
CELL_COLUMNS = ("pool", "test", "state", "before", "after", "change", "cause")
FINDING_COLUMNS = ("pool", "test", "change", "before", "after", "text", "file", "line")


class EditStress(StrictOutcome):
    """A finished comparison of an edit with its base. `summary` is the JSON that the command and a server give."""

    def __init__(self, result: EditResult, uris: Mapping[str, str], read_edited: Callable[[], ProxySetup]) -> None:
        self.result, self._uris, self.read_edited = result, uris, read_edited
        self.summary = result.document()

    @property
    def verdict(self) -> str:
        """The headline."""
        return str(self.result.headline)

    @property
    def ok(self) -> bool:
        """Whether no test got worse. It is also True if the edit is not simulated."""
        return not self.result.is_regression

    @property
    def warnings(self) -> list[str]:
        """The parts of the edit that are not simulated, and other reasons to distrust the result."""
        return [*(str(part.text) for part in self.result.unsimulated), *map(str, self.result.warnings)]

    @cached_property
    def cells(self) -> Table:
        """One row for each test of each pool, with the fraction of requests that failed or were late `before` and `after` the edit."""
        rows = [
            (row.title, test.key, cell.state, cell.before.value, cell.share.value, cell.change, str(cell.cause))
            for row in self.result.rows
            for test, cell in zip(self.result.tests, row.cells, strict=True)
            if cell.before and cell.share
        ]
        return Table.from_rows((dict(zip(CELL_COLUMNS, row, strict=True)) for row in rows), CELL_COLUMNS)

    @cached_property
    def findings(self) -> Table:
        """One row for each test or check that got worse or better, with the line that is most responsible."""
        titles, rows = {row.key: row.title for row in self.result.rows}, []
        for found in self.result.findings:
            place = (found.lines[0].file, found.lines[0].line) if found.lines else (None, None)
            rows.append((titles[found.pool], found.test, found.change, found.before.value, found.after.value, str(found.text), *place))
        return Table.from_rows((dict(zip(FINDING_COLUMNS, row, strict=True)) for row in rows), FINDING_COLUMNS)

    def markdown(self) -> str:
        """A comment for a pull request. It quotes no line that may hold a secret."""
        return as_markdown(self.result)

    def sarif(self) -> str:
        """SARIF 2.1.0 for code scanning. Its paths are relative to the working directory of the call to `stress_edit`."""
        return as_sarif(self.result, self._uris)

    def save(self, path: str | os.PathLike[str]) -> None:
        """Write `summary` to a .json file, the comment to an .md file, or SARIF to a .sarif file."""
        writers = dict(zip(SUFFIXES, (lambda: display.json_file(self.summary), self.markdown, self.sarif), strict=True))
        display.save_as(path, writers, "The name must end in .json (the results), .md (a comment) or .sarif (for code scanning).")

    def __repr__(self) -> str:
        return display.as_text(self.verdict, filter(None, self._list_parts()))

    def _repr_html_(self) -> str:
        return display.as_html(self.verdict, filter(None, self._list_parts()))

    def _list_parts(self) -> Iterator[str | Table]:
        result, rows = self.result, order_rows(self.result)
        yield choose_detail(result)
        if rows:
            columns = {test.key: [_format_cell(row.cells[index]) for row in rows] for index, test in enumerate(result.tests)}
            yield from (f"{MEASURE}, base → edit:", Table({"": [row.title for row in rows], **columns}))
        for group in (*group_findings(result, "worse"), *group_findings(result, "better")):
            yield f"- {group.change.capitalize()}: {group.describe()}"
        yield from (f"Warning: {warning}" for warning in self.warnings)
        yield from (describe_conditions(result, rows), result.basis)


def _format_cell(cell: EditCell) -> str:
    if not (cell.share and cell.before):
        return "n/a"
    text = f"{cell.before.text} → {cell.share.text}" if has_moved(cell) else cell.share.text
    return f"{text} ({cell.mark or cell.change})" if cell.change else text
