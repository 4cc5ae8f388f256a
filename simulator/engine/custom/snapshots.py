"""Detects that a value has changed in place, and reconstructs what it was before."""

from collections.abc import Iterable
from itertools import compress
from operator import is_, is_not

from simulator.engine.custom.containers import CONTAINERS, blank, own_attributes, refill, shallow
from simulator.engine.custom.mutable_parts import (
    ObjectPart,
    Parts,
    differ,
    has_hidden_state,
    outer_copy,
    owner_of,
    rebuilt,
    state_of,
    unchanged,
)
from simulator.engine.custom.recordable import equals_only_itself, is_data_object
from simulator.engine.log import Log
from simulator.engine.plain import SCALARS
from simulator.engine.tracing.field_diff import edit

LONG = 64
ITEMS_PER_PART = 200
"""Searching and copying a part takes about as long as copying this many items of a flat container."""


class Snapshot:
    """The mutable parts of a value, each with a shallow copy."""

    __slots__ = ("_by_id", "_copies", "_parts", "value")

    def __init__(self, value: object, new: object, earlier: "Snapshot | None" = None) -> None:
        """Search only `new`; reuse `earlier` for the rest of `value`."""
        self.value = value
        self._parts: list[object] = []
        self._copies: list[object] = []
        self._by_id: Parts | None = None
        self._collect(new)
        if earlier is not None:
            self._parts, self._copies = earlier._parts + self._parts, earlier._copies + self._copies

    @property
    def mutable(self) -> bool:
        """Whether the value has any part that can change in place."""
        return bool(self._parts)

    @property
    def modified(self) -> bool:
        """Whether a part has changed since the snapshot was taken, according to `==`."""
        return differ(self._parts, self._copies)

    @property
    def exact(self) -> bool:
        """Whether each part holds the very objects that it held, in their order. It is slower than `modified`."""
        return all(map(_holds, self._parts, self._copies))

    @property
    def parts(self) -> Parts:
        """See Parts. They are indexed at the first use, because most snapshots are only ever compared."""
        if self._by_id is None:
            self._by_id = {id(owner_of(part)): (part, contents) for part, contents in zip(self._parts, self._copies, strict=True)}
        return self._by_id

    @property
    def size(self) -> int:
        """What it costs to take the snapshot again, in items."""
        return ITEMS_PER_PART * len(self._parts) + sum(map(len, self._copies))  # type: ignore[arg-type]

    def refreshed(self) -> "Snapshot":
        """A snapshot of the value as it is now. Of a list that has only grown, or a flat dict, only the new items are searched."""
        value, before = self.value, self._copies[0]
        now = shallow(value) if isinstance(value, (dict, list)) else None
        if isinstance(now, dict) and isinstance(before, dict) and len(self._parts) == 1:
            new = tuple(compress(now.values(), map(is_not, now.values(), map(before.get, now))))
        elif isinstance(now, list) and isinstance(before, list) and self._is_modified_only_at_top() and _begins_with(now, before):
            new = tuple(now[len(before) :])
        else:
            return Snapshot(value, value)
        grown = Snapshot(value, new, self)
        grown._copies[0] = now
        return grown

    def preserved(self, constants: Iterable[object]) -> "Snapshot":
        """A snapshot of a copy of the value as it was. The copy is another object if at all possible, which tells two writes apart.

        An object inside it that equals only itself is not copied, since that would be another value, and nor are `constants`. A
        long list shares all its unmodified items, since it is copied at every write, and the snapshot watches them.
        """
        if isinstance(self.value, list) and len(self.value) > LONG and self._is_modified_only_at_top():
            made = Snapshot(self.as_taken(), (), self)
            made._parts[0] = made.value
            return made
        inner = (part.owner for part in self._parts if isinstance(part, ObjectPart) and part.owner is not self.value)
        shared = (*filter(equals_only_itself, inner), *constants)
        taken = self._rebuilt({id(value): value for value in shared})
        return Snapshot(outer_copy(taken, self.parts) if taken is self.value else taken, ())

    def as_taken(self) -> object:
        """A copy of the value as it was, which has its unchanged parts in common with the value."""
        if isinstance(self.value, CONTAINERS) and self._is_modified_only_at_top():
            return refill(blank(self.value), self._copies[0])
        return self._rebuilt(unchanged(self.value, self.parts))

    def _rebuilt(self, shared: dict[int, object]) -> object:
        if isinstance(self.value, CONTAINERS) and len(self._parts) == 1:
            return self.as_taken()
        try:
            return rebuilt(self.value, self.parts, shared)
        except (TypeError, AttributeError, RecursionError):  # it cannot be copied, and stays shared
            return self.value

    def _is_modified_only_at_top(self) -> bool:
        return not differ(self._parts[1:], self._copies[1:])

    def _collect(self, value: object) -> None:
        waiting, visited = [value], set()
        while waiting:
            value = waiting.pop()
            if type(value) in SCALARS or id(value) in visited:
                continue
            visited.add(id(value))
            contents: object = value
            if isinstance(value, CONTAINERS):
                contents = shallow(value)
                self._parts.append(value)
                self._copies.append(contents)
                waiting.append(own_attributes(value))
            elif not isinstance(value, (tuple, frozenset, Log)):
                if not (has_hidden_state(value) or is_data_object(value)):
                    continue
                contents = state_of(value)
                if not getattr(getattr(type(value), "__dataclass_params__", None), "frozen", False):
                    self._parts.append(ObjectPart(value))
                    self._copies.append(contents)
                if not isinstance(contents, dict):
                    continue
            items = contents.values() if isinstance(contents, dict) else contents
            if not SCALARS.issuperset(map(type, items)):  # type: ignore[call-overload]
                waiting += items  # type: ignore[arg-type]


def snapshot_after(before: Snapshot | None, value: object) -> Snapshot:
    """A snapshot of `value`, which replaces `before`. Of a long log or tuple only the new entries are searched."""
    if before is None:
        return Snapshot(value, value)
    if value is before.value:
        return before
    if isinstance(value, Log) and isinstance(before.value, Log) and value.grew_from(before.value):
        return Snapshot(value, value[len(before.value) :], before)
    if value.__class__ is tuple and not before.mutable:
        return Snapshot(value, edit(before.value, value)[1])
    return Snapshot(value, value)


def _holds(part: object, contents: object) -> bool:
    now = part if type(part) is dict else state_of(part.owner) if isinstance(part, ObjectPart) else shallow(part)
    if isinstance(now, dict) and isinstance(contents, dict):
        return len(now) == len(contents) and all(map(is_, now, contents)) and all(map(is_, now.values(), contents.values()))
    if isinstance(part, (ObjectPart, set)):  # hidden state is read again, and the copy of a set may have another order
        return not differ([now], [contents])
    return len(now) == len(contents) and all(map(is_, now, contents))  # type: ignore[arg-type, call-overload]


def _begins_with(items: list[object], prefix: list[object]) -> bool:
    return len(items) >= len(prefix) and all(map(is_, prefix, items))
