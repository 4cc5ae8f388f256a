"""Detects the layout of a file from its first lines: delimiter, header row and line parser."""

import csv
import re
from collections.abc import Iterator
from functools import lru_cache

from simulator.engine.words import N_
from simulator.importers.logs.formats import Combined, Cutter, Fields, Lines, Rows, Table, reading
from simulator.importers.logs.haproxy_columns import WithComputed
from simulator.importers.logs.haproxy_format import PREFIXES as HAPROXY_PREFIXES
from simulator.importers.logs.haproxy_format import haproxy_pattern, is_haproxy
from simulator.importers.logs.jmeter import COLUMNS as JMETER_COLUMNS
from simulator.importers.logs.known import KNOWN
from simulator.importers.logs.mapping import Mapping
from simulator.importers.logs.messages import application_line, ltsv
from simulator.importers.logs.patterns import Manner, json_names, parsed
from simulator.importers.logs.records import Records, objects, with_message
from simulator.importers.logs.times import usual_unit
from simulator.importers.logs.vocabulary import normalized
from simulator.scenarios.mistake import Mistake

SEEN = 4000
"""Characters per line that detection reads. Thirty such lines stay below the csv module's field size limit."""

_STAMP = r"\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:?\d\d)"
DELIMITERS = (",", "\t", ";", "|", " ")
PREFIXES = (
    "",
    rf"{_STAMP} (?:std(?:out|err) [FP] )?",  # kubectl logs --timestamps, containerd
    r"[\w.-]+ +\| |\[[\w./ -]+\] ",  # docker compose, kubectl logs --prefix
    rf"(?:<\d+>)?(?:[A-Z][a-z][a-z] [ \d]\d [\d:]+|{_STAMP}) [^ \n]++ [^ \n]++ ",  # syslog
    rf"<\d+>\d {_STAMP} (?:[^ \n]++ ){{4}}(?:-|\[[^\]\n]*+\]) ",  # RFC 5424 syslog
)
"""Regular expressions for prefixes that a log collector may add to each line."""

_VALUE = re.compile(
    r"""[\["' ]*([-+]?(\d[\d.,]*|\.\d+)([eE][-+]?\d+)? ?(ns|us|µs|ms|s)?["'\] ]*$|\d{1,4}[-/.](\d\d?|[A-Z][a-z][a-z])[-/.]\d\d|\d{8}T\d)"""
)
_UNIT = re.compile(r"[^\w%]*(ns|us|µs|ms|s|sec|seconds?|utc|iso|bytes|b|kb|%|text|int|float|string)?[^\w%]*", re.I)
_SEPARATOR = re.compile(r'"?sep=(.)"?,*$', re.I)


def cutter(mapping: Mapping, head: list[str]) -> Cutter:
    """The parser that splits a file starting with `head` into the columns that `mapping` refers to."""
    known = KNOWN.get(mapping.format)
    if mapping.pattern and is_haproxy(mapping.pattern):
        return WithComputed(fitted(mapping.pattern, tuple(line[:SEEN] for line in head))[0])
    if mapping.pattern and json_names(mapping.pattern):
        return objects(head)
    if pattern := mapping.pattern or (known.patterns[0] if known and known.patterns else ""):
        return fitted(pattern, tuple(line[:SEEN] for line in head), known.others if known else "")[0]
    if mapping.format == "combined":
        return Combined(head)
    if mapping.format in ("nginx", "apache", "pattern"):
        raise Mistake(
            "mapping.pattern", N_("mapping.pattern is missing: paste log_format, log-format, LogFormat or Envoy's format string.")
        )
    if mapping.format in ("jsonl", "nginx_json") or (known and known.kind == "objects"):
        return objects(head) if known else with_message(objects(head), head)
    if known and known.kind == "records":
        return Records(head, ltsv if mapping.format == "ltsv" else application_line)
    if known and known.kind == "fields":
        return Fields(head)
    found = table(head, mapping.delimiter, mapping.header)
    if mapping.format == "jmeter_csv" and not mapping.header:
        found.columns[: len(JMETER_COLUMNS)] = JMETER_COLUMNS[: len(found.columns)]
    return found if known else with_message(found, head)


def delimiter_of(lines: list[str]) -> str:
    """The delimiter that gives the most lines the same number of columns; a comma by default."""
    declared = _SEPARATOR.match(lines[0])
    if declared:
        return declared[1] if declared[1] in DELIMITERS else ","
    lines = lines[:30]
    best, best_score = ",", 0.0
    one_column = usual_unit(lines[1:] or lines) is not None
    decimal = all(re.search(r"[\t;|]", line) and not re.search(r"(?<!\d),|,(?!\d)", line) for line in lines[1:] or lines)
    for delimiter in () if one_column else DELIMITERS:
        lengths = [len(cells) for cells, _line in _rows(lines, delimiter)]
        width = _mode(lengths)
        score = lengths.count(width) / len(lengths) if width > 1 and not (decimal and delimiter == ",") else 0.0
        if score > best_score + 0.05 and score >= (0.8 if delimiter == " " else 0.5):
            best, best_score = delimiter, score
    return best


