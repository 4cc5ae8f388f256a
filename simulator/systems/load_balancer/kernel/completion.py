"""How an attempt and its request end: at the balancer, at the client, in the pool. Compiled by Numba."""

import numpy as np

from simulator.parts.load.workload import think_time
from simulator.systems.load_balancer.kernel.attempts import settle, unlink
from simulator.systems.load_balancer.kernel.candidates import add_load, review
from simulator.systems.load_balancer.kernel.counters import count_outcome
from simulator.systems.load_balancer.kernel.health_checks import note_answer
from simulator.systems.load_balancer.kernel.passive_checks import note_result
from simulator.systems.load_balancer.kernel.proxy_queue import signal_free
from simulator.systems.load_balancer.kernel.retry_rules import count_unrepeatable, has_status, is_retried
from simulator.systems.load_balancer.kernel.scheduling import free_row, inline, later, plain, whole_of
from simulator.systems.load_balancer.layout import BALANCER, CANCELLED, ERROR, FIRST_ATTACK, IN_SYSTEM, NOWHERE, OK, THOUGHT, TIMED_OUT, WAITING


@inline
def awaited(s, request):
    """Whether somebody still waits for this attempt."""
    if s.rules[0].several:
        return is_awaited(s, request)
    return request.outcome == IN_SYSTEM


@plain
def is_awaited(s, request):
    """The same where a request has several attempts."""
    whole = s.pool[np.uint64(request.of)]
    settled = whole.settled and s.rules[0].retrier == BALANCER
    return whole.outcome == IN_SYSTEM and not settled and not request.given_up


@inline
def forget(s, r, outcome):
    """The balancer counts attempt r as in flight no longer, and the strategy may learn from it."""
    c, request = s.cells[0], s.pool[r]
    b, server = np.uint64(request.balancer), np.uint64(request.server)
    request.in_flight = 0
    add_load(s, b, request.server, -1)
    if s.rules[0].selects:
        signal_free(s, b, request.server)
        if s.policy[0].passive:
            is_passed_on = outcome == ERROR and not (s.rules[0].several and is_retried(s, request, outcome))
            if note_result(s, request, OK if is_passed_on else outcome):
                review(s, b, request.server)
    if outcome == CANCELLED:
        return
    if s.rules[0].watches and not is_uncounted_timeout(s, request, outcome):
        is_tolerated = outcome == ERROR and not has_status(s.guards[0].error_statuses, request)
        note_answer(s, b, server, OK if is_tolerated else outcome)
    if s.rules[0].observes:
        s.observe(request.server, c.now - request.picked, outcome, b, request.route)


@plain
def is_uncounted_timeout(s, request, outcome):
    """An error window ignores a client that gives up, as Caddy does. Otherwise one deadline could start a timer for each part of a fan-out."""
    if outcome != TIMED_OUT or s.guards[0].error_window < 0:
        return False
    return not (s.rules[0].several and s.rules[0].retrier == BALANCER and request.given_up)


@inline
def end_request(s, p, server, outcome):
    """Request p is over for its client, now; `server` (-1: none) had the attempt that decided it."""
    whole = s.pool[p]
    whole.done = s.cells[0].now
    count_outcome(s, p, server, outcome)
    if s.rules[0].counts_repeats:
        count_unrepeatable(s, whole, outcome)
    if s.rules[0].has_routes and whole.via > 0:
        whole.deadline_sequence = -1
    elif s.rules[0].gives_up:
        unlink_deadline(s, p)
    if s.rules[0].several:
        settle(s.cells[0], whole)
    if s.rules[0].closed > 0:
        think(s, whole)


@plain
def think(s, whole):
    """The client of a request thinks before it sends its next one; an attacker does not wait for answers."""
    c = s.cells[0]
    if whole.k >> FIRST_ATTACK == 0:
        later(s, c, c.now + think_time(s.rules[0], whole.k), THOUGHT, whole.source)


@plain
def give_up(s, c, p):
    """The deadline of request p has come: its client gives up. What is under way goes on."""
    whole = s.pool[p]
    end_request(s, p, whole.server, TIMED_OUT)
    if whole.in_flight:
        forget(s, p, TIMED_OUT)
    r = whole.sibling if s.rules[0].several else -1
    while r >= 0:
        if s.pool[np.uint64(r)].in_flight:
            forget(s, np.uint64(r), TIMED_OUT)
        r = s.pool[np.uint64(r)].sibling
    if whole.open == 0:
        free_row(s, c, p)


@inline
def unlink_deadline(s, r):
    """Request r has no deadline any longer."""
    c, earlier, later = s.cells[0], s.pool[r].earlier, s.pool[r].later
    if earlier >= 0:
        s.pool[np.uint64(earlier)].later = later
    else:
        c.first_deadline = later
    if later >= 0:
        s.pool[np.uint64(later)].earlier = earlier
    else:
        c.last_deadline = earlier


@inline
def release(s, r):
    """Nothing more will happen to attempt r; its row, and that of its request, are freed when nobody needs them."""
    c, request, p = s.cells[0], s.pool[r], whole_of(s, r)
    whole = s.pool[p]
    whole.open -= 1
    request.stage = WAITING
    if s.rules[0].fronted and request.entry:
        request.entry = 0
        s.fronts[np.uint64(request.balancer)].entries -= 1
    if s.rules[0].several:
        request.try_timer = request.cancel = -1
        c.retrying -= request.is_retry
        request.is_retry = 0
        if r != p:
            request.outcome = TIMED_OUT if request.given_up else request.answer
            unlink(s, p, r)
            free_row(s, c, r)
    if whole.open == 0:
        free_row(s, c, p)
    return NOWHERE
