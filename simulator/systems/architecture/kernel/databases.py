"""Database writes: group commit, and asynchronous replication. A replica stores only the version of each key."""

from simulator.parts.jit.inner import plain
from simulator.parts.load import laws
from simulator.systems.architecture.kernel.enums import EventKind, NodeState, Outcome, Stage
from simulator.systems.architecture.kernel.events import allocate_task, free_task, schedule, set_timer
from simulator.systems.architecture.kernel.layout import View
from simulator.systems.architecture.kernel.records import Cells, Task

RESEND_INTERVAL = 100_000_000
"""A write that could not reach a replica is sent again after this time."""
DRAWS_PER_WRITE = 1 << 12
"""More than there are nodes: each write draws a separate replication lag for each."""
VERSION_STRIDE = 1 << 10
"""More than there are components. A version is the write's number times this, plus its database; an unwritten key has the number 0."""


@plain
def write(s: View, c: Cells, task: Task) -> None:
    """Write a new version of the task's key, and start replicating it to the other instances."""
    database = s.components[task.component]
    c.version += 1
    version = c.version * VERSION_STRIDE + task.component
    s.versions[task.node, task.key] = task.version_written = task.version_read = version
    if database.leader >= 0:
        s.versions[database.leader, task.key] = version  # after a handover, the old leader forwards the writes that it had begun
    for replica in range(database.first_node, database.first_node + database.node_count):
        if replica != task.node:
            replicate_write(s, c, task, replica)


@plain
def flush(s: View, c: Cells, task: Task) -> None:
    """Wait for a disk flush. All writes that arrive during one flush share the next (group commit)."""
    node = s.nodes[task.node]
    duration = laws.whole(s.ops[task.pc].duration * node.slowdown)
    if node.flush_end - duration < c.now:
        node.flush_end = max(node.flush_end, c.now) + duration
    task.since = c.now
    set_timer(s, c, task, node.flush_end, Stage.SLEEPING)


@plain
def replicate_write(s: View, c: Cells, task: Task, replica: int) -> None:
    """Send a task's write to a replica. The message borrows a task row, with the writing node in `source`."""
    message = allocate_task(s, c)
    op = s.ops[task.pc]
    message.source, message.node = task.node, replica
    message.key, message.version_read = task.key, task.version_written
    message.frame = message.row
    message.stage = Stage.IN_TRANSIT
    message.outcome = Outcome.OK
    lag = laws.whole(laws.demand(op.distribution, s.demands[task.pc], s.recorded, op.key, task.id * DRAWS_PER_WRITE + replica))
    schedule(s, c, c.now + lag, EventKind.WRITE_REPLICATED, message.row)


@plain
def apply_replicated_write(s: View, c: Cells, message: Task) -> None:
    """Apply a write at a replica. If the replica is unreachable, resend it for as long as the writing node is not down."""
    if s.cut[message.source, message.node] or s.nodes[message.node].state == NodeState.DOWN:
        if s.nodes[message.source].state != NodeState.DOWN:
            schedule(s, c, c.now + RESEND_INTERVAL, EventKind.WRITE_REPLICATED, message.row)
            return
    elif s.versions[message.node, message.key] < message.version_read:
        s.versions[message.node, message.key] = message.version_read
    free_task(s, c, message)
