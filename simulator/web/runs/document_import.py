"""Reads an exported run from a file. Memory use is proportional to its recordings' size as arrays, not as Python objects.

The long parts of a document are the columns of its recordings, the data of a program's recording, and `series`, which an import ignores.
They are cut out of the text and replaced by markers; the JSON parser reads the rest.
"""

import mmap
import re
import secrets
from base64 import b64encode
from collections.abc import Iterator
from pathlib import Path
from uuid import UUID

import numpy as np
import orjson
from django.utils.translation import gettext_noop as N_
from numpy.typing import NDArray

from simulator.runs import Mistake, Phrase
from simulator.runs.access import BUDGETS, Who
from simulator.runs.program_runs.importing import too_large
from simulator.runs.runs.exports import import_document
from simulator.web.api.parsers import parse

REST_BYTES = 32 * 1024 * 1024
"""The size of a document without its long parts."""

LONG_BYTES = 64 * 1024
CHUNK_BYTES = 256 * 1024

COLUMNS = ("arrival_ns", "demand_ns", "asked", "endpoint", "hashed", "failed", "kind")
LONG_PART = re.compile(
    rb'[{,]\s*+"(?:(?:%b)"\s*+:\s*+(\[[0-9,\s]*+\])|series"\s*+:\s*+(\[(?>\s*+\{[^{}]*+\}\s*+,?)*+\s*+\])'
    rb'|data"\s*+:\s*+("%b[A-Za-z0-9+/=]*+"))' % ("|".join(COLUMNS).encode(), b64encode(b"distviz-program/1\n"))
)
"""A quote inside a JSON string has a backslash before it, so this matches keys only."""

Column = NDArray[np.int64]
Part = Column | str | None


def import_file(path: str, who: Who) -> UUID:
    """Start a run from the document in the file, and return its id."""
    return UUID(str(import_document(read(Path(path), who.budget.upload_bytes), who).pk))


def read(path: Path, program_bytes: int = BUDGETS["staff"].upload_bytes) -> dict[str, object]:
    """The document, with long columns as arrays and without a long series. `program_bytes` limits the recordings of programs."""
    with path.open("rb") as file:
        rest, parts = b"", dict[str, Part]()
        if path.stat().st_size:
            with mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as text:
                rest, parts = _without_long_parts(text, program_bytes)
    document = parse(rest, values_at_most=None)
    if not isinstance(document, dict):
        raise Mistake("", N_("The body must be a JSON object."))
    _restore(document, parts)
    return document


def _without_long_parts(text: mmap.mmap, program_bytes: int) -> tuple[bytes, dict[str, Part]]:
    """The text with a marker for each long part, and the parts by their markers."""
    rest, parts, done, recorded = bytearray(), dict[str, Part](), 0, 0
    while found := LONG_PART.search(text, done):
        (start, end), is_column, is_program = found.span(found.lastindex or 0), found.lastindex == 1, found.lastindex == 3
        del found  # a match keeps the file mapped
        recorded += (end - start) * is_program
        if recorded * 3 // 4 > program_bytes:
            raise too_large(program_bytes)
        column = _column(text, start + 1, end - 1) if is_column and end - start > LONG_BYTES else None
        if end - start <= LONG_BYTES or (is_column and column is None):
            _append(rest, text, done, end)
        else:
            marker = secrets.token_hex(16)
            parts[marker] = text[start + 1 : end - 1].decode() if is_program else column
            _append(rest, text, done, start)
            rest += f'"{marker}"'.encode()
            text.madvise(mmap.MADV_DONTNEED)
        done = end
    _append(rest, text, done, len(text))
    return bytes(rest), parts


def _append(rest: bytearray, text: mmap.mmap, start: int, end: int) -> None:
    if len(rest) + end - start > REST_BYTES:
        sentence = N_("A run document must not exceed {most:,} bytes (UTF-8), not counting its recordings and time series.")
        raise Mistake("", Phrase(sentence, most=REST_BYTES), status=413)
    rest += text[start:end]


def _column(text: mmap.mmap, start: int, end: int) -> Column | None:
    """The numbers between two brackets; None if they are not valid JSON or too large, which the usual checks then report."""
    try:
        pieces = [np.array(orjson.loads(b"[%b]" % chunk), np.int64) for chunk in _chunks(text, start, end)]
    except (orjson.JSONDecodeError, OverflowError):
        return None
    return np.concatenate(pieces) if all(map(len, pieces)) else None


def _chunks(text: mmap.mmap, start: int, end: int) -> Iterator[bytes]:
    while (comma := text.find(b",", start + CHUNK_BYTES, end)) >= 0:
        yield text[start:comma]
        start = comma + 1
    yield text[start:end]


def _restore(document: dict[str, object], parts: dict[str, Part]) -> None:
    """Put the columns in place of their markers."""
    series, recordings = document.get("series"), document.get("recordings")
    if isinstance(series, str) and series in parts:
        del document["series"], parts[series]
    for recording in recordings.values() if isinstance(recordings, dict) else ():
        for name in (*COLUMNS, "data") if isinstance(recording, dict) else ():
            if isinstance(recording.get(name), str) and recording[name] in parts:
                recording[name] = parts.pop(recording[name])
    if parts:
        raise Mistake("", N_("A list in the run document is too long. Long lists are allowed only in recordings and time series."))
