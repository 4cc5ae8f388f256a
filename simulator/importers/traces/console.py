"""Reads the output of OpenTelemetry's console exporters, with whatever else the application printed."""

import json
from collections import deque
from collections.abc import Iterator

from simulator.engine.words import N_
from simulator.importers.trace_signs import count_console_spans
from simulator.importers.traces.console_lines import find_objects
from simulator.importers.traces.console_spans import Record, convert_span
from simulator.importers.traces.documents import too_deep
from simulator.importers.traces.fields import dictionaries
from simulator.importers.traces.limits import bounded_json
from simulator.importers.traces.node_notation import translate_to_json
from simulator.importers.traces.tally import Tally, check_span_size
from simulator.importers.traces.unread import Inventory
from simulator.scenarios.mistake import Mistake

_OVERLAP = 1000
"""More than the length of the text by which a span is counted."""

_SUSPECT_CHANGES = 8
"""Only a small share of the changes are splices, so a chain of this many without a visible tear is unlikely."""

_NONE_READ = N_(
    "The file has spans from a console exporter, but none is complete. "
    "Save the application's output directly, without a log viewer's prefixes or line wrapping."
)


class _RepeatedKeyError(Exception):
    """Parts of two spans have run together."""


class _SpliceFilter:
    """Drops the spans that may consist of one worker's head and another's tail, which is valid JSON if both were cut within a string.

    That needs an earlier tear, and shows as a change of resource. A splice leaves another tail open, so several may follow one tear.
    """

    def __init__(self) -> None:
        self._resource: object = None
        self._suspect_changes = 0

    def note_tear(self) -> None:
        self._resource = None
        self._suspect_changes = _SUSPECT_CHANGES

    def accepts(self, document: Record) -> bool:
        is_suspect = self._suspect_changes > 0 and document["resource"] != self._resource
        self._resource = document["resource"]
        self._suspect_changes -= is_suspect
        return not is_suspect


def read_console(pieces: Iterator[str], tally: Tally, inventory: Inventory) -> Iterator[object]:
    """One document for each span. The limits are checked before anything is parsed."""
    text, printed = _measure(pieces, tally)
    read = 0
    splices = _SpliceFilter()
    for lines in find_objects((text.popleft() for _ in range(len(text))), tally):
        records = _parse(lines)
        if records is None:
            splices.note_tear()
            continue
        spans = [span for record in records if (span := convert_span(record, inventory)) and splices.accepts(span)]
        if spans:
            tally.skipped_lines -= len(lines)
            read += len(spans)
            yield from spans
    if not read:
        raise Mistake("file", _NONE_READ, status=415)
    tally.damaged_spans += max(0, printed - read)


def _measure(pieces: Iterator[str], tally: Tally) -> tuple[deque[str], int]:
    """The text, and the number of spans that were printed in it."""
    text: deque[str] = deque()
    printed, tail = 0, ""
    for piece in bounded_json(pieces):
        count = count_console_spans(tail + piece) - count_console_spans(tail)
        tally.add_spans(count)
        tally.add_lines(piece.count("\n"))
        printed += count
        tail = (tail + piece)[-_OVERLAP:]
        text.append(piece)
    return text, printed


def _parse(lines: list[str]) -> list[Record] | None:
    """The objects in these lines that may be spans, or None for a damaged span."""
    text = "\n".join(lines)
    if not any(key in text for key in ("SpanKind", "traceId: ")):
        return []
    check_span_size(len(text))
    is_json = len(lines) == 1 or lines[1].startswith('"')
    try:
        value = _DECODER.decode(text if is_json else translate_to_json(lines))
    except (json.JSONDecodeError, _RepeatedKeyError):
        return None if count_console_spans(text) else []
    except (RecursionError, ValueError):
        raise too_deep() from None
    return dictionaries(value if isinstance(value, list) else [value])


def _build_object(pairs: list[tuple[str, object]]) -> Record:
    record = dict(pairs)
    if len(record) < len(pairs):
        raise _RepeatedKeyError
    return record


_DECODER = json.JSONDecoder(object_pairs_hook=_build_object, parse_float=str, parse_constant=str)
