"""Watches the fields and class attributes of a custom node.

The engine detects a change by comparing a field with its previous value, and disks keep values by reference. A value that is changed in
place would therefore skip the invariants, and survive a crash without having been written. So both get the value as it was before.
"""

from collections.abc import Callable, Collection
from typing import TYPE_CHECKING

from simulator.engine.actor import Crashed, Node
from simulator.engine.checked_node import NodeError, check_type, hidden_method
from simulator.engine.containers import CONTAINERS
from simulator.engine.field_diff import edit
from simulator.engine.field_values import FINITE_SCALARS, identical
from simulator.engine.log import Log
from simulator.engine.mutable_parts import changed, restore
from simulator.engine.reserved_names import RESERVED_NAME
from simulator.engine.snapshots import Snapshot
from simulator.engine.words import N_

if TYPE_CHECKING:
    from simulator.engine.checked_cluster import CheckedCluster

IN_PLACE = N_("{name} was mutated in place: assign a new value to the field instead.")
SHARED = N_(
    "The class attribute {name} was modified, but it is shared by all nodes and runs. Initialise it as an instance field in "
    "begin() instead."
)
NO_FIELD = N_("{name} is persisted but is not a field: initialise it in begin().")
DURABLE = N_("{name} must be a tuple of field names; a single name needs a trailing comma.")
TOO_LARGE = N_(
    "{name} is too large to be copied at each mutation. From now on, mutating it is not recorded and triggers no property, and all of the "
    "node's unwritten mutations survive a crash. Assign a new value to the field instead."
)
FREE_ITEMS, MAX_ITEMS_COPIED = 10_000, 50_000_000
"""Copying a growing value at each mutation takes quadratic time. What exceeds FREE_ITEMS in one copy counts towards the run's limit."""
MAX_WRITES_WATCHED = 8
"""For each field. An overloaded disk has any number of writes queued, and each costs a comparison after every event."""


class _Different:
    __array_ufunc__ = None  # a NumPy array then leaves the comparison to this class


DIFFERENT = _Different()
"""Replaces the previous value of a field where the engine's comparison would miss a change, or fail."""


