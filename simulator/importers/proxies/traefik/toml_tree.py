"""Reads Traefik's TOML. tomllib checks the file and decodes keys and values, but gives no positions, so those are found here.

tomlkit gives none either, and moves the tables of a list of servers that another table interrupts, which a patch must not do.
"""

import re
import tomllib
from bisect import bisect

from simulator.engine.words import N_
from simulator.importers.proxies.selection import Layout
from simulator.importers.proxies.tree import COMMA, Value
from simulator.scenarios.mistake import Mistake, Phrase

MAX_DEPTH = 40

_PART = r"""[\w-]+|"(?>[^"\\\n]|\\.)*+"|'[^'\n]*'"""
_KEY = rf"(?:{_PART})(?>[ \t]*\.[ \t]*(?:{_PART}))*+"
_HEADER = re.compile(rf"(\[\[?)[ \t]*({_KEY})[ \t]*\]\]?")
_ASSIGNMENT = re.compile(rf"({_KEY})[ \t]*=[ \t]*")
_SCALAR = re.compile(r'''"""(?:[^\\]|\\.)*?"{3,5}|\'\'\'.*?'{3,5}|"(?>[^"\\]|\\.)*+"|'[^']*'|[^\s,\]}#]+(?: [0-9][^\s,\]}#]*)?''', re.S)
_BLANK = re.compile(r"(?>\s+|#[^\n]*|,)*+")
_LONG_KEY = re.compile(
    rf"^[ \t\[]*+(?:(?:{_PART})[ \t]*\.[ \t]*){{{MAX_DEPTH}}}|[{{,][ \t]*(?:(?:{_PART})[ \t]*\.[ \t]*){{{MAX_DEPTH}}}", re.M
)


def load(masked: str, text: str) -> Value:
    """`masked` is `text` without its template expressions. Raises Mistake."""
    try:
        if _LONG_KEY.search(masked):  # tomllib needs quadratic time for it
            raise RecursionError
        tomllib.loads(masked)
        return _Scanner(masked, text).document()
    except RecursionError:
        raise Mistake("file", N_("The TOML is nested too deeply.")) from None
    except ValueError as error:
        line = re.search(r"\(at line (\d+)", str(error))
        raise Mistake("file", Phrase(N_("Invalid TOML at line {line:,}."), line=int(line[1]) if line else text.count("\n") + 1)) from None


class _Scanner:
    """Walks through a valid file."""

    def __init__(self, masked: str, text: str) -> None:
        self._masked, self._text, self._at = masked, text, 0
        self._line_ends = [found.start() for found in re.finditer("\n", masked)]
        self._next: dict[int, int] = {}  # from the end of a statement to the start of the next
        self._spans: dict[int, tuple[Value, int, int]] = {}

    def document(self) -> Value:
        root = Value(layout=Layout("table"))
        tables = [root]
        while self._skip():
            start = self._at
            if header := _HEADER.match(self._masked, start):
                self._at = header.end()
                tables = self._tables(root, header)
            else:
                self._assign(tables[-1], 0)
            for table in tables:
                self._extend(table, start)
        for value, start, end in self._spans.values():
            value.source = self._text[start:end]
        return root

    def _skip(self) -> bool:
        found = _BLANK.match(self._masked, self._at)
        self._next[self._at] = found.end() if found else self._at
        self._at = self._next[self._at]
        return self._at < len(self._masked)

    def _line(self, position: int) -> int:
        return bisect(self._line_ends, position - 1) + 1

    def _extend(self, table: Value, start: int) -> None:
        """A table's text grows as long as no other table comes between."""
        _, first, end = self._spans.get(id(table), (table, start, start))
        if self._next.get(end, end) >= start:
            self._spans[id(table)] = table, first, self._at

    def _tables(self, root: Value, header: re.Match[str]) -> list[Value]:
        """The table that a header opens, after those that contain it."""
        parts, line, tables = re.findall(_PART, header[2]), self._line(header.start()), [root]
        for position, part in enumerate(parts, 1):
            implicit = Layout("implicit", header[0], prefix=".".join(parts[:position]))
            table = tables[-1].fields.setdefault(_decoded(part), Value(line, layout=implicit))
            if position == len(parts) and header[1] == "[[":
                table.items.append(Value(line))
            tables += [table, *table.items[-1:]]
        tables[-1].line, tables[-1].layout = line, Layout("table", header[0])
        self._spans.pop(id(tables[-1]), None)
        return tables

    def _assign(self, table: Value, depth: int) -> None:
        start = self._at
        assignment = _ASSIGNMENT.match(self._masked, start)
        if assignment is None or depth > MAX_DEPTH:
            raise RecursionError
        self._at = assignment.end()
        value, parts = self._value(start, depth), re.findall(_PART, assignment[1])
        for position, part in enumerate(parts[:-1], 1):
            dotted = Layout("dotted", value.source, prefix=".".join(parts[:position]) + ".")
            table = table.fields.setdefault(_decoded(part), Value(value.line, layout=dotted))
            self._extend(table, start)
        table.fields[_decoded(parts[-1])] = value

    def _value(self, start: int, depth: int) -> Value:
        """`start` is where its key begins."""
        value, first = Value(self._line(start)), self._at
        if depth > MAX_DEPTH:
            raise RecursionError
        if (bracket := self._masked[first]) in "[{":
            self._at += 1
            while self._skip() and self._masked[self._at] not in "]}":
                if bracket == "{":
                    self._assign(value, depth + 1)
                else:
                    value.items.append(self._value(self._at, depth + 1))
            self._at += 1
        elif scalar := _SCALAR.match(self._masked, first):
            self._at = scalar.end()
            decoded = tomllib.loads(f"value = {scalar[0]}")["value"]
            value.text, value.raw = str(decoded).lower() if isinstance(decoded, bool) else str(decoded), self._text[first : self._at]
        else:
            raise ValueError(f"(at line {value.line})")
        comma = COMMA.match(self._masked, self._at)
        value.source = self._text[start : self._at]
        value.layout = Layout("flow", self._text[start : first + (bracket in "[{")], comma=comma[0] if comma else "")
        return value


def _decoded(part: str) -> str:
    return next(iter(tomllib.loads(f"{part} = 0"))) if part[0] in "\"'" else part
