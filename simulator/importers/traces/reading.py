"""Reads a trace export into spans, detecting the tool and the file layout."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from itertools import repeat
from typing import BinaryIO

from simulator.engine.words import N_
from simulator.importers.decoding import Limits
from simulator.importers.traces import jaeger, otlp, zipkin
from simulator.importers.traces.documents import too_deep
from simulator.importers.traces.fields import NO_TIME
from simulator.importers.traces.limits import check_spans
from simulator.importers.traces.sources import Sources
from simulator.importers.traces.span import Span
from simulator.importers.traces.tally import Tally
from simulator.importers.traces.unread import Inventory
from simulator.scenarios.mistake import Mistake, Phrase

MAX_SPANS = 100_000
LIMITS = Limits(max_bytes=128 << 20, max_text_bytes=128 << 20, max_ratio=2000)

_Read = Callable[[dict[str, object]], Iterator[Span]]
_READERS: tuple[tuple[str, Callable[[dict[str, object]], bool], _Read], ...] = (
    ("OpenTelemetry", otlp.is_resource, otlp.resource),
    ("Jaeger", jaeger.is_trace, jaeger.trace),
    ("Jaeger", jaeger.is_span, jaeger.span),
    ("Zipkin", zipkin.is_span, zipkin.span),
)
"""(tool, format test, reader)."""


@dataclass(frozen=True)
class Traces:
    """The deduplicated spans in file order, the tool that wrote the first of them, and remarks on what was skipped.

    inventory: the names of their attributes and unread fields. untimed: the number of spans that were skipped for lack of a timestamp.
    """

    spans: tuple[Span, ...]
    tool: str
    remarks: tuple[Phrase, ...]
    inventory: Inventory = field(default_factory=Inventory, compare=False, repr=False)
    untimed: int = 0


def read_traces(file: BinaryIO, limits: Limits = LIMITS, max_spans: int = MAX_SPANS) -> Traces:
    """Read the spans in `file`. Raises Mistake for an invalid file, with status 413 if it is too large."""
    sources = Sources(limits, Tally(max_spans))
    found: dict[tuple[str, str, str, str], Span] = {}
    untimed: list[Span] = []
    first_tool = ""
    for tool, span in _limited(_spans(sources.read(file)), max_spans):
        if span.start_ns == NO_TIME:
            untimed.append(span)
            continue
        first_tool = first_tool or tool
        key = (span.trace, span.id, span.service, span.kind)
        known = found.get(key)
        if known is None or span.end_ns - span.start_ns > known.end_ns - known.start_ns:
            found[key] = span  # collectors resend unacknowledged spans and complete partial ones
    if not found:
        raise Mistake("file", N_("The file contains no spans. Upload traces exported as JSON from Jaeger, Zipkin or OpenTelemetry."))
    known_ids = {key[:3] for key in found}  # a record without a timestamp is often a late addition to another
    if lost := sum((span.trace, span.id, span.service) not in known_ids for span in untimed):
        sources.remarks.append(Phrase(N_("Spans skipped because they have no timestamp: {count:,}."), count=lost))
    return Traces(tuple(found.values()), first_tool, tuple(sources.remarks), sources.inventory, lost)


def _limited(spans: Iterator[tuple[str, Span]], limit: int) -> Iterator[tuple[str, Span]]:
    """Count the parsed spans too: the count before parsing misses those without a time, with escaped keys, or in a second format."""
    previous: tuple[str, str] | None = None
    count = 0
    try:
        for tool, span in spans:
            second_side = tool == "Zipkin" and (span.trace, span.id) == previous  # one Zipkin v1 record may yield two spans
            previous = None if second_side else (span.trace, span.id)
            count += not second_side
            if count > limit:
                break
            yield tool, span
    except RecursionError:  # a value that was just shallow enough to be parsed
        raise too_deep() from None
    check_spans(count, limit)


def _spans(values: Iterator[object]) -> Iterator[tuple[str, Span]]:
    """Yield (tool, span) for all documents, ignoring enclosing arrays and objects."""
    for value in values:
        pending = [value]
        while pending:
            inner = pending.pop()
            if isinstance(inner, dict):
                if reader := _find_reader(inner):
                    yield from zip(repeat(reader[0]), reader[1](inner))
                    continue
                inner = list(inner.values())
            if isinstance(inner, list):
                pending += reversed([item for item in inner if item and isinstance(item, (dict, list))])


def _find_reader(data: dict[str, object]) -> tuple[str, _Read] | None:
    for tool, fits, read in _READERS:
        if fits(data):
            return tool, read
    return None
