"""Small pieces of text and HTML that the result objects share."""

import json
import os
from collections.abc import Callable, Iterable, Iterator, Mapping
from pathlib import Path

from simulator.python_api.arguments import file_name
from simulator.python_api.errors import DistvizError
from simulator.python_api.tables import Table, printable
from simulator.rendering.pages import render
from simulator.reports import model
from simulator.reports.model import Report


def seconds(at_ns: int) -> str:
    """A simulated time."""
    return f"{at_ns / 1e9:,.6f}".rstrip("0").rstrip(".") + " s"


def as_text(verdict: str, parts: Iterable[str | Table]) -> str:
    """The verdict, followed by sentences and tables."""
    return "\n".join([printable(verdict), *(repr(part) if isinstance(part, Table) else printable(part) for part in parts)])


def as_html(verdict: str, parts: Iterable[str | Table]) -> str:
    """The same for a notebook."""
    return render("python_api/templates/summary.html.jinja", verdict=verdict, parts=parts)


def as_frame(title: str, page: str, height_px: int) -> str:
    """A whole page inside a notebook."""
    return render("python_api/templates/frame.html.jinja", title=title, page=page, height_px=height_px)


def report_text(report: Report, tables: bool = False) -> str:
    """A report for `repr`, with its main tables if that is wanted."""
    return as_text(report.headline, _parts(report, tables))


def report_html(report: Report, tables: bool = False) -> str:
    """The same for a notebook."""
    return as_html(report.headline, _parts(report, tables))


def _parts(report: Report, tables: bool) -> Iterator[str | Table]:
    yield from list_parts(report)
    main = [report.table("measures"), *report.tables[:1]] if tables else []
    yield from (tabulate(table) for table in main if table)


def list_parts(report: Report) -> Iterator[str | Table]:
    """The sentences that follow a report's headline."""
    yield from filter(None, [report.conditions, report.basis])
    for finding in report.findings:
        yield f"- {finding.title}{'' if finding.title.endswith('.') else '.'} {finding.detail}".rstrip()
        yield from (f"    {step}" for step in finding.steps)
    yield from (f"Warning: {warning}" for warning in report.warnings)


def tabulate(table: model.Table) -> Table:
    """The texts of a report's table."""
    head, rows = (
        [table.head, *(column.title for column in table.columns)],
        [[row.name, *(cell.text for cell in row.cells)] for row in table.rows],
    )
    lines = [*zip(["Metric", *head[1:]], *rows, strict=True)] if table.transposed else [head, *rows]
    return Table({" " * [*lines[0][:index]].count(name) + name: [line[index] for line in lines[1:]] for index, name in enumerate(lines[0])})


def json_file(value: object) -> str:
    """The content of a .json file."""
    return json.dumps(value, indent=1, ensure_ascii=False) + "\n"


def save_page(page: Callable[[], str], path: str | os.PathLike[str]) -> None:
    """Write an HTML page. Another suffix would suggest another format, so it is refused."""
    refusal = "save() writes the stage, so the name must end in .html. For the scenario file, use .scenario.save()."
    save_as(path, {".html": page}, refusal)


def save_as(path: str | os.PathLike[str], writers: Mapping[str, Callable[[], str]], refusal: str) -> None:
    """Write the text that belongs to the file's suffix. refusal: the error for any other suffix."""
    file = Path(file_name(path))
    suffix = file.suffix.lower()
    if (write := writers.get(".html" if suffix == ".htm" else suffix)) is None:
        raise DistvizError(refusal, "path")
    file.write_text(write(), encoding="utf-8", newline="")
