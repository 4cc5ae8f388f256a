"""Node timers. They run on the node's own clock, and each has a row in the trace.

`node.timers` holds them by (name, about). Callbacks scheduled with `soon` are kept there too, so that a crash cancels them.
`set_timer` and `cancel_timer` are methods of Node.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable
from heapq import heappush
from typing import TYPE_CHECKING, NamedTuple

from simulator.engine.clock import MAX_NS, NEVER
from simulator.engine.rows import CANCELLED, ENGINE, FATE, IN_FLIGHT, SIZE, TIMER, WHAT, pack

if TYPE_CHECKING:
    from simulator.engine.actor import Node

Key = tuple[str, Hashable] | tuple[str, Hashable, int]


class Timer(NamedTuple):
    """A pending timer, due when the node's clock shows `due_ns`. `event` is the number of its row."""

    due_ns: int
    event: int


_new = tuple.__new__
"""Builds a NamedTuple in half the usual time. Nearly every message sets a timer."""


def clock_of(node: Node) -> int:
    """The same as Node.clock, which a field of that name may shadow."""
    now = node.cluster.now_ns
    return now + node.skew_ns + round((now - node.skew_since_ns) * node.drift_ppm / 1e6)


def set_timer(self: Node, name: str, after_ns: int, about: Hashable = None) -> None:
    """Have on_<name>_timeout called after `after_ns` of this node's own clock. A timer of the same name and `about` is replaced."""
    cluster, timers, key = self.cluster, self.timers, (name, about)
    now_ns = cluster.now_ns
    if key in timers:
        event = timers.pop(key).event
        cluster.rows[(event - cluster.base) * SIZE + FATE] = CANCELLED
        if cluster.ends is not None:
            cluster.ends[event] = now_ns
    if self.drift_ppm or type(after_ns) is not int or not 0 <= after_ns <= MAX_NS:
        _arm(self, key, clock_of(self) + after_ns)
        return
    # The rest is `_put`, written out: a call would add a fifth to the time.
    try:
        kind, handler = self.kinds.timers[name]
    except KeyError:
        kind, handler = _kind(self, name)
    event, at_ns, index = cluster.next_event, now_ns + after_ns, self.index
    cluster.next_event = event + 1
    cluster.others += 1
    cluster.rows += pack(now_ns, at_ns, cluster.event, index, index, kind, IN_FLIGHT, TIMER)
    cluster.bodies.append(about)
    timers[key] = _new(Timer, (at_ns + self.skew_ns, event))
    heappush(cluster.heap, (at_ns, event, self, key, handler))


def cancel_timer(self: Node, name: str, about: Hashable = None) -> None:
    """Forget the timer, if it is set."""
    timer = self.timers.pop((name, about), None)
    if timer is not None:
        cluster, event = self.cluster, timer.event
        cluster.rows[(event - cluster.base) * SIZE + FATE] = CANCELLED
        if cluster.ends is not None:
            cluster.ends[event] = cluster.now_ns


def change_clock(node: Node, skew_ns: int, drift_ppm: float) -> None:
    """Step the node's clock by `skew_ns` and set its drift. Pending timers are rescheduled by the new clock."""
    cluster = node.cluster
    node.skew_ns = clock_of(node) - cluster.now_ns + skew_ns
    node.skew_since_ns, node.drift_ppm = cluster.now_ns, drift_ppm
    for key, (due_ns, event) in list(node.timers.items()):
        if cluster.rows[(event - cluster.base) * SIZE + WHAT] == TIMER:
            cancel_timer(node, key[0], key[1])
            _arm(node, key, due_ns)


def soon(node: Node, name: str, about: Hashable) -> None:
    """Call the node's on_<name> as a separate event at the current time, unless the node crashes first."""
    cluster = node.cluster
    event = cluster.row(cluster.now_ns, node.index, node.index, 0, ENGINE)
    key = (name, about, event)
    node.timers[key] = _new(Timer, (0, event))
    heappush(cluster.heap, (cluster.now_ns, event, node, key, cluster.handler(type(node), f"on_{name}")))


def _arm(node: Node, key: Key, due_ns: int) -> None:
    """Schedule the timer for when the node's clock shows `due_ns`."""
    real_ns = round(max(0, due_ns - clock_of(node)) / (1.0 + node.drift_ppm / 1e6))
    _put(node, key, due_ns, min(node.cluster.now_ns + real_ns, NEVER))


def _put(node: Node, key: Key, due_ns: int, at_ns: int) -> None:
    cluster, index = node.cluster, node.index
    kind, handler = node.kinds.timers.get(key[0]) or _kind(node, key[0])
    event, cluster.next_event = cluster.next_event, cluster.next_event + 1
    cluster.others += 1
    cluster.rows.extend(pack(cluster.now_ns, at_ns, cluster.event, index, index, kind, IN_FLIGHT, TIMER))
    cluster.bodies.append(key[1])
    node.timers[key] = _new(Timer, (due_ns, event))
    heappush(cluster.heap, (at_ns, event, node, key, handler))


def _kind(node: Node, name: str) -> tuple[int, Callable[..., None]]:
    """The kind number and the handler of the timers with this name."""
    found = node.kinds.timers[name] = node.cluster.timer_kinds[name], node.cluster.handler(type(node), f"on_{name}_timeout")
    return found
