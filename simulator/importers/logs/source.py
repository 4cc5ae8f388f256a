"""A file that has been opened: its first lines can be looked at before it is read through, once."""

import re
from collections.abc import Iterator
from itertools import chain
from typing import BinaryIO

from simulator.engine.words import N_
from simulator.importers.logs.lines import Limits, texts
from simulator.scenarios.mistake import Mistake

_LOOKED_AT = 100
_LATE = {r"RUN\t": r"RUN\t|REQUEST\t", r"(?s:.*)\[GIN-debug\] ": r".*\[GIN\] \d"}
"""Expressions for how such a log begins, and for the lines of it that are worth looking at."""


class Source:
    """head: the first lines, without their ends."""

    def __init__(self, file: BinaryIO, limits: Limits):
        self._texts = texts(file, limits)
        self._first = next(self._texts, "")
        if not self._first:
            raise Mistake("file", N_("The file is empty."))
        self.head = _telling(self._first)

    def texts(self) -> Iterator[str]:
        """The whole text, in pieces of whole lines."""
        return chain([self._first], self._texts)


def _telling(text: str) -> list[str]:
    """The first lines; where requests can come late, as behind all the users of Gatling and the routes of Gin, those that tell of them."""
    head = text.split("\n", _LOOKED_AT)[:_LOOKED_AT]
    for mark, own in _LATE.items():
        if re.match(mark, "\n".join(head)):
            return [line for line in text.split("\n") if re.match(own, line)][:_LOOKED_AT] or head
    return head
