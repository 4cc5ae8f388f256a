"""A file's bytes as text that can be edited without touching anything else."""

import re
from bisect import bisect_left
from collections.abc import Iterable
from pathlib import PurePath
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.importers.encoding import detect_encoding
from simulator.scenarios.mistake import Mistake

Files = dict[str, bytes]
"""The content of each file, by its path."""

_NOT_PLAIN = N_("A patch needs a plain text file with LF or CRLF line ends, not gzip or UTF-16. Save it uncompressed, as UTF-8.")


class Splice(NamedTuple):
    """Replaces the characters from `start` to `end`. Those at one position are applied in the order given."""

    start: int
    end: int
    text: str = ""


class Source:
    """`text` has no byte order mark, and each of its lines ends with LF. Raises Mistake for a file that `patch` cannot handle."""

    def __init__(self, content: bytes) -> None:
        self._codec = detect_encoding(content)
        self.encoding = self._codec.removesuffix("-sig")
        check_plain(content)
        written = content.decode(self._codec, "surrogateescape")
        self._newline = "\r\n" if 2 * written.count("\r\n") > written.count("\n") else "\n"
        self._is_ended = written.endswith("\n")
        self._written = written if self._is_ended else written + self._newline
        self._returns = [found.start() - index for index, found in enumerate(re.finditer("\r\n", self._written))]
        self.text = self._written.replace("\r\n", "\n")

    def apply(self, splices: Iterable[Splice]) -> bytes:
        """The file after the splices. New lines end as most of the file's do."""
        parts, position = [], 0
        for splice in sorted(splices, key=lambda splice: splice[:2]):
            start, end = (offset + bisect_left(self._returns, offset) for offset in splice[:2])
            parts += [self._written[position:start], splice.text.replace("\n", self._newline)]
            position = max(position, end)
        written = "".join([*parts, self._written[position:]])
        written = written if self._is_ended else written.removesuffix("\n").removesuffix("\r")
        return written.encode(self._codec, "surrogateescape")


def check_plain(content: bytes) -> None:
    """Raises Mistake for a file that `patch` cannot handle."""
    if b"\0" in content or re.search(rb"\r(?!\n)", content):  # UTF-16 and gzip have zero bytes
        raise Mistake("file", _NOT_PLAIN)


def write_comments(sentences: Iterable[str], encoding: str = "utf-8") -> bytes:
    """Lines for the top of a diff, which `patch` and `git apply` skip."""
    return "".join(f"# {' '.join(sentence.split())}\n" for sentence in dict.fromkeys(sentences)).encode(encoding, "replace")


def make_relative(name: str) -> str:
    """`name` as a diff may have it. Of a path that leaves the current folder, only the last part is kept."""
    path = PurePath(name)
    return (path.name if path.is_absolute() or ".." in path.parts else path.as_posix()).strip() or "file"
