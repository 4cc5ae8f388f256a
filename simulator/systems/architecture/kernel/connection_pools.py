"""The connection pools of links: one for each calling instance, with a FIFO queue of the tasks that wait for a connection.

A task holds a connection for one attempt, until the response arrives or it stops waiting. In a transaction it keeps the connection after a
success, for its next call. An open connection stays open while its instance lives, and counts against the database's connection limit even
when it is idle. A pool that the database refuses tries again with every call, and whenever an instance crashes.
"""

from simulator.engine.clock import NEVER
from simulator.parts.jit.inner import inline, plain
from simulator.systems.architecture.kernel.enums import NodeState, RetryMode, Stage, TimeUse
from simulator.systems.architecture.kernel.events import free_task, make_ready, set_timer
from simulator.systems.architecture.kernel.layout import View
from simulator.systems.architecture.kernel.paths import add_time
from simulator.systems.architecture.kernel.records import Cells, Task


@plain
def pool_of(s: View, task: Task) -> int:
    """The pool from which a task's current CALL takes its connection."""
    return s.links[s.ops[task.pc].link].first_pool + task.node - s.components[task.component].first_node


@plain
def acquire_connection(s: View, c: Cells, task: Task) -> None:
    """Queue a task for a connection. It executes its CALL again once it holds one."""
    pool_id = pool_of(s, task)
    pool, op = s.connection_pools[pool_id], s.ops[task.pc]
    if task.kept_pool == pool_id:
        task.kept_pool, task.holds_connection = -1, True
        make_ready(s, c, task, Stage.RUNNABLE)
        return
    task.since = c.now
    task.stage = Stage.QUEUED_FOR_CONNECTION
    task.previous, task.next = pool.tail, -1
    if pool.tail >= 0:
        s.tasks[pool.tail].next = task.row
    else:
        pool.head = task.row
    pool.tail = task.row
    pool.queued += 1
    pool.queue_area -= c.now
    dispatch_connections(s, c, pool_id)
    if task.holds_connection:
        return
    pool.waits += 1
    pool.refusals += pool.opened < pool.limit
    end = task.deadline if op.retry == RetryMode.LINK_POLICY else NEVER
    if pool.timeout >= 0:
        end = min(end, c.now + pool.timeout)
    if end < NEVER:
        set_timer(s, c, task, end, Stage.QUEUED_FOR_CONNECTION)


@plain
def leave_connection_queue(s: View, c: Cells, task: Task) -> None:
    """Take a task out of its pool's queue, wherever it is in it."""
    pool = s.connection_pools[pool_of(s, task)]
    if task.previous >= 0:
        s.tasks[task.previous].next = task.next
    else:
        pool.head = task.next
    if task.next >= 0:
        s.tasks[task.next].previous = task.previous
    else:
        pool.tail = task.previous
    pool.queued -= 1
    pool.queue_area += c.now
    task.timer = -1
    add_time(s, c, task, task.component, TimeUse.WAITING, c.now - task.since)


@plain
def dispatch_connections(s: View, c: Cells, pool_id: int) -> None:
    """Give a pool's idle connections, and those that it can open, to queued tasks."""
    pool = s.connection_pools[pool_id]
    while pool.queued > 0 and s.nodes[pool.node].state == NodeState.UP and (pool.busy < pool.opened or open_connections(s, pool_id, 1) > 0):
        task = s.tasks[pool.head]
        leave_connection_queue(s, c, task)
        pool.busy += 1
        pool.busy_area -= c.now
        pool.acquired += 1
        task.holds_connection = True
        make_ready(s, c, task, Stage.RUNNABLE)


@plain
def open_connections(s: View, pool_id: int, wanted: int) -> int:
    """Open up to `wanted` more connections, as far as the pool's size and the database allow. Returns their number."""
    pool = s.connection_pools[pool_id]
    count = min(wanted, pool.limit - pool.opened)
    if count == 0:
        return 0
    target = s.components[s.links[pool.link].target]
    for node_id in range(target.first_node, target.first_node + target.node_count):
        node = s.nodes[node_id]
        if node.counts_pooled:
            count = max(0, min(count, node.free_threads - target.pooled))
    pool.opened += count
    target.pooled += count
    return count


@plain
def release_connection(s: View, c: Cells, task: Task) -> None:
    """Return a task's connection to its pool."""
    task.holds_connection = False
    return_to_pool(s, c, pool_of(s, task))


@plain
def keep_or_release_connection(s: View, c: Cells, task: Task) -> None:
    """After a successful attempt. A task keeps at most one connection."""
    if s.ops[task.pc].keeps_connection and task.kept_pool < 0:
        task.kept_pool, task.holds_connection = pool_of(s, task), False
    else:
        release_connection(s, c, task)


@inline
def end_transaction(s: View, c: Cells, task: Task) -> None:
    """Return the connection that a task has kept, if any."""
    pool_id = task.kept_pool
    if pool_id >= 0:
        task.kept_pool = -1
        return_to_pool(s, c, pool_id)


@plain
def abandon_branch(s: View, c: Cells, task: Task) -> None:
    """Free a branch that will not reach its end. The branches around it then wait forever, so their transactions end too."""
    inner = task.row
    end_transaction(s, c, task)
    while s.tasks[inner].parent != task.frame and s.tasks[s.tasks[inner].parent].id == s.tasks[inner].parent_id:
        inner = s.tasks[inner].parent
        end_transaction(s, c, s.tasks[inner])
    free_task(s, c, task)


@plain
def return_to_pool(s: View, c: Cells, pool_id: int) -> None:
    """Make a busy connection idle, or give it to the next task."""
    pool = s.connection_pools[pool_id]
    pool.busy -= 1
    pool.busy_area += c.now
    dispatch_connections(s, c, pool_id)


@plain
def fill_pools(s: View, c: Cells) -> None:
    """Let the pools of all running instances serve their queues, and open all their connections unless they are lazy."""
    for pool_id in range(len(s.connection_pools)):
        pool = s.connection_pools[pool_id]
        dispatch_connections(s, c, pool_id)
        if not pool.is_lazy and s.nodes[pool.node].state == NodeState.UP:
            open_connections(s, pool_id, pool.limit)


@plain
def close_pools(s: View, c: Cells, node_id: int) -> None:
    """Close the connections of an instance that has crashed. Its tasks are dealt with separately."""
    for pool_id in range(len(s.connection_pools)):
        pool = s.connection_pools[pool_id]
        if pool.node == node_id:
            s.components[s.links[pool.link].target].pooled -= pool.opened
            pool.busy_area += pool.busy * c.now
            pool.queue_area += pool.queued * c.now
            pool.opened = pool.busy = pool.queued = 0
            pool.head = pool.tail = -1
