"""The parts of a value that can change in place, with their earlier contents: compares them, restores them and copies from them."""

from collections import defaultdict
from collections.abc import Iterable
from contextlib import suppress
from copy import copy
from itertools import count
from operator import is_

from simulator.engine.custom.containers import CONTAINERS, blank, own_attributes, refill
from simulator.engine.custom.recordable import attributes
from simulator.engine.log import Log
from simulator.engine.plain import SCALARS

Parts = dict[int, tuple[object, object]]
"""By the id of each container or object: the container or an ObjectPart, and its earlier contents."""


class ObjectPart:
    """An object that is no container. It equals the object's current state. `spare` is a copy if that state is hidden."""

    __slots__ = ("_is_plain", "owner", "spare")
    __hash__ = None  # type: ignore[assignment]

    def __init__(self, owner: object) -> None:
        self.owner = self.spare = owner
        is_hidden = has_hidden_state(owner)
        self._is_plain = not is_hidden and hasattr(owner, "__dict__") and not hasattr(type(owner), "__slots__")
        if is_hidden and not isinstance(owner, count):
            with suppress(TypeError, NotImplementedError):
                self.spare = copy(owner)

    def __eq__(self, other: object) -> bool:
        return (self.owner.__dict__ if self._is_plain else state_of(self.owner)) == other

    def restore_hidden_state(self) -> None:
        """A counter cannot be set, and keeps its value."""
        with suppress(AttributeError, TypeError, ValueError):
            if hasattr(self.owner, "setstate"):
                self.owner.setstate(self.spare.getstate())  # type: ignore[attr-defined]
            else:
                self.owner[:] = self.spare  # type: ignore[index]


def owner_of(part: object) -> object:
    """The container or object itself."""
    return part.owner if isinstance(part, ObjectPart) else part


def has_hidden_state(value: object) -> bool:
    """Whether it is a counter, a random number generator or an array."""
    return isinstance(value, count) or hasattr(type(value), "getstate") or hasattr(type(value), "tobytes")


def state_of(value: object) -> object:
    """The attributes of an object as a dict, or its hidden state in a list."""
    if not has_hidden_state(value):
        return attributes(value)
    read = getattr(value, next(name for name in ("getstate", "tobytes", "__repr__") if hasattr(value, name)))
    try:
        return [read()]
    except NotImplementedError:  # SystemRandom
        return []


def differ(parts: list[object], contents: list[object]) -> bool:
    """Whether a part no longer equals its earlier contents."""
    try:
        return parts != contents
    except Exception:  # an item was replaced by one that it cannot be compared with: an array, or None for the user's __eq__
        return True


def changed(parts: Parts) -> Parts:
    """Those that no longer equal their earlier contents."""
    return {key: (part, contents) for key, (part, contents) in parts.items() if differ([part], [contents])}


def unchanged(value: object, parts: Parts) -> dict[int, object]:
    """By id, whatever `value` held that has not changed at any depth."""
    found, holders, waiting = {id(value): value}, defaultdict(list), [value]
    while waiting:
        holder = waiting.pop()
        for item in _held(holder, parts):
            if type(item) not in SCALARS:
                holders[id(item)].append(id(holder))
                if id(item) not in found:
                    found[id(item)] = item
                    waiting.append(item)
    affected = list(changed(parts))
    while affected:
        if found.pop(key := affected.pop(), None) is not None:
            affected += holders[key]
    return found


def restore(parts: Iterable[tuple[object, object]]) -> None:
    """Give each part its earlier contents again, in place."""
    for part, contents in parts:
        if isinstance(part, ObjectPart) and not isinstance(contents, dict):
            part.restore_hidden_state()
        else:
            refill(owner_of(part), contents)


def rebuilt(value: object, parts: Parts, done: dict[int, object]) -> object:
    """A copy of `value` with the earlier contents. `done` has the copies so far, which keeps cycles and aliases, and what to share.

    The cases are not functions of their own: more frames for each level would lower the depth of the values that can be copied.
    """
    if type(value) in SCALARS:
        return value
    if id(value) in done:
        return done[id(value)]

    # What cannot change itself is copied only if something inside it had to be.
    if isinstance(value, (tuple, Log)):
        items = [item if type(item) in SCALARS else rebuilt(item, parts, done) for item in value]
        if all(map(is_, items, value)):
            return value
        return Log(items) if isinstance(value, Log) else tuple.__new__(type(value), items)

    part, contents = _earlier(value, parts)
    if isinstance(part, ObjectPart) and not isinstance(contents, dict):
        return part.spare  # hidden state cannot be put together from its contents

    # So is a frozen dataclass. Code and services have no contents here, and so stay shared.
    is_container = isinstance(value, CONTAINERS)
    if part is None and isinstance(contents, dict) and not is_container:
        fields = {name: rebuilt(item, parts, done) for name, item in contents.items()}
        if all(map(is_, fields.values(), contents.values())):
            return value
        # Through a cycle, one of the fields may have made the copy already.
        return done.setdefault(id(value), refill(blank(value), fields))

    is_sentinel = not (contents or is_container or attributes(value))
    if is_sentinel:
        return value

    # The copy is registered while it is still empty, so that an item which refers back to it finds it.
    made = done[id(value)] = blank(value)
    if is_container and id(own := own_attributes(value)) in parts:
        refill(vars(made), rebuilt(own, parts, done))
    if isinstance(contents, dict):
        return refill(made, {key: rebuilt(item, parts, done) for key, item in contents.items()})
    if isinstance(value, set):  # like a dict's keys, its items are shared: a copy could have another hash
        return refill(made, contents)
    return refill(made, [rebuilt(item, parts, done) for item in contents])  # type: ignore[attr-defined]


def outer_copy(value: object, parts: Parts) -> object:
    """Another object that holds what `value` held; or `value` itself, if it cannot be copied."""
    _part, contents = _earlier(value, parts)
    with suppress(TypeError, AttributeError, RecursionError):
        if isinstance(value, (tuple, frozenset, Log)):
            return tuple.__new__(type(value), [*value]) if isinstance(value, tuple) else type(value)([*value])
        if not has_hidden_state(value):
            return refill(blank(value), contents)
    return value


def _earlier(value: object, parts: Parts) -> tuple[object, object]:
    """A frozen dataclass is no part, but may hold one."""
    return parts.get(id(value)) or (None, attributes(value) if hasattr(type(value), "__dataclass_params__") else {})


def _held(value: object, parts: Parts) -> Iterable[object]:
    if isinstance(value, (tuple, frozenset, Log)):
        return value
    _part, contents = _earlier(value, parts)
    items: Iterable[object] = contents.values() if isinstance(contents, dict) else contents  # type: ignore[assignment]
    return (*items, own_attributes(value)) if isinstance(value, CONTAINERS) else items
