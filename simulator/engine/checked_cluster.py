"""The actor kernel for custom systems: after every event it checks the node's fields, and refuses what would misbehave silently.

The engine detects a change by comparing a field with its previous value, and disks and the trace keep values by reference.
A value that is changed in place would therefore skip the invariants, and survive a crash without having been written.
"""

from collections.abc import Callable
from functools import cached_property
from typing import cast

from simulator.engine.actor import Crashed, Node
from simulator.engine.checked_calls import wrong_signature
from simulator.engine.checked_declarations import accepts
from simulator.engine.checked_node import RESERVED_NAME, NodeError, check_type, detached, hidden_method, install_checks
from simulator.engine.cluster import Cluster
from simulator.engine.field_diff import edit
from simulator.engine.field_values import FINITE_SCALARS, Snapshot, identical
from simulator.engine.log import Log
from simulator.engine.words import N_
from simulator.engine.world import Role

IN_PLACE = N_("{name} was mutated in place: assign a new value to the field instead.")
SHARED = N_(
    "The class attribute {name} was modified, but it is shared by all nodes and runs. Initialise it as an instance field in "
    "begin() instead."
)
NO_FIELD = N_("{name} is persisted but is not a field: initialise it in begin().")
DURABLE = N_("{name} must be a tuple of field names; a single name needs a trailing comma.")
DIFFERENT = object()
"""Replaces the previous value of a field where the engine's comparison would miss a change."""


class CheckedCluster(Cluster):
    """A Cluster that raises NodeError in the event in which a node breaks a rule. Otherwise it behaves as a Cluster."""

    @cached_property
    def _fields(self) -> dict[str, "_Fields"]:
        return {}

    def add(self, id: str, role: type[Role]) -> Role:
        """See Cluster.add."""
        classes = self.facts.cache.setdefault("class attributes", {})  # kept across runs, as the attributes are
        if role not in classes:
            install_checks(role)
            classes[role] = _ClassAttributes(role)
        node = super().add(id, role)
        names = [name for prop in self.telling.properties for name in prop.watch] + _module_level(node)
        self._fields[id] = _Fields(node, frozenset(names), classes[role])
        return node

    def handler(self, role: type[Node], name: str) -> Callable[..., None]:
        """See Cluster.handler. The result is cached across runs, so it must not refer to this cluster."""
        method = getattr(role, name)

        def checked(node: Node, *arguments: object) -> None:
            if len(arguments) == 2:  # a message, which may be delivered twice and is shown as it was sent
                arguments = (detached(arguments[0]), arguments[1])
            try:
                cast("CheckedCluster", node.cluster)._fields[node.id].run(method, node, *arguments)
            except TypeError:
                if not accepts(method, 1 + len(arguments)):
                    raise wrong_signature(role, name, len(arguments)) from None
                raise

        return checked

    def own_action(self, node: Node, kind: str, params: dict[str, object]) -> object:
        """See Cluster.own_action."""
        return self._fields[node.id].run(super().own_action, node, kind, params)

    def persist(self, node: Node, fields: tuple[str, ...], force: bool, then: tuple[str, object]) -> None:
        """See Node.persist."""
        self._fields[node.id].persisting(fields)
        super().persist(node, fields, force, then)

    def restart(self, node: Node, wiped: bool = False) -> None:
        """See Cluster.restart."""
        super().restart(node, wiped)
        self._fields[node.id].restarted()


