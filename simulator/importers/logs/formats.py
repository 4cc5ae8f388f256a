"""Cuts text into columns: lines by a pattern, values between delimiters, JSON objects.

A cutter has `columns` (names) and `cut(texts, wanted)`, which gives the wanted columns of each text as
lists. Whole columns are handled at once, since a step for each value would take most of the time.
"""

import csv
import re
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import chain, compress, islice, pairwise
from operator import itemgetter
from typing import Any, Protocol

from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.importers.logs.json_lines import DECODER, object_in
from simulator.importers.logs.patterns import FURTHER, Column, Manner, Pattern

MAX_COLUMNS = 200
RECORD = -1
"""Among the wanted columns of a parser that `has_records`: all fields of each line, as a dictionary."""

_BYTES, _REST = 6, 9  # places in the combined format
_PIECE = 1 << 16  # characters: a line that does not fit the quick expression can cost as much as its piece is long
_AT_ONCE = 1 << 13


@dataclass
class Rows:
    """Rows of one text: columns[c][r] is a cell, lines[r] the number of its line. refused: (line, reason) of those without cells.

    skipped: the number of lines that belong to the format but are not requests.
    """

    columns: list[Sequence[Any]]
    lines: Sequence[int]
    refused: list[tuple[int, Phrase]] = field(default_factory=list)
    skipped: int = 0

    def only(self, kept: Sequence[Any]) -> "Rows":
        """The rows for which `kept` is true."""
        return Rows([list(compress(column, kept)) for column in self.columns], list(compress(self.lines, kept)), self.refused,
                    self.skipped)


class Cutter(Protocol):
    """What every format offers."""

    columns: list[str]

    def cut(self, texts: Iterable[str], wanted: Sequence[int]) -> Iterator[Rows]:
        """The wanted columns of each text, in the order of `wanted`; every text ends in a line end."""


class Lines:
    """Lines that follow a pattern."""

    def __init__(self, pattern: Pattern, manner: Manner, reason: str, others: str = ""):
        """others: an expression for lines that belong to the format, but tell of no request."""
        self.columns = [column.name for column in pattern.columns]
        self._pattern, self._manner, self._reason = pattern, manner, reason
        self._others = re.compile(others) if others else None

    def cut(self, texts: Iterable[str], wanted: Sequence[int]) -> Iterator[Rows]:
        """The cells that are not between the pattern's texts are refused as whole lines."""
        places = sorted(set(wanted))
        quick, sure = (re.compile(f"{self._pattern.expression(places, manner)}\n|([^\n]*+)\n").findall for manner in self._manners())
        order, line = [places.index(at) for at in wanted], 1
        for text in texts:
            found: list[tuple[str, ...]] = []
            for piece in pieces(text):
                rows = quick(piece)
                if len(rows) != piece.count("\n"):  # a value ran on over the end of its line
                    quick, rows = sure, sure(piece)
                found += rows
            for at, cells in enumerate(found) if any(map(itemgetter(-1), found)) else ():
                if cells[-1]:  # the quick expression may have lost its way
                    found[at] = sure(f"{cells[-1]}\n")[0]
            yield self._rows(found, order, line)
            line += len(found)

    def rests(self, lines: Iterable[str]) -> list[str]:
        """The text after the pattern's last variable, for those lines that have any."""
        match = re.compile(self._pattern.expression((), self._manner).removesuffix(FURTHER) + r"[ \t,](.*\S)").match
        return [found[1] for line in lines if (found := match(line))]

    def _manners(self) -> tuple[Manner, Manner]:
        own = self._manner
        return replace(own, within=False), own

    def _rows(self, found: list[tuple[str, ...]], order: list[int], line: int) -> Rows:
        flat, width = list(chain.from_iterable(found)), len(found[0])  # zip(*found) would create an iterator for each row
        *columns, odd = (flat[at::width] for at in range(width))
        lines = range(line, line + len(found))
        whole = Rows([columns[at] for at in order], lines)
        if any(odd) or not all(columns[0]):
            whole = whole.only([not rest and any(cells) for rest, cells in zip(odd, found, strict=True)])
            whole.refused = [(number, Phrase(self._reason)) for number, text in zip(lines, odd, strict=True)
                             if text.strip() and not (self._others and self._others.match(text))]
            whole.skipped = sum(bool(text.strip()) for text in odd) - len(whole.refused)
        return whole


