"""Reads OpenTelemetry traces in OTLP JSON: from a collector's file exporter, Tempo or Jaeger's v3 API."""

from collections.abc import Iterator

from simulator.importers.traces.attributes import has_failed, process_of, read_attributes, span_kind
from simulator.importers.traces.fields import dictionaries, dictionary, hexadecimal, interval, name, nanoseconds
from simulator.importers.traces.span import Origin, Span

_SCOPES = ("scopeSpans", "instrumentationLibrarySpans")
"""The second is the name that was used until 2022."""


def is_resource(data: dict[str, object]) -> bool:
    """Whether this is a ResourceSpans object."""
    return not data.keys().isdisjoint(_SCOPES)


def resource(data: dict[str, object]) -> Iterator[Span]:
    """The spans of a resource."""
    attributes = dictionary(dictionary(data.get("resource")).get("attributes"))
    service, process = name(attributes.get("service.name")) or "unknown", process_of(attributes)
    for scopes in _SCOPES:
        for scope in dictionaries(data.get(scopes)):
            for record in dictionaries(scope.get("spans")):
                yield _span(record, service, process)


def _span(data: dict[str, object], service: str, process: Origin) -> Span:
    start, end = nanoseconds(data.get("startTimeUnixNano"), 1), nanoseconds(data.get("endTimeUnixNano"), 1)
    start_ns, end_ns = interval(start, (end or 0) - (start or 0))
    failed = str(dictionary(data.get("status")).get("code")) in ("2", "2.0", "STATUS_CODE_ERROR")
    links = tuple((hexadecimal(link.get("traceId")), hexadecimal(link.get("spanId"))) for link in dictionaries(data.get("links")))
    kind, tags = span_kind(data.get("kind")), dictionary(data.get("attributes"))
    return Span(
        hexadecimal(data.get("traceId")),
        hexadecimal(data.get("spanId")),
        hexadecimal(data.get("parentSpanId")),
        service,
        name(data.get("name")),
        kind,
        start_ns,
        end_ns,
        failed or has_failed(tags),
        links,
        *read_attributes(kind, tags, process, data.get("traceState")),
    )
