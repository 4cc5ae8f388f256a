"""The traffic kernel: one loop over the events of a load balancer, compiled by Numba.

Events are ordered by (time, sequence in which they were scheduled). There are five sources of
them: the next arrival, the tournament of departures, the heap of messages on their way, the heap of
timers, and the list of deadlines (the main route's timeout, so the order of sending is the order of
the deadlines). A leg without delay takes no event: the request is there at once.

The loop can stop anywhere between two events and go on later with the very same result. It stops
early when an array is full; Python makes room (simulation.py) and calls it again.
"""

import numpy as np
from simulator.parts.jit.priority_queues import before, heap_drop
from simulator.systems.load_balancer.actions import DOWN, PAUSED, REMOVED
from simulator.systems.load_balancer.kernel.admission import admit
from simulator.systems.load_balancer.kernel.arrivals import begin, one_more_part, send
from simulator.systems.load_balancer.kernel.assignment import assign, find_route
from simulator.systems.load_balancer.kernel.attempts import goes_on, watch_attempt
from simulator.systems.load_balancer.kernel.balancers import do_deed, front, front_again, pinned_server, set_out
from simulator.systems.load_balancer.kernel.completion import awaited, end_request, forget, give_up, release
from simulator.systems.load_balancer.kernel.connections import give_back
from simulator.systems.load_balancer.kernel.counters import queue_up, take_slot
from simulator.systems.load_balancer.kernel.health_checks import begin_checks, choose
from simulator.systems.load_balancer.kernel.keep_alive import keep_idle
from simulator.systems.load_balancer.kernel.retry_rules import count_delivery
from simulator.systems.load_balancer.kernel.sampling import note_levels
from simulator.systems.load_balancer.kernel.scheduling import draws, has_delays, inline, plain, travel, whole_of
from simulator.systems.load_balancer.kernel.selection import accept, leave_queue
from simulator.systems.load_balancer.kernel.server_cache import consult_cache
from simulator.systems.load_balancer.kernel.server_errors import fail_after_work, fail_at_once
from simulator.systems.load_balancer.kernel.server_queues import free_slot, start, start_next
from simulator.systems.load_balancer.kernel.server_truth import note_arrival, note_departure, note_passage
from simulator.systems.load_balancer.kernel.servers import begin_chance, enqueue, join_sharing, leave_sharing
from simulator.systems.load_balancer.kernel.streams import can_open_stream, open_stream
from simulator.systems.load_balancer.kernel.timers import fire
from simulator.systems.load_balancer.kernel.unreachable import begin_connecting, begin_resending, keep_connecting, keep_resending
from simulator.systems.load_balancer.layout import (
    ANSWERED, AT_SERVER, BALANCER, BALANCING, CANCELLED, CHANGED, CHOOSING, CLIENT, CLIENT_BACK, CLIENT_OUT, CRASHED, FINISHED, HEAP_FULL, IN_SYSTEM,
    LEAVING, LEG_END, NOWHERE, NO_SERVER, OK, PASSING, PENDING, POOL_FULL, PRIORITY, QUEUED, REFUSED, REJECTED, RESET, ROWS_AT_ONCE, ROWS_FULL,
    SERVER_BACK, SHARING, TABLE_STALE, TO_BALANCER, TO_BALANCER_AGAIN, TO_CLIENT, TO_SERVER, WAITING, CONNECTING, RESENDING,
)

ARRIVAL, DEPARTURE, MESSAGE, TIMER, DEADLINE = range(5)
EVENTS_AT_ONCE = 16
"""One event puts fewer than so many others into the heap."""


