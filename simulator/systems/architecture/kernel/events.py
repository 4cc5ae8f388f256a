"""Primitives that all kernel modules use: scheduling events, the ready list, task rows and violations."""

from simulator.parts.jit.inner import inline, plain
from simulator.parts.jit.priority_queues import heap_push
from simulator.systems.architecture.kernel.enums import EventKind, Invariant, Outcome, Stage
from simulator.systems.architecture.kernel.layout import View
from simulator.systems.architecture.kernel.paths import clear_path
from simulator.systems.architecture.kernel.records import Cells, Task


@inline
def next_sequence(c: Cells) -> int:
    """A new sequence number. It orders events of equal time and identifies messages."""
    c.sequence += 1
    return c.sequence


@inline
def schedule(s: View, c: Cells, time: int, kind: EventKind, what: int) -> int:
    """Add an event to the heap, and return its sequence number."""
    sequence = next_sequence(c)
    heap_push(s.heap, c.heap_size, time, sequence, what, kind)
    c.heap_size += 1
    return sequence


@inline
def set_timer(s: View, c: Cells, task: Task, time: int, stage: Stage) -> None:
    """Put a task into `stage` until `time`, unless something else wakes it earlier. Any earlier timer becomes stale."""
    task.stage = stage
    task.due = time
    task.timer = schedule(s, c, time, EventKind.TASK_TIMER, task.row)


@inline
def make_ready(s: View, c: Cells, task: Task, stage: Stage) -> None:
    """Append a task to the ready list, so that it continues at the current time."""
    task.stage = stage
    task.next = -1
    if c.last_ready >= 0:
        s.tasks[c.last_ready].next = task.row
    else:
        c.first_ready = task.row
    c.last_ready = task.row


# Task rows


@inline
def allocate_task(s: View, c: Cells) -> Task:
    """Take a free row and return its task. It has a new `id` and an empty path; its other fields are stale."""
    row = c.free_row
    task = s.tasks[row]
    c.free_row = task.next
    c.free_rows -= 1
    c.used_rows = max(c.used_rows, row + 1)
    task.row, task.id = row, c.next_id
    c.next_id += 1
    clear_path(s, c, task)
    return task


@inline
def init_call(c: Cells, task: Task) -> None:
    """Reset the progress of a newly allocated task, and make it a call that is sent now. The caller sets its identity."""
    task.frame, task.frame_id = task.row, task.id
    task.outcome = Outcome.OPEN
    task.sent = c.now
    task.arrived = task.began = task.left = -1
    task.done = task.pc = task.timer = task.sample = -1
    task.repetition = task.attempts = task.open_branches = 0
    task.delivery_errors = task.load_on_arrival = 0
    task.awaited_id = task.last_failure = task.failure_origin = -1
    task.in_flight = task.holds_thread = task.holds_stream = task.holds_permit = task.holds_connection = False
    task.single_flight = task.dead_letter = task.cache_miss = task.found = task.must_refresh = False
    task.kept_pool = task.environment = task.timeout_at = task.timeout_timer = -1
    task.version_written = task.version_read = -1


@inline
def copy_task(s: View, row: int, into: int) -> None:
    """Copy all fields of a task into another row."""
    s.tasks[into] = s.tasks[row]


@plain
def free_task(s: View, c: Cells, task: Task) -> None:
    """Return a task's row to the free list."""
    task.id = task.timer = -1
    task.stage = Stage.FREE
    task.next = c.free_row
    c.free_row = task.row
    c.free_rows += 1


@inline
def is_orphan(s: View, task: Task) -> bool:
    """Whether the call that a task belongs to has already ended."""
    frame = s.tasks[task.frame]
    return frame.id != task.frame_id or frame.outcome != Outcome.OPEN


# Violations


@plain
def report_violation(s: View, c: Cells, invariant: Invariant, task: Task, subject: int) -> None:
    """Record that a task violated an invariant. Repetitions are left out, so that they cannot crowd out another invariant."""
    for row in range(c.violations):
        known = s.violations[row]
        # The subject of ATOMICITY decides whether a saga or an outbox is reported.
        if known.invariant == invariant and (invariant != Invariant.ATOMICITY or known.subject == subject):
            return
    if c.violations < len(s.violations):
        violation = s.violations[c.violations]
        violation.invariant = invariant
        violation.time = c.now
        violation.event = c.event
        violation.node = task.node
        violation.request = task.request
        violation.subject = subject
        c.violations += 1
