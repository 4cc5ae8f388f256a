"""Detects that a value has changed in place, and reconstructs what it was before."""

from collections import OrderedDict, deque
from collections.abc import Iterable
from contextlib import suppress
from copy import copy
from itertools import compress, count
from operator import is_, is_not

from simulator.engine.log import Log
from simulator.engine.plain import SCALARS
from simulator.engine.recordable import attributes, is_data_object

CONTAINERS = (OrderedDict, dict, list, set, deque, bytearray)
LONG = 64

Parts = dict[int, tuple[object, object]]
"""By the id of each mutable part of a value: the part, and its contents when the snapshot was taken."""


class Snapshot:
    """The mutable parts of a value, each with a shallow copy."""

    __slots__ = ("_copies", "_parts", "value")

    def __init__(self, value: object, new: object, earlier: "Snapshot | None" = None) -> None:
        """Search only `new`; reuse `earlier` for the rest of `value`."""
        self.value = value
        self._parts: list[object] = []
        self._copies: list[object] = []
        self._collect(new)
        if earlier is not None:
            self._parts, self._copies = earlier._parts + self._parts, earlier._copies + self._copies

    @property
    def mutable(self) -> bool:
        """Whether the value has any part that can change in place."""
        return bool(self._parts)

    @property
    def modified(self) -> bool:
        """Whether a part has changed since the snapshot was taken."""
        return _differ(self._parts, self._copies)

    @property
    def parts(self) -> Parts:
        """See Parts."""
        pairs = zip(self._parts, self._copies, strict=True)
        return {id(part.owner if isinstance(part, _Object) else part): (part, contents) for part, contents in pairs}

    def refreshed(self) -> "Snapshot":
        """A snapshot of the value as it is now. Of a list that has only grown, or a flat dict, only the new items are searched."""
        value, before = self.value, self._copies[0]
        if isinstance(value, dict) and isinstance(before, dict) and len(self._parts) == 1:
            new = tuple(compress(value.values(), map(is_not, value.values(), map(before.get, value))))
        elif isinstance(value, list) and isinstance(before, list) and self._is_modified_only_at_top() and _begins_with(value, before):
            new = tuple(value[len(before) :])
        else:
            return Snapshot(value, value)
        grown = Snapshot(value, new, self)
        grown._copies[0] = _shallow(value)
        return grown

    def preserved(self) -> "Snapshot":
        """A snapshot of a copy of the value as it was. A long list shares its unmodified items, since it is copied at every write."""
        if not (isinstance(self.value, list) and len(self.value) > LONG and self._is_modified_only_at_top()):
            taken = self.as_taken()
            return Snapshot(taken, taken if any(map(_is_token, self._parts, self._copies)) else ())
        made = Snapshot(self.as_taken(shared=True), (), self)
        made._parts[0] = made.value
        return made

    def as_taken(self, shared: bool = False) -> object:
        """A copy of the value as it was. With `shared`, it may have unmodified parts in common with the value."""
        try:
            if isinstance(self.value, CONTAINERS) and (len(self._parts) == 1 or (shared and self._is_modified_only_at_top())):
                return _refill(copy(self.value), self._copies[0])
            return _rebuilt(self.value, self.parts, {})
        except (TypeError, AttributeError, RecursionError):  # it cannot be copied, and stays shared
            return self.value

    def _is_modified_only_at_top(self) -> bool:
        return not _differ(self._parts[1:], self._copies[1:])

    def _collect(self, value: object) -> None:
        waiting, visited = [value], set()
        while waiting:
            value = waiting.pop()
            if type(value) in SCALARS or id(value) in visited:
                continue
            visited.add(id(value))
            contents: object = value
            if isinstance(value, CONTAINERS):
                self._parts.append(value)
                self._copies.append(_shallow(value))
            elif not isinstance(value, (tuple, frozenset, Log)):
                if not (_has_hidden_state(value) or is_data_object(value)):
                    continue
                contents = _state(value)
                if not getattr(getattr(type(value), "__dataclass_params__", None), "frozen", False):
                    self._parts.append(_Object(value))
                    self._copies.append(contents)
                if not isinstance(contents, dict):
                    continue
            items = contents.values() if isinstance(contents, dict) else contents
            if not SCALARS.issuperset(map(type, items)):  # type: ignore[call-overload]
                waiting += items  # type: ignore[arg-type]


def changed(parts: Parts) -> Parts:
    """Those that no longer have their recorded contents."""
    return {key: (part, contents) for key, (part, contents) in parts.items() if _differ([part], [contents])}


