"""Streams a run's document as JSON, because a recording may have twenty million rows."""

import json
from collections.abc import Iterator
from itertools import islice

import numpy as np
import orjson

from simulator.runs import service
from simulator.runs.access import Who
from simulator.runs.models import Run

NUMBERS_A_PIECE = 50_000
ROWS_A_PIECE = 100


def pieces(run: Run, who: Who) -> Iterator[str]:
    """The JSON text of `service.export_document`. Errors are raised before the first piece."""
    yield from _object(service.document_parts(run, who), depth=1)
    yield "\n"


def _object(parts: dict[str, object], depth: int) -> Iterator[str]:
    """The document, its recordings or one of them, indented."""
    for number, (name, value) in enumerate(parts.items()):
        yield f"{',' if number else '{'}\n{' ' * depth}{json.dumps(name, ensure_ascii=False)}: "
        if isinstance(value, np.ndarray):
            starts = range(0, len(value), NUMBERS_A_PIECE)
            yield from _array(orjson.dumps(value[start : start + NUMBERS_A_PIECE].tolist())[1:-1] for start in starts)
        elif isinstance(value, Iterator):
            yield from _array(_rows(value, depth + 1))
        elif isinstance(value, dict) and value and (depth == 2 or name == "recordings"):
            yield from _object(value, depth + 1)
        else:
            yield json.dumps(value, ensure_ascii=False, indent=1).replace("\n", "\n" + " " * depth)
    yield f"\n{' ' * (depth - 1)}}}"


def _rows(rows: Iterator[object], depth: int) -> Iterator[bytes]:
    while some := list(islice(rows, ROWS_A_PIECE)):
        yield b",".join(b"\n" + b" " * depth + orjson.dumps(row) for row in some)


def _array(groups: Iterator[bytes]) -> Iterator[str]:
    yield "["
    for number, group in enumerate(groups):
        yield ("," if number else "") + group.decode()
    yield "]"
