"""The callee's side of a call: threads and cores, each with a FIFO queue.

A task holds a core only while it works, not while it waits for a response. If threads are limited, a call holds one from its beginning to
its response. No work starts after its deadline, and running work is cancelled at the deadline if `cancels_late_work` is set. With a time
slice, work returns to the end of the queue after each slice (round robin), which approaches processor sharing.
"""

from simulator.parts.jit.inner import inline, plain
from simulator.parts.load import laws
from simulator.systems.architecture.kernel.admission import admit_function_call, finish_function_call
from simulator.systems.architecture.kernel.breakers import release_permit
from simulator.systems.architecture.kernel.caches import end_single_flight
from simulator.systems.architecture.kernel.call_log import log_call
from simulator.systems.architecture.kernel.connection_pools import abandon_branch, end_transaction
from simulator.systems.architecture.kernel.connections import close_stream
from simulator.systems.architecture.kernel.counters import count_completion, count_refusal
from simulator.systems.architecture.kernel.enums import EventKind, Invariant, NodeState, Outcome, Stage, ThreadUse, TimeUse
from simulator.systems.architecture.kernel.environments import is_at_concurrency_limit, start_function_timeout
from simulator.systems.architecture.kernel.events import (
    free_task,
    is_orphan,
    make_ready,
    next_sequence,
    report_violation,
    schedule,
    set_timer,
)
from simulator.systems.architecture.kernel.injected_errors import inject_error
from simulator.systems.architecture.kernel.instance_load import (
    track_arrival,
    track_cancelled_work,
    track_departure,
    track_dropped_work,
    track_work,
)
from simulator.systems.architecture.kernel.layout import View
from simulator.systems.architecture.kernel.network import transmit
from simulator.systems.architecture.kernel.paths import add_time
from simulator.systems.architecture.kernel.records import Cells, Node, Op, Task
from simulator.systems.architecture.kernel.samples import sample_row

# Threads


@inline
def arrive(s: View, c: Cells, call: Task) -> None:
    """Admit, queue or refuse a call that has reached its instance."""
    node = s.nodes[call.node]
    call.arrived = call.since = c.now
    c.event = call.event = call.call_message
    if node.state == NodeState.DOWN or node.closed:
        respond(s, c, call, Outcome.REFUSED)
    elif node.error_share > 0.0 and node.state == NodeState.UP and inject_error(s, call, False):
        respond(s, c, call, Outcome.FAILED)
    elif node.pool >= 0:
        if not admit_function_call(s, c, call):
            throttle_function_call(s, c, call)
    elif node.threads < 0 or s.endpoints[call.endpoint].thread_use == ThreadUse.NONE or (node.counts_pooled and is_pooled(s, call)):
        track_arrival(s, call)
        begin(s, c, call)
    elif node.counts_pooled and node.free_threads <= s.components[call.component].pooled:
        refuse(s, c, call, Outcome.REJECTED)
    elif node.free_threads == 0 and 0 <= node.backlog <= node.thread_queue:
        if s.endpoints[call.endpoint].thread_use == ThreadUse.OPTIONAL:
            begin(s, c, call)
        else:
            refuse(s, c, call, Outcome.REJECTED)
    else:
        track_arrival(s, call)
        request_thread(s, c, call, node)


@plain
def is_pooled(s: View, task: Task) -> bool:
    """Whether a call came over a connection of a pool."""
    return task.link >= 0 and s.links[task.link].first_pool >= 0


@inline
def request_thread(s: View, c: Cells, call: Task, node: Node) -> None:
    """Give a call a thread, or queue it for one."""
    if node.thread_queue == 0 and node.free_threads > 0 and node.state == NodeState.UP:
        take_thread(s, c, call, node)
    else:
        queue_for_thread(s, c, call)
        dispatch_threads(s, c, node)


@plain
def queue_for_thread(s: View, c: Cells, call: Task) -> None:
    """Append a call to its instance's thread queue."""
    node = s.nodes[call.node]
    call.stage = Stage.QUEUED_FOR_THREAD
    call.next = -1
    if node.thread_queue > 0:
        s.tasks[node.thread_queue_tail].next = call.row
    else:
        node.thread_queue_head = call.row
    node.thread_queue_tail = call.row
    node.thread_queue += 1
    node.thread_queue_area -= c.now


