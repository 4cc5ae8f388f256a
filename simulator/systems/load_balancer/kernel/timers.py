"""What happens when a timer in the kernel's heap has run out. Compiled by Numba."""

import numpy as np

from simulator.systems.load_balancer.kernel.alarms import set_alarm, take_entry
from simulator.systems.load_balancer.kernel.arrivals import send_after_thought, strike
from simulator.systems.load_balancer.kernel.attempts import another_attempt, goes_on, hedge, send_error, settle
from simulator.systems.load_balancer.kernel.balancers import fail_over, idle, is_lost
from simulator.systems.load_balancer.kernel.completion import end_request, forget, give_up
from simulator.systems.load_balancer.kernel.health_checks import watch_servers
from simulator.systems.load_balancer.kernel.proxy_queue import dispatch, expire
from simulator.systems.load_balancer.kernel.retry_targets import release_slot
from simulator.systems.load_balancer.kernel.scheduling import plain
from simulator.systems.load_balancer.kernel.server_health import CHECK
from simulator.systems.load_balancer.kernel.server_queues import cancel, shed_next
from simulator.systems.load_balancer.kernel.servers import server_event
from simulator.systems.load_balancer.kernel.streams import is_downloading
from simulator.systems.load_balancer.layout import (
    ALARMS, BALANCER, CANCEL, DISPATCH, FAILOVER, HEDGE, IDLE, IN_SYSTEM, LOST, QUEUE_TIMEOUT, RETRY, SHEDDING, SLOT_RELEASE, STOP, STRIKE, THOUGHT,
    TIMED_OUT, TRY_TIMEOUT, WAITING,
)


@plain
def fire(s, kind, what, sequence):
    """(row, stage) of the attempt that is to be carried on; stage WAITING where there is none."""
    if kind < ALARMS:
        return ring(s, kind, np.uint64(what), sequence)
    if kind >= STOP:
        if kind == IDLE:
            idle(s, what, sequence)
        elif kind == FAILOVER:
            fail_over(s, what, sequence)
        else:
            server_event(s, s.cells[0], kind, what, sequence)
        return np.uint64(0), WAITING
    if kind >= CHECK:
        watch_servers(s, kind, what)
        return np.uint64(0), WAITING
    if kind == DISPATCH:
        return dispatch(s)
    if kind == SLOT_RELEASE:
        release_slot(s, what)
        return np.uint64(0), WAITING
    if kind == SHEDDING:
        return shed_next(s, what)
    if kind == CANCEL:
        return cancel(s, np.uint64(what), sequence)
    if kind == THOUGHT:
        return send_after_thought(s, what)
    if kind == STRIKE:
        return strike(s, what)
    request = s.pool[np.uint64(what)]
    if kind == RETRY and request.retry_timer == sequence:
        request.retry_timer = -1
        return another_attempt(s, np.uint64(what), 1)
    return np.uint64(what), WAITING


@plain
def ring(s, kind, r, sequence):
    """The same for an entry of an alarm of row r."""
    if not take_entry(s, kind, r, sequence):
        s.cells[0].events -= 1  # how many such entries there are depends on which rows were reused, which is no result
    elif kind == TRY_TIMEOUT:
        return run_out(s, r)
    elif kind == HEDGE:
        return hedge(s, r)
    elif kind == QUEUE_TIMEOUT:
        return expire(s, r)
    else:
        give_up(s, s.cells[0], r)
    return r, WAITING


@plain
def run_out(s, r):
    """Whoever tries waits for attempt r no longer."""
    request, rules = s.pool[r], s.rules[0]
    if is_downloading(s, request):
        request.try_timer = set_alarm(s, s.cells[0].now + s.routes[np.uint64(request.via)].try_timeout, TRY_TIMEOUT, r)
        return r, WAITING
    p = np.uint64(request.of)
    request.given_up = 1
    if request.in_flight:
        forget(s, r, TIMED_OUT)
    if s.pool[p].settled or s.pool[p].outcome != IN_SYSTEM:
        return r, WAITING
    if rules.fronted and rules.retrier == BALANCER and is_lost(s, r):
        settle(s.cells[0], s.pool[p])
        return send_error(s, p, LOST)
    if goes_on(s, r, TIMED_OUT):
        return r, WAITING
    if rules.retrier == BALANCER:
        return send_error(s, p, TIMED_OUT)
    end_request(s, p, request.server, TIMED_OUT)
    return r, WAITING
