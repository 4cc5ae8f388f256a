"""Node timers. They run on the node's own clock, and each has a row in the trace.

`node.timers` holds them by (name, about). Callbacks scheduled with `soon` are kept there too, so that a crash cancels them.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator
from dataclasses import dataclass
from heapq import heappush
from typing import TYPE_CHECKING

from simulator.engine.clock import NEVER
from simulator.engine.rows import CANCELLED, ENGINE, IN_FLIGHT, SIZE, TIMER, WHAT, pack

if TYPE_CHECKING:
    from simulator.engine.actor import Node

Key = tuple[str, Hashable] | tuple[str, Hashable, int]


@dataclass(slots=True, order=True)
class Timer:
    """A pending timer, due when the node's clock shows `due_ns`. `event` is the number of its row."""

    due_ns: int
    event: int

    def __iter__(self) -> Iterator[int]:
        return iter((self.due_ns, self.event))

    def __getitem__(self, index: int) -> int:
        """It was a tuple in earlier releases."""
        return (self.due_ns, self.event)[index]

    def __len__(self) -> int:
        return 2


def clock_of(node: Node) -> int:
    """The same as Node.clock, which a field of that name may shadow."""
    now = node.cluster.now_ns
    return now + node.skew_ns + round((now - node.skew_since_ns) * node.drift_ppm / 1e6)


def set_timer(node: Node, name: str, after_ns: int, about: Hashable) -> None:
    """See Node.set_timer."""
    cancel_timer(node, (name, about))
    arm(node, (name, about), clock_of(node) + after_ns)


def cancel_timer(node: Node, key: Key) -> None:
    """The same as Node.cancel_timer, which a field of that name may shadow."""
    timer = node.timers.pop(key, None)
    if timer is not None:
        node.cluster.settled(timer.event, CANCELLED)


def change_clock(node: Node, skew_ns: int, drift_ppm: float) -> None:
    """Step the node's clock by `skew_ns` and set its drift. Pending timers are rescheduled by the new clock."""
    cluster = node.cluster
    node.skew_ns = clock_of(node) - cluster.now_ns + skew_ns
    node.skew_since_ns, node.drift_ppm = cluster.now_ns, drift_ppm
    for key, (due_ns, event) in list(node.timers.items()):
        if cluster.rows[(event - cluster.base) * SIZE + WHAT] == TIMER:
            cancel_timer(node, key)
            arm(node, key, due_ns)


def soon(node: Node, name: str, about: Hashable) -> None:
    """Call the node's on_<name> as a separate event at the current time, unless the node crashes first."""
    cluster = node.cluster
    event = cluster.row(cluster.now_ns, node.index, node.index, 0, ENGINE)
    key = (name, about, event)
    node.timers[key] = Timer(0, event)
    heappush(cluster.heap, (cluster.now_ns, event, node, key, cluster.handler(type(node), f"on_{name}")))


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
