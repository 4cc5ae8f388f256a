"""Reads OpenTelemetry traces in OTLP JSON: from a collector's file exporter, Tempo or Jaeger's v3 API."""

from collections.abc import Iterator

from simulator.importers.traces.attributes import facts, kind_in
from simulator.importers.traces.fields import dictionaries, dictionary, hexadecimal, lasting, name, nanoseconds
from simulator.importers.traces.span import Span

_SCOPES = ("scopeSpans", "instrumentationLibrarySpans")
"""The second is the name that was used until 2022."""


def is_resource(found: dict[str, object]) -> bool:
    """Whether this is a ResourceSpans object."""
    return any(scopes in found for scopes in _SCOPES)


def resource(found: dict[str, object]) -> Iterator[Span]:
    """The spans of a resource."""
    service = name(dictionary(dictionary(found.get("resource")).get("attributes")).get("service.name")) or "unknown"
    for scopes in _SCOPES:
        for scope in dictionaries(found.get(scopes)):
            for record in dictionaries(scope.get("spans")):
                yield _span(record, service)


def _span(found: dict[str, object], service: str) -> Span:
    start, end = nanoseconds(found.get("startTimeUnixNano"), 1), nanoseconds(found.get("endTimeUnixNano"), 1)
    tags, kind = dictionary(found.get("attributes")), kind_in(found.get("kind"))
    failed, route, peer = facts(tags, kind)
    failed = failed or str(dictionary(found.get("status")).get("code")) in ("2", "2.0", "STATUS_CODE_ERROR")
    links = tuple((hexadecimal(link.get("traceId")), hexadecimal(link.get("spanId"))) for link in dictionaries(found.get("links")))
    return Span(hexadecimal(found.get("traceId")), hexadecimal(found.get("spanId")), hexadecimal(found.get("parentSpanId")), service,
                name(found.get("name")), kind, *lasting(start, (end or 0) - (start or 0)), failed, links, route, peer)
