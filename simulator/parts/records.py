"""Quick copies of the immutable values that fields hold: a NamedTuple with other values, a dict without a key."""

from collections.abc import Hashable, Mapping
from typing import NamedTuple, TypeVar

Record = TypeVar("Record", bound=NamedTuple)
Key = TypeVar("Key", bound=Hashable)
Value = TypeVar("Value")


def replaced(record: Record, changes: Mapping[str, object]) -> Record:
    """The same as `record._replace(**changes)`, in a third of the time."""
    kind, values = type(record), [*record]
    names = kind._fields
    for name in changes:
        values[names.index(name)] = changes[name]
    return tuple.__new__(kind, values)


def without(entries: dict[Key, Value], key: Key) -> dict[Key, Value]:
    """A copy of `entries` that lacks `key`."""
    rest = entries.copy()
    rest.pop(key, None)
    return rest
