"""Finds the messages and spans in OTLP protobuf by their lengths alone, so that a file is recognised and measured before it is parsed.

Traces, metrics and logs have the same outer layout: a request holds resources, which hold scopes, which hold records.
"""

import sys
from collections.abc import Iterator
from contextlib import suppress
from itertools import islice
from typing import Literal, NamedTuple

Signal = Literal["traces", "metrics", "logs"]

VARINT, FIXED64, BYTES, FIXED32 = 0, 1, 2, 5
"""Protobuf's wire types."""

HEADER, RECORDS, FORMER_RECORDS = (1, BYTES), (2, BYTES), (1000, BYTES)
"""The tags in a resource or scope: its own description, and its scopes or records. Scopes had the third until 2022."""

PREFIX_SIZES = (0, 4, 5)
"""The bytes before each request: none in HTTP bodies, a length in the Collector's files, and a flag and a length in gRPC."""

_SNIFFED_FIELDS = 200


class DamagedError(ValueError):
    """The bytes at `position` are not protobuf."""

    def __init__(self, position: int) -> None:
        super().__init__(position)
        self.position = position


class Field(NamedTuple):
    """A field's (number, wire type) and the bounds of its value. In truncated data, `end` may lie beyond the last byte."""

    tag: tuple[int, int]
    start: int
    end: int


def read_fields(data: bytes, start: int, end: int) -> Iterator[Field]:
    """The fields of the message in data[start:end]. Raises DamagedError, or IndexError where the data ends early."""
    while start < end:
        key, at = _read_varint(data, start)
        wire_type = key & 7
        if wire_type == BYTES:
            size, at = _read_varint(data, at)
        elif wire_type == VARINT:
            size = _read_varint(data, at)[1] - at
        else:
            size = {FIXED64: 8, FIXED32: 4}.get(wire_type, -1)
        if size < 0 or key < 8 or at + size > end:
            raise DamagedError(start)
        yield Field((key >> 3, wire_type), at, at + size)
        start = at + size


def split_requests(data: bytes, prefix_size: int) -> Iterator[tuple[int, int]]:
    """The bounds of each request. Bodies without a prefix leave no boundary, so each of their resources counts as a request."""
    start = 0
    while start < len(data):
        if prefix_size == 0:
            if data[start] != 0x0A:
                raise DamagedError(start)
            end = next(read_fields(data, start, sys.maxsize)).end
        else:
            if any(data[start : start + prefix_size - 4]):  # gRPC's flag for compression
                raise DamagedError(start)
            start += prefix_size
            end = start + int.from_bytes(data[start - 4 : start])
        yield start, end
        start = end


def classify_record(data: bytes, record: Field) -> Signal | None:
    """Whether a record is a span, a metric or a log record. Writers order the fields differently."""
    sizes: dict[tuple[int, int], int] = {}
    with suppress(IndexError):
        for field in islice(read_fields(data, record.start, record.end), _SNIFFED_FIELDS):
            sizes[field.tag] = field.end - field.start
    if (7, FIXED64) in sizes or (sizes.get((1, BYTES)), sizes.get((2, BYTES))) == (16, 8):  # a start time, or both IDs
        return "traces"
    if (1, FIXED64) in sizes or (11, FIXED64) in sizes:  # the time of the event, or of its observation
        return "logs"
    has_points = any((number, BYTES) in sizes for number in (5, 7, 9, 10, 11))
    return "metrics" if (1, BYTES) in sizes and has_points and (8, FIXED64) not in sizes else None


def sniff(head: bytes) -> tuple[int, set[Signal]]:
    """The prefix size of a file that starts with `head`, and the signals in that part. There are none unless it is OTLP protobuf."""
    for prefix_size in PREFIX_SIZES:
        signals: set[Signal] = set()
        with suppress(DamagedError, IndexError):
            for record in islice(_first_records(head, prefix_size), 10 * _SNIFFED_FIELDS):
                if record and (signal := classify_record(head, record)):
                    signals.add(signal)
        if signals:
            return prefix_size, signals
    return 0, set()


def _first_records(data: bytes, prefix_size: int) -> Iterator[Field | None]:
    """The first record of each scope, and None for every other step, so that the caller can bound the work."""
    for start, end in split_requests(data, prefix_size):
        yield None
        for resource in read_fields(data, start, end):
            if resource.tag != HEADER:
                raise DamagedError(resource.start)
            yield None
            for scope in read_fields(data, resource.start, resource.end):
                inner = read_fields(data, scope.start, scope.end) if scope.tag in (RECORDS, FORMER_RECORDS) else ()
                yield next((field for field in islice(inner, 3) if field.tag == RECORDS), None)


def _read_varint(data: bytes, start: int) -> tuple[int, int]:
    """The value, and the position after it."""
    if data[start] < 0x80:
        return data[start], start + 1
    value = 0
    for index in range(10):
        value |= (data[start + index] & 0x7F) << 7 * index
        if data[start + index] < 0x80:
            return value, start + index + 1
    raise DamagedError(start)
