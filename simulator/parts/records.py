"""Quick copies of the immutable values that fields hold: a NamedTuple with other values, a dict without a key."""

from collections.abc import Hashable, Mapping
from typing import NamedTuple, TypeVar

Record = TypeVar("Record", bound=NamedTuple)
Key = TypeVar("Key", bound=Hashable)
Value = TypeVar("Value")

_new = tuple.__new__
_places: dict[type, dict[str, int]] = {}
"""For each class of records, the position of each field."""


def replaced(record: Record, changes: Mapping[str, object]) -> Record:
    """The same as `record._replace(**changes)`, in a third of the time."""
    kind, values = type(record), [*record]
    places = _places.get(kind)
    if places is None:
        places = _places[kind] = {name: place for place, name in enumerate(kind._fields)}
    for name in changes:
        values[places[name]] = changes[name]
    return _new(kind, values)


def without(entries: dict[Key, Value], key: Key) -> dict[Key, Value]:
    """A copy of `entries` that lacks `key`."""
    rest = entries.copy()
    rest.pop(key, None)
    return rest