class Combined:
    """Apache's and NGINX's common and combined log formats; what stands behind the agent is "extra 1", ..."""

    def __init__(self, head: list[str]):
        self._lines = Lines(_CombinedPattern(), Manner(), N_("does not match the combined log format"))
        rest = [text.split() for some in self._lines.cut(["\n".join([*head, ""])], [_REST]) for text in some.columns[0]] if head else []
        extras = max(map(len, rest), default=0)
        self.columns = self._lines.columns[:_REST] + [f"extra {number}" for number in range(1, extras + 1)]

    def cut(self, texts: Iterable[str], wanted: Sequence[int]) -> Iterator[Rows]:
        """Cells in the order of `wanted`. Bytes are "0" where the log has "-", its way to say that none were sent."""
        for rows in self._lines.cut(texts, [min(at, _REST) for at in wanted]):
            for place, at in enumerate(wanted):
                if at >= _REST:
                    extras = (text.split() for text in rows.columns[place])
                    rows.columns[place] = [cells[at - _REST] if at - _REST < len(cells) else "" for cells in extras]
                elif at == _BYTES:
                    rows.columns[place] = ["0" if text == "-" else text for text in rows.columns[place]]
            yield rows


class _CombinedPattern(Pattern):
    """The two formats in one expression: referer and agent can be missing."""

    def __init__(self) -> None:
        names = ("client", "identity", "user", "time", "request", "status", "bytes", "referer", "agent", "more")
        super().__init__(("",) * (len(names) + 1), tuple(map(Column, names)))

    def expression(self, wanted: Collection[int], manner: Manner) -> str:
        """As of any Pattern."""
        end = r"\n" if manner.within else ""
        word, quoted = f"[^ {end}]++", rf'[^"{end}]*+(?>(?<=[^\\]\\)"[^"{end}]*+)*+'
        values = (word, word, rf"[^ {end}]*+(?> (?!\[)[^ {end}]*+)*+", rf"[^\]{end}]{{1,40}}+", quoted, r"(?:\d{3}|-)", r"(?:\d++|-)",
                  quoted, quoted, r"(?> [^\n]*+)?+")
        groups = [f"({value})" if at in wanted else value for at, value in enumerate(values)]
        return r'{} {} {} \[{}\] "{}" {} {}(?> "{}" "{}")?+{}'.format(*groups)


class Table:
    """Values between delimiters; quoted values may hold delimiters and line ends."""

    def __init__(self, delimiter: str, names: list[str], first: int = 0):
        """first: the number of the line where the data begin, from 0."""
        if len(names) > MAX_COLUMNS:
            raise Mistake("file", Phrase(N_("The file has {count:,} columns; the limit is {most}."), count=len(names), most=MAX_COLUMNS))
        self.columns = distinct(names)
        self._delimiter, self._first = delimiter, first

    def cut(self, texts: Iterable[str], wanted: Sequence[int]) -> Iterator[Rows]:
        """Rows of another length are refused, but for empty cells at their end."""
        reader, width = reading(_lines(texts, self._first), self._delimiter), len(self.columns)
        while True:
            rows, lines, damaged = _some(reader)
            if not rows and not damaged:
                return
            odd: list[tuple[int, Phrase]] = []
            if set(map(len, rows)) != {width} or width == 1 or not all(map(any, rows)):
                rows, lines, odd = self._fitting(rows, lines)
            odd += [(line, Phrase(N_("unterminated quoted value"))) for line in damaged]
            yield Rows([[row[at] for row in rows] for at in wanted], [line + self._first for line in lines], odd)

    def _fitting(self, rows: list[list[str]], lines: list[int]) -> tuple[list[list[str]], list[int], list[tuple[int, Phrase]]]:
        """Rows as long as the header, with their lines, and those that are refused. Empty rows are neither."""
        width = len(self.columns)
        fitting, numbers, refused = [], [], []
        for row, line in zip(rows, lines, strict=True):
            if len(row) > width and not any(row[width:]):
                del row[width:]
            if not any(cell.strip() for cell in row):
                continue
            if len(row) == width:
                fitting.append(row)
                numbers.append(line)
            else:
                refused.append((line + self._first, Phrase(N_("wrong number of columns: {count} instead of {wanted}"), count=len(row), wanted=width)))
        return fitting, numbers, refused


