"""The event loop, which is the kernel's only entry point.

Events of equal time are processed in the order in which they were scheduled. Ready tasks run before the next event.
"""

from simulator.parts.jit.inner import inline, plain
from simulator.parts.jit.priority_queues import heap_drop
from simulator.systems.architecture.kernel.admission import drop_first_queued_call, handle_admit_timer
from simulator.systems.architecture.kernel.autoscaler import handle_autoscaler_tick, scale_up
from simulator.systems.architecture.kernel.calls import finish_backoff, receive_response, suspend, time_out_acquisition, time_out_attempt
from simulator.systems.architecture.kernel.clients import draw_next_arrival, finish_request, send_request, set_load, start_closed_loop
from simulator.systems.architecture.kernel.connection_pools import fill_pools
from simulator.systems.architecture.kernel.databases import apply_replicated_write
from simulator.systems.architecture.kernel.enums import Command, EventKind, NodeState, Opcode, Outcome, Stage, Status, TimeUse
from simulator.systems.architecture.kernel.environments import handle_keep_alive_expiry, handle_prewarm, provision
from simulator.systems.architecture.kernel.events import make_ready
from simulator.systems.architecture.kernel.faults import adopt, crash, pause, recover, slow
from simulator.systems.architecture.kernel.function_timeouts import handle_function_timeout
from simulator.systems.architecture.kernel.instances import arrive, begin, finish_work, refuse, throttle_function_call
from simulator.systems.architecture.kernel.layout import EVENTS_PER_STEP, SAMPLED_ROWS, TASKS_PER_STEP, TIMEOUT_BLOCK, View
from simulator.systems.architecture.kernel.operations import execute
from simulator.systems.architecture.kernel.paths import add_time
from simulator.systems.architecture.kernel.probes import send_probe
from simulator.systems.architecture.kernel.records import Cells, Task
from simulator.systems.architecture.kernel.timeouts import open_slot


