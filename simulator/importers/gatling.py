"""Converts Gatling's binary simulation.log (since 3.11) to the text format of earlier versions."""

import re
import struct
from collections.abc import Iterator
from contextlib import suppress

from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake

_RUN = re.compile(rb"\0\0\0\0[\5-\x20]\d+\.\d+\.")  # a record of type 0, then the length-prefixed version
_REQUEST = 1
_USER = 2
_GROUP = 3
_ERROR = 4


class _IncompleteRecordError(Exception):
    """The record continues in the next chunk."""


def is_binary(head: bytes) -> bool:
    """Whether `head` is the start of a Gatling binary log."""
    return _RUN.match(head) is not None


def as_text(chunks: Iterator[bytes]) -> Iterator[str]:
    """One tab-separated line per request: REQUEST, groups, name, start, end (ms since 1970), OK or KO, message."""
    records = _Records()
    for chunk in chunks:
        yield "".join(records.read(chunk))


class _Records:
    """Decodes big-endian records. A string is sent once with an index; later occurrences are the negated index."""

    def __init__(self) -> None:
        self._data, self._at, self._start_ms = b"", 0, 0
        self._has_header = False
        self._texts: dict[int, str] = {}

    def read(self, chunk: bytes) -> Iterator[str]:
        """A line for each record that `chunk` completes; "" unless it is the header or a request."""
        self._data += chunk
        self._at = read_to = 0
        with suppress(_IncompleteRecordError):
            while True:
                kind = self._number("b")
                yield self._record(kind) if self._has_header else self._header()
                read_to, self._has_header = self._at, True
        self._data = self._data[read_to:]

    def _header(self) -> str:
        """Read the version, class, start time, description, scenarios and assertions."""
        version, name = self._text(), self._text()
        self._start_ms = self._number("q")
        about = self._text()
        for _scenario in range(self._number("i")):
            self._text()
        for _assertion in range(self._number("i")):
            self._bytes(self._number("i"))
        return "\t".join(("RUN", name, "", str(self._start_ms), about, version)) + "\n"

    def _record(self, kind: int) -> str:
        if kind == _USER:
            self._bytes(9)
        elif kind == _ERROR:
            self._cached_text()
            self._bytes(4)
        elif kind == _GROUP:
            self._groups()
            self._bytes(13)
        elif kind == _REQUEST:
            groups, name = self._groups(), self._cached_text()
            start, end = self._number("i") + self._start_ms, self._number("i") + self._start_ms
            passed, message = self._number("b"), self._cached_text()
            return f"REQUEST\t{groups}\t{name}\t{start}\t{end}\t{'OK' if passed else 'KO'}\t{message}\n"
        else:
            raise Mistake("file", N_("This Gatling binary log is corrupt or comes from an unsupported version."))
        return ""

    def _groups(self) -> str:
        return ",".join(self._cached_text() for _group in range(self._number("i")))

    def _cached_text(self) -> str:
        number = self._number("i")
        if number >= 0:
            self._texts[number] = re.sub(r"\s", " ", self._text())
        return self._texts.get(abs(number), "")

    def _text(self) -> str:
        length = self._number("i")
        if length <= 0:
            return ""
        characters = self._bytes(length)
        return characters.decode("utf-16-le" if self._number("b") else "latin-1", "replace")

    def _number(self, kind: str) -> int:
        value: int = struct.unpack(f">{kind}", self._bytes(struct.calcsize(kind)))[0]
        return value

    def _bytes(self, count: int) -> bytes:
        found = self._data[self._at : self._at + max(count, 0)]
        if len(found) < count:
            raise _IncompleteRecordError
        self._at += len(found)
        return found