def has_header(head: list[str], delimiter: str) -> bool:
    """Whether the first full-width row holds column names."""
    rows = [_trimmed(cells) for cells, _line in _rows(head, delimiter)]
    width = _mode([len(cells) for cells in rows if cells] or [0])
    return not any(_VALUE.match(cell) for cell in next((cells for cells in rows if len(cells) >= width), []))


def table(head: list[str], delimiter: str, header: bool) -> Table:
    """A parser for delimited values. A title may precede the header, and a row of units may follow it."""
    numbered = [(cells, line) for cells, line in _rows(head, delimiter) if any(cell.strip() for cell in cells)]
    if not numbered:
        return Table(delimiter, [])
    rows = [cells for cells, _line in numbered]
    if not header:
        width = _mode([len(cells) for cells in rows])
        skipped_lines = 1 if _SEPARATOR.match(head[0]) else 0  # Excel's "sep=;"
        return Table(delimiter, [f"column {number + 1}" for number in range(width)], skipped_lines)
    names, first_data_row = _find_header(rows)
    _cells, last_header_line = numbered[first_data_row - 1]
    return Table(delimiter, _trimmed(names), last_header_line)


def _find_header(rows: list[list[str]]) -> tuple[list[str], int]:
    """The row of column names, and the index of the first row of data."""
    width = _mode([len(_trimmed(cells)) for cells in rows])
    full_rows = [at for at, cells in enumerate(rows) if len(_trimmed(cells)) >= width]  # a title is narrower
    after_first = full_rows[0] + 1
    with_values = (at for at in range(after_first, len(rows)) if any(map(_VALUE.match, rows[at])))
    first_data_row = next(with_values, after_first)
    # Of equally good rows, the one nearest to the data wins.
    candidates = [rows[at] for at in reversed(full_rows) if at < first_data_row]
    return max(candidates, key=_count_names), first_data_row


def _count_names(cells: list[str]) -> int:
    return sum(not _UNIT.fullmatch(cell) for cell in cells)


@lru_cache(maxsize=256)
def fitted(text: str, head: tuple[str, ...], others: str = "") -> tuple[Lines, float]:
    """The parser for a pattern, strict or loose, that matches the most lines, and the fraction that it matches."""
    haproxy = is_haproxy(text)
    pattern, best, best_share = haproxy_pattern(text) if haproxy else parsed(text), None, -1.0
    lines = [line for line in head if line.strip() and not (others and re.match(others, line))]
    for before in PREFIXES + HAPROXY_PREFIXES * haproxy:
        for loose in (False, True):
            found = Lines(pattern, Manner(loose, before), N_("does not match this format"), others)
            share = len(first_rows(found, lines)) / max(len(lines), 1)
            if best is None or share > best_share + 0.01:
                best, best_share = found, share
            if share > 0.95:
                return found, share
    assert best
    return best, best_share


def column_indices(name: str, columns: list[str]) -> list[int]:
    """The index of a column, ignoring case and punctuation, or of each term in "date + time" or "end - start". Empty if any is missing."""
    same = [normalized(column) for column in columns]
    parts = [name] if name in columns else name.split(" - ") if " - " in name else name.split(" + ")
    indices = [
        columns.index(part) if part in columns else same.index(normalized(part)) if normalized(part) in same else -1 for part in parts
    ]
    return [] if -1 in indices or len(indices) > 8 else indices


def first_rows(found: Cutter, head: list[str]) -> list[list[str]]:
    """The cells of those lines in `head` that parse as rows."""
    if not head:
        return []
    rows: Iterator[Rows] = found.cut(["\n".join(head) + "\n"], range(len(found.columns)))
    return [list(cells) for chunk in rows for cells in zip(*chunk.columns, strict=True)]


def _rows(head: list[str], delimiter: str) -> Iterator[tuple[list[str], int]]:
    """The cells of each row in `head`, with the number of the line on which the row ends."""
    reader = reading([line[:SEEN] for line in head], delimiter)
    while True:
        try:
            cells = next(reader, None)
        except csv.Error:
            continue
        if cells is None:
            return
        if not _SEPARATOR.match(head[0]) or reader.line_num > 1:
            yield cells, reader.line_num


def _trimmed(cells: list[str]) -> list[str]:
    """The row without trailing empty cells."""
    while cells and not cells[-1].strip():
        cells = cells[:-1]
    return cells


def _mode(lengths: list[int]) -> int:
    """The most common length; the largest in a tie."""
    return max(set(lengths), key=lambda length: (lengths.count(length), length))
