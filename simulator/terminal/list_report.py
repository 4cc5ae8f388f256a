"""The tables of `list`. A terminal gets them in groups; a pipe gets one complete row a line, for grep and awk."""

import json
from collections.abc import Callable, Sequence
from itertools import groupby

from simulator.terminal.list_rows import Row
from simulator.terminal.page import Cell, Page, Styled

CHOICES_SHOWN = 12
VALUE_WIDTH = 24
Column = tuple[str, Callable[[Row], Cell]]


def write_list(page: Page, what: str, rows: Sequence[Row], values_are_defaults: bool = True) -> None:
    """Write the rows that catalogue.py has for `what`."""
    columns, group = _columns(what, page.screen.is_terminal, values_are_defaults)
    if group and not page.screen.is_terminal:
        columns.insert(1, (group.capitalize(), lambda row: str(row.get(group))))
    grouped = bool(group) and page.screen.is_terminal
    for title, members in groupby(rows, lambda row: str(row.get(group)) if grouped else ""):
        page.section(title)
        page.table(
            [] if grouped else [head for head, _cell in columns],
            [[cell(row) for _head, cell in columns] for row in members],
            "".join(">" if head in ("Scenarios", "Bugs") else "<" for head, _cell in columns),
        )


def _columns(what: str, is_terminal: bool, values_are_defaults: bool) -> tuple[list[Column], str]:
    """The columns, and the field that rows are grouped by."""

    def plain(head: str, name: str) -> Column:
        return head, lambda row: str(row.get(name))

    key: Column = ("Key", lambda row: Styled(row["key"], "bold"))
    value: Column = ("Default" if values_are_defaults else "Value", lambda row: _value(row["value"], is_terminal))
    tables: dict[str, tuple[list[Column], str]] = {
        "scenarios": ([key, plain("Title", "title")], "system"),
        "systems": (
            [
                key,
                plain("Scenarios", "scenarios"),
                plain("Bugs", "planted_bugs"),
                ("Description", lambda row: f"{row['title']}. {row['summary']}"),
            ],
            "",
        ),
        "strategies": ([key, ("Description", _strategy)], "family"),
        "bugs": ([key, plain("Description", "description")], "system"),
        "invariants": ([key, plain("Kind", "kind"), plain("Description", "description")], "system"),
        "options": ([key, value, plain("Unit", "unit"), ("Description", lambda row: _option(row, is_terminal))], ""),
    }
    return tables[what]


def _strategy(row: Row) -> str:
    options = ", ".join(f"{name}={_value(value)}" for name, value in row["options"].items())
    return str(row["description"]) + (f" Options: {options}." if options else "")


def _option(row: Row, shorten: bool) -> str:
    title, description, choices = str(row["title"]), str(row["description"]), [*map(str, row["choices"])]
    about = title if description in ("", title) else f"{title}: {description}" if title else description
    if shorten and len(choices) > CHOICES_SHOWN:
        choices = [*choices[:CHOICES_SHOWN], f"and {len(choices) - CHOICES_SHOWN} more"]
    return f"{about.rstrip('.')}. One of: {', '.join(choices)}." if len(choices) > 1 else about


def _value(value: object, shorten: bool = False) -> str:
    """As --set takes it."""
    if isinstance(value, str) and value:
        return value
    text = json.dumps(int(value) if isinstance(value, float) and value.is_integer() else value, ensure_ascii=False, separators=(",", ":"))
    return text.replace(",", ", ") if shorten and len(text) > VALUE_WIDTH else text
