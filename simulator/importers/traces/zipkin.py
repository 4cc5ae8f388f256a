"""Reads Zipkin spans in the v2 format and in the annotation-based v1 format."""

from collections.abc import Iterator

from simulator.importers.traces.attributes import has_failed, process_of, read_attributes, span_kind
from simulator.importers.traces.fields import dictionaries, dictionary, hexadecimal, interval, name, nanoseconds
from simulator.importers.traces.span import Span, SpanKind

_US = 1000
_SIDES: dict[SpanKind, tuple[str, str, str]] = {
    "client": ("cs", "cr", "sa"),
    "server": ("sr", "ss", "ca"),
    "producer": ("ms", "", "ma"),
    "consumer": ("mr", "", "ma"),
}
"""For each span kind: the start annotation, the end annotation and the annotation that names the peer."""


def is_span(data: dict[str, object]) -> bool:
    """Whether this is a v1 or v2 span."""
    return "traceId" in data and "id" in data


def is_version_1(data: dict[str, object]) -> bool:
    """Version 1 has its attributes in binaryAnnotations, and its times in annotations with an endpoint."""
    if "binaryAnnotations" in data:
        return True
    return "annotations" in data and any("endpoint" in annotation for annotation in dictionaries(data["annotations"]))


def span(data: dict[str, object]) -> Iterator[Span]:
    """Read a span. A v1 record that holds both sides of a call yields two."""
    if is_version_1(data):
        yield from _version_1(data)
    else:
        tags = dictionary(data.get("tags"))
        yield _span(
            data,
            span_kind(data.get("kind")),
            dictionary(data.get("localEndpoint")),
            dictionary(data.get("remoteEndpoint")),
            tags,
            nanoseconds(data.get("timestamp"), _US),
            nanoseconds(data.get("duration"), _US),
        )


def _version_1(data: dict[str, object]) -> Iterator[Span]:
    """One span for each side that annotated the record, or a single internal span."""
    annotations = {str(annotation.get("value")): annotation for annotation in dictionaries(data.get("annotations"))}
    binary_annotations = {str(annotation.get("key")): annotation for annotation in dictionaries(data.get("binaryAnnotations"))}
    tags = {key: annotation.get("value") for key, annotation in binary_annotations.items()}
    start, duration = nanoseconds(data.get("timestamp"), _US), nanoseconds(data.get("duration"), _US)
    sides = [(kind, *marks) for kind, marks in _SIDES.items() if marks[0] in annotations or marks[1] in annotations]
    for kind, first, last, other in sides:
        started, ended = (nanoseconds(annotations.get(mark, {}).get("timestamp"), _US) for mark in (first, last))
        owns_times = kind != "server" or len(sides) == 1  # the record's own times are those of the side that started it
        started = started if started is not None else start if owns_times else None
        length = ended - started if ended is not None and started is not None else duration if owns_times else None
        endpoint = dictionary((annotations.get(first) or annotations[last]).get("endpoint"))
        yield _span(data, kind, endpoint, dictionary(binary_annotations.get(other, {}).get("endpoint")), tags, started, length)
    if not sides:
        endpoints = [dictionary(annotation.get("endpoint")) for annotation in (*binary_annotations.values(), *annotations.values())]
        yield _span(data, "internal", next(filter(None, endpoints), {}), {}, tags, start, duration)


def _span(
    data: dict[str, object],
    kind: SpanKind,
    local: dict[str, object],
    remote: dict[str, object],
    tags: dict[str, object],
    start: int | None,
    duration: int | None,
) -> Span:
    service, operation = name(local.get("serviceName")) or "unknown", name(data.get("name"))
    trace, own_id, parent = hexadecimal(data.get("traceId")), hexadecimal(data.get("id")), hexadecimal(data.get("parentId"))
    start_ns, end_ns = interval(start, duration)
    stated = read_attributes(kind, {"peer.service": remote.get("serviceName")} | tags, process_of(local | tags))
    return Span(trace, own_id, parent, service, operation, kind, start_ns, end_ns, has_failed(tags), (), *stated)
