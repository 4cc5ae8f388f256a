"""What a running cluster tells: which fields changed, notes, operations, breaches, and the rows that are final.

Everything goes into the Trace's tables, each hashed in its own order, so that the digest does not depend
on how the run was cut into slices. With `trace` None nothing is kept but what properties need: that is
for searches over many seeds.
"""

from array import array
from collections import Counter
from itertools import compress
from operator import is_not

from simulator.engine.agenda import starting
from simulator.engine.custom.checked_calls import NOT_A_BREACH
from simulator.engine.custom.node_warnings import NodeError
from simulator.engine.tracing.display_log import DisplayLog
from simulator.engine.tracing.field_diff import EDITORS, WHOLE, edit
from simulator.engine.runtime.failure import note_property
from simulator.engine.plain import SCALARS, plain
from simulator.engine.properties import Property
from simulator.engine.custom.recordable import recordable
from simulator.engine.rows import FATE, IN_FLIGHT, KIND, MESSAGE, SIZE, WAITING, WHAT
from simulator.engine.tracing.usual_changes import UsualChanges, usual_changes

IS_MESSAGE = bytes(what == MESSAGE for what in range(256))
"""For each `what` of a row, whether it is a message."""
OPERATIONS, INVOKED = ("operations",), ("operations", "")
"""What changes when an operation ends, and when it begins."""


class Operation:
    """What a client asked for. outcome: "ok", "fail", "info" (nobody knows whether it happened), None while it is open."""

    __slots__ = ("client", "completed_ns", "f", "id", "invoked_ns", "key", "outcome", "result", "value")

    def __init__(self, id: int, client: str, f: str, key, value, invoked_ns: int):
        self.id, self.client, self.f, self.key, self.value, self.invoked_ns = id, client, f, key, value, invoked_ns
        self.completed_ns = self.outcome = self.result = None

    def row(self) -> dict:
        """The operation as JSON."""
        key, value, result = self.key, self.value, self.result
        return {"id": self.id, "client": self.client, "f": self.f, "key": key if type(key) in SCALARS else plain(key),
                "value": value if type(value) in SCALARS else plain(value), "invoked_ns": self.invoked_ns,
                "completed_ns": self.completed_ns, "outcome": self.outcome, "result": result if type(result) in SCALARS else plain(result)}


