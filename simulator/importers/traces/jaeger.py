"""Reads Jaeger traces: UI and API exports, storage dumps and protobuf JSON."""

from collections.abc import Iterator

from simulator.importers.traces.attributes import facts, kind_in
from simulator.importers.traces.fields import dated, dictionaries, dictionary, hexadecimal, lasting, name, nanoseconds, spelled
from simulator.importers.traces.span import Span

_US = 1000


def is_trace(found: dict[str, object]) -> bool:
    """Whether this is a trace with spans and processes."""
    return "spans" in found and "processes" in found


def is_span(found: dict[str, object]) -> bool:
    """Whether this is a standalone span with an embedded process."""
    return "spanID" in found or ("spanId" in found and "operationName" in found)


def trace(found: dict[str, object]) -> Iterator[Span]:
    """The spans of a trace."""
    processes = dictionary(found["processes"])
    for record in dictionaries(found["spans"]):
        yield _span(record, dictionary(record.get("process")) or dictionary(processes.get(str(record.get("processID")))))


def span(found: dict[str, object]) -> Iterator[Span]:
    """Read a standalone span."""
    yield _span(found, dictionary(found.get("process")))


def _span(found: dict[str, object], process: dict[str, object]) -> Span:
    start, lasted = nanoseconds(found.get("startTime"), _US), nanoseconds(found.get("duration"), _US)
    if "spanId" in found:
        start, lasted = dated(str(found.get("startTime"))), spelled(str(found.get("duration")))
    tags = dictionary(found.get("tags"))
    kind, trace = kind_in(tags.get("span.kind")), _id(found, "trace")
    parent, links = _references(found, trace)
    failed, route, peer = facts(tags, kind)
    return Span(trace, _id(found, "span"), parent, name(process.get("serviceName")) or "unknown",
                name(found.get("operationName")), kind, *lasting(start, lasted), failed, links, route, peer)


def _id(found: dict[str, object], of: str) -> str:
    return hexadecimal(found.get(f"{of}ID") or found.get(f"{of}Id"))


def _references(found: dict[str, object], trace: str) -> tuple[str, tuple[tuple[str, str], ...]]:
    """The parent and the links. A span without a CHILD_OF reference uses its first FOLLOWS_FROM reference as the parent."""
    named = [(reference.get("refType"), _id(reference, "trace") or trace, _id(reference, "span"))
             for reference in dictionaries(found.get("references"))]
    links = tuple((other, id_) for kind, other, id_ in named if kind == "FOLLOWS_FROM" or other != trace)
    parents = [id_ for kind, other, id_ in named if kind != "FOLLOWS_FROM" and other == trace]
    parents += [hexadecimal(found.get("parentSpanID"))] + [id_ for other, id_ in links if other == trace]
    return next(filter(None, parents), ""), links
