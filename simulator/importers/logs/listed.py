"""Takes requests out of a list of JSON objects, mostly within another one: a HAR file, or what a log store answers to a search."""

import json
import re
from collections.abc import Iterator
from itertools import chain
from typing import Any

from simulator.engine.words import N_
from simulator.importers.logs.json_lines import DECODER
from simulator.scenarios.mistake import Mistake

_LIST = re.compile(r'(?:^\s*|"(?:entries|hits|events|logs|requests|records|results|items|data|rows)"\s*:\s*)\[(?=\s*\{)')
_LONGEST = 64 << 20  # characters of one request: a HAR file holds whole answers
_CUT = 2000
_DEEP = 6
_MESSAGES = ("message", "log")
_LOGGED = re.compile(r'\s*\{"|.*"[A-Z]{3,10} \S+ HTTP/|.*\[GIN\] ')
"""A message that is itself the line of a log."""


def holds_list(text: str) -> bool:
    """Whether a file that begins with `text` is one object around a list of them, not an object a line."""
    return text.startswith("{") and _LIST.search(text) is not None and re.search(r"\}[ \t]*+\n\s*+\{", text) is None


def listed(pieces: Iterator[str]) -> Iterator[str]:
    """A line for each object of the list."""
    rest, enough, begun = "", 0, False
    for piece in chain(pieces, [""]):
        rest += piece
        if not begun and (found := _LIST.search(rest)):
            rest, begun = rest[found.end():], True
        if piece and len(rest) < enough:
            continue
        lines, at = [], 0
        while start := re.compile(r"[\s,]*(?=\{)").match(rest, at):
            try:
                value, at = DECODER.raw_decode(rest, start.end())
            except (ValueError, RecursionError):
                break
            lines.append(line_of(value))
        rest = rest[at:]
        if lines:
            yield "\n".join(lines) + "\n"
        if re.match(r"[\s,]*\]", rest):
            return
        if len(rest) > _LONGEST:
            raise Mistake("file", N_("Invalid JSON: unterminated object."))
        enough = 2 * len(rest)  # an object that has not ended is read again when twice as much is there, not with each piece
    if rest.strip(" \n,"):
        yield re.sub(r"\s*\n\s*", " ", rest.strip(" \n,")[:_CUT]) + "\n"  # what is cut off is refused as a line, with its number


def line_of(value: dict[str, Any]) -> str:
    """The line of a log that a log store has kept; else what it, or the list, knows of the request."""
    inner = value.get("_source")
    inner = inner if isinstance(inner, dict) else value
    for name in _MESSAGES:
        message = inner.get(name)
        if isinstance(message, str) and _LOGGED.match(message):
            return message.strip().replace("\n", " ")
    return json.dumps(_short(inner), ensure_ascii=False)


def _short(value: dict[str, Any], depth: int = 0) -> dict[str, Any]:
    """Without lists and the rest of long texts, such as headers and bodies."""
    return {name: _short(inner, depth + 1) if isinstance(inner, dict) else inner[:_CUT] if isinstance(inner, str) else inner
            for name, inner in value.items() if not isinstance(inner, list) and not (isinstance(inner, dict) and depth == _DEEP)}
