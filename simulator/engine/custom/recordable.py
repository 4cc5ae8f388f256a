"""Turns any value of a custom node into one that a trace can record, and that no later change in place can reach."""

import sys
from collections import ChainMap, UserDict, UserList, deque
from collections.abc import Mapping
from copy import copy
from dataclasses import fields, is_dataclass
from enum import Enum
from operator import is_
from types import MemberDescriptorType, SimpleNamespace

from simulator.engine.custom.node_code import is_engine_class
from simulator.engine.log import Log

SCALARS = frozenset((str, int, float, bool, type(None)))
MAX_OBJECT_DEPTH = 4
"""Objects within objects are shown to this depth. Objects that all refer to each other would otherwise take exponential time."""
ELIDED = "..."


def recordable(value: object, path: tuple[int, ...] = (), depth: int = 0) -> object:
    """A copy of `value` in the types that `plain` knows. A value that has those types already gives the same JSON as before.

    A list or an array becomes a tuple, an object a dict of its public attributes, and anything else a text.
    `path` holds the ids of the enclosing values, and `depth` counts the objects among them.
    """
    if type(value) in SCALARS or isinstance(value, Enum):
        return value
    if id(value) in path:
        return ELIDED
    path = (*path, id(value))
    if isinstance(value, Mapping):
        return {key: item if type(item) in SCALARS else recordable(item, path, depth) for key, item in value.items()}
    if isinstance(value, (tuple, list, deque, UserList, Log, set, frozenset)):
        return _collection(value, [item if type(item) in SCALARS else recordable(item, path, depth) for item in value])
    if is_dataclass(value) and not isinstance(value, type):
        record = copy(value)
        for field in fields(value):
            object.__setattr__(record, field.name, recordable(getattr(value, field.name, None), path, depth))
        return record
    for kind, exact in ((str, str.__str__), (int, int.__index__), (float, float.__float__)):
        if isinstance(value, kind):
            return exact(value)  # type: ignore[arg-type]
    if hasattr(type(value), "tolist") and not isinstance(value, type):  # NumPy's arrays and scalars
        items = value.tolist()  # type: ignore[attr-defined]
        return _text(value) if type(items) is type(value) else recordable(items, path, depth)
    shown = {name: item for name, item in attributes(value).items() if name[0] != "_"} if is_data_object(value) else {}
    return recordable(shown, path, depth + 1) if shown and depth < MAX_OBJECT_DEPTH else _text(value)


def attributes(value: object) -> dict[str, object]:
    """The instance attributes of an object, those in slots included."""
    found = dict(getattr(value, "__dict__", ()))
    for base in type(value).__mro__:
        for name, slot in vars(base).items() if "__slots__" in vars(base) else ():
            if isinstance(slot, MemberDescriptorType) and not name.endswith("__") and hasattr(value, name):
                found[name] = getattr(value, name)
    return found


def is_data_object(value: object) -> bool:
    """Whether an object is the system's own data, and not code, a node or a service such as a logger or the cluster."""
    kind = type(value)
    if isinstance(value, (Enum, type)) or hasattr(kind, "__get__") or hasattr(kind, "engine_state"):
        return False
    if isinstance(value, (SimpleNamespace, UserDict, UserList, ChainMap)) or is_dataclass(value):
        return True
    return kind.__module__.partition(".")[0] not in sys.stdlib_module_names and not is_engine_class(kind)


def equals_only_itself(value: object) -> bool:
    """Whether a copy would be another value."""
    return type(value).__eq__ is object.__eq__


def _collection(value: object, items: list[object]) -> object:
    if isinstance(value, Log):
        return Log(items)
    if isinstance(value, (tuple, frozenset)) and all(map(is_, items, value)):
        return value
    if isinstance(value, (set, frozenset)):
        try:
            return frozenset(items)
        except TypeError:  # an object has become a dict
            return tuple(sorted(items, key=repr))
    return tuple.__new__(type(value), items) if isinstance(value, tuple) and hasattr(value, "_fields") else tuple(items)


def _text(value: object) -> str:
    """The same text in every process, so never one with an address."""
    if isinstance(value, (bytes, bytearray)):
        return repr(bytes(value))
    if hasattr(type(value), "engine_state") and not isinstance(value, type):
        return str(getattr(value, "id", ""))
    if callable(value):
        return str(getattr(value, "__qualname__", type(value).__name__))
    text = str(value)
    return type(value).__name__ if " at 0x" in text or " @ 0x" in text else text
