"""Faults of an instance: crash, pause, recovery from either, and slowdown."""

from simulator.parts.jit.inner import plain
from simulator.parts.load import laws
from simulator.systems.architecture.kernel.admission import clear_call_queue
from simulator.systems.architecture.kernel.calls import end_in_flight
from simulator.systems.architecture.kernel.connection_pools import close_pools, fill_pools
from simulator.systems.architecture.kernel.draws import derive_draw
from simulator.systems.architecture.kernel.enums import NodeState, Opcode, Outcome, Phase, Recovery, RetryMode, Stage, ThreadUse
from simulator.systems.architecture.kernel.events import free_task, make_ready
from simulator.systems.architecture.kernel.instance_load import track_departure, track_state_change
from simulator.systems.architecture.kernel.instances import (
    discard_lost_call,
    dispatch_cores,
    dispatch_threads,
    queue_for_thread,
    respond,
    set_cancellable_timer,
)
from simulator.systems.architecture.kernel.layout import View
from simulator.systems.architecture.kernel.records import Cells, Task


@plain
def crash(s: View, c: Cells, node_id: int) -> None:
    """Crash an instance. Its calls fail, and their callers are notified. Durable calls are suspended until the restart."""
    node = s.nodes[node_id]
    previous = node.state
    node.busy_area += (node.cores - node.free_cores) * c.now * (previous == NodeState.UP)
    node.core_queue_area += node.core_queue * c.now
    node.thread_area += (node.threads - node.free_threads) * c.now
    node.thread_queue_area += node.thread_queue * c.now
    node.state = NodeState.DOWN
    node.free_cores = node.cores
    node.free_threads = node.threads
    node.core_queue = node.thread_queue = 0
    track_state_change(s, c, node_id, previous, 1.0)
    if node.pool >= 0:
        clear_call_queue(s, c, node.pool)
    for row in range(c.used_rows):
        task = s.tasks[row]
        if task.id < 0 or task.node != node_id or task.arrived < 0 or (task.frame == row and task.outcome != Outcome.OPEN):
            continue
        if task.awaited_id >= 0 and s.tasks[task.awaited_row].stage == Stage.LOST:
            discard_lost_call(s, c, s.tasks[task.awaited_row])
        task.holds_thread = task.holds_connection = False
        task.timer = task.awaited_id = task.kept_pool = -1
        if task.frame != row:
            free_task(s, c, task)
        elif s.endpoints[task.endpoint].recovery != Recovery.NONE:
            task.stage = Stage.SUSPENDED
        else:
            respond(s, c, task, Outcome.CRASHED)
    close_pools(s, c, node_id)
    fill_pools(s, c)


@plain
def recover(s: View, c: Cells, node_id: int) -> None:
    """Restart a crashed instance or resume a paused one. Its suspended tasks continue."""
    node = s.nodes[node_id]
    previous = node.state
    node.state = NodeState.UP
    node.busy_area -= (node.cores - node.free_cores) * c.now * (previous == NodeState.PAUSED)
    track_state_change(s, c, node_id, previous, 1.0)
    for row in range(c.used_rows):
        task = s.tasks[row]
        if task.id < 0 or task.node != node_id:
            continue
        if task.stage == Stage.SUSPENDED and previous == NodeState.DOWN:
            restart_durable_call(s, c, task)
        elif task.stage == Stage.SUSPENDED:
            make_ready(s, c, task, Stage.RUNNABLE)
        elif task.stage == Stage.WORKING and task.timer < 0:
            set_cancellable_timer(s, c, task, c.now + task.due, Stage.WORKING)
    dispatch_cores(s, c, node)
    dispatch_threads(s, c, node)
    fill_pools(s, c)


@plain
def adopt(s: View, c: Cells, node_id: int) -> None:
    """Move the durable calls of removed instances to a running instance of the same component, and continue them there."""
    for row in range(c.used_rows):
        task = s.tasks[row]
        is_left = task.id >= 0 and task.stage == Stage.SUSPENDED and task.component == s.nodes[node_id].component
        if is_left and s.nodes[task.node].phase in (Phase.OFF, Phase.STARTING):
            end_in_flight(s, task)
            if task.load_on_arrival:
                track_departure(s, c, task)
            task.node = node_id
            restart_durable_call(s, c, task)
    dispatch_threads(s, c, s.nodes[node_id])


@plain
def restart_durable_call(s: View, c: Cells, task: Task) -> None:
    """Continue a durable call after a crash: at the interrupted operation, or at the failure handler of a CALL whose response is lost."""
    endpoint = s.endpoints[task.endpoint]
    task.since = c.now
    task.repetition = task.attempts = 0
    task.draw = derive_draw(s.ops[endpoint.first_op].salt, task.draw, -2)
    if task.began >= 0 and endpoint.recovery == Recovery.COMPENSATE:
        op = s.ops[task.pc]
        if op.code == Opcode.CALL and op.retry != RetryMode.RETRY_FOREVER and op.otherwise >= 0:
            task.pc = op.otherwise
    if endpoint.thread_use != ThreadUse.NONE and s.nodes[task.node].threads >= 0:
        queue_for_thread(s, c, task)
    else:
        make_ready(s, c, task, Stage.RUNNABLE)


@plain
def pause(s: View, c: Cells, node_id: int) -> None:
    """Pause an instance. Until it resumes, `due` of each working task holds the remaining work."""
    node = s.nodes[node_id]
    previous = node.state
    node.state = NodeState.PAUSED
    node.busy_area += (node.cores - node.free_cores) * c.now * (previous == NodeState.UP)
    track_state_change(s, c, node_id, previous, 1.0)
    for row in range(c.used_rows):
        task = s.tasks[row]
        if task.id >= 0 and task.node == node_id and task.stage == Stage.WORKING:
            task.due -= c.now
            task.timer = -1


@plain
def slow(s: View, c: Cells, node_id: int, factor: float) -> None:
    """Make an instance's work take `factor` times as long as normal, including the work in progress."""
    node = s.nodes[node_id]
    ratio = factor / node.slowdown
    node.slowdown = factor
    track_state_change(s, c, node_id, node.state, ratio)
    for row in range(c.used_rows):
        task = s.tasks[row]
        if task.id >= 0 and task.node == node_id and task.stage == Stage.WORKING:
            if node.state == NodeState.PAUSED:
                task.due = laws.whole(task.due * ratio)
            else:
                set_cancellable_timer(s, c, task, c.now + laws.whole((task.due - c.now) * ratio), Stage.WORKING)
