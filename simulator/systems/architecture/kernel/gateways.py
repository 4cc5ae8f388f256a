"""A gateway's checks other than rate limits: TLS handshake, load shedding, stream limit and authentication."""

from simulator.engine.chance import uniform
from simulator.parts.jit.inner import plain
from simulator.systems.architecture.kernel.connections import address_of, client_of
from simulator.systems.architecture.kernel.enums import Opcode, Outcome, Stage
from simulator.systems.architecture.kernel.events import make_ready, set_timer
from simulator.systems.architecture.kernel.instances import fail, refuse
from simulator.systems.architecture.kernel.layout import ANONYMOUS, View
from simulator.systems.architecture.kernel.records import Cells, Task


@plain
def connect(s: View, c: Cells, call: Task) -> None:
    """Execute a CONNECT. A new connection costs a round trip and the work of the next operation; an open one skips both."""
    address = address_of(s, call)
    connection = s.connections[s.components[call.component].connection_row, address]
    is_open = address != ANONYMOUS and c.now < connection.closes_at
    connection.closes_at = c.now + s.ops[call.pc].duration
    if is_open:
        call.pc += 2
        make_ready(s, c, call, Stage.RUNNABLE)
    else:
        call.since = c.now
        set_timer(s, c, call, c.now + 2 * (call.arrived - call.sent), Stage.SLEEPING)


@plain
def execute_gateway_check(s: View, c: Cells, task: Task, code: Opcode) -> None:
    """Execute an OPEN_STREAM, SHED_LOAD or AUTHENTICATE: the call continues or is refused."""
    if code == Opcode.OPEN_STREAM and not open_stream(s, task):
        refuse(s, c, task, Outcome.LIMITED)
    elif code == Opcode.SHED_LOAD and should_shed(s, task):
        refuse(s, c, task, Outcome.REJECTED)
    elif code == Opcode.AUTHENTICATE and client_of(s, task).anonymous:
        fail(s, c, task, Outcome.FAILED)
    else:
        task.pc += 1
        make_ready(s, c, task, Stage.RUNNABLE)


@plain
def open_stream(s: View, call: Task) -> bool:
    """Open a stream; False if the connection is at its limit. A stream that the client resets at once counts only with `op.flag`."""
    address = address_of(s, call)
    op, connection = s.ops[call.pc], s.connections[s.components[call.component].connection_row, address]
    if connection.streams >= op.count:
        return False
    if address != ANONYMOUS and (op.flag or not client_of(s, call).resets):
        call.holds_stream = True
        connection.streams += 1
    return True


@plain
def should_shed(s: View, call: Task) -> bool:
    """A scaled trigger of Envoy's overload manager: the probability rises from 0 at the threshold to 1 when all connections are in use."""
    op, node = s.ops[call.pc], s.nodes[call.node]
    threshold, pressure = op.probability, (node.threads - node.free_threads - call.holds_thread) / node.threads
    return uniform(op.key, call.id) * (1.0 - threshold) < pressure - threshold