@plain
def dispatch_threads(s: View, c: Cells, node: Node) -> None:
    """Give an instance's free threads to queued calls."""
    while node.free_threads > 0 and node.thread_queue > 0 and node.state == NodeState.UP:
        call = s.tasks[node.thread_queue_head]
        node.thread_queue_head = call.next
        node.thread_queue -= 1
        node.thread_queue_area += c.now
        take_thread(s, c, call, node)
    node.longest_queue = max(node.longest_queue, node.core_queue + node.thread_queue)


@inline
def take_thread(s: View, c: Cells, call: Task, node: Node) -> None:
    """Let a call begin on a free thread."""
    node.free_threads -= 1
    node.thread_area -= c.now
    call.holds_thread = True
    make_ready(s, c, call, Stage.BEGINNING)


@inline
def begin(s: View, c: Cells, call: Task) -> None:
    """Begin the program of an admitted call, or continue that of a call recovered after a crash."""
    add_time(s, c, call, call.component, TimeUse.WAITING, c.now - call.since)
    if c.now > call.deadline and call.began < 0:  # a saga that a crash interrupted must finish even after its deadline
        refuse(s, c, call, Outcome.LATE)
        return
    call.began = c.now
    if call.environment >= 0:
        start_function_timeout(s, c, call)
    if call.pc < 0:
        call.pc = s.endpoints[call.endpoint].first_op
    make_ready(s, c, call, Stage.RUNNABLE)


# Responses


@plain
def respond(s: View, c: Cells, call: Task, outcome: Outcome) -> None:
    """End a call at its instance: release everything that it holds, and send the response."""
    node = s.nodes[call.node]
    call.outcome = outcome
    call.left = c.now
    call.awaited_id = call.timer = -1
    count_completion(s, call, node)
    end_transaction(s, c, call)
    if call.single_flight:
        end_single_flight(s, c, call)
    if call.environment >= 0:
        finish_function_call(s, c, call)
    if call.holds_stream:
        close_stream(s, call)
    if call.load_on_arrival:
        track_departure(s, c, call)
    if call.holds_thread:
        call.holds_thread = False
        node.free_threads += 1
        node.thread_area += c.now
        if node.thread_queue > 0:
            dispatch_threads(s, c, node)
    call.response_message, call.response_cause = next_sequence(c), c.event
    delay = transmit(s, c, call, call.node, call.caller, True) if call.parent >= 0 else 0
    if delay == 0:
        make_ready(s, c, call, Stage.RETURNING)
    elif delay > 0:
        call.stage = Stage.IN_TRANSIT
        schedule(s, c, c.now + delay, EventKind.RESPONSE_DELIVERED, call.row)
    else:
        call.stage = Stage.LOST
        c.lost_calls += 1
        call.done = delay
        caller = s.tasks[call.parent]
        if caller.id != call.parent_id or caller.awaited_id != call.id:  # otherwise the caller discards it when it stops waiting
            discard_lost_call(s, c, call)


@plain
def fail(s: View, c: Cells, task: Task, outcome: Outcome) -> None:
    """Fail the call that a task belongs to at once, even if its other branches are still running."""
    frame, orphaned = task.frame, is_orphan(s, task)
    if frame != task.row:
        abandon_branch(s, c, task)
    if not orphaned:
        respond(s, c, s.tasks[frame], outcome)


@plain
def refuse(s: View, c: Cells, task: Task, outcome: Outcome) -> None:
    """Fail a task's call by a decision of its own instance, and count that."""
    count_refusal(s, task, outcome)
    fail(s, c, task, outcome)


@plain
def throttle_function_call(s: View, c: Cells, task: Task) -> None:
    """Refuse a call for which a function has no environment. At a concurrency limit it is counted as a lack of capacity."""
    pool = s.pools[s.nodes[task.node].pool]
    pool.refused += 1
    count_refusal(s, task, Outcome.REJECTED if is_at_concurrency_limit(c, pool) else Outcome.LIMITED)
    respond(s, c, task, Outcome.LIMITED)


@plain
def discard_lost_call(s: View, c: Cells, task: Task) -> None:
    """Log and free a call that the network lost and that its caller no longer waits for."""
    c.lost_calls -= 1
    if task.holds_permit:
        release_permit(s, task)
    log_call(s, c, task)
    free_task(s, c, task)


# Cores


@inline
def demand_draw(s: View, task: Task, distribution: int) -> int:
    """The index at which a duration is drawn. Recorded work belongs to the request, whichever component does it."""
    return task.request // len(s.clients) if distribution == laws.RECORDED_SERVICE else task.request_draw