def run(s, stops, levels, victims, wake):
    """Run every event with time <= stops[-1]; FINISHED, or what is missing where it stopped before.

    stops: int64[i], ascending; the first `reached` of them are behind it. levels: int64[i, 1 + n], where it notes at each
    stop how many requests are in the system and at each server; or wider, for whole samples; or empty.
    First, at now: server `wake` (-1: none), which was paused, starts what waits in its queue, and the requests in
    `victims` (int64[:]) fail because their server crashed.
    """
    c = s.cells[0]
    c.reached = failed = 0
    until = stops[0]
    catch_up(s, c, wake)
    c.room = 0
    while True:
        if failed < len(victims):
            r, stage = np.uint64(victims[failed]), AT_SERVER
            s.pool[r].answer = CRASHED
            failed += 1
        else:
            kind, time = next_event(s, c)
            if time > until:
                c.now = until
                if len(levels) > 0:
                    note_levels(s, c, levels[c.reached])
                c.reached += 1
                if c.reached == len(stops):
                    return FINISHED
                until = stops[c.reached]
                continue
            if c.room == 0:
                said = look_for_room(s, c)
                if said != FINISHED:
                    return said
            c.room -= 1
            c.now = time
            c.events += 1
            r, stage = happen(s, c, kind)
        carry(s, r, stage)


@inline
def happen(s, c, kind):
    """(row, stage) of the attempt that the earliest event concerns; stage WAITING where there is nothing to carry on."""
    if kind == ARRIVAL:
        r = send(s, c)
        return r, travel(s, r, CLIENT_OUT, TO_BALANCER)
    if kind == DEPARTURE:
        return vacate(s, c), AT_SERVER
    if has_delays(s) and kind == MESSAGE:
        r = np.uint64(s.messages[0].what)
        heap_drop(s.messages, c.travelling)
        c.travelling -= 1
        return r, s.pool[r].stage
    if s.rules[0].gives_up and kind == DEADLINE:
        give_up(s, c, np.uint64(c.first_deadline))
        return np.uint64(0), WAITING
    first = s.heap[0]
    event, what, sequence = first.kind, first.what, first.sequence
    heap_drop(s.heap, c.on_the_way)
    c.on_the_way -= 1
    if not s.rules[0].timed or event == LEG_END:
        return np.uint64(what), s.pool[np.uint64(what)].stage
    return fire(s, event, what, sequence)


@plain
def wake_up(s, c, server):
    """A server that was paused starts what waits in its queue."""
    node = s.nodes[server]
    while node.free > 0 and node.queued > 0:
        take_slot(node, c.now)
        start_next(s, node, s.slots[node.first + node.free].free)


@plain
def catch_up(s, c, wake):
    """What Python has done, or asks for, comes before all events."""
    if c.refresh:
        choose_anew(s, c)
    if c.arrival_sequence == 0:
        begin_all(s, c)
    if c.deed:
        do_deed(s, c)
    if wake >= 0:
        wake_up(s, c, wake)
    if s.rules[0].watchful and c.watched < len(s.nodes):
        begin_checks(s, c)


@plain
def choose_anew(s, c):
    """Something was done to servers: every balancer looks at all of them again."""
    c.refresh = 0
    for b in range(len(s.watch)):
        choose(s, b)


@plain
def begin_all(s, c):
    """Before the first event: what is to be sent, then what chance does to servers."""
    begin(s, c)
    if s.rules[0].restless:
        begin_chance(s, c)


