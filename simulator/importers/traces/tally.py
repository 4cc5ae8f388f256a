"""Counts what protobuf and console output hold, over all files of an import: for the limits, and for the remarks on what was skipped."""

from collections.abc import Iterator
from dataclasses import dataclass

from simulator.engine.words import N_
from simulator.importers.diagram.bounds import check_limit
from simulator.importers.traces.limits import MAX_CONTAINERS, MAX_DOCUMENTS, check_spans
from simulator.scenarios.mistake import Phrase

MAX_ATTRIBUTES = MAX_CONTAINERS // 2
"""As many as OTLP JSON may have, which takes two objects for each."""

MAX_LINES = 8_000_000
"""128 MB of console output has about 5 million."""

MAX_SPAN_BYTES = 4 << 20
"""gRPC's default limit for a whole request. A span is parsed at once, into up to 50 times its size."""


@dataclass
class Tally:
    """The totals so far. The `add` methods raise Mistake (413) beyond a limit."""

    max_spans: int
    spans: int = 0
    messages: int = 0
    attributes: int = 0
    lines: int = 0
    skipped_lines: int = 0
    damaged_spans: int = 0
    truncated_bytes: int = 0

    def add_spans(self, count: int) -> None:
        """Count spans before they are parsed."""
        self.spans += count
        check_spans(self.spans, self.max_spans)

    def add_message(self) -> None:
        """Count a protobuf message or a printed object."""
        self.messages += 1
        check_limit(self.messages, MAX_DOCUMENTS, N_("The file has more than {most:,} messages. Export fewer traces."))

    def add_attributes(self, count: int) -> None:
        """Count attributes, events and links."""
        self.attributes += count
        check_limit(self.attributes, MAX_ATTRIBUTES, N_("The file has more than {most:,} attributes. Export fewer traces."))

    def add_lines(self, count: int) -> None:
        """Count lines of console output."""
        self.lines += count
        check_limit(self.lines, MAX_LINES, N_("The file has more than {most:,} lines. Export fewer traces."))

    def list_remarks(self) -> Iterator[Phrase]:
        """What was skipped."""
        if self.truncated_bytes:
            yield Phrase(N_("The last message is truncated, so {count:,} bytes were skipped."), count=self.truncated_bytes)
        if self.damaged_spans:
            sentence = N_("Spans skipped because they are truncated or mixed with other output: {count:,}.")
            yield Phrase(sentence, count=self.damaged_spans)
        if self.skipped_lines:
            yield Phrase(N_("Lines skipped because they are not part of a span: {count:,}."), count=self.skipped_lines)


def check_span_size(size: int) -> None:
    """Raise Mistake (413) if a single span or resource is too large to parse."""
    check_limit(size, MAX_SPAN_BYTES, N_("A span is larger than {most:,} bytes. Limit the length of attribute values in the SDK."))
