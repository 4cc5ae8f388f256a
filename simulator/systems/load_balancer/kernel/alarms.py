"""The timeouts of attempts, which are nearly always cancelled, without an entry in the heap for each. Compiled by Numba.

A row of the pool has one alarm of each kind, and rows are reused. If the heap already has an earlier entry for an alarm, setting it only
notes the new time, and that entry moves there when it comes up. So a row costs one entry for each length of its timeout, however many
requests pass through it, and timeouts expire in the same order as if each had its own entry.
"""

import numpy as np

from simulator.parts.jit.inner import inline, plain
from simulator.systems.load_balancer.kernel.scheduling import push_event, take_sequence
from simulator.systems.load_balancer.kernel.state_types import Attempt, Index, Kernel, Row
from simulator.systems.load_balancer.layout import HEDGE, QUEUE_TIMEOUT, TRY_TIMEOUT

NO_ENTRY = 0
"""Sequence numbers start at 1."""


@inline
def set_alarm(s: Kernel, time: int, kind: int, r: Index) -> int:
    """Set an alarm of row r and return its sequence number. It is cancelled unless the row keeps that number: see `read_timer`."""
    alarm = s.alarms[np.uint64(r), kind]
    alarm.time, alarm.sequence = time, take_sequence(s.cells[0])
    if alarm.entry == NO_ENTRY or time < alarm.entry_time:
        add_entry(s, kind, np.uint64(r))
    return alarm.sequence


@plain
def add_entry(s: Kernel, kind: int, r: Row) -> None:
    """Put an alarm into the heap. Any other entry of it is void from now on."""
    alarm = s.alarms[r, kind]
    alarm.entry_time, alarm.entry = alarm.time, alarm.sequence
    push_event(s, s.cells[0], alarm.time, alarm.sequence, kind, np.int64(r))


@plain
def take_entry(s: Kernel, kind: int, r: Row, entry: int) -> bool:
    """An alarm's entry has left the heap. Returns whether the alarm goes off now."""
    alarm = s.alarms[r, kind]
    if entry != alarm.entry:
        return False
    alarm.entry = NO_ENTRY
    if read_timer(s.pool[r], kind) != alarm.sequence:
        return False
    if entry != alarm.sequence:
        add_entry(s, kind, r)
    return entry == alarm.sequence


@inline
def read_timer(request: Attempt, kind: int) -> int:
    """The sequence number of the alarm that an attempt still waits for."""
    if kind == TRY_TIMEOUT:
        return request.try_timer
    if kind == HEDGE:
        return request.hedge_timer
    return request.queue_timer if kind == QUEUE_TIMEOUT else request.deadline_sequence
