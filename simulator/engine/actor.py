"""A node of a distributed system: plain state, a handler for each message, and what it may ask for.

A subclass gives every field its first value in `begin`, and changes its fields in handlers:

    on_start()               when it starts, and after a restart unless there is an `on_restart`
    on_<message>(m, src)     when a message arrives; the message's class in snake_case
    on_<timer>_timeout()     when a timer goes off, with the timer's `about` where it has one
    do_<kind>(**params)      an Action of the system's own that was done to this node

Handlers change only their own node and ask the engine for the rest. Field values are never changed in
place (a dict is replaced): that is how the engine sees what changed, and why a state can be kept by
reference. Fields whose names begin with "_" are not shown. checked_cluster.py checks these rules for custom systems.
"""

import re
from collections.abc import Callable, Hashable, Iterator
from dataclasses import dataclass
from heapq import heappush
from math import floor
from types import GenericAlias

from simulator.engine import chance
from simulator.engine.clock import MAX_NS, NEVER
from simulator.engine.rows import CANCELLED, FATE, IN_FLIGHT, SIZE, TIMER, pack, pack_with_tail

_allocate = object.__new__
"""Nearly every message sets a timer, and calling its __init__ would take twice as long as assigning its fields."""


class Crashed(Exception):
    """The node crashed at a named point: the rest of its handler does not happen."""


def snake(name: str) -> str:
    """ "AppendEntries" -> "append_entries"."""
    return re.sub(r"(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])", "_", name).lower()


class Node:
    """One node. Only the engine makes them; `id` is "<role>-<n>".

    durable: names of the fields that `persist` may write.
    options: the system's Config. roster: role -> ids of the nodes that the run began with.
    """

    role = ""
    durable: tuple[str, ...] = ()

    __slots__ = ("__dict__", "cluster", "disk", "drift_ppm", "free_ns", "handling_ns", "held_ns", "hindered", "id", "inbox",
                 "index", "kinds", "links", "options", "random", "roster", "seen", "skew_ns", "skew_since_ns", "state", "timers")
    __class_getitem__ = classmethod(GenericAlias)  # Node[Config], for type checkers: see actor.pyi

    def begin(self) -> None:
        """Give every field its first value. Asks are not possible here."""

    def on_start(self) -> None:
        """It starts."""

    def on_restart(self) -> None:
        """It starts again after a crash: durable fields are as the disk holds them, the others as `begin` left them."""
        self.on_start()

    # What a handler may ask

    def send(self, dst: str, m) -> None:
        """Send message `m` to node `dst`. It leaves once all that was persisted before is on the disk."""
        cluster = self.cluster
        try:  # costs nothing where it goes well, which is nearly always
            link = self.links[dst]
        except KeyError:
            link = cluster.link(self, dst)
        if link.special or self.held_ns:
            if self.held_ns or link.cut or link.loss or link.duplicate:
                return cluster.send_specially(self, link, m)
            cluster.on_its_way(link, m, cluster.event)
            return None
        try:
            tail, handler = link.ways[type(m)]
        except KeyError:
            tail, handler = link.way(type(m))
        event, now, delay = cluster.next_event, cluster.now_ns, link.delay
        cluster.next_event = event + 1
        arrives = now + (delay(link.random) if link.fixed_ns is None else link.fixed_ns)
        cluster.rows += pack_with_tail(now, arrives, cluster.event, tail)
        cluster.bodies.append(m)
        heappush(cluster.heap, (arrives, event, link, m, handler))

    def broadcast(self, m, to) -> None:
        """Send `m` to every node of `to`, in that order."""
        for dst in to:
            self.send(dst, m)

    def set_timer(self, name: str, after_ns: int, about=None) -> None:
        """Have on_<name>_timeout called after `after_ns` of this node's own clock. A timer of the same name and `about` is replaced."""
        cluster, timers, key = self.cluster, self.timers, (name, about)
        now_ns = cluster.now_ns
        timer = timers.pop(key, None)
        if timer is None:
            timer = _allocate(Timer)
        else:
            cluster.rows[(timer.event - cluster.base) * SIZE + FATE] = CANCELLED
            if cluster.ends is not None:
                cluster.ends[timer.event] = now_ns
        if self.drift_ppm or type(after_ns) is not int or not 0 <= after_ns <= MAX_NS:
            arm(self, key, clock_of(self) + after_ns)
            return
        # The rest is `_put`, written out: a call would add a fifth to the time.
        try:
            kind, handler = self.kinds.timers[name]
        except KeyError:
            kind, handler = timer_kind(self, name)
        event, at_ns, index = cluster.next_event, now_ns + after_ns, self.index
        cluster.next_event = event + 1
        cluster.others += 1
        cluster.rows += pack(now_ns, at_ns, cluster.event, index, index, kind, IN_FLIGHT, TIMER)
        cluster.bodies.append(about)
        timers[key] = timer
        timer.due_ns, timer.event = at_ns + self.skew_ns, event
        heappush(cluster.heap, (at_ns, event, self, key, handler))

    def cancel_timer(self, name: str, about=None) -> None:
        """Forget the timer, if it is set."""
        timer = self.timers.pop((name, about), None)
        if timer is not None:
            cluster, event = self.cluster, timer.event
            cluster.rows[(event - cluster.base) * SIZE + FATE] = CANCELLED
            if cluster.ends is not None:
                cluster.ends[event] = cluster.now_ns

    def persist(self, *fields: str, force: bool = True, then: str = "", about=None) -> None:
        """Write `fields` (all durable ones where none is named) to the disk.

        Forced: what is sent from now on leaves when the disk has them; `then`: on_<then> is called then, as an
        event of its own, with `about` where it is given. Not forced: they reach the disk with the next
        forced write, or after a while; a crash before that loses them.
        """
        self.cluster.persist(self, fields or self.durable, force, (then, about))

    def note(self, template: str, **values) -> None:
        """Say something in the run's log: a sentence marked with N_, and what stands in its {places}."""
        self.cluster.note(self, template, values)

    def reach(self, point: str, chance: float = 0.0, restart_after_ns: int | None = None) -> None:
        """This node is at a named point: it crashes here if an Action asked for that, or with probability `chance`."""
        self.cluster.reach(self, point, chance, restart_after_ns)

    def invoke(self, f: str, key=None, value=None) -> int:
        """As a client, begin operation `f`; the number that `complete` takes."""
        cluster = self.cluster
        return cluster.telling.invoke(cluster, self, f, key, value)

    def complete(self, operation: int, outcome: str, result=None) -> None:
        """The operation is over: "ok", "fail" (it did not happen) or "info" (nobody knows)."""
        cluster = self.cluster
        cluster.telling.complete(cluster, operation, outcome, result)

    def lacks(self, rule: str) -> bool:
        """Whether this rule is missing: the option `faulty` names it. Ask only where the rule would forbid what is done now.

        "Why?" leads from a broken promise back to the event that asked.
        """
        if self.options.faulty != rule:
            return False
        self.cluster.slips.append(self.cluster.event)
        return True

    def clock(self) -> int:
        """This node's own clock in ns: skewed and drifting."""
        if not self.drift_ppm:
            return self.cluster.now_ns + self.skew_ns
        return clock_of(self)

    def uniform(self) -> float:
        """A draw in [0, 1) from this node's stream of chance."""
        return (self.random or self.dice)()

    def below(self, n: int) -> int:
        """A draw from 0 to n - 1."""
        return floor((self.random or self.dice)() * n)

    def exponential(self, mean: float) -> float:
        """A draw of the exponential law, in the unit of `mean`."""
        return mean * chance.exponential(self.dice)

    @property
    def dice(self):
        """This node's stream of uniform floats, made at its first use."""
        if self.random is None:
            self.random = chance.dice(self.cluster.seed, f"node/{self.id}").random
        return self.random


