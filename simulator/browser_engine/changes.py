"""The difference between two JSON objects, as a list of `[path, value]` to set and `[path]` to remove."""

from collections.abc import Iterator, Sequence
from copy import deepcopy
from typing import Annotated

from pydantic import Field, JsonValue

from simulator.engine.words import N_
from simulator.scenarios.checked import MAX_DEPTH
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.stage.data import JsonObject

Path = Annotated[list[str | int], Field(min_length=1, max_length=MAX_DEPTH, fail_fast=True)]
Change = tuple[Path, JsonValue] | tuple[Path]
Changes = Annotated[list[Change], Field(fail_fast=True)]
"""Validation stops at the first error, because a short link can hold 100,000 of them."""


def changes_between(old: JsonObject, new: JsonObject) -> list[Change]:
    """What `applied` needs to turn `old` into `new`. Below the top level the order of keys is kept, because a run may depend on it."""
    return list(_of_objects(old, new, []))


def applied(old: JsonObject, changes: Sequence[Change]) -> JsonObject:
    """A changed copy of `old`. Raises Mistake for a path that is not in it."""
    new = deepcopy(old)
    for change in changes:
        path = change[0]
        try:
            _apply(new, path, deepcopy(change[1:]))
        except LookupError:
            sentence = N_("This link changes {option}, which its scenario does not have. It may be from another version of distviz.")
            raise Mistake("link", Phrase(sentence, option=".".join(map(str, path))[:100])) from None
    return new


def _apply(parent: object, path: Path, value: tuple[JsonValue, ...]) -> None:
    step = path[0]
    if not isinstance(parent, dict if isinstance(step, str) else list) or (isinstance(step, int) and step < 0):
        raise LookupError
    if path[1:]:
        _apply(parent[step], path[1:], value)  # type: ignore[index]
    elif value:
        parent[step] = value[0]  # type: ignore[index]
    else:
        del parent[step]  # type: ignore[arg-type]


def _of_objects(old: JsonObject, new: JsonObject, path: Path) -> Iterator[Change]:
    yield from (([*path, name],) for name in old if name not in new)
    for name, value in new.items():
        yield from _between(old.get(name, ...), value, [*path, name])


def _between(old: object, new: object, path: Path) -> Iterator[Change]:
    if isinstance(old, dict) and isinstance(new, dict):
        if [name for name in old | new if name in new] == list(new):
            yield from _of_objects(old, new, path)
            return
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for index, pair in enumerate(zip(old, new, strict=True)):
            yield from _between(*pair, [*path, index])
        return
    elif old == new and isinstance(old, bool) == isinstance(new, bool):
        return
    yield path, new  # type: ignore[misc]
