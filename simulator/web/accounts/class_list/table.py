"""The rows of a class list by field. A file whose layout is unclear is refused with the cause."""

import csv
import re
from collections.abc import Iterator
from contextlib import suppress
from itertools import islice
from typing import NamedTuple

from django.utils.translation import gettext_noop as N_

from simulator.runs import Mistake, Phrase
from simulator.runs.encoding import CODE_PAGES, decompress, detect_encoding
from simulator.web.accounts.class_list.columns import columns_of

MAX_BYTES = 4 << 20
MAX_LINES = 20_000
MAX_LINE_LENGTH = 65_536
HEADER_WITHIN = 30
"""The header must be within this many non-blank lines. Anything above it is a title."""

_SEPARATORS = ",;\t|，；"
_BLANK = f" \n{_SEPARATORS}"
_MAX_HEADER_LINES = 8
_TITLES_SHOWN = 12
_INVISIBLE = re.compile("[\0\x1a\xad\u200b\u200e\u200f\u202a-\u202e\u2060\ufeff]")
_CONTROL = re.compile(r"[\x01-\x08\x0e-\x1f]")
_MAILBOX = re.compile(rf'(?:(?:"([^"@]*+)" *|([^<@;|\t\d]*+))<)?([^\s<>"@{_SEPARATORS}]++@[^\s<>"@{_SEPARATORS}]++)>?')
"""An address, alone or in angle brackets after a name."""


class Row(NamedTuple):
    """The cells of one person by field. `label` is the row's first filled cell; `overlong`: it has more cells than the header."""

    line: int
    cells: dict[str, str]
    label: str = ""
    overlong: bool = False


def read_rows(content: bytes, notes: list[Phrase]) -> Iterator[Row]:
    """The rows that are not blank. Appends to `notes` how the file was read. Raises Mistake."""
    lines = _split_lines(_decode(content, notes))
    header = _find_header(lines)
    return _read_table(lines, *header, notes) if header else _read_addresses(lines)


def _decode(content: bytes, notes: list[Phrase]) -> str:
    too_large = Mistake("file", Phrase(N_("A class list may be at most {most} MB."), most=MAX_BYTES >> 20), status=413)
    if len(content) > MAX_BYTES:
        raise too_large
    content = decompress(content, MAX_BYTES, too_large)
    if content.startswith((b"PK\3\4", b"\xd0\xcf\x11\xe0")):
        raise Mistake("file", N_("The file is a spreadsheet or an archive. Save the list as CSV and upload that."))
    encoding = detect_encoding(content)
    if encoding in CODE_PAGES:
        note = N_("The file is not UTF-8 and was read as {encoding}. If names look wrong, save it as “CSV UTF-8” and upload it again.")
        notes.append(Phrase(note, encoding=CODE_PAGES[encoding]))
    text = _INVISIBLE.sub("", content.decode(encoding, "replace"))
    if "\ufffd" in text or _CONTROL.search(text):
        raise Mistake("file", N_("The file is not text in a known encoding. Save the list as “CSV UTF-8” and upload it again."))
    return text


def _split_lines(text: str) -> list[str]:
    lines = re.split(r"\r\n?|\n", text.rstrip(f"\r{_BLANK}"), maxsplit=MAX_LINES)
    if len(lines) > MAX_LINES or max(map(len, lines)) > MAX_LINE_LENGTH:
        sentence = N_("A class list may have at most {lines:,} lines of {length:,} characters.")
        raise Mistake("file", Phrase(sentence, lines=MAX_LINES, length=MAX_LINE_LENGTH), status=413)
    return [f"{line}\n" for line in lines]


def _find_header(lines: list[str]) -> tuple[int, str] | None:
    """The index of the line, and the separator, with which most columns are recognised."""
    found: dict[tuple[int, str], tuple[int, int]] = {}
    for start in islice((index for index, line in enumerate(lines) if line.strip(_BLANK)), HEADER_WITHIN):
        for separator in [candidate for candidate in _SEPARATORS if candidate in lines[start]] or [","]:
            with suppress(csv.Error):
                titles = next(csv.reader(lines[start : start + _MAX_HEADER_LINES], delimiter=separator, skipinitialspace=True))
                if "@" not in lines[start] and (columns := columns_of(titles)):  # beside an address, "user" is a value
                    found[start, separator] = len(columns), len(titles)
    return max(found, key=found.__getitem__, default=None)


def _read_table(lines: list[str], start: int, separator: str, notes: list[Phrase]) -> Iterator[Row]:
    records = _read_records(lines, start, separator)
    _line, titles = next(records)
    columns = columns_of(titles)
    if any(line.strip(_BLANK) and not line.lower().startswith("sep=") for line in lines[:start]):
        notes.append(Phrase(N_("The header is on line {line}. The text above it was skipped."), line=start + 1))
    notes.append(Phrase(N_("Columns read: {titles}."), titles=_listed([titles[index] for index in sorted(columns.values())])))
    if ignored := [title for index, title in enumerate(titles) if title.strip() and index not in columns.values()]:
        notes.append(Phrase(N_("Columns ignored: {titles}."), titles=_listed(ignored)))
    for line, cells in records:
        if {cell.strip().casefold() for cell in cells} >= {titles[index].strip().casefold() for index in columns.values()}:
            columns = columns_of(cells) or columns  # several exports in one file, perhaps with their columns in another order
            continue
        by_field = {field: cells[index] if index < len(cells) else "" for field, index in columns.items()}
        yield Row(line, by_field, next(filter(str.strip, cells)), overlong=any(map(str.strip, cells[len(titles) :])))


def _read_records(lines: list[str], start: int, separator: str) -> Iterator[tuple[int, list[str]]]:
    """(line number, cells) of each record that is not blank. An unclosed quote is an error, because it swallows the rows after it."""
    reader = csv.reader([*lines[start:], "\n"], delimiter=separator, skipinitialspace=True)
    line, width = start + 1, 0
    with suppress(csv.Error):
        for cells in reader:
            end, width = start + reader.line_num, width or max(2, len(cells))
            full_rows = sum(text.count(separator) + 1 >= width for text in lines[line - 1 : end])
            if full_rows > 1 or (cells and end > len(lines)):
                break
            if any(map(str.strip, cells)):
                yield line, cells
            line = end + 1
    if line <= len(lines):
        raise Mistake("file", Phrase(N_("Unclosed quotation mark on line {line}."), line=line))


def _read_addresses(lines: list[str]) -> Iterator[Row]:
    """A list without a header. Bare addresses may share only a file's single line: in a table, the second may be an advisor's."""
    between = "(?<=>)[,;]" if len(lines) > 1 or "<" in lines[0] else "[,;]"
    for number, line in enumerate(lines, 1):
        for entry in filter(None, (entry.strip(_BLANK) for entry in re.split(between, line))):
            mailbox = _MAILBOX.fullmatch(entry)
            if mailbox is None:
                sentence = N_("The list needs a column called username or email. Without a header, line {line} must be one e-mail address.")
                raise Mistake("file", Phrase(sentence, line=number))
            yield Row(number, {"email": mailbox[3], "full_name": mailbox[1] or mailbox[2] or ""})


def _listed(titles: list[str]) -> str:
    shown = ", ".join(f"“{' '.join(title[:60].split())}”" for title in titles[:_TITLES_SHOWN])
    return f"{shown}, …" if len(titles) > _TITLES_SHOWN else shown
