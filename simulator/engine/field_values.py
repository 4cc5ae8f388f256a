"""Inspects the values of fields and messages: which types the trace can record, and which parts can change in place."""

import sys
from collections import deque
from collections.abc import Iterable
from copy import copy
from dataclasses import fields, is_dataclass
from enum import Enum
from itertools import count
from math import isfinite
from types import SimpleNamespace

from simulator.engine.actor import Node
from simulator.engine.log import Log
from simulator.engine.plain import SCALARS

FINITE_SCALARS = SCALARS - {float}
CONTAINERS = (dict, list, set, deque, bytearray)


class Snapshot:
    """The mutable parts of a value, each with a shallow copy, to detect a later change in place."""

    __slots__ = ("_copies", "_parts", "value")

    def __init__(self, value: object, new: object, earlier: "Snapshot | None" = None) -> None:
        """Search only `new`; reuse `earlier` for the rest of `value`."""
        self.value = value
        self._parts: list[object] = []
        _collect(new, self._parts, ())
        self._copies = [part.values() if isinstance(part, _Attributes) else copy(part) for part in self._parts]
        if earlier is not None:
            self._parts, self._copies = earlier._parts + self._parts, earlier._copies + self._copies

    @property
    def mutable(self) -> bool:
        """Whether the value has any part that can change in place."""
        return bool(self._parts)

    @property
    def modified(self) -> bool:
        """Whether a part has changed since the snapshot was taken."""
        return self._parts != self._copies


def unsupported(value: object, finite: bool) -> object | None:
    """The first part of `value` that a trace cannot record, or None. With `finite`, infinity and NaN count too."""
    if value.__class__ in SCALARS:
        return value if finite and isinstance(value, float) and not isfinite(value) else None
    if isinstance(value, Enum):
        return None
    if not isinstance(value, (tuple, frozenset, dict, Log)) and not _is_record(value):
        return value
    items = _items(value)
    if not FINITE_SCALARS.issuperset(map(type, items)):
        for item in items:
            if (found := unsupported(item, finite)) is not None:
                return found
    return None


def identical(first: object, other: object) -> bool:
    """Whether two equal values also have the same types and dict order."""
    if first is other or {first.__class__, other.__class__} <= {int, float}:
        return True
    if first.__class__ is not other.__class__:
        return False
    if isinstance(first, frozenset) and isinstance(other, frozenset):
        counterparts = {item: item for item in other}
        return all(identical(item, counterparts[item]) for item in first)
    if isinstance(first, dict) and isinstance(other, dict):
        return list(first) == list(other) and all(map(identical, first.items(), other.items()))
    return not (isinstance(first, (tuple, Log)) or _is_record(first)) or all(map(identical, _items(first), _items(other)))


def immutable(value: object) -> bool:
    """Whether `value` is made only of scalars, tuples and frozensets. A quick test for the usual message."""
    if isinstance(value, (tuple, frozenset)):
        return SCALARS.issuperset(map(type, value)) or all(map(immutable, value))
    return value.__class__ in SCALARS


class _Attributes:
    """The attributes of an object. It equals a list that holds their current values."""

    __slots__ = ("_owner",)
    __hash__ = None  # type: ignore[assignment]

    def __init__(self, owner: object) -> None:
        self._owner = owner

    def values(self) -> list[object]:
        return list(_items(self._owner))

    def __eq__(self, other: object) -> bool:
        return self.values() == other


def _is_record(value: object) -> bool:
    return is_dataclass(value) and not isinstance(value, type)


def _items(value: object) -> Iterable[object]:
    """The values that `value` holds directly."""
    if isinstance(value, dict):
        return value.values()
    if isinstance(value, (tuple, frozenset, Log, *CONTAINERS)):
        return value
    if is_dataclass(value):
        return [getattr(value, field.name, None) for field in fields(value)]
    if isinstance(value, count):
        return [repr(value)]
    if hasattr(value, "getstate"):  # a random number generator
        return [value.getstate()]
    return getattr(value, "__dict__", {}).values()


def _holds_data(value: object) -> bool:
    """Whether an object is the system's own data, and not code or a service such as a logger or the cluster."""
    if isinstance(value, (Enum, Node, type)) or hasattr(value, "__get__"):
        return False
    if isinstance(value, (SimpleNamespace, count)) or is_dataclass(value) or hasattr(value, "getstate"):
        return True
    module = type(value).__module__
    return module.partition(".")[0] not in sys.stdlib_module_names and not module.startswith(__package__)


def _collect(value: object, parts: list[object], path: tuple[object, ...]) -> None:
    """Append the mutable parts of `value`. `path` holds its enclosing values, to stop at cycles."""
    if value.__class__ in SCALARS:
        return
    if isinstance(value, CONTAINERS):
        part: object = value
    elif isinstance(value, (tuple, frozenset, Log)):
        part = None
    elif not _holds_data(value):
        return
    else:
        part = None if getattr(getattr(value, "__dataclass_params__", None), "frozen", False) else _Attributes(value)
    if part is not None:
        if any(value is outer for outer in path):
            return
        parts.append(part)
        path = (*path, value)
    items = _items(value)
    if not SCALARS.issuperset(map(type, items)):
        for item in items:
            _collect(item, parts, path)
