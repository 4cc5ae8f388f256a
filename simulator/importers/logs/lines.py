"""A file of any origin as pieces of text of whole lines, within limits."""

import re
from collections.abc import Iterator
from typing import BinaryIO

from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.importers.decoding import Limits, decoded
from simulator.importers.logs.envelopes import opened


def texts(file: BinaryIO, limits: Limits) -> Iterator[str]:
    """The file in pieces of about a megabyte, each of whole lines that end in "\\n". `file` is read from where it stands."""
    rest = ""
    for written in opened(decoded(file, limits)):
        piece = written.replace("\0", "")  # fixed-width exports fill up with them
        whole, newline, after = piece.rpartition("\n")
        if not newline:
            rest += piece
            _check_line(len(rest), limits)
            continue
        text = _plain(rest + whole + newline)
        _check_lines(text, limits)
        yield text
        rest = after
    if rest := _plain(rest):
        _check_lines(rest, limits)
        yield rest + "\n"


def _plain(text: str) -> str:
    """Without the colours of a terminal."""
    return re.sub(r"\x1b\[[\d;]*[A-Za-z]", "", text) if "\x1b" in text else text


def _check_lines(text: str, limits: Limits) -> None:
    """Refuse a long line. Only where a stretch of half the length has no line end can there be one."""
    half = max(limits.max_line_bytes // 2, 1)
    if any(text.find("\n", start, start + half) < 0 for start in range(0, len(text) - half, half)):
        _check_line(max(map(len, text.split("\n"))), limits)


def _check_line(length: int, limits: Limits) -> None:
    if length > limits.max_line_bytes:
        sentence = N_("The file has a line longer than {most:,} bytes. Expected one request per line.")
        raise Mistake("file", Phrase(sentence, most=limits.max_line_bytes))
