"""What the engine does with a node's timers besides setting them (actor.py).

`node.timers` holds them by (name, about). Callbacks scheduled with `soon` are kept there too, so that a crash cancels them.
"""

from collections.abc import Hashable
from heapq import heappush

from simulator.engine.actor import Node, Timer, arm, clock_of
from simulator.engine.rows import ENGINE, SIZE, TIMER, WHAT


def change_clock(node: Node, skew_ns: int, drift_ppm: float) -> None:
    """Step the node's clock by `skew_ns` and set its drift. Pending timers are rescheduled by the new clock."""
    cluster = node.cluster
    node.skew_ns = clock_of(node) - cluster.now_ns + skew_ns
    node.skew_since_ns, node.drift_ppm = cluster.now_ns, drift_ppm
    for key, (due_ns, event) in list(node.timers.items()):
        if cluster.rows[(event - cluster.base) * SIZE + WHAT] == TIMER:
            Node.cancel_timer(node, *key)  # a field of that name may shadow the method
            arm(node, key, due_ns)


def soon(node: Node, name: str, about: Hashable) -> None:
    """Call the node's on_<name> as a separate event at the current time, unless the node crashes first."""
    cluster = node.cluster
    event = cluster.row(cluster.now_ns, node.index, node.index, 0, ENGINE)
    key = (name, about, event)
    node.timers[key] = Timer(0, event)
    heappush(cluster.heap, (cluster.now_ns, event, node, key, cluster.handler(type(node), f"on_{name}")))
