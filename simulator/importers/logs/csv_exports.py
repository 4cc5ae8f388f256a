"""Unwraps a log store's CSV export whose message column holds the lines of an access log."""

import csv
import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from io import StringIO
from itertools import islice

from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase

_MESSAGE = re.compile(r"[@_]?(?:message|log|content|raw|line|textPayload)", re.I)
_ACCESS_LINE = re.compile(r'"[A-Z]{3,10} \S+ HTTP/|\[GIN\] ')
_LOOKED_AT, _ROWS = 1 << 16, 30


def message_column(text: str) -> int | None:
    """The index of the column with access log lines, if `text` starts such an export and no other column has the durations."""
    header = text[:_LOOKED_AT].partition("\n")[0]
    names = [name.strip('" ') for name in header.split(",")]
    at = next((at for at, name in enumerate(names) if _MESSAGE.fullmatch(name)), None)
    if at is None or len(names) < 2 or re.search(r"duration|latency|(request|response).?time", header, re.I):
        return None
    with suppress(csv.Error):
        rows = list(islice(csv.reader(StringIO(text[:_LOOKED_AT])), 1, _ROWS))
        if sum(len(row) > at and _ACCESS_LINE.search(row[at]) is not None for row in rows) * 2 > len(rows):
            return at
    return None


def message_lines(at: int, longest: int, pieces: Iterable[str]) -> Iterator[str]:
    """The cells of column `at`, one per line. The header becomes an empty line. A row of more than `longest` characters is an error."""
    reader = csv.reader(_lines(pieces, longest))
    try:
        next(reader)
        lines, size = [""], 0
        for row in reader:
            lines.append(row[at].strip().replace("\n", " ") if len(row) > at else "")
            size += len(lines[-1]) + 1
            if size > longest:
                yield "\n".join(lines) + "\n"
                lines, size = [], 0
        yield "\n".join([*lines, ""])
    except csv.Error:
        raise Mistake("file", Phrase(N_("Invalid CSV at line {line:,}."), line=reader.line_num)) from None


def _lines(pieces: Iterable[str], longest: int) -> Iterator[str]:
    rest = ""
    for piece in pieces:
        *lines, rest = (rest + piece).split("\n")
        yield from (f"{line}\n" for line in lines)
        if len(rest) > longest:
            raise csv.Error
    yield rest
