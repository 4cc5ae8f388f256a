"""`Stress`, the result of `stress`."""

import os
from collections.abc import Iterator, Sequence
from functools import cached_property

from simulator.python_api import display
from simulator.python_api.arguments import require_choice
from simulator.python_api.outcome import StrictOutcome
from simulator.python_api.scenarios import Scenario
from simulator.python_api.tables import Table
from simulator.studies.stress.exports import files as exports
from simulator.studies.stress.exports.page import as_html
from simulator.studies.stress.verdict.model import StressCell, StressResult, StressRow, StressTest

MARKS = {"pass": "✓", "near": "!", "fail": "✗", "undecided": "?"}
FRAME_PX, ROW_PX = 330, 58
"""The height of the page in a notebook: around the table, and for each row."""
LEAST_FRAME_PX = 720


class Stress(StrictOutcome):
    """A finished stress test. In Jupyter it displays the page that `html` returns.

    `passed` is whether the scenario's own setup passes every test, and None without a verdict. `summary` is a server's results.json.
    `url` is the stress test's page if a server computed it.
    """

    def __init__(self, scenario: Scenario, result: StressResult, url: str | None = None) -> None:
        assert result.report is not None, "the stress test is complete"
        self.scenario, self.result, self.url = scenario, result, url
        self.report, self.passed = result.report, result.passed
        self.summary = result.document()

    @property
    def ok(self) -> bool:
        """Whether the setup passes every test. It is False without a verdict."""
        return self.passed is True

    @property
    def warnings(self) -> list[str]:
        """Reasons to distrust the results."""
        return [str(warning) for warning in self.report.warnings]

    @cached_property
    def cells(self) -> Table:
        """One row for each cell, with the columns of results.csv."""
        return Table.from_rows(exports.list_cells(self.result), exports.list_columns(self.result))

    @cached_property
    def routes(self) -> Table:
        """One row for each route and method of each cell. It is empty if all requests have the same route and method."""
        return Table.from_rows(exports.list_routes(self.result.tests, self.result.rows), exports.ROUTE_COLUMNS)

    def table(self, measure: str = "failed_or_late") -> Table:
        """The numbers of "failed_or_late" (a fraction), "p99" (ms) or "recovery" (s), with a column for each test."""
        require_choice("measure", measure, [known.key for known in self.result.measures])
        return tabulate_numbers(self.result.tests, self.result.rows, measure)

    def html(self) -> str:
        """The verdict, the table and each cell's cause as one HTML page that works offline."""
        return as_html(self.result)

    def csv(self) -> str:
        """`cells` as CSV."""
        return exports.as_csv(self.result)

    def save(self, path: str | os.PathLike[str]) -> None:
        """Write `cells` to a .csv file, `summary` to a .json file, or the page to an .html file."""
        writers = {".json": lambda: display.json_file(self.summary), ".csv": self.csv, ".html": self.html}
        display.save_as(path, writers, "The name must end in .csv (the cells), .json (the results) or .html (the report).")

    def __repr__(self) -> str:
        result = self.result
        table = tabulate_texts(result.tests, result.rows, result.measures[0].key)
        causes = (f"- {row.title}, {test.title}: {cell.cause}" for row, test, cell in list_own_failures(result))
        warnings = (f"Warning: {warning}" for warning in self.warnings)
        heading = f"{result.measures[0].heading} ({result.slo.text}):" if result.slo else result.measures[0].heading
        figures = (heading, table, result.basis) if result.tests else ()
        parts: list[str | Table] = [result.caveat, *result.log_lines, self.report.conditions, *figures, *causes, *warnings]
        return display.as_text(self.verdict, filter(None, parts))

    def _repr_html_(self) -> str:
        height = max(LEAST_FRAME_PX, FRAME_PX + ROW_PX * sum(not row.is_folded for row in self.result.rows))
        return display.as_frame(self.verdict, self.html(), height)


def tabulate_numbers(tests: Sequence[StressTest], rows: Sequence[StressRow], measure: str) -> Table:
    """The numbers of one measure, with a column for each test."""
    numbers = {
        test.key: [row.cells[index].values[measure].value if measure in row.cells[index].values else None for row in rows]
        for index, test in enumerate(tests)
    }
    names = {"row.key": [row.key for row in rows], "row.title": [str(row.title) for row in rows]}  # no key of a test has a dot
    return Table(names | numbers | {"row.passed": [row.passed for row in rows]})


def tabulate_texts(tests: Sequence[StressTest], rows: Sequence[StressRow], measure: str) -> Table:
    """The same for a reader, with each cell's mark."""
    columns = {
        test.key: [f"{format_value(row.cells[index], measure)} {MARKS.get(row.cells[index].state, '')}" for row in rows]
        for index, test in enumerate(tests)
    }
    return Table({"": map(format_name, rows), **columns, "Passes": [row.passes for row in rows]})


def format_name(row: StressRow) -> str:
    """The title of a row with its note."""
    return f"{row.title} ({row.note})" if row.note else row.title


def format_value(cell: StressCell, measure: str) -> str:
    """The text of a cell in one measure."""
    return (cell.values[measure].text if measure in cell.values else "") or "n/a"


def list_own_failures(result: StressResult) -> Iterator[tuple[StressRow, StressTest, StressCell]]:
    """The cells of the user's setup that miss the SLO. Every component or pool is the user's."""
    for row in result.rows:
        if row.is_own or result.subject != "strategies":
            yield from ((row, test, cell) for test, cell in zip(result.tests, row.cells, strict=True) if cell.state in ("near", "fail"))
