"""Side effects that must happen at most once for a request, such as a payment: idempotency, compensation, sagas and their audit."""

from simulator.parts.jit.inner import plain
from simulator.systems.architecture.kernel.enums import Invariant, Outcome, Stage
from simulator.systems.architecture.kernel.events import make_ready, report_violation, set_timer
from simulator.systems.architecture.kernel.feature_records import SideEffect
from simulator.systems.architecture.kernel.instances import fail
from simulator.systems.architecture.kernel.layout import View
from simulator.systems.architecture.kernel.records import Cells, Task

SAGA_POLL_INTERVAL = 100_000_000
"""A duplicate request checks this often whether the running saga has ended."""


@plain
def history_of(s: View, effect: int, request: int) -> SideEffect:
    """The record of a side effect for a request. Its `request` differs if a later request has taken it over: the history is then lost."""
    history = s.side_effects[effect, request & (s.side_effects.shape[1] - 1)]
    if history.request < request:
        s.duplicates[effect] -= duplicates_of(history)
        history.request = request
        history.applied = history.undone = history.started = 0
    return history


@plain
def duplicates_of(history: SideEffect) -> int:
    """The repetitions of a side effect for one request that are not compensated."""
    return max(history.applied - history.undone - 1, 0)


@plain
def apply_effect(s: View, c: Cells, task: Task) -> None:
    """Apply a side effect. An idempotent service skips one that it has already applied or undone, for as long as it remembers that."""
    op = s.ops[task.pc]
    history = history_of(s, op.operand, task.request)
    if history.request != task.request:
        return
    if op.flag and (history.applied > 0 or history.undone > 0) and (op.duration == 0 or c.now - history.started < op.duration):
        return
    history.applied += 1
    history.started = c.now
    if history.applied - history.undone > 1:
        s.duplicates[op.operand] += 1
        report_violation(s, c, Invariant.AT_MOST_ONCE, task, op.operand)


@plain
def undo_effect(s: View, task: Task) -> None:
    """Compensate a side effect. If it has not been applied yet, an idempotent service will not apply it later."""
    effect = s.ops[task.pc].operand
    history = history_of(s, effect, task.request)
    if history.request == task.request:
        s.duplicates[effect] -= duplicates_of(history)
        history.undone = max(history.applied, 1)


@plain
def begin_saga(s: View, c: Cells, task: Task) -> None:
    """Begin a saga. A duplicate request waits for the saga that is already running, and gets its result."""
    op = s.ops[task.pc]
    saga = history_of(s, op.operand, task.request)
    if saga.request != task.request:
        task.pc += 1
        make_ready(s, c, task, Stage.RUNNABLE)
    elif saga.applied:
        task.pc = op.otherwise
        make_ready(s, c, task, Stage.RUNNABLE)
    elif saga.undone:
        fail(s, c, task, Outcome.FAILED)
    elif not saga.started:
        saga.started = 1
        task.pc += 1
        make_ready(s, c, task, Stage.RUNNABLE)
    elif c.now < task.deadline:
        task.since = c.now
        set_timer(s, c, task, min(c.now + SAGA_POLL_INTERVAL, task.deadline), Stage.SLEEPING)
    else:
        fail(s, c, task, Outcome.LATE)


@plain
def end_saga(s: View, task: Task) -> None:
    """Record that a saga has committed or has been compensated."""
    op = s.ops[task.pc]
    saga = history_of(s, op.operand, task.request)
    if saga.request == task.request:
        s.duplicates[op.operand] -= duplicates_of(saga)
        saga.applied, saga.undone = op.flag, 1 - op.flag


@plain
def audit(s: View, c: Cells, task: Task) -> None:
    """Check that all or none of a group of side effects are applied, once the system has been healthy for long enough."""
    op = s.ops[task.pc]
    due = max(task.sent, c.last_action) + op.duration
    if c.degraded or c.now < due:
        task.since = c.now
        set_timer(s, c, task, max(due, c.now + op.duration), Stage.SLEEPING)
        return
    applied = 0
    for effect in range(op.operand, op.operand + op.count):
        history = history_of(s, effect, task.request)
        if history.request != task.request:  # too old to check
            applied = 0
            break
        applied += history.applied > history.undone
    if 0 < applied < op.count:
        report_violation(s, c, Invariant.ATOMICITY, task, op.operand)
    task.pc += 1
    make_ready(s, c, task, Stage.RUNNABLE)
