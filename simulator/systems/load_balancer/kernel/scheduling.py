"""How the kernel puts events into its heap, and how an attempt sets out on a leg. Compiled by Numba."""

import numpy as np

from simulator.parts.load import compilable, laws  # noqa: F401  (Numba is to know the laws)
from simulator.parts.jit.inner import OPTIONS as OPTIONS, inline, make_jitable, plain
from simulator.parts.jit.priority_queues import heap_push
from simulator.systems.load_balancer.kernel import routing
from simulator.systems.load_balancer.kernel.keep_alive import take_idle
from simulator.systems.load_balancer.layout import ATTEMPT_DRAWS, CLIENT_OUT, IN_SYSTEM, LEG_END, NOWHERE, SERVER_BACK, SERVER_OUT, WAITING

make_jitable(routing.balancer_of, forceinline=True)
make_jitable(routing.spread)


@inline
def take_sequence(c):
    """The next sequence number: events of equal time run in this order."""
    c.sequence += 1
    return c.sequence


@inline
def later(s, c, time, kind, what):
    """An event of `kind` concerning `what` will happen at `time`; its sequence number."""
    sequence = take_sequence(c)
    push_event(s, c, time, sequence, kind, np.int64(what))
    return sequence


@plain
def push_event(s, c, time, sequence, kind, what):
    """Put an event that has its sequence number into the heap."""
    heap_push(s.heap, c.on_the_way, time, sequence, what, kind)
    c.on_the_way += 1


@inline
def travel(s, r, leg, stage):
    """Attempt r sets out on a leg: `stage` where it is there at once, WAITING where it takes a while."""
    c, request, cross = s.cells[0], s.pool[r], 0
    request.stage = stage
    arrival = c.now
    if s.rules[0].reuses and leg == SERVER_OUT:
        take_idle(s, request)
    if s.rules[0].cross > 0 and (leg == SERVER_OUT or leg == SERVER_BACK):
        cross = way_across(s, request)
    delayed = s.rules[0].server_delay if leg == SERVER_OUT or leg == SERVER_BACK else s.rules[0].client_delay
    if has_delays(s) and (delayed or cross > 0):
        arrival, stage = take_time(s, r, s.legs[leg], cross), WAITING
    if leg == CLIENT_OUT:
        request.at_balancer = arrival
    elif leg == SERVER_OUT:
        request.at_server = arrival
    elif leg == SERVER_BACK:
        request.back = arrival
    elif request.outcome == IN_SYSTEM:
        request.done = arrival
    return stage


@inline
def has_delays(s):
    """Whether any leg takes time."""
    return s.rules[0].client_delay or s.rules[0].server_delay or s.rules[0].cross


@plain
def take_time(s, r, law, cross):
    """When attempt r will be at the end of its leg, by an event of its own."""
    c, request, arrival = s.cells[0], s.pool[r], s.cells[0].now + cross
    if law.law != laws.NO_DELAY:
        arrival += laws.delay(law.law, law.a, law.b, law.key, draws(request))
    heap_push(s.messages, c.travelling, arrival, take_sequence(c), r, LEG_END)
    c.travelling += 1
    return arrival


@plain
def way_across(s, request):
    """How much longer the way between an attempt's balancer and its server is because they are in different zones."""
    far = s.nodes[np.uint64(request.server)].zone != request.balancer % s.guards[0].zones
    return s.rules[0].cross if far else 0


@inline
def whole_of(s, r):
    """The row of the request that attempt r belongs to."""
    return np.uint64(s.pool[r].of) if s.rules[0].several else r


@inline
def draws(request):
    """The number under which an attempt draws."""
    return request.k + (request.attempt << ATTEMPT_DRAWS)


@inline
def take_row(s, c):
    """A free row of the pool."""
    r = np.uint64(c.free_request)
    c.free_request = s.pool[r].next
    c.free_rows -= 1
    return r


@inline
def free_row(s, c, r):
    """Nobody needs row r of the pool any longer: write down what is kept of it."""
    request = s.pool[r]
    if c.keep != 0 and request.attempt >= 0:
        write_row(s.rows[np.uint64(c.rows)], request)
        c.rows += 1
    request.stage = NOWHERE
    request.next = c.free_request
    c.free_request = r
    c.free_rows += 1


@inline
def write_row(row, request):
    """Copy what is kept of an attempt."""
    row[0], row[1], row[2], row[3] = request.k, request.sent, request.at_balancer, request.at_server
    row[4], row[5], row[6], row[7] = request.start, request.depart, request.back, request.done
    row[8], row[9], row[10], row[11] = request.server, request.outcome, request.attempt, request.answer
    row[12], row[13], row[14] = request.balancer, request.source, request.kind
