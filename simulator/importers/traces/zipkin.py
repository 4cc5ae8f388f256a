"""Reads Zipkin spans in the v2 format and in the annotation-based v1 format."""

from collections.abc import Iterator

from simulator.importers.traces.attributes import facts, kind_in
from simulator.importers.traces.fields import dictionaries, dictionary, hexadecimal, lasting, name, nanoseconds
from simulator.importers.traces.span import Span, SpanKind

_US = 1000
_HALVES: dict[SpanKind, tuple[str, str, str]] = {
    "client": ("cs", "cr", "sa"), "server": ("sr", "ss", "ca"), "producer": ("ms", "", "ma"), "consumer": ("mr", "", "ma")}
"""For each span kind: the start annotation, the end annotation and the annotation that names the peer."""


def is_span(found: dict[str, object]) -> bool:
    """Whether this is a v1 or v2 span."""
    return "traceId" in found and "id" in found


def span(found: dict[str, object]) -> Iterator[Span]:
    """Read a span. A v1 record that holds both sides of a call yields two."""
    if "binaryAnnotations" in found or any("endpoint" in annotation for annotation in dictionaries(found.get("annotations"))):
        yield from _first_format(found)
    else:
        tags = dictionary(found.get("tags"))
        yield _span(found, kind_in(found.get("kind")), dictionary(found.get("localEndpoint")), dictionary(found.get("remoteEndpoint")),
                    tags, nanoseconds(found.get("timestamp"), _US), nanoseconds(found.get("duration"), _US))


def _first_format(found: dict[str, object]) -> Iterator[Span]:
    """One span for each side that annotated the record, or a single internal span."""
    said = {str(annotation.get("value")): annotation for annotation in dictionaries(found.get("annotations"))}
    named = {str(annotation.get("key")): annotation for annotation in dictionaries(found.get("binaryAnnotations"))}
    tags = {key: annotation.get("value") for key, annotation in named.items()}
    start, lasted = nanoseconds(found.get("timestamp"), _US), nanoseconds(found.get("duration"), _US)
    halves = [(kind, *marks) for kind, marks in _HALVES.items() if marks[0] in said or marks[1] in said]
    for kind, first, last, other in halves:
        began, ended = (nanoseconds(said.get(mark, {}).get("timestamp"), _US) for mark in (first, last))
        whole = kind != "server" or len(halves) == 1  # the record's own times are those of the side that started it
        began = began if began is not None else start if whole else None
        length = ended - began if ended is not None and began is not None else lasted if whole else None
        endpoint = dictionary((said.get(first) or said[last]).get("endpoint"))
        yield _span(found, kind, endpoint, dictionary(named.get(other, {}).get("endpoint")), tags, began, length)
    if not halves:
        endpoints = [dictionary(annotation.get("endpoint")) for annotation in (*named.values(), *said.values())]
        yield _span(found, "internal", next(filter(None, endpoints), {}), {}, tags, start, lasted)


def _span(found: dict[str, object], kind: SpanKind, here: dict[str, object], there: dict[str, object], tags: dict[str, object],
          start: int | None, lasted: int | None) -> Span:
    failed, route, peer = facts({"peer.service": there.get("serviceName")} | tags, kind)
    service, operation = name(here.get("serviceName")) or "unknown", name(found.get("name"))
    return Span(hexadecimal(found["traceId"]), hexadecimal(found["id"]), hexadecimal(found.get("parentId")), service, operation, kind,
                *lasting(start, lasted), failed, (), route, peer)
