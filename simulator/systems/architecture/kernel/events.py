"""How tasks get their rows, and how what is to happen gets into the heap. Compiled by Numba."""

from typing import Any

from simulator.parts.machine_code.inner import inline, plain
from simulator.parts.machine_code.priority_queues import heap_push
from simulator.systems.architecture.kernel.layout import DUE, KEPT, NOWHERE


@inline
def number(c: Any) -> int:
    """The next number: by it events of the same time are ordered, and messages are told apart."""
    c.sequence += 1
    return c.sequence


@inline
def later(s: Any, c: Any, time: int, kind: int, what: int) -> int:
    """An event of `kind` concerning `what` will happen at `time`; its number."""
    sequence = number(c)
    heap_push(s.heap, c.on_the_way, time, sequence, what, kind)
    c.on_the_way += 1
    return sequence


@inline
def wake(s: Any, c: Any, r: int, time: int, stage: int) -> None:
    """Task r will be due at `time`, unless something else wakes it before; `stage`: what it does until then."""
    task = s.tasks[r]
    task.stage, task.due = stage, time
    task.timer = later(s, c, time, DUE, r)


@inline
def carry_on(s: Any, c: Any, r: int, stage: int) -> None:
    """Task r goes on at this very time, behind those that do already."""
    s.tasks[r].stage, s.tasks[r].next = stage, -1
    if c.last_ready >= 0:
        s.tasks[c.last_ready].next = r
    else:
        c.first_ready = r
    c.last_ready = r


@inline
def take_row(s: Any, c: Any) -> int:
    """A row for a new task, which has spent no time yet."""
    r = c.free_row
    task = s.tasks[r]
    c.free_row = task.next
    c.free_rows -= 1
    c.used_rows = max(c.used_rows, r + 1)
    task.id = c.next_id
    c.next_id += 1
    clear_path(s, r)
    return r


@inline
def copy_task(s: Any, r: int, into: int) -> None:
    """Another row says all that the row of task r says."""
    s.tasks[into] = s.tasks[r]


@inline
def clear_path(s: Any, r: int) -> None:
    """Task r has spent no time."""
    s.path[r, :] = 0


@inline
def add_path(s: Any, r: int, awaited: int) -> None:
    """Task r has waited for another one, and so spent its time on the same things."""
    for i in range(s.path.shape[1]):
        s.path[r, i] += s.path[awaited, i]


@plain
def free_row(s: Any, c: Any, r: int) -> None:
    """Task r is no more."""
    task = s.tasks[r]
    task.id, task.stage, task.timer, task.next = -1, NOWHERE, -1, c.free_row
    c.free_row = r
    c.free_rows += 1


@plain
def write_down(s: Any, c: Any, r: int) -> None:
    """Keep what is known of a call that is over."""
    if not c.keep:
        return
    row, task = s.finished[c.rows], s.tasks[r]
    row[0], row[1], row[2], row[3] = task.out, task.back, task.out_cause, task.back_cause
    row[4], row[5], row[6] = task.request, task.ask, task.caller if task.parent >= 0 else -1
    row[7], row[8], row[9], row[10], row[11] = task.node, task.endpoint, task.attempt, task.outcome, task.link
    row[12], row[13], row[14], row[15], row[16], row[17] = task.sent, task.arrived, task.began, task.left, task.done, task.due
    c.rows += 1


@plain
def tell(s: Any, c: Any, promise: int, r: int, about: int) -> None:
    """A promise was broken, by task r; only the first ones are told."""
    if c.troubles < len(s.troubles):
        row, task = s.troubles[c.troubles], s.tasks[r]
        row.promise, row.at, row.event, row.node, row.request, row.about = promise, c.now, c.event, task.node, task.request, about
        c.troubles += 1


assert len(KEPT) == 18, "as many as write_down writes"