def run(s: View, until: int, command: int, target: int, factor: float) -> int:
    """Execute a Command, then process every event with time <= until, or fewer: see Cells.collect_every. Returns a Status."""
    c = s.cells[0]
    if command != Command.NONE:
        execute_command(s, c, command, target, factor)
    new_tasks = TASKS_PER_STEP + len(s.nodes)
    max_heap_size = len(s.heap) - EVENTS_PER_STEP - new_tasks - 2 * len(s.tasks)
    max_timeouts = len(s.timeouts) - (new_tasks + 1) * TIMEOUT_BLOCK
    min_entries = TASKS_PER_STEP + 2 * len(s.tasks)
    max_logged_calls = len(s.call_checksums) - TASKS_PER_STEP - len(s.tasks) if c.logs_calls else 0
    while True:
        if c.free_rows < new_tasks:
            return Status.TASKS_FULL
        if c.heap_size > max_heap_size:
            return Status.HEAP_FULL
        if c.last_timeouts > max_timeouts:
            return Status.TIMEOUTS_FULL
        if c.free_entries < min_entries:
            return Status.PATHS_FULL
        if c.logged_calls > max_logged_calls or c.logged_rows >= SAMPLED_ROWS:
            return Status.CALL_LOG_FULL
        if c.first_ready >= 0:
            step_ready_task(s, c)
            continue
        if c.violations and c.collect_every:
            until = min(until, (s.violations[0].time + c.collect_every - 1) // c.collect_every * c.collect_every)
        has_event = c.heap_size > 0 and s.heap[0].time <= until
        if c.next_slot_at <= (s.heap[0].time if has_event else until):
            c.now = c.next_slot_at
            open_slot(s, c, until)
        elif has_event:
            step_event(s, c)
        else:
            c.now = until
            return Status.FINISHED


@plain
def execute_command(s: View, c: Cells, command: int, target: int, factor: float) -> None:
    """Start the run, inject a fault, change the load or send a probe."""
    if command == Command.START:
        provision(s, c)
        fill_pools(s, c)
        for client_id in range(len(s.clients)):
            draw_next_arrival(s, c, client_id)
            start_closed_loop(s, c, client_id)
    elif command == Command.CRASH:
        crash(s, c, target)
    elif command == Command.RECOVER:
        recover(s, c, target)
    elif command == Command.PAUSE:
        pause(s, c, target)
    elif command == Command.SLOW:
        slow(s, c, target, factor)
    elif command == Command.SET_LOAD:
        set_load(s, c, target, factor)
    elif command == Command.ADOPT:
        adopt(s, c, target)
    elif command == Command.PROBE:
        send_probe(s, c, target)


@inline
def step_ready_task(s: View, c: Cells) -> None:
    """Take the first task off the ready list and run its next step."""
    task = s.tasks[c.first_ready]
    c.first_ready = task.next
    if c.first_ready < 0:
        c.last_ready = -1
    stage = task.stage
    task.stage = Stage.BLOCKED  # unless the step sets another stage
    if stage == Stage.RUNNABLE:
        execute(s, c, task)
    elif stage == Stage.ARRIVING:
        arrive(s, c, task)
    elif stage == Stage.BEGINNING:
        c.event = task.event
        begin(s, c, task)
    elif task.parent < 0:
        finish_request(s, c, task)
    else:
        receive_response(s, c, task)


@inline
def step_event(s: View, c: Cells) -> None:
    """Take the earliest event off the heap and handle it."""
    event = s.heap[0]
    c.now = event.time
    kind, what, sequence = event.kind, event.what, event.sequence  # heap_drop overwrites `event`
    heap_drop(s.heap, c.heap_size)
    c.heap_size -= 1
    c.events += 1
    handle_event(s, c, kind, what, sequence)


@inline
def handle_event(s: View, c: Cells, kind: EventKind, what: int, sequence: int) -> None:
    """Dispatch an event from the heap. Stale events are ignored."""
    if kind == EventKind.TASK_TIMER:
        task = s.tasks[what]
        if task.timer == sequence:
            handle_task_timer(s, c, task)
    elif kind == EventKind.NEXT_REQUEST:
        if s.clients[what].closed_users or s.clients[what].timer == sequence:
            send_request(s, c, what)
    elif kind == EventKind.CALL_DELIVERED:
        c.delivered += 1
        make_ready(s, c, s.tasks[what], Stage.ARRIVING)
    elif kind == EventKind.RESPONSE_DELIVERED:
        c.delivered += 1
        make_ready(s, c, s.tasks[what], Stage.RETURNING)
    elif kind == EventKind.WRITE_REPLICATED:
        apply_replicated_write(s, c, s.tasks[what])
    elif kind == EventKind.KEEP_ALIVE_EXPIRED:
        handle_keep_alive_expiry(s, c, what, sequence)
    elif kind == EventKind.PREWARM:
        handle_prewarm(s, c, what, sequence)
    elif kind == EventKind.ADMIT_QUEUED:
        handle_admit_timer(s, c, what)
    elif kind == EventKind.AUTOSCALER_TICK:
        handle_autoscaler_tick(s, c, what)
    elif kind == EventKind.SCALE_UP:
        scale_up(s, c, what)
    elif kind == EventKind.FUNCTION_TIMEOUT:
        handle_function_timeout(s, c, s.tasks[what], sequence)


@inline
def handle_task_timer(s: View, c: Cells, task: Task) -> None:
    """Continue a task whose timer has fired. Its stage says what it was waiting for."""
    c.event = task.event
    if task.stage == Stage.WORKING:
        finish_work(s, c, task)
    elif task.stage == Stage.COLD_START:
        task.timer = -1
        make_ready(s, c, task, Stage.BEGINNING)
    elif task.stage == Stage.QUEUED_FOR_ENVIRONMENT:
        drop_first_queued_call(s, c, s.nodes[task.node].pool)
        throttle_function_call(s, c, task)
    elif task.stage == Stage.QUEUED_FOR_CONNECTION:
        time_out_acquisition(s, c, task)
    elif s.nodes[task.node].state == NodeState.PAUSED:
        suspend(s, c, task)
    elif task.stage == Stage.AWAITING_RESPONSE:
        time_out_attempt(s, c, task)
    else:
        finish_sleep(s, c, task)


@plain
def finish_sleep(s: View, c: Cells, task: Task) -> None:
    """Continue a sleeping task. Its current operation says why it slept."""
    code = s.ops[task.pc].code
    polls = code in (Opcode.AUDIT, Opcode.BEGIN_SAGA)  # these execute again
    if not polls and c.now < task.due:
        refuse(s, c, task, Outcome.LATE)
    elif polls or code in (Opcode.SLEEP, Opcode.RATE_LIMIT, Opcode.FLUSH, Opcode.CONNECT):
        task.timer = -1
        add_time(s, c, task, task.component, TimeUse.WAITING, c.now - task.since)
        if not polls:
            task.pc += 1
        make_ready(s, c, task, Stage.RUNNABLE)
    else:
        finish_backoff(s, c, task)
