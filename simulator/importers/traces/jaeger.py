"""Reads the traces of Jaeger: as its pages and its API hand them out, as its stores keep them, and as its messages look in JSON."""

from collections.abc import Iterator
from typing import Any

from simulator.importers.traces.attributes import facts, kind_in
from simulator.importers.traces.fields import dated, dictionaries, dictionary, hexadecimal, lasting, name, nanoseconds, spelled
from simulator.importers.traces.span import Span

_US = 1000


def is_trace(found: dict[str, Any]) -> bool:
    """Whether this is a trace with its spans and processes."""
    return "spans" in found and "processes" in found


def is_span(found: dict[str, Any]) -> bool:
    """Whether this is a span that tells its process itself."""
    return "spanID" in found or ("spanId" in found and "operationName" in found)


def trace(found: dict[str, Any]) -> Iterator[Span]:
    """Its spans."""
    processes = dictionary(found["processes"])
    for one in dictionaries(found["spans"]):
        yield _span(one, dictionary(one.get("process")) or dictionary(processes.get(str(one.get("processID")))))


def span(found: dict[str, Any]) -> Iterator[Span]:
    """The span."""
    yield _span(found, dictionary(found.get("process")))


def _span(found: dict[str, Any], process: dict[str, Any]) -> Span:
    start, lasted = nanoseconds(found.get("startTime"), _US), nanoseconds(found.get("duration"), _US)
    if "spanId" in found:
        start, lasted = dated(str(found.get("startTime"))), spelled(str(found.get("duration")))
    tags = dictionary(found.get("tags"))
    kind, trace = kind_in(tags.get("span.kind")), _id(found, "trace")
    parent, links = _references(found, trace)
    failed, route, peer = facts(tags, kind)
    return Span(trace, _id(found, "span"), parent, name(process.get("serviceName")) or "unknown",
                name(found.get("operationName")), kind, *lasting(start, lasted), failed, links, route, peer)


def _id(found: dict[str, Any], of: str) -> str:
    return hexadecimal(found.get(f"{of}ID") or found.get(f"{of}Id"))


def _references(found: dict[str, Any], trace: str) -> tuple[str, tuple[tuple[str, str], ...]]:
    """The parent, and what is only followed; a span that is no child has the first that it follows as its parent."""
    named = [(one.get("refType"), _id(one, "trace") or trace, _id(one, "span"))
             for one in dictionaries(found.get("references"))]
    links = tuple((other, id_) for kind, other, id_ in named if kind == "FOLLOWS_FROM" or other != trace)
    parents = [id_ for kind, other, id_ in named if kind != "FOLLOWS_FROM" and other == trace]
    parents += [hexadecimal(found.get("parentSpanID"))] + [id_ for other, id_ in links if other == trace]
    return next(filter(None, parents), ""), links
