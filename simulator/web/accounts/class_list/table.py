"""Finds the header and the separator of a class list, and yields its rows by field."""

import csv
from collections.abc import Iterator
from contextlib import suppress
from itertools import islice, zip_longest
from typing import NamedTuple

from django.utils.translation import gettext_noop as N_

from simulator.runs import Mistake, Phrase
from simulator.web.accounts.class_list import addresses
from simulator.web.accounts.class_list.columns import COLUMNS_SEARCHED, IDENTIFYING, about_another_person, columns_of
from simulator.web.accounts.class_list.records import SEPARATORS, Row, records, unclosed_quote

HEADER_WITHIN = 30
"""The header must be within this many non-blank lines. Anything above it is a title."""

_MAX_HEADER_LINES = 8
_ROWS_SAMPLED = 50
_TITLES_SHOWN = 12


class Header(NamedTuple):
    """`start` is the index of its first line; `columns` maps fields to positions in `titles`."""

    start: int
    separator: str
    titles: list[str]
    columns: dict[str, int]


def rows_of(lines: list[str], notes: list[Phrase]) -> Iterator[Row]:
    """The rows that are not blank. Appends to `notes` what was skipped. Raises Mistake where the layout is ambiguous."""
    header = _header(lines)
    if header is None or (len(header.titles) == 1 and not header.columns.keys() & IDENTIFYING):
        return addresses.rows_of(lines, notes)
    header = _with_address_column(header, lines)
    if not header.columns.keys() & IDENTIFYING:
        raise Mistake("file", addresses.NO_COLUMN)
    if any(line.strip(f" \n{SEPARATORS}") and not line.lower().startswith("sep=") for line in lines[: header.start]):
        notes.append(Phrase(N_("The header is on line {line}. The text above it was skipped."), line=header.start + 1))
    columns = _used(header.columns)
    notes.append(Phrase(N_("Columns read: {titles}."), titles=_listed([header.titles[index] for index in sorted(columns.values())])))
    if ignored := [title for index, title in enumerate(header.titles) if title.strip() and index not in columns.values()]:
        notes.append(Phrase(N_("Columns ignored: {titles}."), titles=_listed(ignored)))
    return _rows(lines, header._replace(columns=columns))


def _header(lines: list[str]) -> Header | None:
    """The line and separator with which most columns are recognised."""
    found = []
    for start in islice((index for index, line in enumerate(lines) if line.strip(f" \n{SEPARATORS}")), HEADER_WITHIN):
        for separator in [candidate for candidate in SEPARATORS if candidate in lines[start]] or [","]:
            with suppress(csv.Error):
                titles = next(csv.reader(lines[start : start + _MAX_HEADER_LINES], delimiter=separator, skipinitialspace=True))
                columns = columns_of(titles)
                if len(columns) > ("@" in lines[start]):  # beside an address, a lone word such as "user" is a value
                    found.append(Header(start, separator, titles, columns))
    return max(
        found, key=lambda header: (len(header.columns), bool(header.columns.keys() & IDENTIFYING), len(header.titles) > 1), default=None
    )


def _with_address_column(header: Header, lines: list[str]) -> Header:
    """If no title says "email", the only column that holds addresses is taken for it."""
    if "email" in header.columns:
        return header
    sample = [cells[:COLUMNS_SEARCHED] for _line, cells in islice(records(lines, header.separator, header.start), 1, _ROWS_SAMPLED)]
    taken = {index for field, index in header.columns.items() if field in IDENTIFYING}
    indices = [
        index
        for index, (title, *values) in enumerate(zip_longest(header.titles[:COLUMNS_SEARCHED], *sample, fillvalue=""))
        if index < len(header.titles) and index not in taken and not about_another_person(title) and _are_addresses(values)
    ]
    if len(indices) > 1:
        sentence = N_("Several columns contain e-mail addresses: {titles}. Rename the column with the students' addresses to “email”.")
        raise Mistake("file", Phrase(sentence, titles=_listed([header.titles[index] for index in indices])))
    if not indices:
        return header
    return header._replace(columns={field: index for field, index in header.columns.items() if index != indices[0]} | {"email": indices[0]})


def _are_addresses(values: list[str]) -> bool:
    """Whether most values are distinct addresses. An address that repeats is not a student's."""
    return len({addresses.mailbox(value)[1] for value in values} - {""}) * 2 > sum(bool(value.strip()) for value in values)


def _used(columns: dict[str, int]) -> dict[str, int]:
    """One column gives the user name: a login, else a student number, else the address, else the platform's own id."""
    used = {field: index for field, index in columns.items() if field not in ("number", "platform_id")}
    if "number" in columns:
        used.setdefault("username", columns["number"])
    if not used.keys() & IDENTIFYING:
        used["username"] = columns["platform_id"]
    return used


def _rows(lines: list[str], header: Header) -> Iterator[Row]:
    columns, titles = header.columns, _spelling(header.titles)
    fields = {header.titles[index].strip().casefold(): field for field, index in columns.items()}
    for line, cells in islice(records(lines, header.separator, header.start), 1, None):
        if _spelling(cells) == titles:  # several exports in one file, perhaps with their columns in another order
            spelled = [cell.strip().casefold() for cell in cells]
            columns = columns | {field: spelled.index(title) for title, field in fields.items() if title}
            continue
        if _holds_rows(cells, header):
            raise unclosed_quote(line)
        beyond = "".join(cells[len(header.titles) :]).strip()
        last_is_address = columns.get("email") == max(columns.values()) and "@" in "".join(cells[columns["email"] :][:1])
        overlong = bool(beyond) and ("@" in beyond or not last_is_address)
        label = next(filter(str.strip, cells))
        yield Row(line, {field: cells[index] if index < len(cells) else "" for field, index in columns.items()}, overlong, label)


def _spelling(cells: list[str]) -> set[str]:
    return set(map(str.casefold, map(str.strip, set(cells)))) - {""}


def _holds_rows(cells: list[str], header: Header) -> bool:
    """Whether a cell has whole rows inside, as between two stray quotes."""
    if "\n" not in "".join(cells):
        return False
    inside = (line for cell in cells if "\n" in cell for line in cell.split("\n")[1:])
    return any(
        line.count(header.separator) >= max(header.columns.values())
        and ("@" in line if "email" in header.columns else header.separator in line)
        for line in inside
    )


def _listed(titles: list[str]) -> str:
    shown = ", ".join(f"“{' '.join(title[:60].split())}”" for title in titles[:_TITLES_SHOWN])
    return f"{shown}, …" if len(titles) > _TITLES_SHOWN else shown
