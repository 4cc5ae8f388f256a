"""The queues in a proxy. Compiled by Numba.

A server that frees a connection takes the older of the first request in its own line and the first in the shared line, without asking the
strategy. This happens in a DISPATCH event at the same time, of which at most one is scheduled. All queued requests have the same timeout,
so the one that expires is always the first of its line.

Source: HAProxy 2.6, queue.c.
"""

import numpy as np

from simulator.parts.balancing.proxy_hashes import is_among
from simulator.systems.load_balancer.kernel.alarms import set_alarm
from simulator.systems.load_balancer.kernel.proxy_state import ACCEPT, PER_SERVER, SHARED
from simulator.systems.load_balancer.kernel.scheduling import later, plain
from simulator.systems.load_balancer.kernel.state_types import Index, Kernel, Row
from simulator.systems.load_balancer.layout import ANSWERED, BALANCER, DISPATCH, LEG_END, OVERFLOW, QUEUE_TIMEOUT, QUEUED, WAITING


@plain
def is_full(s: Kernel, b: Index, server: Index) -> bool:
    """Whether balancer b has reached a server's connection limit."""
    return 0 < get_limit(s, server) <= s.in_flight[b, server]


@plain
def get_limit(s: Kernel, server: Index) -> int:
    """A server's connection limit; 0 if it has none."""
    return s.groups[np.uint64(s.nodes[server].group)].max_connections


@plain
def is_eligible(s: Kernel, b: Index, server: int) -> bool:
    """Whether a server is in balancer b's rotation."""
    return is_among(s.eligible[b], s.choice[b], server)


@plain
def can_accept(s: Kernel, b: Index) -> bool:
    """Whether balancer b is below its limit of client connections."""
    load = s.fronts[b].in_flight + s.fronts[b].queued - s.lines[b, ACCEPT].length
    return load < s.policy[0].max_in_flight


@plain
def enqueue(s: Kernel, r: Row, b: Index, number: int) -> int:
    """Append attempt r to a line, or fail it if the queue is full. Returns its stage. The balancer's per-attempt timeout stops."""
    c, policy, request, line = s.cells[0], s.policy[0], s.pool[r], s.lines[b, number]
    if 0 <= policy.queue_limit <= s.fronts[b].queued:
        request.answer = OVERFLOW
        return ANSWERED
    request.stage, request.next, request.line, request.queued_at, request.queue_timer = QUEUED, -1, number, c.now, -1
    if s.rules[0].retrier == BALANCER:
        request.try_timer = -1
    if number != ACCEPT and policy.queue_timeout >= 0:
        request.queue_timer = set_alarm(s, c.now + policy.queue_timeout, QUEUE_TIMEOUT, r)
    if line.head < 0:
        line.head = int(r)
    else:
        s.pool[np.uint64(line.tail)].next = int(r)
    line.tail = int(r)
    line.length += 1
    s.fronts[b].queued += 1
    return WAITING


@plain
def dequeue(s: Kernel, b: Index, number: int) -> Row:
    """Remove the first attempt of a line."""
    line = s.lines[b, number]
    r = np.uint64(line.head)
    line.head = s.pool[r].next
    line.length -= 1
    s.fronts[b].queued -= 1
    s.pool[r].queue_timer = -1
    return r


@plain
def signal_free(s: Kernel, b: Index, server: int) -> None:
    """A server may have a free connection."""
    front = s.fronts[b]
    if front.queued > 0:
        s.lines[b, PER_SERVER + server].freed = 1
        front.freed_from = min(front.freed_from, server) if front.freed_to > 0 else server
        front.freed_to = max(front.freed_to, server + 1)
        wake(s, b)


@plain
def wake(s: Kernel, b: Index) -> None:
    """Make sure that a DISPATCH event will look at balancer b."""
    c = s.cells[0]
    s.fronts[b].signalled = 1
    if c.dispatching == 0:
        c.dispatching = 1
        later(s, c, c.now, DISPATCH, 0)


@plain
def dispatch(s: Kernel) -> tuple[Row, int]:
    """(row, stage) of one attempt that can leave its queue; stage WAITING if there is none. Its `line` then names its server."""
    s.cells[0].dispatching = 0
    for b in range(len(s.fronts)):
        front = s.fronts[b]
        if front.signalled == 0:
            continue
        for server in range(front.freed_from, front.freed_to):
            number = line_to_serve(s, b, server) if s.lines[b, PER_SERVER + server].freed else -1
            if number >= 0:
                r = dequeue(s, b, number)
                s.pool[r].line = PER_SERVER + server
                front.freed_from = server
                wake(s, b)
                return r, QUEUED
            s.lines[b, PER_SERVER + server].freed = 0
        front.freed_to = 0
        if s.lines[b, ACCEPT].head >= 0 and can_accept(s, b):
            wake(s, b)
            return dequeue(s, b, ACCEPT), QUEUED
        front.signalled = 0
    return np.uint64(0), WAITING


@plain
def line_to_serve(s: Kernel, b: int, server: int) -> int:
    """The line from which a server takes its next request, or -1."""
    if is_full(s, b, server):
        return -1
    own, shared = s.lines[b, PER_SERVER + server].head, s.lines[b, SHARED].head
    if shared >= 0 and is_eligible(s, b, server) and (own < 0 or s.pool[np.uint64(shared)].queued_at < s.pool[np.uint64(own)].queued_at):
        return SHARED
    return PER_SERVER + server if own >= 0 else -1


@plain
def expire(s: Kernel, r: Row) -> tuple[Row, int]:
    """(row, stage): attempt r has been queued for too long, and fails."""
    request = s.pool[r]
    b = np.uint64(request.balancer)
    dequeue(s, b, request.line)
    request.answer = OVERFLOW
    if s.lines[b, ACCEPT].head >= 0:
        wake(s, b)
    return r, QUEUED


@plain
def lose_queued(s: Kernel, b: int) -> None:
    """Balancer b has crashed: each queued attempt finds that out in an event of its own."""
    c = s.cells[0]
    for number in range(s.lines.shape[1]):
        while s.lines[b, number].head >= 0:
            later(s, c, c.now, LEG_END, dequeue(s, b, number))
