"""A Segment as bytes: msgpack, columns as typed little-endian binary, zlib. Its twin is trace/decode.js.

{"v": 1 or 2, "number", "from_ns", "until_ns", "keyframe": {...}, "meta": {...},
 "tables": {table: {column: {"t": "f8|f4|u8|u4|u2|u1|i8", "b": bytes}} or [row, ...]}}

In version 2 rows of `changes` and `disk` may tell an edit instead of a value (engine/tracing/field_diff.py).
"""

import sys
import zlib
from array import array
from collections.abc import Iterator
from functools import cache
from typing import Any

import msgpack

from simulator.engine.tracing.field_diff import Row, whole_changes, whole_disk
from simulator.engine.simulation import Segment
from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake

WHOLE, EDITS = 1, 2
"""The versions: every value whole, or some told by edits."""

LEVEL = 1
"""zlib's fastest: level 6 made columns 8 % smaller and took four times as long."""

HEAD = 1024
"""So many bytes of a payload tell its version."""

COUNTED = {"requests": ("requests", "attempts"), "messages": ("messages",), "timers": ("timers",)}
"""What of a Segment may be a sample: by the name under which `meta` tells so, the tables."""

COUNTED_BY = {"requests": ("k", ""), "attempts": ("k", ""), "messages": ("id", "bodies"), "timers": ("id", "timer_abouts")}
"""Their columns of numbers, and the lists that go with them row by row where they are not empty."""

UNSEEN = ("writes",)
"""Tables that no view in the browser shows; the causes of events are told from them."""

WRITTEN_OUT_AT_MOST = 256 * 1024 * 1024
"""Bytes of a Segment with whole values before they are compressed: what takes some seconds to write out."""


def pack(segment: Segment) -> bytes:
    """The payload of `segment`: the same bytes for the same Segment, in every process."""
    tables = dict(segment.tables)
    meta = tables.pop("meta", {})
    return zlib.compress(msgpack.packb({
        "v": EDITS if _tells_edits(tables) else WHOLE,
        "number": segment.number, "from_ns": segment.from_ns, "until_ns": segment.until_ns,
        "keyframe": segment.keyframe, "meta": meta,
        "tables": {name: _packed(table) for name, table in tables.items()},
    }, default=int.__repr__), LEVEL)  # a custom node's integer may exceed 64 bits


def unpack(payload: bytes) -> dict:
    """The payload as a document: columns as numpy arrays, every value whole."""
    found = _read(payload)
    tables = found["tables"] | {name: list(rows) for name, rows in _written_out(found).items()}
    return found | {"tables": {name: _unpacked(table) for name, table in tables.items()}}


def table(payload: bytes, name: str) -> Any:
    """One table of the payload as it is stored: columns as numpy arrays, or rows."""
    return _unpacked(_read(payload)["tables"][name])


def version(payload: bytes) -> int:
    """The version of a payload, without reading the rest."""
    reader = msgpack.Unpacker()
    reader.feed(zlib.decompressobj().decompress(payload[:HEAD], HEAD))
    reader.read_map_header()
    reader.skip()
    return reader.unpack()


def thinned(payload: bytes, every: dict[str, int]) -> bytes:
    """What a browser needs of the payload, not compressed; of what `every` names (see COUNTED) one in so many, a power of two.

    Those are kept whose number is a multiple, as in what a kernel thins by itself, and `meta` tells how many are left out.
    """
    found = msgpack.unpackb(zlib.decompress(payload))
    tables, meta = found["tables"], found["meta"]
    for name in UNSEEN:
        tables.pop(name, None)
    for name, stride in every.items():
        if stride > 1 and COUNTED[name][0] in tables:
            counted = meta.setdefault(name, {"seen": len(_unpacked(tables[name])["id"]), "stride": 1}) if name == "timers" else meta[name]
            counted["stride"] *= stride
            counted["kept"] = sum(_thin(tables, table, counted["stride"]) for table in COUNTED[name])
    return msgpack.packb(found)


def _thin(tables: dict[str, Any], name: str, stride: int) -> int:
    """Keep one row in `stride` of a table; how many that are."""
    number, beside = COUNTED_BY[name]
    columns = _unpacked(tables[name])
    kept = columns[number].astype("i8") % stride == 0
    tables[name] = _packed({column: values[kept] for column, values in columns.items()})
    if tables.get(beside):
        tables[beside] = [row for row, stays in zip(tables[beside], kept, strict=True) if stays]
    return int(kept.sum())


def written_out(payload: bytes) -> bytes:
    """The payload in version 1, row by row: all values of a long log together may be a thousand times what is stored."""
    found, compressor, made, size = _read(payload), zlib.compressobj(LEVEL), [], 0
    for piece in _pieces(found | {"v": WHOLE}, _written_out(found)):
        made.append(compressor.compress(piece))
        size += len(piece)
        if size > WRITTEN_OUT_AT_MOST:
            raise Mistake("v", N_("This segment is too long for format version 1: request version 2."), status=413)
    return b"".join([*made, compressor.flush()])


def _pieces(found: dict[str, Any], whole: dict[str, Iterator[Row]]) -> Iterator[bytes]:
    """The msgpack of `found`, with the rows of `whole` instead of its own."""
    packer = msgpack.Packer()
    yield packer.pack_map_header(len(found))
    for name, value in found.items():
        yield packer.pack(name)
        if name != "tables":
            yield packer.pack(value)
            continue
        yield packer.pack_map_header(len(value))
        for key, rows in value.items():
            yield packer.pack(key)
            if key in whole:
                yield packer.pack_array_header(len(rows))
                yield from map(packer.pack, whole[key])
            else:
                yield packer.pack(rows)


def _read(payload: bytes) -> dict[str, Any]:
    found = msgpack.unpackb(zlib.decompress(payload))
    if found["v"] not in (WHOLE, EDITS):
        raise ValueError(f"segment format version {found['v']} is not supported; the latest supported version is {EDITS}")
    return found


def _tells_edits(tables: dict[str, Any]) -> bool:
    return any("edit" in row for row in tables.get("changes", ())) or any("edits" in row for row in tables.get("disk", ()))


def _written_out(found: dict[str, Any]) -> dict[str, Iterator[Row]]:
    """The tables that tell edits, with whole values."""
    if found["v"] == WHOLE:
        return {}
    tables = found["tables"]
    nodes = [*found["keyframe"]["nodes"], *[row["node"] for row in tables["joined"]]]
    return {"changes": whole_changes(nodes, tables["changes"]), "disk": whole_disk(nodes, tables["disk"])}


def _packed(table):
    if not isinstance(table, dict):
        return table
    return {name: _array(column) if type(column) is array and sys.byteorder == "little" else _column(column)
            for name, column in table.items()}


def _array(column: "array[Any]") -> dict:
    kind = "f" if column.typecode in "fd" else "u" if column.typecode.isupper() else "i"
    return {"t": f"{kind}{column.itemsize}", "b": column.tobytes()}


def _column(column) -> dict:
    if not hasattr(column, "dtype"):
        import numpy as np  # a protocol's segments are packed without it

        column = np.asarray(column)
    code, little = _wire_type(column.dtype)
    return {"t": code, "b": (column if column.dtype == little else column.astype(little)).tobytes()}


@cache
def _wire_type(dtype) -> tuple:
    """(its name in a payload, its little-endian form)."""
    return f"{dtype.kind}{dtype.itemsize}", dtype.newbyteorder("<")


def _unpacked(table):
    if not isinstance(table, dict):
        return table
    import numpy as np

    return {name: np.frombuffer(column["b"], f"<{column['t']}") for name, column in table.items()}
