"""What an output stream can show, and how text is made safe for it. Does not import Rich."""

import os
import shutil
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import TextIO

from simulator.rendering.printable import printable

UNLIMITED = 1_000_000
_LEAST_WIDTH = 40
_ASCII = {
    "≤": "<=",
    "≥": ">=",
    "“": '"',
    "”": '"',
    "‘": "'",
    "’": "'",
    "–": "-",
    "—": "-",
    "−": "-",
    "×": "x",
    "µ": "u",
    "·": "-",
    "→": "->",
    "↔": "<->",
    "…": "...",
    "±": "+/-",
    "ε": "epsilon",
    "δ": "delta",
}


@dataclass(frozen=True)
class Screen:
    """A terminal, or by default a pipe: no styles, and no line is wrapped.

    wordings: for each warning that hides a wrong word of the user's configuration, the one that names it.
    """

    is_terminal: bool = False
    width: int = UNLIMITED
    styled: bool = False
    encoding: str = "utf-8"
    wordings: Mapping[str, str] = field(default_factory=dict)

    @classmethod
    def of(cls, stream: TextIO, no_color: bool = False) -> "Screen":
        """The screen behind a command's standard output or standard error."""
        encoding = getattr(stream, "encoding", None) or "utf-8"
        if not stream.isatty():
            return cls(encoding=encoding)
        return cls(True, max(_LEAST_WIDTH, shutil.get_terminal_size().columns), not (no_color or wants_no_color()), encoding)

    def can_show(self, text: str) -> bool:
        """Whether the encoding has every character of `text`."""
        return text.encode(self.encoding, "ignore").decode(self.encoding) == text

    def safe(self, text: str) -> str:
        """`text` on one line, with control characters escaped and with replacements for what the encoding lacks."""
        if text.isprintable() and self.can_show(text):
            return text
        return "".join(map(self._character, text))

    def _character(self, character: str) -> str:
        if character.isspace():
            return " "
        if not character.isprintable():
            return printable(character)
        return character if self.can_show(character) else _ASCII.get(character, "?")


class Output:
    """A command's standard output or standard error. is_red: whether what is written is shown as an error."""

    def __init__(self, stream: TextIO, is_red: bool = False) -> None:
        self.stream, self.is_red = stream, is_red

    def write(self, text: str, ending: str = "\n") -> None:
        """Write `text`, and `ending` unless it has that already."""
        text = text if text.endswith(ending) else text + ending
        self.stream.write(f"\x1b[31;1m{text}\x1b[0m" if self.is_red else text)

    def flush(self) -> None:
        """Flush the stream."""
        self.stream.flush()


def is_dumb() -> bool:
    """Whether the terminal understands no escape sequences."""
    return os.environ.get("TERM", "").lower() in ("dumb", "unknown")


def wants_no_color() -> bool:
    """Whether the environment turns colours off (no-color.org)."""
    return bool(os.environ.get("NO_COLOR")) or is_dumb()
