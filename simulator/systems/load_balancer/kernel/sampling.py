"""Samples that the kernel takes by itself, so that it need not return to Python for each. Compiled by Numba."""

from collections.abc import MutableSequence

from simulator.systems.load_balancer.actions import REMOVED
from simulator.systems.load_balancer.kernel.proxy_state import PER_SERVER
from simulator.systems.load_balancer.kernel.scheduling import plain
from simulator.systems.load_balancer.kernel.state_types import Cells, Kernel, Node
from simulator.systems.load_balancer.layout import COUNTED, IN_SYSTEM, NOWHERE, OK, PENDING, TOTAL
from simulator.systems.load_balancer.sample_rows import (
    AT_BALANCERS,
    ATTEMPTS_AT,
    BACKLOG_AT,
    BUSY_AT,
    FAILED,
    FAILED_AFTER_WARM_UP,
    IN_FLIGHT_AT,
    LATE,
    LATE_AT,
    LATE_IN_SERVICE,
    OPEN,
    QUEUED_AT,
    SENT,
    SERVER_COLUMNS,
    SUCCEEDED,
)

Sample = MutableSequence[int]


@plain
def note_levels(s: Kernel, c: Cells, level: Sample) -> None:
    """How many requests are in the system and at each server."""
    if len(level) > 1 + len(s.nodes):
        note_sample(s, level)
        return
    level[0] = c.in_system
    for i in range(len(s.nodes)):
        node = s.nodes[i]
        level[1 + i] = node.queued + node.slots - node.free


@plain
def note_sample(s: Kernel, row: Sample) -> None:
    """Fill a row of zeros as sample_rows.py describes it. It is also an entry point of the kernel."""
    c = s.cells[0]
    row[OPEN] = c.in_system
    row[SENT] = c.next_k + c.others
    row[SUCCEEDED] = s.outcomes[TOTAL, OK]
    for outcome in range(OK + 1, s.outcomes.shape[1]):
        row[FAILED] += s.outcomes[TOTAL, outcome]
        row[FAILED_AFTER_WARM_UP] += s.outcomes[COUNTED, outcome]
    for i in range(len(s.nodes)):
        node, offset = s.nodes[i], SERVER_COLUMNS * i
        row[QUEUED_AT + offset] = node.queued
        row[BUSY_AT + offset] = node.slots - node.free
        row[BACKLOG_AT + offset] = node.queued
        row[ATTEMPTS_AT + offset] = node.sent
        for b in range(s.in_flight.shape[0]):
            row[IN_FLIGHT_AT + offset] += s.in_flight[b, i]
    add_balancer_queues(s, row)
    if c.counts_late:
        count_late(s, c, row)


@plain
def add_balancer_queues(s: Kernel, row: Sample) -> None:
    """Add the attempts that are queued in a balancer to the backlogs of their servers."""
    pending = queued = 0
    for b in range(len(s.fronts)):
        pending += s.fronts[b].pending
        queued += s.fronts[b].queued
    row[AT_BALANCERS] = pending + queued
    if s.rules[0].pooled and pending > 0:
        for r in range(len(s.pool)):
            if s.pool[r].stage == PENDING:
                row[BACKLOG_AT + SERVER_COLUMNS * s.pool[r].server] += 1
    if queued == 0:
        return
    shared = 0
    for b in range(len(s.fronts)):
        for line in range(PER_SERVER):
            shared += s.lines[b, line].length
        for i in range(len(s.nodes)):
            row[BACKLOG_AT + SERVER_COLUMNS * i] += s.lines[b, PER_SERVER + i].length
    divide_backlog(s, row, shared)


@plain
def divide_backlog(s: Kernel, row: Sample, shared: int) -> None:
    """Attempts that any server may take are divided evenly among the primary servers, or among all if there is none."""
    primaries = 0
    for i in range(len(s.nodes)):
        if is_primary(s.nodes[i]):
            primaries += 1
    takers = primaries if primaries > 0 else len(s.nodes)
    place = 0
    for i in range(len(s.nodes)):
        if primaries == 0 or is_primary(s.nodes[i]):
            row[BACKLOG_AT + SERVER_COLUMNS * i] += (shared + place) // takers
            place += 1


@plain
def is_primary(node: Node) -> bool:
    """Whether a server is meant to take requests while all is well."""
    return node.backup == 0 and node.disabled == 0 and node.state != REMOVED


@plain
def count_late(s: Kernel, c: Cells, row: Sample) -> None:
    """Count the open requests that were sent after the warm-up and have become late since the last sample."""
    for r in range(len(s.pool)):
        request = s.pool[r]
        if request.stage == NOWHERE or request.attempt != 0 or request.outcome != IN_SYSTEM or request.sent < c.warm:
            continue
        limit = s.kinds[request.kind].late if len(s.kinds) > 0 else c.late
        if c.sampled <= request.sent + limit < c.now:
            row[LATE] += 1
            if request.server >= 0:
                row[LATE_AT + SERVER_COLUMNS * request.server] += 1
            if 0 <= request.start < c.now - limit:
                row[LATE_IN_SERVICE] += 1
    c.sampled = c.now