class Fields:
    """Values between blanks or tabs, whose names a line `#Fields:` tells; it can come again and change them."""

    def __init__(self, head: list[str]):
        self.columns = list(dict.fromkeys(name for line in head for name in _told(line)))[:MAX_COLUMNS]
        first = next((line for line in head if line.strip() and line.lstrip('"')[0] != "#"), "")
        self._delimiter = max("\t ;,", key=first.count)
        self.later: list[str] = []  # columns that only a later line names

    def cut(self, texts: Iterable[str], wanted: Sequence[int]) -> Iterator[Rows]:
        """A row of another length than the names above it is refused; a column that these lack is ""."""
        layout, first, names = self.columns, 1, [self.columns[at] for at in wanted]
        for text in texts:
            lines = text[:-1].split("\n")
            starts = [at for at, line in enumerate(lines) if line[:2] in ("#F", '"#') and _told(line)]
            for start, end in pairwise([0, *starts, len(lines)]):
                layout = _told(lines[start]) if start in starts else layout
                self.later = list(dict.fromkeys([*self.later, *(name for name in layout if name not in self.columns)]))[:MAX_COLUMNS]
                yield self._rows(lines[start:end], first + start, layout, names)
            first += len(lines)

    def _rows(self, lines: list[str], first: int, layout: list[str], names: list[str]) -> Rows:
        numbers = [first + at for at, line in enumerate(lines) if line.strip() and line.lstrip('"')[:1] != "#"]
        rows = self._split([lines[number - first].rstrip() for number in numbers])
        fits = [len(row) == len(layout) for row in rows]
        refused = [(number, Phrase(N_("wrong number of columns: {count} instead of {wanted}"), count=len(row), wanted=len(layout)))
                   for number, row, fit in zip(numbers, rows, fits, strict=False) if not fit]
        numbers, rows = list(compress(numbers, fits)), list(compress(rows, fits))
        places = [layout.index(name) if name in layout else None for name in names]
        return Rows([[row[at] for row in rows] if at is not None else [""] * len(rows) for at in places], numbers, refused)

    def _split(self, lines: list[str]) -> list[list[str]]:
        """The cells of each line. What a spreadsheet saved again can have quotes."""
        if self._delimiter == " " or not any('"' in line for line in lines):
            return [line.split(self._delimiter) for line in lines]
        return [[cell.strip('"') for cell in line.removesuffix(f'{self._delimiter}""').split(self._delimiter)] for line in lines]


