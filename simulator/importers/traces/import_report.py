"""Lists what became of the attributes and fields of the spans, and what the scenario adds to them."""

from collections import Counter
from collections.abc import Iterator, Sequence

from simulator.importers.diagram.common import ImportedScenario, Json
from simulator.importers.report.entries import Finding, condensed
from simulator.importers.traces.attributes import PURPOSES
from simulator.importers.traces.graph import CallGraph
from simulator.importers.traces.options import SamplingRate, parse_sampling_rate
from simulator.importers.traces.reading import Traces
from simulator.importers.traces.redaction import hide_key
from simulator.importers.traces.span import Span
from simulator.importers.traces.traffic import traffic_of
from simulator.importers.traces.unread import HARMLESS, MAX_NAMES
from simulator.scenarios.import_report import MAX_ENTRIES

_SAMPLING = {"stated": "trace_sampling", "given": "overridden", "assumed": "trace_few", "unknown": "trace_sampling_unread"}
"""The reason for sampling attributes, by the source of the request rate."""

_LONGEST_DELAY_MS = 200
"""No network between data centres takes this long one way."""


def import_report(traces: Traces, graph: CallGraph, document: ImportedScenario, sampling_rate: SamplingRate = None) -> list[Json]:
    """The `import_report` of the scenario that was built from `traces`. It begins with the entries that the scenario has already."""
    source = traffic_of(graph, parse_sampling_rate(sampling_rate)).source
    found = (*_spans(traces, graph), *_attributes(traces, source), *_links(traces.spans), *_cache_links(document), *_long_delays(document))
    entries = [*document.get("import_report", ()), *(entry.model_dump(mode="json") for entry in condensed(found))]
    return entries[:MAX_ENTRIES]


def _attributes(traces: Traces, source: str) -> Iterator[Finding]:
    inventory, is_stated = traces.inventory, any(span.sampling for span in traces.spans)
    for name in sorted(inventory.read):
        if name == "w3c.tracestate" and not is_stated:
            yield Finding(name, "trace_unused")
        else:
            yield Finding(name, _SAMPLING[source] if PURPOSES[name] == "sampling" else f"trace_{PURPOSES[name]}")
    if is_stated and "sampling" not in map(PURPOSES.get, inventory.read):
        yield Finding("traceState", _SAMPLING[source])
    for name, reason in sorted(inventory.unread.items()):
        if reason != "trace_unused" or not HARMLESS.fullmatch(name):
            yield Finding(hide_key(name), "overridden" if reason == "trace_sampling_unread" and source in ("given", "stated") else reason)
    if inventory.is_full:
        yield Finding("…", "trace_many_names", values={"count": MAX_NAMES})


def _spans(traces: Traces, graph: CallGraph) -> Iterator[Finding]:
    ids = Counter((span.trace, span.id) for span in traces.spans)
    failed = [span.service for span in traces.spans if span.failed]
    strays = {(span.trace, span.id) for span in graph.strays}
    kept = [span for span in traces.spans if (span.trace, span.id) not in strays]
    orphans = [span.service for span in kept if span.parent and (span.trace, span.parent) not in ids]
    yield from _by_service("parent span", "trace_strays", [span.service for span in graph.strays])
    yield from _by_service("error status", "trace_errors", failed)
    yield from _by_service("parent span", "trace_orphans", orphans)
    parents = {(span.trace, span.parent) for span in traces.spans}
    lone_calls = [
        span.service
        for span in kept
        if span.kind == "client"
        and (span.trace, span.parent) not in ids
        and (span.trace, span.id) not in parents
        and ids[span.trace, span.id] == 1  # in Zipkin, a server may share its client's ID
    ]
    yield from _by_service("span kind", "trace_lone_calls", lone_calls)
    if all(span.service == "unknown" for span in traces.spans):
        yield Finding("service name", "trace_unnamed")
    if traces.untimed:
        yield Finding("timestamp", "trace_untimed", values={"count": traces.untimed})


def _links(spans: Sequence[Span]) -> Iterator[Finding]:
    """A link is followed only from a root span to a span in the file, or to the span's own parent."""
    linking = [span for span in spans if span.links]
    ids = {(span.trace, span.id) for span in spans} if linking else set()
    unused = [
        span.service
        for span in linking
        for link in span.links
        if link not in ids or ((span.trace, span.parent) in ids and link != (span.trace, span.parent))
    ]
    yield from _by_service("links", "trace_links_unread", unused)
    if len(unused) < sum(len(span.links) for span in linking):
        yield Finding("links", "trace_links")


def _by_service(field: str, reason: str, services: list[str]) -> Iterator[Finding]:
    return (Finding(field, reason, service, {"count": len(services)}) for service, _count in Counter(services).most_common())


def _cache_links(document: ImportedScenario) -> Iterator[Finding]:
    parts = document["config"]["parts"]
    for part in parts if isinstance(parts, list) else ():
        if part["kind"] == "cache" and part.get("target") and part.get("hit_share") == 1:
            yield Finding("", "trace_cache_link", f"{part['name']} → {part['target']}")


def _long_delays(document: ImportedScenario) -> Iterator[Finding]:
    links = document["config"].get("links")
    for link in links if isinstance(links, list) else ():
        if (delay_ms := link.get("delay", {}).get("delay_ms", 0)) > _LONGEST_DELAY_MS:
            yield Finding("", "trace_long_delay", f"{link['source']} → {link['target']}", {"delay": round(delay_ms)})
