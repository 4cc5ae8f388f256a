"""Reads, copies and fills containers and objects without running the user's methods, which may count, transform or persist."""

from collections import Counter, OrderedDict, defaultdict, deque
from copy import copy
from typing import cast

from simulator.engine.custom.recordable import attributes

CONTAINERS = (OrderedDict, dict, list, set, deque, bytearray)


def shallow(container: object) -> object:
    """A copy of the built-in type."""
    if type(container) in CONTAINERS:
        return type(container)(container)  # type: ignore[call-arg]
    kind = _kind(container)
    return kind(getattr(kind, "items" if isinstance(container, dict) else "__iter__")(container))


def delegates(value: object) -> bool:
    """Whether it has a `__getattr__` that `copy` would call on an empty instance, which usually recurses without end."""
    return hasattr(type(value), "__getattr__") and not hasattr(type(value), "__copy__")


def blank(value: object) -> object:
    """Another object of the same class, to be refilled. A container is empty, and has the same attributes."""
    if not isinstance(value, CONTAINERS):
        return object.__new__(type(value)) if delegates(value) else copy(value)
    made: object
    if isinstance(value, deque):  # only __init__ sets its maximum length
        made = deque.__new__(type(value))
        deque.__init__(made, (), value.maxlen)
    else:
        made = _kind(value).__new__(type(value))  # type: ignore[call-overload]
    if isinstance(value, defaultdict):
        object.__setattr__(made, "default_factory", value.default_factory)
    for name, item in attributes(value).items() if type(value) not in CONTAINERS else ():
        object.__setattr__(made, name, item)
    return made


def refill(target: object, contents: object) -> object:
    """Replace the items of a container, or the attributes of another object, with `contents`. Returns `target`."""
    if not isinstance(target, CONTAINERS):
        getattr(target, "__dict__", {}).clear()
        for name, item in cast(dict[str, object], contents).items():
            object.__setattr__(target, name, item)
        return target
    kind = _kind(target)
    kind.clear(target)  # type: ignore[attr-defined]
    if isinstance(target, OrderedDict):  # its update() calls __setitem__
        for key, item in cast(dict[object, object], contents).items():
            OrderedDict.__setitem__(target, key, item)
    else:
        getattr(kind, "extend" if hasattr(kind, "extend") else "update")(target, contents)
    return target


def own_attributes(container: object) -> dict[str, object] | None:
    """The `__dict__` of an instance of a user's subclass."""
    return None if type(container) in (*CONTAINERS, Counter) else getattr(container, "__dict__", None)


def _kind(container: object) -> type:
    return next(kind for kind in CONTAINERS if isinstance(container, kind))
