"""Extracts requests from a JSON array, usually nested in an object: a HAR file or a log store's search response."""

import json
import re
from collections.abc import Iterator
from itertools import chain

from simulator.engine.words import N_
from simulator.importers.logs.json_lines import DECODER
from simulator.scenarios.mistake import Mistake

_LIST = re.compile(r'(?:^\s*|"(?:entries|hits|events|logs|requests|records|results|items|data|rows)"\s*:\s*)\[(?=\s*\{)')
_LONGEST = 64 << 20  # characters per request: a HAR file contains whole responses
_MAX_STRING_LENGTH = 2000
_MAX_DEPTH = 6
_MESSAGES = ("message", "log")
_LOGGED = re.compile(r'\s*\{"|.*"[A-Z]{3,10} \S+ HTTP/|.*\[GIN\] ')
"""A message that is itself a log line."""


def wraps_array(text: str) -> bool:
    """Whether `text` starts a single object that wraps an array of objects, as opposed to JSON Lines."""
    return text.startswith("{") and _LIST.search(text) is not None and re.search(r"\}[ \t]*+\n\s*+\{", text) is None


def array_lines(pieces: Iterator[str]) -> Iterator[str]:
    """One line per object of the array."""
    rest, retry_size, begun = "", 0, False
    for piece in chain(pieces, [""]):
        rest += piece
        if not begun and (found := _LIST.search(rest)):
            rest, begun = rest[found.end() :], True
        if piece and len(rest) < retry_size:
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
        retry_size = 2 * len(rest)  # reparse an incomplete object only when the buffer has doubled
    if rest.strip(" \n,"):
        yield (
            re.sub(r"\s*\n\s*", " ", rest.strip(" \n,")[:_MAX_STRING_LENGTH]) + "\n"
        )  # a truncated object is rejected later, with its line number


def line_of(value: dict[str, object]) -> str:
    """The original log line if the entry contains it; otherwise the entry's fields as JSON."""
    inner = value.get("_source")
    inner = inner if isinstance(inner, dict) else value
    for name in _MESSAGES:
        message = inner.get(name)
        if isinstance(message, str) and _LOGGED.match(message):
            return message.strip().replace("\n", " ")
    return json.dumps(_short(inner), ensure_ascii=False)


def _short(value: dict[str, object], depth: int = 0) -> dict[str, object]:
    """The object without arrays and with long strings truncated, which drops most of the headers and bodies."""
    kept: dict[str, object] = {}
    for name, inner in value.items():
        if isinstance(inner, dict):
            if depth < _MAX_DEPTH:
                kept[name] = _short(inner, depth + 1)
        elif isinstance(inner, str):
            kept[name] = inner[:_MAX_STRING_LENGTH]
        elif not isinstance(inner, list):
            kept[name] = inner
    return kept
