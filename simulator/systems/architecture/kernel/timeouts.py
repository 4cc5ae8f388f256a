"""A timing wheel for the timeouts of attempts, which keeps them out of the event heap.

Nearly all timeouts are stale when they expire, and they would outnumber the other events a thousand to one. The wheel has a slot for each
interval of time. At the start of its interval, a slot moves its valid timeouts to the heap with their own times and sequence numbers, and
only counts the stale ones. So the order and the number of events are as if every timeout had been in the heap.

A slot is a stack of blocks of adjacent rows of `timeouts`. Block 0 is never used, so 0 means "none" here.
"""

from simulator.engine.clock import NEVER
from simulator.parts.jit.inner import inline, plain
from simulator.parts.jit.priority_queues import heap_push
from simulator.systems.architecture.kernel.enums import EventKind, Stage
from simulator.systems.architecture.kernel.events import next_sequence, set_timer
from simulator.systems.architecture.kernel.layout import SLOT_BITS, TIMEOUT_BLOCK, WHEEL_SLOTS, View
from simulator.systems.architecture.kernel.records import Cells, Task


@inline
def set_timeout(s: View, c: Cells, task: Task, time: int) -> None:
    """Let a task wait for a response until `time`."""
    interval = time >> SLOT_BITS
    if not 0 < interval - (c.now >> SLOT_BITS) < WHEEL_SLOTS:
        set_timer(s, c, task, time, Stage.AWAITING_RESPONSE)
        return
    task.stage, task.due, task.timer = Stage.AWAITING_RESPONSE, time, next_sequence(c)
    add_timeout(s, c, interval << SLOT_BITS, time, task.timer, task.row)


@inline
def add_timeout(s: View, c: Cells, opens_at: int, time: int, sequence: int, row: int) -> None:
    """Push a timeout onto its slot. If that is empty, it is to be opened at `opens_at`."""
    slot = (time >> SLOT_BITS) & (WHEEL_SLOTS - 1)
    top = s.wheel[slot]
    if top == 0:
        c.used_slots += 1
        c.next_slot_at = min(c.next_slot_at, opens_at)
    at = top + 1
    if top == 0 or at & (TIMEOUT_BLOCK - 1) == 0:
        at = c.free_timeouts
        if at == 0:
            c.last_timeouts += TIMEOUT_BLOCK
            at = c.last_timeouts
        else:
            c.free_timeouts = s.timeouts[at].below
        s.timeouts[at].below = top
    timeout = s.timeouts[at]
    timeout.time, timeout.sequence, timeout.row = time, sequence, row
    s.wheel[slot] = at


@plain
def open_slot(s: View, c: Cells, until: int) -> None:
    """Empty the next slot. A stale timeout after `until` goes back, because it must not be counted when `loop.run` returns."""
    interval = c.next_slot_at >> SLOT_BITS
    top = s.wheel[interval & (WHEEL_SLOTS - 1)]
    s.wheel[interval & (WHEEL_SLOTS - 1)] = 0
    c.used_slots -= 1
    c.next_slot_at = find_next_slot(s, interval) if c.used_slots > 0 else NEVER
    while top != 0:
        block = top & -TIMEOUT_BLOCK
        for at in range(block, top + 1):
            timeout = s.timeouts[at]
            if s.tasks[timeout.row].timer == timeout.sequence:
                heap_push(s.heap, c.heap_size, timeout.time, timeout.sequence, timeout.row, EventKind.TASK_TIMER)
                c.heap_size += 1
            elif timeout.time <= until:
                c.events += 1
            else:
                add_timeout(s, c, until + 1, timeout.time, timeout.sequence, timeout.row)
        top = s.timeouts[block].below
        s.timeouts[block].below = c.free_timeouts
        c.free_timeouts = block


@inline
def find_next_slot(s: View, interval: int) -> int:
    """The start of the first interval after this one whose slot is not empty. There must be one."""
    following = interval + 1
    while s.wheel[following & (WHEEL_SLOTS - 1)] == 0:
        following += 1
    return following << SLOT_BITS
