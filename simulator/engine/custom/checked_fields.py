"""Watches the fields and class attributes of a custom node.

The engine detects a change by comparing a field with its previous value. A value that is changed in place would therefore skip the
invariants, so the engine gets the value as it was before. checked_disk.py does the same for the disk.
"""

from collections.abc import Callable, Collection

from simulator.engine.actor import Crashed, Node
from simulator.engine.custom.checked_disk import WrittenValues
from simulator.engine.custom.checked_node import check_type, hidden_method
from simulator.engine.custom.checked_telling import CheckedTelling
from simulator.engine.custom.containers import CONTAINERS
from simulator.engine.custom.node_code import is_engine_class
from simulator.engine.custom.node_warnings import Findings, NodeError
from simulator.engine.custom.reserved_names import RESERVED_NAME
from simulator.engine.custom.snapshots import Snapshot, snapshot_after
from simulator.engine.log import Log
from simulator.engine.tracing.field_diff import edit
from simulator.engine.tracing.field_values import FINITE_SCALARS, identical
from simulator.engine.words import N_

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


class _Different:
    __array_ufunc__ = None  # a NumPy array then leaves the comparison to this class


DIFFERENT = _Different()
"""Replaces the previous value of a field where the engine's comparison would miss a change, or fail."""


class Fields:
    """The checks of one node.

    A public field is recorded in the trace. A private one ("_") may change in place unless a property watches it, it has been
    persisted, or its value belongs to the module.
    """

    def __init__(self, findings: Findings, telling: CheckedTelling, node: Node, shared: "ClassAttributes") -> None:
        self._findings, self._telling, self._node, self._shared = findings, telling, node, shared
        self._report = findings.report
        self._role, self._watched = "", frozenset[str]()
        self._mutated: set[str] = set()
        self._too_large: set[str] = set()
        self._current: dict[str, Snapshot] = {}
        self._written = WrittenValues(node, telling.compared, self._on_mutation)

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
        self._protect_disk()
        for name in self._shared.modified():
            self._report(NodeError(SHARED, name=name))
        if fields.get("role", self._role) != self._role:
            self._report(NodeError(RESERVED_NAME, name=self._named("role")))
        seen = self._node.seen
        for name, value in fields.items():
            if seen.get(name, value) is not value:
                _reveal_change(seen, name, value, by_type=name[0] != "_" or name in self._watched)
            if value.__class__ in FINITE_SCALARS:
                if name in current:
                    del current[name]
            elif (name not in current or current[name].value is not value) and self._is_watched(name):
                current[name] = self._inspected(name, value, first)

    def find_mutations(self) -> None:
        """Let the engine see each change in place, as if the value had been replaced."""
        for name, snapshot in [pair for pair in self._current.items() if pair[1].modified and pair[0] in self._node.__dict__]:
            before = snapshot.as_taken()
            # The engine must not compare the items of a collection, which may be incomparable.
            self._node.seen[name] = DIFFERENT if before is snapshot.value or isinstance(before, (tuple, Log, *CONTAINERS)) else before
            self._telling.mutated.setdefault(self._node.index, {})[name] = before
            self._current[name] = snapshot.refreshed()
            self._on_mutation(name, snapshot)

    def acted(self) -> None:
        """An action, such as a restart, has changed the node, and the engine is about to compare its fields."""
        self.find_mutations()
        seen = self._node.seen
        for name, value in self._node.__dict__.items():
            if seen.get(name, value) is not value:
                _reveal_change(seen, name, value, by_type=False)

    def persisting(self, names: Collection[str]) -> None:
        """The disk is about to keep the values of these fields."""
        fields = self._node.__dict__
        if isinstance(names, str) and (self._findings.is_strict or not fields.keys() >= set(names)):
            raise NodeError(DURABLE, name=self._named("durable"))
        self._protect_disk()
        for name in names:
            if name not in fields:
                raise NodeError(NO_FIELD, name=self._named(name))
            if not self._too_large:
                self._written.writing(name, fields[name])

    def detach_disk(self) -> None:
        """See WrittenValues.detach."""
        self._written.detach(self._mutated)

    def restarting(self) -> None:
        """The fields are about to get the disk's values."""
        self._protect_disk()
        self._written.roll_back()
        seen = self._node.seen
        seen.update({name: DIFFERENT for name, value in seen.items() if hasattr(type(value), "ndim") and getattr(value, "shape", None)})

    def restarted(self) -> None:
        """The fields hold the disk's values again."""
        if not self._too_large:
            self._written.restarted()
        self.check()

    def _protect_disk(self) -> None:
        self._written.protect()
        if self._too_large:  # rolling back only the small fields would tear a write apart
            self._written.release()

    def _on_mutation(self, name: str, copied: Snapshot | None) -> None:
        """Report it, and count the work. Past the limit, a large field is left alone, as all were up to 0.2.0."""
        self._report(NodeError(IN_PLACE, name=self._named(name)))
        self._mutated.add(name)
        if copied and (excess := copied.size - FREE_ITEMS) > 0:
            self._findings.items_copied += excess
            if self._findings.items_copied > MAX_ITEMS_COPIED:
                self._report(NodeError(TOO_LARGE, name=self._named(name)))
                self._too_large.add(name)
                self._current.pop(name, None)

    def _is_watched(self, name: str) -> bool:
        return (name[0] != "_" or name in self._watched) and name not in self._too_large

    def _inspected(self, name: str, value: object, first: bool) -> Snapshot:
        before = self._current.get(name)
        if name[0] != "_" and self._findings.is_strict:
            if before is None:
                check_type(self._named(name), value, finite=not first)
            else:
                new = value if value.__class__ not in (tuple, dict, Log) else edit(before.value, value)[1]
                check_type(self._named(name), new, finite=new != before.value)
        return snapshot_after(before, value)

    def _named(self, field: str) -> str:
        return f"{type(self._node).__name__}.{field}"


class ClassAttributes:
    """The class attributes of a custom node, as they were before its first run."""

    def __init__(self, role: type[Node]) -> None:
        self._bases = [base for base in role.__mro__ if base is not object and not is_engine_class(base)]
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


def _reveal_change(seen: dict[str, object], name: str, value: object, by_type: bool) -> None:
    """Make the engine notice a new value that it cannot compare with the `seen` one; with `by_type`, also an equal one of another type."""
    try:
        is_hidden = bool(seen[name] == value) and by_type and not identical(seen[name], value)
    except Exception:  # the user's __eq__ may raise anything
        is_hidden = True
    if is_hidden:
        seen[name] = DIFFERENT


def _is_pythons(name: str) -> bool:
    """Whether Python itself manages this class attribute."""
    return name.endswith("__") or name == "_abc_impl"
