"""Turns a file, or the files of an archive, into documents, with the reader for each one's encoding: JSON, protobuf or console output."""

from collections import deque
from collections.abc import Iterator
from dataclasses import dataclass, field
from io import BytesIO
from itertools import chain
from typing import BinaryIO, Literal, NamedTuple

from simulator.engine.words import N_
from simulator.importers import archives, otlp_wire, trace_signs
from simulator.importers.decoding import CHUNK, Limits, decode_chunks, read_chunks
from simulator.importers.diagram.common import name_list
from simulator.importers.traces.console import read_console
from simulator.importers.traces.documents import documents
from simulator.importers.traces.limits import check_archived_text, check_spans
from simulator.importers.traces.tally import Tally
from simulator.importers.traces.unread import Inventory
from simulator.scenarios.mistake import Mistake, Phrase

_NOT_TEXT = N_("This is not a text file, nor OTLP protobuf. Upload traces as JSON, OTLP protobuf or console output, plain or .gz.")
_NO_PACKAGE = N_("Reading OTLP protobuf needs the Python package opentelemetry-proto. Install it, or export the traces as JSON.")

_ONCE_A_SPAN = ('"startTimeUnixNano"', '"startTime"', '"traceId"')
"""Keys that occur once per span in OpenTelemetry, Jaeger and Zipkin. The first one found is used: OpenTelemetry spans may have the others
too.
"""

_LOOKAHEAD = 16 * CHUNK
"""How much other output may precede the first span of a console exporter."""


class _Source(NamedTuple):
    """A file's content: `chunks` for protobuf, and otherwise `pieces` of text. "unknown" is text without a sign of spans."""

    encoding: Literal["json", "console", "protobuf", "unknown"]
    pieces: Iterator[str] = iter(())
    chunks: Iterator[bytes] = iter(())
    prefix_size: int = 0


@dataclass
class Sources:
    """Reads the files of one import. The limits apply to all of them together."""

    limits: Limits
    tally: Tally
    remarks: list[Phrase] = field(default_factory=list)
    inventory: Inventory = field(default_factory=Inventory)
    _archived_bytes: int = 0

    def read(self, file: BinaryIO) -> Iterator[object]:
        """The documents of a file or archive. `remarks` and `inventory` are complete after the last."""
        if file.seekable() and archives.is_archive(file):
            yield from self._read_archive(file)
        else:
            yield from self._read_source(_recognise(read_chunks(file, self.limits)))
        self.remarks += self.tally.list_remarks()

    def _read_source(self, source: _Source) -> Iterator[object]:
        if source.encoding == "protobuf":
            return self._read_protobuf(source)
        if source.encoding == "console":
            return read_console(source.pieces, self.tally, self.inventory)
        return self._read_json(source.pieces)

    def _read_json(self, pieces: Iterator[str]) -> Iterator[object]:
        return documents(_counted(pieces, self.tally.max_spans), self.remarks, self.inventory)

    def _read_protobuf(self, source: _Source) -> Iterator[object]:
        try:
            from simulator.importers.traces.otlp_protobuf import read_protobuf  # no other format pays for loading protobuf
        except ImportError:
            raise Mistake("file", _NO_PACKAGE, status=415) from None
        content = BytesIO()  # unlike a join, this never holds the file twice
        content.writelines(source.chunks)
        return read_protobuf(content.getvalue(), source.prefix_size, self.tally, self.inventory)

    def _read_archive(self, file: BinaryIO) -> Iterator[object]:
        """A damaged file is skipped and named. If no file can be read, the first one's error is raised."""
        others: list[tuple[str, _Source]] = []
        failures: dict[str, Mistake] = {}
        is_empty = True
        for document in chain(self._read_json(self._join_json(file, others, failures)), self._read_others(others, failures)):
            is_empty = False
            yield document
        if failures and is_empty:
            raise next(iter(failures.values()))
        if failures:
            sentence = N_("Files in the archive that could not be read as traces were skipped: {names}.")
            self.remarks.append(Phrase(sentence, names=name_list(list(failures))))

    def _join_json(self, file: BinaryIO, others: list[tuple[str, _Source]], failures: dict[str, Mistake]) -> Iterator[str]:
        """The text of each valid JSON file: a damaged one would hide those after it. Protobuf and console output go to `others`."""
        invalid = []
        for path, content in archives.members(file, archives.MAX_UNPACKED_BYTES + 1, archives.may_hold_traces):
            is_named_json = path.lower().endswith(".json")
            try:
                source = _recognise(iter(self._unpack(content)))
                if source.encoding in ("console", "protobuf"):
                    others.append((path, source))
                elif is_named_json or source.encoding == "json":
                    yield from _validate_json(source.pieces)
            except Mistake as mistake:
                if mistake.status == 413:
                    raise
                if is_named_json and mistake.status != 415:
                    invalid.append(path)
                else:
                    failures[path] = mistake
        if invalid:
            sentence = N_("Files in the archive that are not valid JSON were skipped: {names}.")
            self.remarks.append(Phrase(sentence, names=name_list(invalid)))

    def _unpack(self, content: bytes) -> list[bytes]:
        chunks = []
        for chunk in read_chunks(BytesIO(content), self.limits):
            self._archived_bytes += len(chunk)
            check_archived_text(self._archived_bytes, self.limits.max_text_bytes)
            chunks.append(chunk)
        return chunks

    def _read_others(self, others: list[tuple[str, _Source]], failures: dict[str, Mistake]) -> Iterator[object]:
        for path, source in others:
            try:
                yield from self._read_source(source)
            except Mistake as mistake:
                if mistake.status == 413:
                    raise
                failures[path] = mistake


def _recognise(chunks: Iterator[bytes]) -> _Source:
    """Raises Mistake for a file that is neither protobuf nor text, or that comes from an exporter without a reader."""
    head = next(chunks)
    whole = chain([head], chunks)
    prefix_size, signals = otlp_wire.sniff(head)
    if signals:
        return _Source("protobuf", chunks=whole, prefix_size=prefix_size)
    if error := trace_signs.binary_error(head, is_whole=False):
        raise error
    pieces = decode_chunks(whole, _NOT_TEXT)
    seen: list[str] = []
    size = 0
    for piece in pieces:
        seen.append(piece)
        if trace_signs.has_json_spans(piece):
            return _Source("json", chain(seen, pieces))
        if trace_signs.count_console_spans(piece):
            return _Source("console", chain(seen, pieces))
        size += len(piece)
        if size > _LOOKAHEAD:
            break
    if error := trace_signs.exporter_error(seen[0]):
        raise error
    return _Source("unknown", chain(seen, pieces))


def _validate_json(pieces: Iterator[str]) -> list[str]:
    """The whole text. Raises Mistake if it is damaged or truncated."""
    text = [*pieces, "\n"]
    damage: list[Phrase] = []
    deque(documents(iter(text), damage), maxlen=0)
    if damage:
        raise Mistake("file", damage[0])
    return text


def _counted(pieces: Iterator[str], limit: int) -> Iterator[str]:
    """Pass the text through, rejecting it before parsing if it mentions too many spans."""
    count, mark = 0, ""
    for piece in pieces:
        mark = mark or next((mark for mark in _ONCE_A_SPAN if mark in piece), "")
        count += piece.count(mark) if mark else 0
        check_spans(count, limit)
        yield piece