@inline
def draw_duration(s: View, task: Task, op: Op) -> float:
    """The duration of the task's current WORK or SLEEP."""
    if op.samples >= 0:
        return float(s.samples[sample_row(task, op)])
    return float(laws.demand(op.distribution, s.demands[task.pc], s.recorded, op.key, demand_draw(s, task, op.distribution)))


@inline
def request_core(s: View, c: Cells, task: Task, op: Op, node: Node) -> None:
    """Execute a WORK: draw its duration, and give the task a core or queue it for one."""
    task.demand, task.later_demand = draw_duration(s, task, op), 0.0
    if node.slots:
        track_work(s, c, task)
    if node.core_queue == 0 and node.free_cores > 0 and node.state == NodeState.UP:
        task.since = c.now
        take_core(s, c, task, node)
    else:
        queue_for_core(s, c, task, node)
        dispatch_cores(s, c, node)


@inline
def queue_for_core(s: View, c: Cells, task: Task, node: Node) -> None:
    """Append a task to its instance's core queue."""
    task.since = c.now
    task.stage = Stage.QUEUED_FOR_CORE
    task.next = -1
    if node.core_queue > 0:
        s.tasks[node.core_queue_tail].next = task.row
    else:
        node.core_queue_head = task.row
    node.core_queue_tail = task.row
    node.core_queue += 1
    node.core_queue_area -= c.now


@plain
def dispatch_cores(s: View, c: Cells, node: Node) -> None:
    """Give an instance's free cores to queued tasks."""
    while node.free_cores > 0 and node.core_queue > 0 and node.state == NodeState.UP:
        task = s.tasks[node.core_queue_head]
        node.core_queue_head = task.next
        node.core_queue -= 1
        node.core_queue_area += c.now
        take_core(s, c, task, node)
    node.longest_queue = max(node.longest_queue, node.core_queue + node.thread_queue)


@inline
def take_core(s: View, c: Cells, task: Task, node: Node) -> None:
    """Start a task's work on a free core. A task that is orphaned or past its deadline is dropped instead."""
    resumes = task.later_demand > 0.0
    orphaned, late = is_orphan(s, task), c.now > task.deadline and (c.cancels_late_work or not resumes)
    if node.slots and (orphaned or late):
        track_dropped_work(s, c, task)
    if orphaned:
        abandon_branch(s, c, task)
        return
    add_time(s, c, task, task.component, TimeUse.WAITING, c.now - task.since)
    if late:
        refuse(s, c, task, Outcome.LATE)
        return
    if c.now > task.client_deadline and not resumes:
        report_violation(s, c, Invariant.NO_LATE_WORK, task, task.endpoint)
    node.free_cores -= 1
    node.busy_area -= c.now
    task.since = c.now
    duration = laws.whole(task.demand * node.slowdown)
    task.later_demand = 0.0
    if 0 < node.time_slice < duration:
        task.later_demand, duration = (duration - node.time_slice) / node.slowdown, node.time_slice
    set_cancellable_timer(s, c, task, c.now + duration, Stage.WORKING)


@plain
def set_cancellable_timer(s: View, c: Cells, task: Task, end: int, stage: Stage) -> None:
    """Let a task work or sleep until `end`. If its deadline comes first, the timer fires then, and `now < due` marks the cancellation."""
    set_timer(s, c, task, min(end, max(task.deadline, c.now)) if c.cancels_late_work else end, stage)
    task.due = end


@inline
def finish_work(s: View, c: Cells, task: Task) -> None:
    """Release the core of a task whose work is complete or cancelled, or whose time slice has ended."""
    node = s.nodes[task.node]
    node.free_cores += 1
    node.busy_area += c.now
    task.timer = -1
    cancelled = c.now < task.due
    orphaned = is_orphan(s, task)
    if node.slots and (cancelled or (orphaned and task.later_demand > 0.0)):
        track_cancelled_work(s, c, task)
    if orphaned:
        abandon_branch(s, c, task)
    elif cancelled:
        refuse(s, c, task, Outcome.LATE)
    else:
        add_time(s, c, task, task.component, TimeUse.WORK, c.now - task.since)
        if task.later_demand > 0.0:
            task.demand = task.later_demand
            queue_for_core(s, c, task, node)
        else:
            task.pc += 1
            make_ready(s, c, task, Stage.RUNNABLE)
    if node.core_queue > 0:
        dispatch_cores(s, c, node)
