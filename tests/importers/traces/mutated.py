"""Documents with one unexpected value, as an untrusted file may contain."""

import copy
from collections.abc import Iterator
from typing import Any

ODD = (None, True, -1, "x", [], {}, [[1]], {"key": [], "value": {}}, 10**30, "9" * 400, "1e999", "NaN")


def mutated(document: Any, odd: tuple = ODD) -> Iterator[Any]:
    """`document` with each of its values replaced by each odd one, one at a time."""
    for path in _paths(document, ()):
        for value in odd:
            made = copy.deepcopy(document)
            inner = made
            for step in path[:-1]:
                inner = inner[step]
            inner[path[-1]] = value
            yield made


def _paths(value: Any, path: tuple) -> Iterator[tuple]:
    inner = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    for name, child in inner:
        yield (*path, name)
        yield from _paths(child, (*path, name))