Node.engine_state = Node.state  # the same slot, under the name that the engine uses: a custom node may have a field called `state`


Key = tuple[str, Hashable] | tuple[str, Hashable, int]


@dataclass(slots=True, order=True)
class Timer:
    """A pending timer, due when the node's clock shows `due_ns`. `event` is the number of its row in the trace."""

    due_ns: int
    event: int

    def __iter__(self) -> Iterator[int]:
        return iter((self.due_ns, self.event))


def clock_of(node: Node) -> int:
    """The same as Node.clock, which a field of that name may shadow."""
    now = node.cluster.now_ns
    return now + node.skew_ns + round((now - node.skew_since_ns) * node.drift_ppm / 1e6)


def arm(node: Node, key: Key, due_ns: int) -> None:
    """Schedule the timer for when the node's clock shows `due_ns`."""
    real_ns = round(max(0, due_ns - clock_of(node)) / (1.0 + node.drift_ppm / 1e6))
    _put(node, key, due_ns, min(node.cluster.now_ns + real_ns, NEVER))


def _put(node: Node, key: Key, due_ns: int, at_ns: int) -> None:
    cluster, index = node.cluster, node.index
    kind, handler = node.kinds.timers.get(key[0]) or timer_kind(node, key[0])
    event, cluster.next_event = cluster.next_event, cluster.next_event + 1
    cluster.others += 1
    cluster.rows.extend(pack(cluster.now_ns, at_ns, cluster.event, index, index, kind, IN_FLIGHT, TIMER))
    cluster.bodies.append(key[1])
    node.timers[key] = Timer(due_ns, event)
    heappush(cluster.heap, (at_ns, event, node, key, handler))


def timer_kind(node: Node, name: str) -> tuple[int, Callable[..., None]]:
    """The kind number and the handler of the timers with this name."""
    found = node.kinds.timers[name] = node.cluster.timer_kinds[name], node.cluster.handler(type(node), f"on_{name}_timeout")
    return found