class Objects:
    """A JSON object a line."""

    has_records = True

    def __init__(self, head: list[str], parse: Callable[[str], dict[str, object] | None] = object_in):
        self._parse = parse
        names: dict[str, None] = {}
        for line in head:
            names |= dict.fromkeys(field_names(parse(line) or {}))
        self.columns = list(names)[:MAX_COLUMNS]

    def cut(self, texts: Iterable[str], wanted: Sequence[int]) -> Iterator[Rows]:
        """What an object lacks is ""."""
        getters = [None if at == RECORD else field_getter(self.columns[at]) for at in wanted]
        line = 1
        for text in texts:
            lines = text[:-1].split("\n")
            values = self._objects(lines)
            numbers: Sequence[int] = range(line, line + len(lines))
            refused: list[tuple[int, Phrase]] = []
            if not all(values):
                refused = [(number, Phrase(N_("not a JSON object"))) for number, value, written in zip(numbers, values, lines, strict=True)
                           if value is None and written.strip()]
                numbers, values = list(compress(numbers, values)), list(filter(None, values))
            yield Rows([as_texts([get(value) for value in values]) if get else values for get in getters], numbers, refused)
            line += len(lines)

    def _objects(self, lines: list[str]) -> list[Any]:
        try:  # all at once is quicker
            values = DECODER.decode(f"[{','.join(lines)}]")
            if len(values) == len(lines) and all(type(value) is dict for value in values):
                return list(values)
        except (ValueError, RecursionError):
            pass
        return [self._parse(line) for line in lines]


def as_texts(cells: list[Any]) -> list[str]:
    """JSON can hold anything."""
    if set(map(type, cells)) <= {str}:
        return cells
    return [cell if isinstance(cell, str) else "" if cell is None else str(cell) for cell in cells]


def pieces(text: str) -> Iterator[str]:
    """`text` in pieces of about 64 kB, each of whole lines."""
    start = 0
    while start < len(text):
        end = text.find("\n", start + _PIECE) + 1 or len(text)
        yield text[start:end]
        start = end


def reading(lines: Iterable[str], delimiter: str) -> Any:
    """A csv reader of `lines`."""
    return csv.reader(lines, delimiter=delimiter, skipinitialspace=delimiter != "\t")


def _lines(texts: Iterable[str], first: int) -> Iterator[str]:
    """All lines from number `first` on, from 0."""
    return islice(chain.from_iterable(text[:-1].split("\n") for text in texts), first, None)


def _told(line: str) -> list[str]:
    """The names in a line `#Fields: date time ...`, whatever parts them."""
    return re.findall(r'[^\s;,"]+', line.partition(":")[2]) if line.lstrip('"').startswith("#Fields:") else []


def distinct(names: list[str]) -> list[str]:
    """Names that differ: an empty one is called by its number, a second "x" is "x 2"."""
    result: list[str] = []
    for number, name in enumerate(names, 1):
        name = name.strip()[:100] or f"column {number}"
        result.append(name if name not in result else f"{name} {number}")
    return result


def _some(reader: Any) -> tuple[list[list[str]], list[int], list[int]]:
    """The next rows, their lines, and the lines of those that are damaged."""
    rows: list[list[str]] = []
    lines: list[int] = []
    damaged: list[int] = []
    while len(rows) < _AT_ONCE and len(damaged) < _AT_ONCE:
        try:
            for row in reader:
                rows.append(row)
                lines.append(reader.line_num)
                if len(rows) == _AT_ONCE:
                    break
            else:
                break
        except csv.Error:
            damaged.append(reader.line_num)
    return rows, lines, damaged


def field_names(value: dict[str, Any], prefix: str = "") -> Iterator[str]:
    """The names of an object's fields; nested ones are joined by dots."""
    for name, inner in value.items():
        if isinstance(inner, dict) and prefix.count(".") < 3:
            yield from field_names(inner, f"{prefix}{name}.")
        else:
            yield f"{prefix}{name}"[:200]


def field_getter(name: str) -> Callable[[dict[str, Any]], Any]:
    """A function that returns the field `name` of an object, or "". The keys themselves may contain dots."""
    steps = name.split(".")
    if len(steps) == 1:
        return lambda value: value.get(name, "")

    def dig(value: dict[str, Any]) -> Any:
        if name in value:
            return value[name]
        found: Any = value
        key = ""
        for step in steps:
            key += step
            found, key = (found[key], "") if isinstance(found, dict) and key in found else (found, f"{key}.")
        return "" if key else found

    return dig
