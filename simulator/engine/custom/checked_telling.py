"""Records the changes of custom nodes, whose values may be of any type and may later change in place."""

import json
from collections import deque
from collections.abc import Callable
from functools import cached_property
from typing import cast

from simulator.engine.actor import Node
from simulator.engine.cluster import Cluster
from simulator.engine.custom.recordable import recordable
from simulator.engine.plain import SCALARS, plain
from simulator.engine.telling import Telling
from simulator.engine.trace import lines
from simulator.engine.tracing.field_diff import ITEMS, WHOLE, Edit, tolerant_edit
from simulator.engine.tracing.field_values import detached, is_filled_in

Pairs = tuple[tuple[object, object], ...]


class CheckedTelling(Telling):
    """Rows are hashed and shown long after their event, so they get copies of whatever could change until then."""

    @cached_property
    def mutated(self) -> dict[int, dict[str, object]]:
        """By a node's index, the previous values of the fields that changed in place and are not yet recorded."""
        return {}

    @cached_property
    def compared(self) -> list[object]:
        """The constants that the system compares with `is`, which are therefore never copied."""
        return []

    def changed(self, world: Cluster, node: Node, handler: Callable[..., None] | None = None) -> None:
        """See Telling.changed."""
        changes, first, first_value = self._changes, len(self._changes), len(self.values)
        super().changed(world, node, handler)
        mutated = self.mutated.pop(node.index, {})
        if not mutated and all(type(row[4]) in SCALARS for row in changes[first:]):
            return
        rows, changes[first:], self.values[first_value:] = changes[first:], [], []
        for row in rows:
            at_ns, id, name, kind, what, event = row
            value = node.__dict__.get(name)
            if kind == WHOLE and name in mutated and type(mutated[name]) is type(value):
                kind, what = _shorter(mutated[name], value)
            kind, what = _copied(kind, what)
            if name in mutated and type(what) is str and what == recordable(mutated[name]):
                continue  # nothing that is shown has changed, as in a random number generator
            changes.append((at_ns, id, name, kind, what, event))
            if kind != WHOLE:
                self.values.append(value)

    def invoke(self, world: Cluster, node: Node, f: str, key: object, value: object) -> int:
        """See Telling.invoke."""
        self._invoked[len(self.operations)] = value
        return super().invoke(world, node, f, self._detach(key), self._detach(value))

    def complete(self, world: Cluster, number: int, outcome: str, result: object) -> None:
        """See Telling.complete. As in Jepsen, a client may fill in the reads of a transaction before it completes."""
        operation, value = self.open.get(number), self._invoked.pop(number, None)
        if operation and operation.value is not value and is_filled_in(operation.value, value):
            operation.value = self._detach(value)
        super().complete(world, number, outcome, self._detach(result))

    @cached_property
    def _invoked(self) -> dict[int, object]:
        """The client's own value of each open operation."""
        return {}

    def _detach(self, value: object) -> object:
        return detached(value, uncopied=self.compared)


def tolerant_lines(rows: list[object]) -> bytes:
    """The same as `trace.lines`, which refuses infinity and NaN."""
    try:
        return lines(rows)
    except ValueError:
        if len(rows) > 1:
            return b"".join(tolerant_lines([row]) for row in rows)
        return json.dumps(plain(rows[0]), sort_keys=True, separators=(",", ":")).encode() + b","


def _shorter(before: object, after: object) -> Edit:
    """A diff also for the types that are stored whole when they are replaced. One that is mutated usually grows with every event."""
    if isinstance(before, dict) and isinstance(after, dict):
        return tolerant_edit(dict(before.items()), dict(after.items()))
    if isinstance(before, deque) and isinstance(after, deque):
        return tolerant_edit(tuple(before), tuple(after))
    if isinstance(before, set) and isinstance(after, set):
        return tolerant_edit(_in_shown_order(before), _in_shown_order(after))
    return tolerant_edit(before, after)


def _in_shown_order(items: set[object]) -> tuple[object, ...]:
    ordered = sorted(items, key=repr)
    return tuple(ordered if SCALARS.issuperset(map(type, ordered)) else plain(items))


def _copied(kind: int, what: object) -> Edit:
    try:
        if kind in (WHOLE, ITEMS):
            return kind, recordable(what)
        gone, *groups = cast(tuple[Pairs, ...], what)
        return kind, (gone, *(tuple((key, recordable(value)) for key, value in pairs) for pairs in groups))
    except RecursionError:
        return kind, what
