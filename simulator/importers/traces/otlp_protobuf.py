"""Converts OTLP protobuf to the documents that otlp.py reads. OpenTelemetry's package parses one span at a time, which bounds memory.

Importing this module loads that package.
"""

from base64 import b64encode
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import TypeVar

from google.protobuf.message import DecodeError
from opentelemetry.proto.common.v1.common_pb2 import AnyValue, InstrumentationScope, KeyValue
from opentelemetry.proto.resource.v1.resource_pb2 import Resource
from opentelemetry.proto.trace.v1.trace_pb2 import Span

from simulator.engine.words import N_
from simulator.importers import otlp_wire
from simulator.importers.otlp_wire import FORMER_RECORDS, HEADER, RECORDS, DamagedError, Field, Signal
from simulator.importers.trace_signs import other_signal_error
from simulator.importers.traces.tally import Tally, check_span_size
from simulator.importers.traces.unread import Inventory
from simulator.scenarios.mistake import Mistake, Phrase

Part = TypeVar("Part", Span, Resource, InstrumentationScope)

_COMPOSITE = {"values": ()}
"""Stands for an array or a map, whose content no reader uses."""


@dataclass
class _Batch:
    """Where the parts of one ResourceSpans message lie in the file."""

    resources: list[Field] = field(default_factory=list)
    scopes: list[Field] = field(default_factory=list)
    spans: list[Field] = field(default_factory=list)


def read_protobuf(data: bytes, prefix_size: int, tally: Tally, inventory: Inventory) -> Iterator[object]:
    """One document for each resource. The whole file is checked first, so this call raises any Mistake."""
    try:
        batches = _locate(data, prefix_size, tally)
        for batch in batches:
            _measure(data, batch, tally)
    except DamagedError as error:
        sentence = N_("The OTLP protobuf is damaged or nested too deeply at byte {position:,}.")
        raise Mistake("file", Phrase(sentence, position=error.position)) from None
    return (_convert_batch(data, batch, inventory) for batch in batches)


def _locate(data: bytes, prefix_size: int, tally: Tally) -> list[_Batch]:
    """The batches of all complete requests. Metrics and logs, which a Collector may write to the same file, are passed over."""
    batches: list[_Batch] = []
    signals: set[Signal] = set()
    read_to = 0
    try:
        for start, end in otlp_wire.split_requests(data, prefix_size):
            if end > len(data):
                break
            tally.add_message()
            resources = (part for part in _count_fields(data, Field(HEADER, start, end), tally) if part.tag == HEADER)
            located = (_locate_batch(data, resource, tally, signals) for resource in resources)
            batches += (batch for batch in located if batch.spans)
            read_to = end
    except IndexError:
        pass  # the file ends within the length of a request
    if not batches and signals:
        raise other_signal_error(max(signals))
    if not batches and read_to < len(data):
        raise Mistake("file", N_("Unexpected end of OTLP protobuf: the file is truncated."))
    tally.truncated_bytes += len(data) - read_to
    return batches


def _locate_batch(data: bytes, resource: Field, tally: Tally, signals: set[Signal]) -> _Batch:
    batch = _Batch()
    for part in _count_fields(data, resource, tally):
        if part.tag == HEADER:
            batch.resources.append(part)
        elif part.tag in (RECORDS, FORMER_RECORDS):
            for inner in _count_fields(data, part, tally):
                if inner.tag == HEADER:
                    batch.scopes.append(inner)
                elif inner.tag == RECORDS:
                    if not batch.spans and (signal := otlp_wire.classify_record(data, inner)) in ("metrics", "logs"):
                        signals.add(signal)
                        return batch
                    tally.add_spans(1)
                    batch.spans.append(inner)
    return batch


def _count_fields(data: bytes, message: Field, tally: Tally) -> Iterator[Field]:
    for part in otlp_wire.read_fields(data, message.start, message.end):
        tally.add_message()
        yield part


def _measure(data: bytes, batch: _Batch, tally: Tally) -> None:
    """Parsing is many times faster than converting, so a file beyond a limit is refused sooner for being parsed twice."""
    for part in batch.resources:
        tally.add_attributes(len(_parse(Resource, data, part).attributes))
    for part in batch.scopes:
        tally.add_attributes(len(_parse(InstrumentationScope, data, part).attributes))
    for part in batch.spans:
        span = _parse(Span, data, part)
        tally.add_attributes(len(span.attributes) + len(span.events) + len(span.links))
        tally.add_attributes(sum(len(link.attributes) for link in span.links))


def _parse(kind: type[Part], data: bytes, part: Field) -> Part:
    check_span_size(part.end - part.start)
    try:
        return kind.FromString(data[part.start : part.end])
    except (DecodeError, RecursionError, UnicodeDecodeError):  # the last two come from protobuf's implementation in pure Python
        raise DamagedError(part.start) from None


def _convert_batch(data: bytes, batch: _Batch, inventory: Inventory) -> dict[str, object]:
    attributes = _keep((pair for part in batch.resources for pair in _parse(Resource, data, part).attributes), inventory)
    for part in batch.scopes:
        _keep(_parse(InstrumentationScope, data, part).attributes, inventory)
    spans = [_convert_span(_parse(Span, data, part), inventory) for part in batch.spans]
    return {"resource": {"attributes": attributes}, "scopeSpans": [{"spans": spans}]}


def _convert_span(span: Span, inventory: Inventory) -> dict[str, object]:
    links = [link for link in span.links if link.ByteSize()]  # an empty one is ignored in JSON too
    for link in links:
        _keep(link.attributes, inventory)
    unread = {
        "events": len(span.events),
        "flags": span.flags,
        "droppedAttributesCount": span.dropped_attributes_count,
        "droppedEventsCount": span.dropped_events_count,
        "droppedLinksCount": span.dropped_links_count,
    }
    inventory.add_span(unread)
    return {
        "traceId": span.trace_id.hex(),
        "spanId": span.span_id.hex(),
        "parentSpanId": span.parent_span_id.hex(),
        "traceState": span.trace_state,
        "name": span.name,
        "kind": span.kind,
        "startTimeUnixNano": span.start_time_unix_nano or None,
        "endTimeUnixNano": span.end_time_unix_nano or None,
        "attributes": _keep(span.attributes, inventory),
        "status": {"code": span.status.code},
        "links": [{"traceId": link.trace_id.hex(), "spanId": link.span_id.hex()} for link in links],
    }


def _keep(attributes: Iterable[KeyValue], inventory: Inventory) -> dict[str, object]:
    """Note the attributes, and return those that a reader uses."""
    return inventory.kept({pair.key: _convert_value(pair.value) for pair in attributes if pair.key not in inventory.settled})


def _convert_value(value: AnyValue) -> object:
    """As documents.py reads it from OTLP JSON, where integers are quoted and fractions stay text."""
    match value.WhichOneof("value"):
        case "string_value":
            return value.string_value
        case "int_value":
            return str(value.int_value)
        case "bool_value":
            return value.bool_value
        case "double_value":
            return int(value.double_value) if value.double_value.is_integer() else repr(value.double_value)
        case "bytes_value":
            return b64encode(value.bytes_value).decode()
        case "array_value" | "kvlist_value":
            return _COMPOSITE
    return None