class _Fields:
    """The checks of one node.

    A public field is recorded in the trace. A private one ("_") may hold anything, and may change in place unless a property
    watches it, it has been persisted, or its value belongs to the module.
    """

    def __init__(self, node: Node, watched: frozenset[str], shared: "_ClassAttributes") -> None:
        self._node, self._watched, self._shared = node, watched, shared
        self._role = type(node).role or node.role
        self._current: dict[str, Snapshot] = {}
        self._persisted: dict[str, Snapshot] = {}
        self.check(first=True)

    def run(self, function: Callable[..., object], *arguments: object) -> object:
        """Call a handler, then check the node."""
        try:
            result = function(*arguments)
        except Crashed:
            self.check()
            raise
        except TypeError as error:
            if explained := hidden_method(self._node, error):
                raise explained.with_traceback(error.__traceback__) from None
            raise
        self.check()
        return result

    def check(self, first: bool = False) -> None:
        """NodeError if a field is invalid. `first`: after begin(), whose values are not yet changes and may be infinite."""
        fields, current = self._node.__dict__, self._current
        self._check_unmodified()
        self._shared.check()
        if fields.get("role", self._role) != self._role:
            raise NodeError(RESERVED_NAME, name=self._named("role"))
        seen = self._node.seen
        for name, value in fields.items():
            old = seen.get(name, value)
            if old is not value and (name[0] != "_" or name in self._watched) and old == value and not identical(old, value):
                seen[name] = DIFFERENT
            if value.__class__ in FINITE_SCALARS:
                if name in current:
                    del current[name]
            elif (name not in current or current[name].value is not value) and (name[0] != "_" or name in self._watched):
                current[name] = self._inspected(name, value, first)

    def persisting(self, names: object) -> None:
        """The disk is about to keep the values of these fields."""
        fields = self._node.__dict__
        if not isinstance(names, (tuple, list, set, frozenset)):
            raise NodeError(DURABLE, name=self._named("durable"))
        self._check_unmodified()
        for name in names:
            if name not in fields:
                raise NodeError(NO_FIELD, name=self._named(name))
            self._persisted[name] = _snapshot(fields[name], self._persisted.get(name))

    def restarted(self) -> None:
        """The fields hold the disk's values again, which may be older than the last write."""
        self._persisted = {name: Snapshot(value, value) for name, value in self._node.disk.holds.items()}
        self.check()

    def _check_unmodified(self) -> None:
        for snapshots in (self._current, self._persisted):
            for name, snapshot in snapshots.items():
                if snapshot.modified:
                    raise NodeError(IN_PLACE, name=self._named(name))

    def _inspected(self, name: str, value: object, first: bool) -> Snapshot:
        before = self._current.get(name)
        if name[0] != "_" and before is None:
            check_type(self._named(name), value, finite=not first)
        elif name[0] != "_" and before is not None:
            new = value if value.__class__ not in (tuple, dict, Log) else edit(before.value, value)[1]
            check_type(self._named(name), new, finite=new != before.value)
        return _snapshot(value, before)

    def _named(self, field: str) -> str:
        return f"{type(self._node).__name__}.{field}"


def _module_level(node: Node) -> list[str]:
    """The private fields to which begin() gave a global of its module, which all nodes and runs share."""
    shared = getattr(node.__class__.begin, "__globals__", {}).values()
    return [name for name, value in node.__dict__.items() if name[0] == "_" and any(value is other for other in shared)]


def _snapshot(value: object, before: Snapshot | None) -> Snapshot:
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


class _ClassAttributes:
    """The class attributes of a custom node, as they were before its first run."""

    def __init__(self, role: type[Node]) -> None:
        self._bases = [base for base in role.__mro__ if base is not object and not base.__module__.startswith(__package__)]
        self._live = [vars(base) for base in self._bases]
        self._first = [dict(attributes) for attributes in self._live]
        snapshots = {
            f"{base.__name__}.{name}": Snapshot(value, value)
            for base in self._bases
            for name, value in vars(base).items()
            if not _is_pythons(name)
        }
        self._mutable = {name: snapshot for name, snapshot in snapshots.items() if snapshot.mutable}

    def check(self) -> None:
        """NodeError if one was assigned or changed in place."""
        for name, snapshot in self._mutable.items():
            if snapshot.modified:
                raise NodeError(SHARED, name=name)
        if self._live == self._first:
            return
        for base, first in zip(self._bases, self._first, strict=True):
            for name, value in vars(base).items():
                if not _is_pythons(name) and not callable(value) and (name not in first or first[name] is not value):
                    raise NodeError(SHARED, name=f"{base.__name__}.{name}")
        self._first = [dict(attributes) for attributes in self._live]


def _is_pythons(name: str) -> bool:
    """Whether Python itself manages this class attribute."""
    return name.endswith("__") or name == "_abc_impl"