class Telling:
    """The record of one cluster.

    properties: those that this run is held to.
    breaches: property's key -> its first breach, a row; reached: key of a `sometimes` -> when, in ns.
    operations: all of the clients, in the order of their invocation. latencies_ns: of those that ended ok.
    """

    def __init__(self, trace, properties: tuple[Property, ...], cache: dict, timed: tuple[str, ...] = ()):
        """timed: the operations whose latencies count; (): all."""
        self.trace, self._timed = trace, timed
        self.properties = properties
        self._cache = cache
        self._plans = self._planned(properties)
        self.breaches: dict[str, dict] = {}
        self.reached: dict[str, int] = {}
        self.operations: list[Operation] = []
        self.open: dict[int, Operation] = {}
        self.latencies_ns = array("q")
        self.outcomes = {"ok": 0, "fail": 0, "info": 0}
        self._changes: list[tuple] = []
        self.values: list = []  # the whole value of each row of changes that holds only an edit, until the rows are taken
        self._usual: dict[int, UsualChanges] = {}  # by the node's index
        self.may_reorder = True  # whether a handler may delete a field and assign it again
        self._layouts = cache.setdefault(("layouts", trace is not None), {})
        self._postponed: dict[str, Property] = {}  # to be asked once every node has started
        self.hashed = 0  # rows before this one are in the digest
        self.settled_at = 0
        self._sent: Counter[int] = Counter()
        self.display = DisplayLog()
        self.observer = None  # observer(node, names of the fields) is called after every change of a node
        self.revision = 0  # grows with every change of a node and every row

    def begun(self, node) -> None:
        """`node` has the fields with which it starts, or starts again."""
        self._usual[node.index] = usual_changes(self._layouts, tuple(node.__dict__), self.trace is not None)

    def changed(self, world, node, handler=None) -> None:
        """Note which fields of `node` changed, and ask the properties that watch them. handler: the one that has run, if known."""
        state, seen, changes, names, id = node.__dict__, node.seen, self._changes, (), node.id
        try:
            for name, alone, recorded in self._usual[node.index].by_handler[handler]:
                if state[name] is not seen[name] and (value := state[name]) != (old := seen[name]):
                    names += alone
                    seen[name] = value
                    if not recorded:
                        continue
                    if type(value) not in EDITORS:
                        changes.append((world.now_ns, id, name, WHOLE, value, world.event))
                        continue
                    kind, what = EDITORS[type(value)](old, value)
                    changes.append((world.now_ns, id, name, kind, what, world.event))
                    if kind != WHOLE:
                        self.values.append(value)
        except KeyError:  # the handler runs for the first time, or has deleted a field
            pass
        if not names or state != seen or (self.may_reorder and len(names) > 1 and tuple(state) != self._usual[node.index].fields):
            names = self._changed_unusually(world, node, handler, names)
        node.seen = state.copy()
        self.revision += 1
        try:
            watching = self._plans[names]
        except KeyError:
            watching = self._plan(names)
        if watching:
            self._look(world, node, watching)
        if self.observer is not None:
            self.observer(node, names)

    def _changed_unusually(self, world, node, handler, noted: tuple[str, ...]) -> tuple[str, ...]:
        """Compare every field. noted: those that have their rows already. Returns all that changed, in their order."""
        state, seen = node.__dict__, node.seen
        if len(state) == len(seen) and not (self.may_reorder and tuple(state) != tuple(seen)):  # then they hold the same fields in the same order
            suspects = compress(state, map(is_not, state.values(), seen.values()))
        else:
            suspects = state
        others = tuple([name for name in suspects if name not in seen or seen[name] != state[name]])
        if handler is not None:
            self._usual[node.index].learn(handler, others)
        names = tuple(filter({*noted, *others}.__contains__, state)) if noted else others
        if self.trace is not None:
            rows = {}
            for name in noted:
                if name[0] != "_":  # take the row back: all must be in the order of the fields
                    row = self._changes.pop()
                    rows[row[2]] = row
                    if row[3] != WHOLE:
                        self.values.pop()
            for name in names:
                if name[0] != "_":
                    row = rows.get(name) or (world.now_ns, node.id, name, *edit(seen.get(name), state[name]), world.event)
                    self._changes.append(row)
                    if row[3] != WHOLE:
                        self.values.append(state[name])
        return names

    def ask(self, world, node, names: tuple[str, ...]) -> None:
        """Ask the properties that watch one of `names`, in the order of their declaration."""
        watching = self._plans[names] if names in self._plans else self._plan(names)
        if watching:
            self._look(world, node, watching)

    def _plan(self, names: tuple[str, ...]) -> list[Property]:
        """The properties that watch one of these fields, which change together."""
        changed = set(names)
        self._plans[names] = [one for one in self._asked if not changed.isdisjoint(one.watch) and not (one.ended and names == INVOKED)]
        return self._plans[names]

    def _planned(self, properties: tuple[Property, ...]) -> dict[tuple[str, ...], list[Property]]:
        """The plans by names of fields, where these properties are asked; worked out once for all runs."""
        self._asked = properties
        return self._cache.setdefault(("plans", tuple([one.key for one in properties])), {})

    def catch_up(self, world, node) -> None:
        """Ask the properties that waited for nodes to start, if all have."""
        if self._postponed and not world.unborn:
            waited, self._postponed = self._postponed, {}
            self._look(world, node, [one for one in waited.values() if one.key not in self.reached])

    def _look(self, world, node, properties) -> None:
        world.node = node
        for one in properties:
            if one.started and world.unborn:
                self._postponed[one.key] = one
                continue
            check = one.check
            try:
                found = check(world)
            except Exception as error:
                note_property(error, one, world.seed, world.now_ns, starting(world))
                raise
            if found is not None and found is not False:
                self._found(world, node, one, found)

    def _found(self, world, node, one: Property, found) -> None:
        """A promise is broken, or something has come about."""
        if not one.always:
            if found:
                self.reached[one.key] = world.now_ns
                self._plans = self._planned(tuple([other for other in self._asked if other is not one]))
                self._row("reached", {"at_ns": world.now_ns, "property": one.key})
        elif one.key not in self.breaches:  # it is asked on, for its ghost must go on
            if not hasattr(found, "template"):
                raise NodeError(NOT_A_BREACH, name=one.key, value=repr(found))
            row = {"at_ns": world.now_ns, "property": one.key, "template": found.template, "values": plain(found.values),
                   "node": node.id, "event": world.event}
            self.breaches[one.key] = row
            self._row("breaches", row)

    def write(self, world, node, fields: tuple[str, ...], forced: bool, done_ns: int) -> None:
        """A write to a disk was asked for; it is done at `done_ns` unless the node crashes before."""
        if self.trace is not None:
            self.trace.row("writes", {"at_ns": world.now_ns, "done_ns": done_ns, "node": node.id, "fields": [*fields],
                                      "forced": forced, "event": world.event})
            self.revision += 1

    def note(self, world, node, template: str, values: dict) -> None:
        """A sentence for the log."""
        if self.trace is not None:
            self._row("notes", {"at_ns": world.now_ns, "node": node.id, "template": template, "values": plain(values), "event": world.event})

    def health(self, world, node, point: str = "") -> None:
        """How the node is from now on; `point`: the named point at which it crashed."""
        if self.trace is not None:
            self._row("health", {"at_ns": world.now_ns, "node": node.id, "event": world.event, **condition(node)}
                      | ({"point": point} if point else {}))
        self.ask(world, node, ("health",))
        self.catch_up(world, node)

    def network(self, world) -> None:
        """Which links are cut and altered from now on."""
        if self.trace is not None:
            self._row("network", {"at_ns": world.now_ns, "event": world.event, **wiring(world)})

    def action(self, world, row: dict) -> None:
        """An Action was done."""
        self._row("actions", row | {"event": world.event})

    def joined(self, world, node) -> None:
        """A node was added."""
        if self.trace is not None:
            self._row("joined", {"at_ns": world.now_ns, "node": picture(node)})

    def invoke(self, world, node, f: str, key, value) -> int:
        """A client's operation begins."""
        operation = Operation(len(self.operations), node.id, f, key, value, world.now_ns)
        self.operations.append(operation)
        self.open[operation.id] = operation
        self._about(world, node, operation, INVOKED)
        return operation.id

    def complete(self, world, number: int, outcome: str, result) -> None:
        """A client's operation ends."""
        operation = self.open.pop(number, None)
        assert operation is not None, f"operation {number} has ended already"
        operation.completed_ns, operation.outcome, operation.result = world.now_ns, outcome, result
        self.outcomes[outcome] += 1
        if outcome == "ok" and (not self._timed or operation.f in self._timed):
            self.latencies_ns.append(world.now_ns - operation.invoked_ns)
        if self.trace is not None:
            self.trace.row("operations", operation.row())
            self.revision += 1
        self._about(world, world.nodes[operation.client], operation, OPERATIONS)

    def abandon(self, world, node) -> None:
        """The client crashed: nobody will know what became of its operations."""
        for number in [number for number, operation in self.open.items() if operation.client == node.id]:
            self.complete(world, number, "info", None)

    def _about(self, world, node, operation: Operation, names: tuple) -> None:
        watching = self._plans[names] if names in self._plans else self._plan(names)
        if watching:
            world.operation = operation
            self._look(world, node, watching)
            world.operation = None

    def _row(self, table: str, row: dict) -> None:
        if self.trace is not None:
            self.trace.row(table, row)
            self.revision += 1

    def _flush(self) -> None:
        """The changes so far, as rows of the Trace: (at_ns, node, field, what the Edit is, the Edit itself, event)."""
        changes, self._changes = self._changes, []
        if self.trace.older is None:
            return self.trace.rows("changes", changes)
        edits = sum(row[3] != WHOLE for row in changes)
        edited = iter(self.values[len(self.values) - edits:])
        for row in changes:
            at_ns, id, name, kind, what, event = row
            value = what if kind == WHOLE else next(edited)
            self.trace.row("changes", row, {"at_ns": at_ns, "node": id, "field": name, "value": plain(value), "event": event})

    def settle(self, world) -> None:
        """Hash the rows that are final and before any that is not; without a Trace, forget them."""
        self.settled_at = world.next_event  # a pending timer holds `hashed` back, and trying again at every event takes quadratic time
        if self._changes:
            self._flush()
        start = max(self.hashed, world.base)
        if start == world.next_event or world.fate(start) in (IN_FLIGHT, WAITING):
            return
        fates = world.rows[(start - world.base) * SIZE + FATE::SIZE]
        ends = [place for place in (fates.find(IN_FLIGHT), fates.find(WAITING)) if place >= 0]
        count = min(ends, default=len(fates))
        self.hashed = start + count
        begin = (start - world.base) * SIZE
        self._sent.update(_kinds(world.rows, begin, begin + count * SIZE))
        if self.trace is None:
            return world.forget(self.hashed)
        self.trace.block("events", world.rows[begin:begin + count * SIZE], count)

    def sent(self, world) -> dict[str, int]:
        """How many messages of each class have been sent, by the class's name."""
        counts = self._sent + Counter(_kinds(world.rows, (self.hashed - world.base) * SIZE, len(world.rows)))
        return {message.__name__: counts[kind] for message, kind in world.message_kinds.items()}


