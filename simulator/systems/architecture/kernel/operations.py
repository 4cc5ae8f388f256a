"""Executes the operations of an endpoint's program: the dispatch on Opcode, and control flow (sleep, fork, join, spawn)."""

from simulator.engine.chance import uniform
from simulator.engine.clock import NEVER
from simulator.parts.jit.inner import inline, plain
from simulator.parts.load import laws
from simulator.systems.architecture.kernel.branching import execute_branch
from simulator.systems.architecture.kernel.caches import cache_get, cache_invalidate, cache_put, end_refresh
from simulator.systems.architecture.kernel.calls import start_call
from simulator.systems.architecture.kernel.connection_pools import abandon_branch, end_transaction, pool_of, release_connection
from simulator.systems.architecture.kernel.counters import count_error
from simulator.systems.architecture.kernel.databases import flush, write
from simulator.systems.architecture.kernel.draws import derive_draw
from simulator.systems.architecture.kernel.enums import NodeState, Opcode, Outcome, Stage
from simulator.systems.architecture.kernel.events import (
    allocate_task,
    copy_task,
    free_task,
    init_call,
    is_orphan,
    make_ready,
    next_sequence,
    set_timer,
)
from simulator.systems.architecture.kernel.gateways import connect, execute_gateway_check
from simulator.systems.architecture.kernel.injected_errors import inject_error
from simulator.systems.architecture.kernel.instances import draw_duration, fail, request_core, respond, set_cancellable_timer
from simulator.systems.architecture.kernel.layout import View
from simulator.systems.architecture.kernel.paths import take_over_path
from simulator.systems.architecture.kernel.rate_limits import apply_rate_limit
from simulator.systems.architecture.kernel.records import Cells, Task
from simulator.systems.architecture.kernel.side_effects import apply_effect, audit, begin_saga, end_saga, undo_effect
from simulator.systems.architecture.kernel.threats import execute_threat


@inline
def execute(s: View, c: Cells, task: Task) -> None:
    """Execute the task's current operation. Each handler advances `pc` and makes the task ready, or leaves it waiting."""
    c.event = task.event
    if task.frame != task.row and is_orphan(s, task):
        if task.holds_connection:
            release_connection(s, c, task)
        abandon_branch(s, c, task)
        return
    node = s.nodes[task.node]
    if node.state == NodeState.PAUSED:
        task.stage = Stage.SUSPENDED
        return
    op = s.ops[task.pc]
    code = op.code
    if code == Opcode.WORK:
        request_core(s, c, task, op, node)
    elif code == Opcode.CALL:
        start_call(s, c, task, op)
    elif code == Opcode.FORK:
        fork(s, c, task)
    elif code == Opcode.JOIN:
        join(s, c, task)
    elif code == Opcode.RETURN:
        fails = node.error_share > 0.0 and inject_error(s, task, True)
        respond(s, c, task, Outcome.FAILED if fails else Outcome.OK)
    elif code == Opcode.FAIL and (op.probability >= 1.0 or uniform(op.key, task.draw) < op.probability):
        count_error(s, task)
        fail(s, c, task, Outcome.FAILED)
    elif code == Opcode.CACHE_GET:
        cache_get(s, c, task)
    elif code == Opcode.RATE_LIMIT:
        apply_rate_limit(s, c, task)
    elif code == Opcode.AUDIT:
        audit(s, c, task)
    elif code == Opcode.BEGIN_SAGA:
        begin_saga(s, c, task)
    elif code == Opcode.JUMP:
        task.pc = op.target
        make_ready(s, c, task, Stage.RUNNABLE)
    elif code == Opcode.SLEEP:
        sleep(s, c, task)
    elif code == Opcode.FLUSH:
        flush(s, c, task)
    elif code == Opcode.CONNECT:
        connect(s, c, task)
    elif Opcode.SHED_LOAD <= code <= Opcode.AUTHENTICATE:
        execute_gateway_check(s, c, task, code)
    elif Opcode.ROUTE <= code <= Opcode.REPEAT:
        execute_branch(s, c, task, code)
    elif Opcode.RANDOM_BRANCH <= code <= Opcode.CHECK_TOKEN:
        execute_threat(s, c, task, code)
    else:
        execute_immediate(s, c, task, code)
        task.pc += 1
        make_ready(s, c, task, Stage.RUNNABLE)