@plain
def look_for_room(s, c):
    """What Python must do before the next event; FINISHED where it need not do anything for the next `room` events."""
    if c.free_rows < ROWS_AT_ONCE:
        return POOL_FULL
    if c.keep != 0 and c.rows + ROWS_AT_ONCE > len(s.rows):
        return ROWS_FULL
    if c.on_the_way + EVENTS_AT_ONCE > len(s.heap):
        return HEAP_FULL
    if c.stale:
        return TABLE_STALE
    if c.changed:
        return CHANGED
    c.room = min(c.free_rows // ROWS_AT_ONCE, (len(s.heap) - c.on_the_way) // EVENTS_AT_ONCE)
    if c.keep != 0:
        c.room = min(c.room, (len(s.rows) - c.rows) // ROWS_AT_ONCE)
    return FINISHED


@inline
def next_event(s, c):
    """(kind, time) of the earliest event."""
    kind, time, sequence = ARRIVAL, c.next_arrival, c.arrival_sequence
    first = s.tree[1]
    if before(first.time, first.sequence, time, sequence):
        kind, time, sequence = DEPARTURE, first.time, first.sequence
    if has_delays(s) and c.travelling > 0 and before(s.messages[0].time, s.messages[0].sequence, time, sequence):
        kind, time, sequence = MESSAGE, s.messages[0].time, s.messages[0].sequence
    if c.on_the_way > 0 and before(s.heap[0].time, s.heap[0].sequence, time, sequence):
        kind, time, sequence = TIMER, s.heap[0].time, s.heap[0].sequence
    if s.rules[0].gives_up and c.first_deadline >= 0:
        request = s.pool[np.uint64(c.first_deadline)]
        if before(request.sent + c.timeout, request.deadline_sequence, time, sequence):
            kind, time = DEADLINE, request.sent + c.timeout
    return kind, time


@inline
def carry(s, r, stage):
    """Request r is at the end of the leg `stage`: take it further until something takes time.

    What mostly follows stands below: a request falls through from one question to the next.
    """
    while stage != WAITING and stage != NOWHERE:
        if stage == TO_BALANCER or stage == BALANCING:
            stage = front(s, r, stage) if s.rules[0].fronted else CHOOSING
            if stage == CHOOSING:
                stage = balance(s, r)
        if s.rules[0].selects and stage == QUEUED:
            stage = leave_queue(s, r)
        if s.rules[0].pooled and stage == PENDING:
            stage = set_out(s, r)
        if stage == CONNECTING and s.rules[0].faulty:
            stage = keep_connecting(s, r)
        if stage == TO_SERVER:
            stage = join(s, r)
            if stage == WAITING:
                return
        if stage == AT_SERVER:
            stage = leave(s, r)
        if stage == LEAVING:
            stage = reply(s, r)
        if stage == RESENDING and s.rules[0].faulty:
            stage = keep_resending(s, r)
        if stage == TO_BALANCER_AGAIN or stage == PASSING:
            stage = answer(s, r, stage)
        if stage == ANSWERED:
            stage = pass_on(s, r)
        if stage == TO_CLIENT:
            receive(s, r)
            return


@inline
def balance(s, r):
    """Attempt r reaches the balancer, which picks a server, unless nobody waits for it any longer."""
    rules, request = s.rules[0], s.pool[r]
    if not awaited(s, request):
        return release(s, r)
    if rules.several and rules.retrier == BALANCER:
        watch_attempt(s, r)
    if rules.fan_out > 1 and s.pool[np.uint64(request.of)].made < rules.fan_out:
        one_more_part(s, np.uint64(request.of))
    b = np.uint64(request.balancer)
    if rules.guarded:
        request.answer = admit(s, b, request)
        if request.answer != IN_SYSTEM:
            return ANSWERED
    if rules.selects:
        return accept(s, r, b)
    request.route, count = 0, s.choice[b]
    if rules.routed or rules.zoned:
        count = find_route(s, b, request)
    if count == 0:
        request.answer = NO_SERVER
        return ANSWERED
    chosen = pinned_server(s, b, request, count) if rules.fronted else -1
    if chosen < 0:
        chosen = s.pick(draws(request), request.source, b, request.route, count)
    return assign(s, r, b, chosen)


@inline
def join(s, r):
    """Request r reaches its server: it starts, waits, is rejected, or finds nobody there."""
    request = s.pool[r]
    node = s.nodes[np.uint64(request.server)]
    if s.rules[0].faulty and node.unreachable:
        return begin_connecting(s, r)
    if node.state == DOWN or node.state >= REMOVED:
        request.answer = REFUSED
        return LEAVING
    if s.rules[0].reuses and 0 <= request.closes <= s.cells[0].now:
        request.answer = RESET
        return LEAVING
    if s.rules[0].cancels and request.cancelled:
        request.answer = CANCELLED
        return LEAVING
    if s.rules[0].counts_repeats:
        count_delivery(s, request)
    if s.rules[0].faulty and fail_at_once(s, node, request):
        if s.rules[0].serves:
            s.served(request.server, 0, note_passage(s, r), request.answer, request.route)
        return LEAVING
    if s.rules[0].faulty and can_open_stream(s, node, request):
        return open_stream(s, r)
    idle = node.state != PAUSED and node.free > 0
    if not idle and node.limit >= 0 and node.queued >= node.limit:
        request.answer = REJECTED
        return LEAVING
    request.stage = AT_SERVER
    if s.rules[0].caches:
        consult_cache(s, request)
    if s.rules[0].truthful:
        note_arrival(s, r)
    if s.rules[0].ordered and node.discipline == SHARING:
        join_sharing(s, s.cells[0], node, r)
        return WAITING
    if idle:
        take_slot(node, s.cells[0].now)
        start(s, node, r, s.slots[np.uint64(node.first + node.free)].free)
        return WAITING
    if s.rules[0].ordered and node.discipline == PRIORITY:
        enqueue(s, s.cells[0], node, r)
        return WAITING
    if node.queued > 0:
        s.pool[np.uint64(node.tail)].next = r
    else:
        node.head = r
        node.waits_since = s.cells[0].now
    node.tail = r
    queue_up(node, s.cells[0].now)
    return WAITING


@inline
def vacate(s, c):
    """The earliest departure: its request, whose slot goes to the next in the queue or falls idle."""
    index = s.tree[1].slot
    slot = s.slots[np.uint64(index)]
    node = s.nodes[np.uint64(slot.server)]
    if s.rules[0].ordered and node.discipline == SHARING:
        return leave_sharing(s, c, node)
    r = np.uint64(slot.request)
    s.pool[r].answer = OK
    if node.queued > 0:
        start_next(s, node, index)
    else:
        free_slot(s, node, index)
    return r


@inline
def leave(s, r):
    """Attempt r leaves its server, done or failed."""
    c, rules, request = s.cells[0], s.rules[0], s.pool[r]
    if rules.faulty:
        fail_after_work(s, request)
    if request.at_server >= c.warm:
        node = s.nodes[np.uint64(request.server)]
        node.sojourn += c.now - request.at_server
        node.left += 1
    if rules.truthful:
        note_departure(s, r)
        if rules.serves:
            s.served(request.server, c.now - request.at_server, request.ahead, request.answer, request.route)
    return LEAVING


@inline
def reply(s, r):
    """The server's answer, or the error that stands for it, sets out for the balancer."""
    s.pool[r].depart = s.cells[0].now
    if s.rules[0].faulty and s.nodes[np.uint64(s.pool[r].server)].unreachable:
        return begin_resending(s, r)
    return travel(s, r, SERVER_BACK, TO_BALANCER_AGAIN)


@inline
def answer(s, r, stage):
    """The answer reaches the balancer, which passes it on, unless nobody waits for it any longer."""
    request = s.pool[r]
    if request.in_flight:
        if s.rules[0].reuses:
            keep_idle(s, request)
        forget(s, r, request.answer)
    if s.rules[0].pooled and request.connected:
        give_back(s, r)
    if not awaited(s, request):
        return release(s, r)
    if s.rules[0].fronted:
        stage = front_again(s, r, stage)
        if stage != CHOOSING:
            return stage
    return ANSWERED


@inline
def pass_on(s, r):
    """The balancer passes on what attempt r has brought, unless it tries again."""
    rules = s.rules[0]
    if rules.several and rules.retrier == BALANCER and goes_on(s, r, s.pool[r].answer):
        return release(s, r)
    return travel(s, r, CLIENT_BACK, TO_CLIENT)


@inline
def receive(s, r):
    """The answer reaches the client, which may have given up, or tries again."""
    rules, request, p = s.rules[0], s.pool[r], whole_of(s, r)
    if s.pool[p].outcome != IN_SYSTEM:
        return release(s, r)
    if rules.several and rules.retrier == CLIENT and (request.given_up or goes_on(s, r, request.answer)):
        return release(s, r)
    if rules.fan_out > 1:
        end_request(s, p, -1, s.pool[p].gathered)
    else:
        end_request(s, p, request.server, request.answer)
    return release(s, r)
