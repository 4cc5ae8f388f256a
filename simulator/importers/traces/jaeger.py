"""Reads Jaeger traces: UI and API exports, storage dumps and protobuf JSON."""

from collections.abc import Iterator

from simulator.importers.traces.attributes import has_failed, process_of, read_attributes, span_kind
from simulator.importers.traces.fields import (
    dictionaries,
    dictionary,
    duration_with_unit,
    hexadecimal,
    interval,
    name,
    nanoseconds,
    timestamp_ns,
)
from simulator.importers.traces.span import Span

_US = 1000


def is_trace(data: dict[str, object]) -> bool:
    """Whether this is a trace with spans and processes."""
    return "spans" in data and "processes" in data


def is_span(data: dict[str, object]) -> bool:
    """Whether this is a standalone span with an embedded process."""
    return "spanID" in data or ("spanId" in data and "operationName" in data)


def trace(data: dict[str, object]) -> Iterator[Span]:
    """The spans of a trace."""
    processes = dictionary(data["processes"])
    for record in dictionaries(data["spans"]):
        yield _span(record, dictionary(record.get("process")) or dictionary(processes.get(str(record.get("processID")))))


def span(data: dict[str, object]) -> Iterator[Span]:
    """Read a standalone span."""
    yield _span(data, dictionary(data.get("process")))


def _span(data: dict[str, object], process: dict[str, object]) -> Span:
    start, duration = nanoseconds(data.get("startTime"), _US), nanoseconds(data.get("duration"), _US)
    if "spanId" in data:
        start, duration = timestamp_ns(str(data.get("startTime"))), duration_with_unit(str(data.get("duration")))
    tags = dictionary(data.get("tags"))
    kind, trace = span_kind(tags.get("span.kind")), _id(data, "trace")
    parent, links = _references(data, trace)
    service, operation = name(process.get("serviceName")) or "unknown", name(data.get("operationName"))
    start_ns, end_ns = interval(start, duration)
    stated = read_attributes(kind, tags, process_of(dictionary(process.get("tags"))))
    return Span(trace, _id(data, "span"), parent, service, operation, kind, start_ns, end_ns, has_failed(tags), links, *stated)


def _id(data: dict[str, object], of: str) -> str:
    return hexadecimal(data.get(f"{of}ID") or data.get(f"{of}Id"))


def _references(data: dict[str, object], trace: str) -> tuple[str, tuple[tuple[str, str], ...]]:
    """The parent and the links. A span without a CHILD_OF reference uses its first FOLLOWS_FROM reference as the parent."""
    named = [
        (reference.get("refType"), _id(reference, "trace") or trace, _id(reference, "span"))
        for reference in dictionaries(data.get("references"))
    ]
    links = tuple((other, id_) for kind, other, id_ in named if kind == "FOLLOWS_FROM" or other != trace)
    parents = [id_ for kind, other, id_ in named if kind != "FOLLOWS_FROM" and other == trace]
    parents += [hexadecimal(data.get("parentSpanID"))] + [id_ for other, id_ in links if other == trace]
    return next(filter(None, parents), ""), links
