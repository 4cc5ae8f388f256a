"""Maintains `truth`: the actual load of each instance, for the balancing strategies that read or probe it.

Each link with such a strategy has a layer of `truth`. Each core of an instance behind it has a slot with the time at which it will have
finished its work; new work goes to the core that finishes first. This is exact unless a call makes calls of its own between two pieces of
work, because the later work is not known yet.
"""

from simulator.engine.clock import NEVER
from simulator.parts.balancing.slots import add_work, remove_work
from simulator.parts.balancing.strategies import BUSY_UNTIL, LOAD, NOTES, WORKED
from simulator.parts.jit.inner import plain
from simulator.parts.load import laws
from simulator.systems.architecture.kernel.enums import NodeState
from simulator.systems.architecture.kernel.layout import View
from simulator.systems.architecture.kernel.records import Cells, Task


@plain
def track_arrival(s: View, call: Task) -> None:
    """Add an admitted call to the load of its instance."""
    component = s.components[call.component]
    for layer in range(component.first_layer, component.end_layer):
        s.truth[layer, call.node, LOAD] += 1.0
        call.load_on_arrival = int(s.truth[layer, call.node, LOAD])


@plain
def track_departure(s: View, c: Cells, call: Task) -> None:
    """Remove a finished call from the load of its instance, and run the strategies' `served`."""
    node, load_on_arrival = s.nodes[call.node], call.load_on_arrival
    call.load_on_arrival = 0
    component = s.components[call.component]
    for layer in range(component.first_layer, component.end_layer):
        link_id, truth = s.load_aware_links[layer], s.truth[layer, call.node]
        truth[LOAD] -= 1.0
        truth[WORKED] = float(node.busy_area + (node.cores - node.free_cores) * c.now * (node.state != NodeState.PAUSED))
        if s.links[link_id].calls_served:
            s.served(call.node, link_id, c.now - call.arrived, load_on_arrival, call.outcome)


@plain
def track_work(s: View, c: Cells, task: Task) -> None:
    """Add a task's work to the core slots of its instance."""
    node = s.nodes[task.node]
    work = laws.whole(task.demand * node.slowdown)
    if node.state == NodeState.PAUSED:
        add_work(s.slots, node, 0, work)
    else:
        set_busy_until(s, task.node, add_work(s.slots, node, c.now, work))


@plain
def track_dropped_work(s: View, c: Cells, task: Task) -> None:
    """Remove work that was queued and will not start."""
    node = s.nodes[task.node]
    set_busy_until(s, task.node, remove_work(s.slots, node, c.now, laws.whole(task.demand * node.slowdown)))


@plain
def track_cancelled_work(s: View, c: Cells, task: Task) -> None:
    """Remove the remainder of work that was cancelled while running."""
    node = s.nodes[task.node]
    set_busy_until(s, task.node, remove_work(s.slots, node, c.now, task.due - c.now + laws.whole(task.later_demand * node.slowdown)))


@plain
def track_state_change(s: View, c: Cells, node_id: int, previous: NodeState, ratio: float) -> None:
    """Update the slots of an instance that has left the state `previous`, or whose work now takes `ratio` times as long."""
    node, earliest = s.nodes[node_id], NEVER
    if not node.slots:
        return
    for slot_id in range(node.first, node.first + node.slots):
        slot = s.slots[slot_id]
        remaining = slot.until if previous == NodeState.PAUSED else max(0, slot.until - c.now)
        remaining = 0 if NodeState.DOWN in (previous, node.state) else laws.whole(remaining * ratio)
        slot.until = remaining if node.state == NodeState.PAUSED else c.now + remaining
        earliest = min(earliest, slot.until)
    set_busy_until(s, node_id, float(earliest) if node.state == NodeState.UP else float(NEVER))
    if previous == NodeState.DOWN:
        component = s.components[node.component]
        for layer in range(component.first_layer, component.end_layer):
            for column in range(NOTES, s.truth.shape[2]):
                s.truth[layer, node_id, column] = 0.0


@plain
def set_busy_until(s: View, node_id: int, until: float) -> None:
    """Publish the earliest time at which an instance could start a call that arrived now."""
    component = s.components[s.nodes[node_id].component]
    for layer in range(component.first_layer, component.end_layer):
        s.truth[layer, node_id, BUSY_UNTIL] = until
