"""An opened log whose first lines can be inspected before the single pass over the file."""

import re
from collections.abc import Iterator
from itertools import chain
from typing import BinaryIO

from simulator.engine.words import N_
from simulator.importers.logs.lines import Limits, texts
from simulator.scenarios.mistake import Mistake

_HEAD_LINES = 100
_PREAMBLES = {r"RUN\t": r"RUN\t|REQUEST\t", r"(?s:.*)\[GIN-debug\] ": r".*\[GIN\] \d"}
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
    return head
