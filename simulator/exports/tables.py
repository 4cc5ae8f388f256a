"""Rows as CSV or JSON, some thousands at a time."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import islice

from pydantic_core import to_json

from simulator.engine.tracing.fast_json import HAS_ORJSON
from simulator.rendering.spreadsheet import write_csv

if HAS_ORJSON:
    import orjson

Row = Mapping[str, object]

ROWS_A_CHUNK = 2000
MEDIA_TYPES = {"csv": "text/csv; charset=utf-8", "json": "application/json"}


def compact_json(value: object) -> str:
    """JSON without spaces. The browser has no orjson; Pydantic writes floats as orjson does, which `json` does not."""
    return (orjson.dumps(value) if HAS_ORJSON else to_json(value, inf_nan_mode="null")).decode()


def table(rows: Iterable[Row], suffix: str) -> Iterator[str]:
    """The file for the suffix "csv" or "json". An error before the first row is raised before the first chunk."""
    rest = iter(rows)
    first = list(islice(rest, 1))
    yield from as_csv(first, rest) if suffix == "csv" else as_json(first, rest)


def as_csv(first: Sequence[Row], rest: Iterator[Row]) -> Iterator[str]:
    """CSV, with a header if there is a row."""
    if not first:
        return
    yield write_csv([first[0].keys(), first[0].values()], "\n")
    while chunk := list(islice(rest, ROWS_A_CHUNK)):
        yield write_csv([row.values() for row in chunk], "\n")


def as_json(first: Sequence[Row], rest: Iterator[Row]) -> Iterator[str]:
    """A JSON array with one row on each line."""
    yield "[" + ",\n".join(map(compact_json, first))
    while chunk := list(islice(rest, ROWS_A_CHUNK)):
        yield ",\n" + ",\n".join(map(compact_json, chunk))
    yield "]\n"
