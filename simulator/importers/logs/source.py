"""An opened log whose first lines can be inspected before the single pass over the file."""

import re
from collections.abc import Iterator
from itertools import chain, islice
from typing import BinaryIO

from simulator.engine.words import N_
from simulator.importers.decoding import Limits
from simulator.importers.logs.lines import texts
from simulator.importers.logs.messages import REQUEST_HINT, has_level
from simulator.scenarios.mistake import Mistake

_HEAD_LINES = 100
_FEW_REQUESTS = 10
_STATUS_HINT = re.compile(r"(?i:status|\bsent )\w*\W{0,3}[1-5]\d\d\b")
_PREAMBLES = {
    r"(?:ASSERTION\t.*\n)*(?:[^\t\n]*\t[^\t\n]*\t)?RUN\t": r"(?:[^\t]*\t[^\t]*\t)?(?:RUN|REQUEST)\t",
    r"(?s:.*)\[GIN-debug\] ": r".*\[GIN\] \d",
}
"""For logs whose requests start late: a pattern for the start of the file, and one for the relevant lines."""


class Source:
    """A log file. `head` holds its first lines, without line ends."""

    def __init__(self, file: BinaryIO, limits: Limits):
        self._texts = texts(file, limits)
        self._first = next(self._texts, "")
        if not self._first:
            raise Mistake("file", N_("The file is empty."))
        self.head = _head(self._first)

    def texts(self) -> Iterator[str]:
        """The whole text, in chunks of complete lines."""
        return chain([self._first], self._texts)


def _head(text: str) -> list[str]:
    """The first lines, skipping preambles such as Gatling's user records and Gin's route list."""
    head = text.split("\n", _HEAD_LINES)[:_HEAD_LINES]
    for mark, relevant in _PREAMBLES.items():
        if re.match(mark, "\n".join(head)):
            return [line for line in text.split("\n") if re.match(relevant, line)][:_HEAD_LINES] or head
    return head + _later_requests(head, text)


def _later_requests(head: list[str], text: str) -> list[str]:
    """Further lines about requests, if an application's log starts with other messages."""
    messages = sum(line.startswith("{") or has_level(line) for line in head)
    if messages * 2 <= len(head) or sum(REQUEST_HINT.search(line) is not None for line in head) >= _FEW_REQUESTS:
        return []
    lines = text.split("\n")[len(head) :]
    first = next((at for at, line in enumerate(lines) if REQUEST_HINT.search(line)), len(lines))
    later = (line for line in lines[first:] if REQUEST_HINT.search(line) or _STATUS_HINT.search(line))
    return list(islice(later, _HEAD_LINES))