class Fields:
    """The checks of one node.

    A public field is recorded in the trace. A private one ("_") may change in place unless a property watches it, it has been
    persisted, or its value belongs to the module.
    """

    def __init__(self, cluster: "CheckedCluster", node: Node, shared: "ClassAttributes") -> None:
        self._cluster, self._node, self._shared = cluster, node, shared
        self._report = cluster.findings.report
        self._role, self._watched = "", frozenset[str]()
        self._too_large: set[str] = set()
        self._current: dict[str, Snapshot] = {}
        self._persisted: dict[str, list[Snapshot]] = {}
        self._originals: dict[tuple[str, int], tuple[object, Snapshot]] = {}
        """By field and id: each copy that the disk was given, with the snapshot of the value that was written. Oldest first."""

    def begun(self, watched: frozenset[str]) -> None:
        """The node's first begin() has returned."""
        self._role, self._watched = type(self._node).role or self._node.role, watched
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
        """Report what breaks a rule. `first`: after begin(), whose values are not yet changes and may be infinite."""
        fields, current = self._node.__dict__, self._current
        self.find_mutations()
        if self._persisted:
            self._protect_disk()
        for name in self._shared.modified():
            self._report(NodeError(SHARED, name=name))
        if fields.get("role", self._role) != self._role:
            self._report(NodeError(RESERVED_NAME, name=self._named("role")))
        seen = self._node.seen
        for name, value in fields.items():
            old = seen.get(name, value)
            if old is not value and (name[0] != "_" or name in self._watched) and _is_hidden_change(old, value):
                seen[name] = DIFFERENT
            if value.__class__ in FINITE_SCALARS:
                if name in current:
                    del current[name]
            elif (name not in current or current[name].value is not value) and self._is_watched(name):
                current[name] = self._inspected(name, value, first)

    def find_mutations(self) -> None:
        """Let the engine see each change in place, as if the value had been replaced."""
        for name, snapshot in [pair for pair in self._current.items() if pair[1].modified and pair[0] in self._node.__dict__]:
            self._report(NodeError(IN_PLACE, name=self._named(name)))
            before = snapshot.as_taken()
            # The engine must not compare the items of a collection, which may be incomparable.
            self._node.seen[name] = DIFFERENT if before is snapshot.value or isinstance(before, (tuple, Log, *CONTAINERS)) else before
            self._cluster.mutated.setdefault(self._node.index, {})[name] = before
            self._current[name] = snapshot.refreshed()
            self._count_copy(name, snapshot)

    def persisting(self, names: Collection[str]) -> None:
        """The disk is about to keep the values of these fields."""
        fields = self._node.__dict__
        if isinstance(names, str) and (self._cluster.findings.is_strict or not fields.keys() >= set(names)):
            raise NodeError(DURABLE, name=self._named("durable"))
        self._protect_disk()
        for name in names:
            if name not in fields:
                raise NodeError(NO_FIELD, name=self._named(name))
            if self._too_large:
                continue
            value, earlier = fields[name], self._persisted.get(name, [])
            latest = _snapshot(value, earlier[-1] if earlier else None)
            if latest in earlier and not latest.exact:  # a rollback must not undo a change that == missed
                earlier, latest = earlier[:-1], Snapshot(value, value)
            stored = {id(values.get(name)) for values in self._writes()} if any(each.mutable for each in earlier) else ()
            others = [each for each in earlier if each is not latest and each.mutable and id(each.value) in stored]
            self._persisted[name] = [*others[1 - MAX_WRITES_WATCHED :], latest]

    def restarting(self) -> None:
        """The fields are about to get the disk's values."""
        self._protect_disk()
        if self._originals:
            self._roll_back()
        seen = self._node.seen
        seen.update({name: DIFFERENT for name, value in seen.items() if hasattr(type(value), "ndim") and getattr(value, "shape", None)})

    def restarted(self) -> None:
        """The fields hold the disk's values again, which may be older than the last write."""
        if not self._too_large:
            self._persisted = {name: [Snapshot(value, value)] for name, value in self._node.disk.holds.items()}
        self.check()

    def _protect_disk(self) -> None:
        """Wherever the disk refers to a value that has changed since it was written, give it a copy of what was written."""
        for name, snapshots in self._persisted.items():
            for snapshot in [each for each in snapshots if each.modified]:
                self._report(NodeError(IN_PLACE, name=self._named(name)))
                if snapshot is snapshots[-1]:  # the others depend on whether the run keeps a trace
                    self._count_copy(name, snapshot)
                snapshots[snapshots.index(snapshot)] = snapshot.refreshed()
                if holders := self._holders(name, snapshot.value):
                    written = snapshot.preserved()
                    snapshots.insert(0, written)
                    for values in holders:
                        values[name] = written.value
                    if written.value is not snapshot.value:
                        self._keep_original(name, written.value, snapshot)
        if self._too_large:
            self._release_disk()

    def _is_watched(self, name: str) -> bool:
        return (name[0] != "_" or name in self._watched) and name not in self._too_large

    def _count_copy(self, name: str, snapshot: Snapshot) -> None:
        """Past the limit, a large field is left alone, as all were by the releases that accepted mutation."""
        excess = max(0, snapshot.size - FREE_ITEMS)
        self._cluster.items_copied += excess
        if excess and self._cluster.items_copied > MAX_ITEMS_COPIED:
            self._report(NodeError(TOO_LARGE, name=self._named(name)))
            self._too_large.add(name)
            self._current.pop(name, None)

    def _keep_original(self, name: str, copy: object, snapshot: Snapshot) -> None:
        _earlier_copy, original = self._originals.pop((name, id(snapshot.value)), (None, snapshot))
        self._originals[name, id(copy)] = copy, original
        stored = {id(values.get(name)) for values in self._writes()}
        self._originals = {key: kept for key, kept in self._originals.items() if key[0] != name or key[1] in stored}

    def _release_disk(self) -> None:
        """Let the disk refer to the node's own values again. Rolling back only the small fields would tear a write apart."""
        for (name, _id), (copy, original) in self._originals.items():
            for values in self._holders(name, copy):
                values[name] = original.value
        self._persisted, self._originals = {}, {}

    def _roll_back(self) -> None:
        """Restart with the written objects themselves, as they were then, so that fields still share what they shared.

        What another node holds too is left as it is, and so is what an unmodified field has written since.
        """
        disk = self._node.disk
        written = {name: original for (name, _id), (copy, original) in self._originals.items() if disk.holds.get(name) is copy}
        self._originals = {}
        others = [vars(node) for node in self._cluster.ordered if node is not self._node]
        spared = _parts_of([*others, *(value for name, value in disk.holds.items() if name not in written)])
        latest = {key: part for original in written.values() for key, part in original.parts.items() if key not in spared}
        restore(reversed(changed(latest).values()))  # a set hashes its items, so they come first
        disk.holds = disk.holds | {name: original.value for name, original in written.items()}

    def _holders(self, name: str, value: object) -> list[dict[str, object]]:
        found = [values for values in self._writes() if values.get(name) is value]
        for _at_ns, before, written in reversed(self._node.disk.history or ()):
            shown = [values for values in (before, written) if values and values.get(name) is value]
            if not shown:
                break
            found += shown
        return found

    def _writes(self) -> list[dict[str, object]]:
        disk = self._node.disk
        return [disk.holds, disk.buffer, *(values for _done_ns, values, _then in disk.pending)]

    def _inspected(self, name: str, value: object, first: bool) -> Snapshot:
        before = self._current.get(name)
        if name[0] != "_" and self._cluster.findings.is_strict:
            if before is None:
                check_type(self._named(name), value, finite=not first)
            else:
                new = value if value.__class__ not in (tuple, dict, Log) else edit(before.value, value)[1]
                check_type(self._named(name), new, finite=new != before.value)
        return _snapshot(value, before)

    def _named(self, field: str) -> str:
        return f"{type(self._node).__name__}.{field}"


class ClassAttributes:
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
        self._modified: dict[str, None] = {}

    def modified(self) -> Collection[str]:
        """The names of those that were assigned or changed in place, in this run or an earlier one."""
        for name, snapshot in self._mutable.items():
            if name not in self._modified and snapshot.modified:
                self._modified[name] = None
        try:
            if self._live == self._first:
                return self._modified
        except ValueError:  # an array was replaced
            pass
        for base, first in zip(self._bases, self._first, strict=True):
            for name, value in vars(base).items():
                is_code = callable(value) or hasattr(type(value), "__get__")
                if not _is_pythons(name) and not is_code and (name not in first or first[name] is not value):
                    self._modified[f"{base.__name__}.{name}"] = None
        self._first = [dict(attributes) for attributes in self._live]
        return self._modified


def _parts_of(values: list[object]) -> set[int]:
    return set(Snapshot(values, values).parts)


def _is_hidden_change(old: object, value: object) -> bool:
    """Whether the values are equal but of different types, or cannot be compared."""
    try:
        return bool(old == value) and not identical(old, value)
    except Exception:  # the user's __eq__ may raise anything
        return True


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


def _is_pythons(name: str) -> bool:
    """Whether Python itself manages this class attribute."""
    return name.endswith("__") or name == "_abc_impl"
