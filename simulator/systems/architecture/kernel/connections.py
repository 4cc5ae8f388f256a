"""Users' addresses and connections, and the choice of an instance by a link's strategy."""

from simulator.parts.jit.inner import inline, plain
from simulator.systems.architecture.kernel.client_records import Client
from simulator.systems.architecture.kernel.enums import NodeState
from simulator.systems.architecture.kernel.layout import ANONYMOUS, View
from simulator.systems.architecture.kernel.records import Cells, Task
from simulator.systems.architecture.kernel.slow_start import keep_or_divert


@inline
def client_of(s: View, task: Task) -> Client:
    """The client that sent a task's request."""
    return s.clients[task.client]


@inline
def address_of(s: View, task: Task) -> int:
    """The address of the user who sent a task's request. Users of different clients never share one."""
    client = client_of(s, task)
    return client.first_address + task.source if client.users else ANONYMOUS


@plain
def pinned_node(s: View, c: Cells, attempt: Task) -> int:
    """Layer 4 balancing: the node that the user's connection leads to. The strategy picks one only for a new connection."""
    address = address_of(s, attempt)
    link = s.links[attempt.link]
    connection = s.connections[s.components[link.source].connection_row, address]
    node = s.nodes[max(connection.node, 0)]  # a connection without a node is closed
    if address == ANONYMOUS or c.now >= connection.closes_at or node.state == NodeState.DOWN or node.closed:
        connection.node = pick_node(s, attempt)
        connection.closes_at = c.now + link.connection_lifetime if connection.node >= 0 else 0
    return connection.node


@inline
def pick_node(s: View, attempt: Task) -> int:
    """The node that the link's strategy picks for an attempt, or -1 if none is eligible."""
    component = s.components[attempt.component]
    if component.eligible_count < 2:
        return component.first_node + s.eligible[attempt.component, 0] if component.eligible_count else -1
    address = address_of(s, attempt)
    source = s.cells[0].users + attempt.request if address == ANONYMOUS else address - ANONYMOUS - 1
    picked = int(s.pick(attempt.draw, attempt.link, source, component.eligible_count))
    return keep_or_divert(s, attempt, picked) if s.links[attempt.link].slow_start else picked


@plain
def close_stream(s: View, call: Task) -> None:
    """Stop counting a call against the stream limit of its connection."""
    call.holds_stream = False
    s.connections[s.components[call.component].connection_row, address_of(s, call)].streams -= 1