def restore(parts: Iterable[tuple[object, object]]) -> None:
    """Give each part its recorded contents again, in place."""
    for part, contents in parts:
        if not isinstance(part, _Object):
            _refill(part, contents)
        elif isinstance(contents, dict):
            _refill(part.owner, contents)
        else:
            part.restore_hidden_state()


class _Object:
    """An object that is no container. It equals the object's current state. `spare` is a copy if that state is hidden."""

    __slots__ = ("owner", "spare")
    __hash__ = None  # type: ignore[assignment]

    def __init__(self, owner: object) -> None:
        self.owner = self.spare = owner
        if _has_hidden_state(owner) and not isinstance(owner, count):
            with suppress(TypeError, NotImplementedError):
                self.spare = copy(owner)

    def __eq__(self, other: object) -> bool:
        return _state(self.owner) == other

    def restore_hidden_state(self) -> None:
        """A counter cannot be set, and keeps its value."""
        with suppress(AttributeError, TypeError, ValueError):
            if hasattr(self.owner, "setstate"):
                self.owner.setstate(self.spare.getstate())  # type: ignore[attr-defined]
            else:
                self.owner[:] = self.spare  # type: ignore[index]


def _is_token(part: object, contents: object) -> bool:
    """Whether it is an unchanged object of scalars that equals only itself, such as a constant. A copy would be another value."""
    if not (isinstance(part, _Object) and isinstance(contents, dict) and type(part.owner).__eq__ is object.__eq__):
        return False
    return SCALARS.issuperset(map(type, contents.values())) and not _differ([part], [contents])


def _shallow(container: object) -> object:
    """A copy of the built-in type, which runs no code of a subclass."""
    kind = type(container) if type(container) in CONTAINERS else next(kind for kind in CONTAINERS if isinstance(container, kind))
    return kind(container)  # type: ignore[call-arg]


def _begins_with(items: list[object], prefix: list[object]) -> bool:
    return len(items) >= len(prefix) and all(map(is_, prefix, items))


def _differ(parts: list[object], copies: list[object]) -> bool:
    try:
        return parts != copies
    except (ValueError, RecursionError):  # an item was replaced by one that cannot be compared, such as an array
        return True


def _has_hidden_state(value: object) -> bool:
    """Whether it is a counter, a random number generator or an array."""
    return isinstance(value, count) or hasattr(type(value), "getstate") or hasattr(type(value), "tobytes")


def _state(value: object) -> object:
    """The attributes of an object as a dict, or its hidden state in a list."""
    if not _has_hidden_state(value):
        return attributes(value)
    read = getattr(value, next(name for name in ("getstate", "tobytes", "__repr__") if hasattr(value, name)))
    try:
        return [read()]
    except NotImplementedError:  # SystemRandom
        return []


def _rebuilt(value: object, taken: Parts, done: dict[int, object]) -> object:
    """A copy of `value` with the contents in `taken`. `done` has the copies so far, which keeps cycles and aliases."""
    if type(value) in SCALARS or id(value) in done:
        return done.get(id(value), value)
    if isinstance(value, (tuple, Log)):
        items = [item if type(item) in SCALARS else _rebuilt(item, taken, done) for item in value]
        return value if all(map(is_, items, value)) else Log(items) if isinstance(value, Log) else tuple.__new__(type(value), items)
    part, contents = taken.get(id(value)) or (None, attributes(value) if hasattr(type(value), "__dataclass_params__") else {})
    if isinstance(part, _Object) and not isinstance(contents, dict):
        return part.spare
    if _is_token(part, contents) or not (contents or isinstance(value, CONTAINERS) or (part is not None and attributes(value))):
        return value  # code, a service or a constant
    made = done[id(value)] = copy(value)
    if isinstance(contents, dict):
        return _refill(made, {key: _rebuilt(item, taken, done) for key, item in contents.items()})
    return _refill(made, contents if isinstance(value, set) else [_rebuilt(item, taken, done) for item in contents])  # type: ignore[attr-defined]


def _refill(made: object, contents: object) -> object:
    """Give `made` other contents. The methods of a subclass are bypassed, since they may have side effects."""
    for kind in CONTAINERS:
        if isinstance(made, kind):
            kind.clear(made)  # type: ignore[arg-type]
            getattr(kind, "extend" if hasattr(kind, "extend") else "update")(made, contents)
            return made
    getattr(made, "__dict__", {}).clear()
    for name, item in contents.items():  # type: ignore[attr-defined]
        object.__setattr__(made, name, item)
    return made
