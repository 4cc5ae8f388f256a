"""The actor kernel: an event loop over nodes, links and timers, and the record of what caused what.

The heap holds (time, event's number, what, message or key, handler), where `what` is the message's link, the node
whose timer of that key it is, or LATER: equal times run in the order in which they were scheduled. Nothing is ever
searched or removed in the heap: what became void is noticed when its time comes.

Semantics of faults are in faults.py; this file keeps them.
"""

from heapq import heappop, heappush
from types import GenericAlias

from simulator.engine.actor import Crashed, Node, snake
from simulator.engine.agenda import BIRTH, LATER, Interrupted, Kinds
from simulator.engine.chance import dice
from simulator.engine.disk import Disk, write_fields
from simulator.engine.ledger import Ledger
from simulator.engine.network import Link, Network
from simulator.engine.rows import (
    ACTION, CUT, DELIVERED, DOWN, FATE, IN_FLIGHT, LOST, OUTSIDE, ROW, SIZE, START, WAITING, pack_with_tail)
from simulator.engine.telling import Telling
from simulator.engine.actor import Timer

BURST = 512
"""Rows between two times that finished ones are hashed and, where nobody wants them, forgotten. So few stay in the CPU's cache."""


class Cluster(Ledger):
    """Nodes and what is between them. What properties, gauges and metrics are given as `world`.

    nodes: id -> Node, in order, those that left included; playing: the same by role. unborn: how many of them have yet to start, or to start again.
    node: whose event it is. ghost: a dict for history variables of properties. slips: events in which a missing rule made a difference
    (see Node.lacks). operation: of the client's operation that properties are asked about.
    """

    __class_getitem__ = classmethod(GenericAlias)  # Cluster[Config], for type checkers: see cluster.pyi
    telling_class = Telling

    def __init__(self, facts, options, seed: int, network: Network, setup, trace):
        """facts: the System. setup: the nodes' clocks and disks (see setup.py). trace: None where nothing is told."""
        super().__init__()
        if trace is not None:
            self.ends, self.came = {}, {}
        self.facts, self.options, self.seed, self.network, self.setup = facts, options, seed, network, setup
        properties = tuple(one for one in facts.actors.properties if one.applies(options))
        self.telling = self.telling_class(trace, properties, facts.cache, facts.reporting.timed)
        self.events = self.unborn = 0
        self.heap: list[tuple] = []
        self.nodes: dict[str, Node] = {}
        self.ordered: list[Node] = []
        self.playing: dict[str, list[Node]] = {}
        self.cut: set[tuple[str, str]] = set()
        self.altered: dict[tuple[str, str], Link] = {}
        self.stale: dict[tuple[int, int], int] = {}  # (time, event) -> entries of the heap that are void
        self.worked: dict[int, tuple[Node, int]] = {}  # what a slow node is at, or will be -> (the node, when it is done)
        self.armed: dict[tuple[str, str], bool] = {}
        self.node = self.operation = None
        self.let_go = None  # while nobody wants the tables, the Recording's function that settles and forgets them
        self.ghost, self.slips = {}, []
        self.message_kinds = {kind: number for number, kind in enumerate(facts.actors.messages)}
        self.timer_kinds = {name: number for number, name in enumerate(facts.actors.timers)}
        self.kinds_of: dict[type, Kinds] = facts.cache.setdefault("kinds", {})
        cast = facts.actors.cast(options)
        self.roster: dict[str, tuple[str, ...]] = {}
        for id, role in cast.items():
            self.roster[role.role] = (*self.roster.get(role.role, ()), id)
        for id, role in cast.items():
            self.add(id, role)

    # Nodes

    def add(self, id: str, role: type[Node]) -> Node:
        """A new node, which starts by and by."""
        assert len(self.ordered) < OUTSIDE, "a run has at most 65,535 nodes"
        node = role()
        node.__dict__ = {**node.__dict__}  # CPython 3.11 reads fields five times as fast from a dict that shares no keys with others
        node.id, node.index, node.cluster, node.options, node.roster = id, len(self.ordered), self, self.options, self.roster
        node.kinds = self._kinds(role)
        node.links, node.timers, node.inbox = {}, {}, []
        node.engine_state, node.hindered, node.random = "up", True, None
        node.handling_ns = node.free_ns = node.held_ns = 0
        node.disk = Disk(self.setup.fsync_ns, viewed=self.ends is not None and self.let_go is None)
        node.skew_ns, node.drift_ppm = self.setup.clock(self.seed, id)
        node.skew_since_ns = self.now_ns
        node.begin()
        node.seen = node.__dict__.copy()  # how it begins is in the keyframe, or in the row of its joining
        self.telling.begun(node)
        self.nodes[id] = node
        self.ordered.append(node)
        self.playing.setdefault(node.role, []).append(node)
        self._start(node, self.now_ns + self.setup.stagger(self.seed, id), self.handler(role, "on_start"))
        return node

    def _start(self, node: Node, at_ns: int, handler) -> None:
        """Have it start; what arrives before that waits for it."""
        event = self.row(at_ns, OUTSIDE, node.index, 0, START)
        node.timers[BIRTH] = Timer(0, event)
        self.unborn += 1
        heappush(self.heap, (at_ns, event, node, BIRTH, handler))

    def _kinds(self, role: type[Node]) -> Kinds:
        if role not in self.kinds_of:
            names = ((kind, number, f"on_{snake(kind.__name__)}") for kind, number in self.message_kinds.items())
            self.kinds_of[role] = Kinds({kind: (number, self.handler(role, name)) for kind, number, name in names if getattr(role, name, None)})
        return self.kinds_of[role]

    def handler(self, role: type[Node], name: str):
        """What the loop calls for the handler `name` of a class."""
        return getattr(role, name)

    def up(self, id: str) -> bool:
        """Whether the node runs (a paused one does not)."""
        return self.nodes[id].engine_state == "up"

    def disk(self, id: str) -> dict:
        """What the node's disk holds: durable field -> value."""
        return self.nodes[id].disk.holds

    def sent_kinds(self) -> dict[str, int]:
        """How many messages of each class have been sent so far, by the class's name."""
        return self.telling.sent(self)

    @property
    def operations(self) -> list:
        """All operations of the clients, in the order of their invocation."""
        return self.telling.operations

    def of(self, role: str | type[Node]) -> list[Node]:
        """The nodes of a role (its name or its class), in order, also those that joined, crashed or left."""
        return [*self.playing.get(role if isinstance(role, str) else role.role, ())]

    def link(self, sender: Node, dst: str) -> Link:
        """The link from `sender` to `dst`, made at its first use."""
        link = sender.links.get(dst)
        if link is None:
            node = self.nodes[dst]
            link = sender.links[dst] = Link(sender, node, self.network, self.seed, (sender.id, dst) in self.cut)
        return link

    # The loop

    def run(self, until_ns: int) -> None:
        """Run every event with time <= until_ns; then now_ns == until_ns."""
        while self.heap and self.heap[0][0] <= until_ns:
            try:
                self._burst(until_ns)
            except Crashed:
                self._after(self.node)
            if self.next_event - self.telling.settled_at > BURST + 2 * len(self.heap):
                (self.let_go or self.settle)()
        self.now_ns = until_ns

    def _burst(self, until_ns: int) -> None:
        """Up to BURST events; the hot loop."""
        heap, rows, stale, changed = self.heap, self.rows, self.stale, self.telling.changed
        events = delivered = 0
        fate = FATE - self.base * SIZE
        try:
            for events in range(1, BURST + 1):
                if not heap or heap[0][0] > until_ns:
                    events -= 1
                    break
                at, event, what, m, handler = heappop(heap)
                if type(what) is Link:
                    node = what.node
                    if stale or node.hindered or what.cut:
                        self._special(at, event, what, m, handler)
                        continue
                    delivered += 1
                    self.now_ns, self.event, self.node = at, event, node
                    rows[event * SIZE + fate] = DELIVERED
                    handler(node, m, what.src)
                elif stale or what.hindered:
                    self._special(at, event, what, m, handler)
                    continue
                else:
                    node, place = what, event * SIZE + fate
                    if place < 0 or rows[place] != IN_FLIGHT:  # cancelled, and forgotten perhaps
                        if place >= 0 and rows[place] == WAITING:
                            self._special(at, event, what, m, handler)
                        continue
                    self.now_ns, self.event, self.node = at, event, node
                    rows[place] = DELIVERED
                    del node.timers[m]
                    handler(node) if m[1] is None else handler(node, m[1])
                if node.__dict__ != node.seen:
                    changed(self, node, handler)
        finally:
            self.counts.delivered += delivered
            self.events += events

    def _special(self, at: int, event: int, what, m, handler) -> None:
        """An event that is neither a plain delivery nor a plain timer."""
        if what is LATER:
            if event < 0:
                self.events -= 1  # an interruption is not an event
                raise Interrupted
            self.now_ns, self.event = at, event
            self.rows[(event - self.base) * SIZE + FATE] = DELIVERED
            return handler()
        worked = self.worked.pop(event, None)  # whatever becomes of it now, it waits no longer
        if self._void(at, event):
            return
        self.now_ns = at
        mail = type(what) is Link
        node = what.node if mail else what
        if mail and what.cut and self.fate(event) == IN_FLIGHT:
            return self.settled(event, CUT)
        if node.engine_state in ("down", "removed"):
            return self.settled(event, DOWN)
        unborn = BIRTH in node.timers and (mail or m is not BIRTH)
        if node.engine_state == "paused" or unborn:
            self.settled(event, WAITING)
            node.inbox.append((event, what, m, handler))
            return
        if node.handling_ns and worked is None:
            return self._work(node, event, what, m, handler)
        self._handle(node, event, what, m, handler)

    def _void(self, at: int, event: int) -> bool:
        """Whether it was dropped, moved to another time, replaced, or died with its node."""
        stale = self.stale.pop((at, event), 0) if self.stale else 0
        if stale > 1:
            self.stale[(at, event)] = stale - 1
        return stale > 0 or self.fate(event) not in (IN_FLIGHT, WAITING)

    def void(self, at: int, event: int) -> None:
        """What is in the heap for `event` at that time shall not happen."""
        self.stale[(at, event)] = self.stale.get((at, event), 0) + 1

    def _work(self, node: Node, event: int, what, m, handler) -> None:
        """A slow node takes one message after the other."""
        node.free_ns = max(self.now_ns, node.free_ns) + node.handling_ns
        self.worked[event] = node, node.free_ns
        self.settled(event, WAITING)
        heappush(self.heap, (node.free_ns, event, what, m, handler))

    def _handle(self, node: Node, event: int, what, m, handler) -> None:
        self.node, self.event = node, event
        if self.fate(event) == WAITING:
            self.put_at(event, self.now_ns)
        self.settled(event, DELIVERED)
        if type(what) is Link:
            handler(node, m, what.src)
        else:
            del node.timers[m]
            if m is BIRTH:
                self.unborn -= 1
                self.resume(node)
            handler(node) if m[1] is None else handler(node, m[1])
        self._after(node)
        self.telling.catch_up(self, node)

    def _after(self, node: Node) -> None:
        if node.__dict__ != node.seen:
            self.telling.changed(self, node)

    def settle(self) -> None:
        """Hash the rows that are final and come before any that is not."""
        self.telling.settle(self)

    # What nodes ask for

    def send_specially(self, node: Node, link: Link, m) -> None:
        """Send with every option considered: a busy disk, loss, duplicates, cuts, order, bandwidth."""
        if node.held_ns:
            node.disk.outbox.append((node.held_ns, self.event, link, m))
        else:
            self.leave(link, m, self.event)

    def leave(self, link: Link, m, cause: int) -> None:
        """Message `m` leaves its node now, asked for in event `cause`."""
        lost = CUT if link.cut else LOST if link.loss and link.random() < link.loss else IN_FLIGHT
        self.on_its_way(link, m, cause, lost)
        if lost == IN_FLIGHT and link.duplicate and link.random() < link.duplicate:
            self.on_its_way(link, m, cause)

    def on_its_way(self, link: Link, m, cause: int, fate: int = IN_FLIGHT) -> int:
        """One more message on its way, or lost on it; its number."""
        kind, now_ns = type(m), self.now_ns
        tail, handler = link.ways[kind] if kind in link.ways else link.way(kind)
        if link.special:
            arrives = link.arrival_ns(now_ns, kind, m)
        else:
            arrives = now_ns + (link.delay(link.random) if link.fixed_ns is None else link.fixed_ns)
        event, self.next_event = self.next_event, self.next_event + 1
        self.rows += pack_with_tail(now_ns, arrives, cause, tail)
        self.bodies.append(m)
        if fate == IN_FLIGHT:
            heappush(self.heap, (arrives, event, link, m, handler))
        else:
            self.settled(event, fate)
        return event

    persist = write_fields

    def later(self, at_ns: int, run) -> None:
        """Have the engine itself do something: run() at `at_ns`."""
        heappush(self.heap, (at_ns, self.engine_row(at_ns), LATER, None, run))

    def note(self, node: Node, template: str, values: dict) -> None:
        """See Node.note."""
        self.telling.note(self, node, template, values)

    def reach(self, node: Node, point: str, chance: float, restart_after_ns: int | None) -> None:
        """See Node.reach."""
        assert point in self.facts.actors.points, f"{point} is not one of the system's points"
        by_chance = chance and dice(self.seed, f"reach/{node.id}/{point}/{self.event}").random() < chance
        if not by_chance and not (self.armed and self.armed.pop((node.id, point), False)):
            return
        self.crash(node)
        self.telling.health(self, node, point)
        if by_chance and restart_after_ns is not None:
            self.later(self.now_ns + restart_after_ns, lambda: self.restart(node))
        raise Crashed

    def invoke(self, node: Node, f: str, key, value) -> int:
        """See Node.invoke."""
        return self.telling.invoke(self, node, f, key, value)

    def complete(self, operation: int, outcome: str, result) -> None:
        """See Node.complete."""
        self.telling.complete(self, operation, outcome, result)

    # What happens to nodes

    def crash(self, node: Node) -> None:
        """Everything that was not on the disk is lost: fields, timers, what waits for the disk or at the node."""
        self.unborn -= BIRTH in node.timers
        for timer in node.timers.values():
            self.settled(timer.event, DOWN)
        for event, *_rest in node.inbox:
            if self.fate(event) == WAITING:  # a timer cancelled meanwhile may be forgotten already
                self.settled(event, DOWN)
        for event, at in [(event, at) for event, (slow, at) in self.worked.items() if slow is node]:
            del self.worked[event]
            if self.fate(event) == WAITING:
                self.settled(event, DOWN)
                self.void(at, event)  # it may run again, and not be slow any more, when that time comes
        node.timers, node.inbox = {}, []
        node.disk.crash()
        node.engine_state, node.hindered, node.held_ns, node.free_ns = "down", True, 0, 0
        self.telling.abandon(self, node)

    def restart(self, node: Node, wiped: bool = False) -> None:
        """It starts again, with what the disk holds, or without its disk."""
        if node.engine_state != "down":
            return
        if wiped:
            node.disk.wipe(self.now_ns)
        node.engine_state, node.hindered = "up", True
        node.__dict__.clear()
        node.begin()
        node.__dict__.update(node.disk.holds)
        self.telling.begun(node)
        node.seen = {name: node.seen[name] for name in node.__dict__ if name in node.seen}  # both in one order, as always
        self._after(node)
        self.telling.health(self, node)
        self._start(node, self.now_ns, self.handler(type(node), "on_restart"))

    def resume(self, node: Node) -> None:
        """What waited is handled now, in its order."""
        node.engine_state = "up"
        self.judge(node)
        waiting, node.inbox = node.inbox, []
        for event, what, m, handler in waiting:
            if self.fate(event) == WAITING:
                self.put_at(event, self.now_ns)
                heappush(self.heap, (self.now_ns, event, what, m, handler))

    def judge(self, node: Node) -> None:
        """Note whether what arrives at `node` has to be looked at before it is handled."""
        node.hindered = node.engine_state != "up" or node.handling_ns > 0 or BIRTH in node.timers or bool(self.worked)

    def action_row(self) -> int:
        """The row of an Action that is done now; it is the cause of what follows."""
        self.event = event = self.row(self.now_ns, OUTSIDE, OUTSIDE, 0, ACTION, -1)
        self.settled(event, DELIVERED)
        return event

    def own_action(self, node: Node, kind: str, params: dict):
        """Have `node` do an Action of the system's own; what it says for the Action's `done`."""
        self.node = node
        try:
            return getattr(node, f"do_{kind}")(**params)
        except Crashed:
            return None
        finally:
            self._after(node)

    def move(self, event: int, at_ns: int) -> None:
        """A message in flight arrives at another time. One that is due now anyway stays as it is."""
        sent_ns, old_ns, cause, src, dst, kind, _fate, _what = ROW.unpack_from(self.rows, (event - self.base) * SIZE)
        if at_ns == old_ns:
            return
        link = self.link(self.ordered[src], self.ordered[dst].id)
        m = self.bodies[event - self.base]
        self.void(old_ns, event)
        self.put_at(event, at_ns)
        heappush(self.heap, (at_ns, event, link, m, link.kinds[m.__class__][1]))
