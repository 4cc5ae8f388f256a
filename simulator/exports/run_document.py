"""A whole run as one JSON document. It is written in pieces, because a recording may have twenty million rows."""

import json
import sys
from collections.abc import Iterator, Mapping
from itertools import islice

from simulator.exports.tables import Row, compact_json
from simulator.inputs.documents import FORMAT
from simulator.stage.data import JsonObject, RunData

NUMBERS_A_PIECE = 50_000
ROWS_A_PIECE = 100


def parts_of(run: RunData, recordings: Mapping[str, object], series: Iterator[Row]) -> JsonObject:
    """The run's inputs and results. The columns of `recordings` may be NumPy arrays."""
    return {
        "format": FORMAT,
        "engine_version": run.engine_version,
        "scenario": run.document,
        "seed": run.seed,
        "journal": run.journal,
        "recordings": recordings,
        "state": run.state,
        "digest": run.digest or None,
        "summary": run.summary,
        "series": series,
    }


def document_text(parts: JsonObject) -> Iterator[str]:
    """The JSON text of `parts_of`."""
    yield from _object(parts, depth=1)
    yield "\n"


def _object(parts: dict[str, object], depth: int) -> Iterator[str]:
    """The document, its recordings or one of them, indented."""
    numpy = sys.modules.get("numpy")  # the browser downloads it on import
    for number, (name, value) in enumerate(parts.items()):
        yield f"{',' if number else '{'}\n{' ' * depth}{json.dumps(name, ensure_ascii=False)}: "
        if numpy and isinstance(value, numpy.ndarray):
            starts = range(0, len(value), NUMBERS_A_PIECE)
            yield from _array(compact_json(value[start : start + NUMBERS_A_PIECE].tolist())[1:-1] for start in starts)
        elif isinstance(value, Iterator):
            yield from _array(_rows(value, depth + 1))
        elif isinstance(value, dict) and value and (depth == 2 or name == "recordings"):
            yield from _object(value, depth + 1)
        else:
            yield json.dumps(value, ensure_ascii=False, indent=1).replace("\n", "\n" + " " * depth)
    yield f"\n{' ' * (depth - 1)}}}"


def _rows(rows: Iterator[object], depth: int) -> Iterator[str]:
    while some := list(islice(rows, ROWS_A_PIECE)):
        yield ",".join("\n" + " " * depth + compact_json(row) for row in some)


def _array(groups: Iterator[str]) -> Iterator[str]:
    yield "["
    for number, group in enumerate(groups):
        yield ("," if number else "") + group
    yield "]"
