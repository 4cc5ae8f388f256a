"""A function's timeout, which ends a call in the middle of any operation."""

from simulator.parts.jit.inner import plain
from simulator.systems.architecture.kernel.calls import stop_waiting
from simulator.systems.architecture.kernel.connections import client_of
from simulator.systems.architecture.kernel.enums import NodeState, Outcome, Stage
from simulator.systems.architecture.kernel.instances import respond
from simulator.systems.architecture.kernel.layout import View
from simulator.systems.architecture.kernel.records import Cells, Task


@plain
def handle_function_timeout(s: View, c: Cells, call: Task, sequence: int) -> None:
    """End a call that has reached its timeout, unless the event is stale. Its branches find out later that they are orphans."""
    if call.timeout_timer != sequence:
        return
    node = s.nodes[call.node]
    c.event = call.event
    if call.stage == Stage.WORKING:
        node.free_cores += 1
        node.busy_area += c.now * (node.state == NodeState.UP)
    stop_waiting(s, c, call)
    s.pools[node.pool].timed_out += 1
    if call.link >= 0:  # a background task has no link
        s.links[call.link].timeouts += not client_of(s, call).hostile
    respond(s, c, call, Outcome.TIMEOUT)