def _kinds(rows: bytearray, begin: int, end: int):
    """The kind of each message from `begin` to `end`."""
    return compress(rows[begin + KIND:end:SIZE], rows[begin + WHAT:end:SIZE].translate(IS_MESSAGE))


def condition(node) -> dict:
    """How a node is, as JSON."""
    return {"state": node.engine_state, "slow_ms": node.handling_ns / 1e6, "skew_ms": node.skew_ns / 1e6, "drift_ppm": node.drift_ppm,
            "fsync_ms": node.disk.fsync_ns / 1e6}


def picture(node, known: dict | None = None) -> dict:
    """A node as a keyframe holds it. known: see plain."""
    return {"id": node.id, "role": node.role, **condition(node), "fields": shown(node.__dict__, known),
            "durable": shown(node.disk.holds, known)}


def shown(fields: dict, known: dict | None = None) -> dict:
    """The fields that people see, as JSON."""
    try:
        return {name: value if type(value) in SCALARS else plain(value, known) for name, value in fields.items() if name[0] != "_"}
    except RecursionError:  # a custom node's value contains itself
        return {name: plain(recordable(value)) for name, value in fields.items() if name[0] != "_"}


def wiring(world) -> dict:
    """Which links are cut and altered, in order, as JSON."""
    links = [{"src": src, "dst": dst, "extra_ms": link.extra_ns / 1e6, "loss": link.loss, "duplicate": link.duplicate}
             for (src, dst), link in sorted(world.altered.items()) if link.altered]
    return {"cut": [list(pair) for pair in sorted(world.cut)], "links": links}
