"""Finds the line of a field in a JSON text, for error messages."""

import json
import re
from collections.abc import Iterator

_SEPARATORS = re.compile(r"[\s,:]*")
_decode = json.JSONDecoder().raw_decode


def line_of_field(text: str, field: str) -> int:
    """The line of a dotted path such as "actions.1.target" in valid JSON. For a missing field, that of the object which lacks it."""
    key_at = value_at = _skip(text, 0)
    for step in field.split("."):
        found = [(key, value) for name, key, value in _members(text, value_at) if name == step]
        if not found:
            break
        key_at, value_at = found[-1]
    return text.count("\n", 0, key_at) + 1


def _members(text: str, start: int) -> Iterator[tuple[str, int, int]]:
    """The name or index of each member of the object or array at `start`, with the positions of the member and of its value."""
    if text[start] not in "{[":
        return
    position, index = _skip(text, start + 1), 0
    while text[position] not in "}]":
        name, end = _decode(text, position) if text[start] == "{" else (str(index), position)
        value_at = _skip(text, end)
        yield name, position, value_at
        position, index = _skip(text, _decode(text, value_at)[1]), index + 1


def _skip(text: str, position: int) -> int:
    found = _SEPARATORS.match(text, position)
    return found.end() if found else position