@plain
def execute_immediate(s: View, c: Cells, task: Task, code: Opcode) -> None:
    """Execute an operation that takes no time and does not affect control flow. A FAIL that was not drawn does nothing."""
    if code == Opcode.CACHE_PUT:
        cache_put(s, c, s.nodes[task.node].cache, task.key, task.version_read)
    elif code == Opcode.CACHE_INVALIDATE and s.ops[task.pc].flag:
        end_refresh(s, s.nodes[task.node].cache, task.key)
    elif code == Opcode.CACHE_INVALIDATE:
        cache_invalidate(s, s.nodes[task.node].cache, task.key)
    elif code == Opcode.READ:
        task.version_read = max(s.versions[task.node, task.key], task.component)  # see VERSION_STRIDE
    elif code == Opcode.WRITE:
        write(s, c, task)
    elif code == Opcode.APPLY_EFFECT:
        apply_effect(s, c, task)
    elif code == Opcode.UNDO_EFFECT:
        undo_effect(s, task)
    elif code == Opcode.SPAWN and (task.must_refresh or not s.ops[task.pc].operand):
        task.must_refresh = False
        spawn(s, c, task)
    elif code == Opcode.END_SAGA:
        end_saga(s, task)
    elif code == Opcode.DEAD_LETTER:
        task.dead_letter = True
    elif code == Opcode.RELEASE and task.kept_pool == pool_of(s, task):
        end_transaction(s, c, task)


@plain
def sleep(s: View, c: Cells, task: Task) -> None:
    """Let time pass without occupying a core."""
    op = s.ops[task.pc]
    end = c.now + laws.whole(draw_duration(s, task, op))
    task.since = c.now
    if op.flag:
        set_timer(s, c, task, end, Stage.SLEEPING)
    else:
        set_cancellable_timer(s, c, task, end, Stage.SLEEPING)


@plain
def fork(s: View, c: Cells, task: Task) -> None:
    """Start parallel branches. The task stays blocked until all have joined."""
    op = s.ops[task.pc]
    task.open_branches = op.count
    task.false_votes = task.true_votes = 0
    for index in range(op.count):
        branch = allocate_task(s, c)
        branch_row, branch_id = branch.row, branch.id
        copy_task(s, task.row, branch_row)
        branch = s.tasks[branch_row]  # copy_task replaces the object in interpreted code
        branch.row, branch.id = branch_row, branch_id
        branch.path_length = 0
        branch.parent, branch.parent_id = task.row, task.id
        branch.pc = s.branches[op.operand + index]
        branch.repetition = branch.attempts = branch.open_branches = 0
        branch.holds_thread = branch.in_flight = branch.single_flight = False
        branch.kept_pool = branch.awaited_id = branch.timer = branch.environment = -1
        if task.repetition > 0:
            branch.draw = derive_draw(op.salt, task.draw, task.repetition)
            branch.request_draw = derive_draw(op.salt, task.request_draw, task.repetition)
        make_ready(s, c, branch, Stage.RUNNABLE)


@plain
def join(s: View, c: Cells, branch: Task) -> None:
    """End a branch. After the last one the parent continues, and takes over that branch's critical path."""
    parent = s.tasks[branch.parent]
    parent.open_branches -= 1
    if branch.version_read >= 0:
        parent.version_read = branch.version_read
    if branch.version_written >= 0:
        parent.version_written = branch.version_written
    if parent.open_branches == 0:
        take_over_path(s, c, parent, branch)
        parent.pc += 1
        parent.event = branch.event
        make_ready(s, c, parent, Stage.RUNNABLE)
    end_transaction(s, c, branch)
    free_task(s, c, branch)


@plain
def spawn(s: View, c: Cells, task: Task) -> None:
    """Start a background task on the same instance, such as the delivery of a message. It is independent of the task that spawns it."""
    child = allocate_task(s, c)
    op = s.ops[task.pc]
    init_call(c, child)
    child.request, child.client = task.request, task.client
    child.request_type = -1
    child.key = task.key
    child.source = task.source
    child.draw = derive_draw(op.salt, task.draw, task.repetition)  # a message that loops through a queue gets new draws
    child.request_draw = derive_draw(op.salt, task.request_draw, task.repetition)
    child.parent = child.parent_id = child.link = -1
    child.attempt = 0
    child.component = task.component
    child.node = task.node
    child.endpoint = op.endpoint
    if op.flag:
        child.pc, child.sample = op.target, task.sample
    child.deadline = child.client_deadline = NEVER
    child.call_message, child.call_cause = next_sequence(c), c.event
    child.response_message = child.response_cause = -1
    child.version_written = task.version_written
    child.version_read = task.version_read
    s.nodes[task.node].accepted += s.endpoints[op.endpoint].delivers_message
    make_ready(s, c, child, Stage.ARRIVING)
