"""A server whose packets vanish. Nothing is refused or reset, so both ends retransmit until a timeout ends it. Compiled by Numba.

A retransmission is the only moment at which an attempt finds out that the server is back. Its intervals double, so a short outage
can delay a request for up to twice as long as it lasted.

Sources: RFC 6298 (the first timeout of 1 s, and its doubling); Linux, tcp(7) (tcp_syn_retries, TCP_RTO_MIN, TCP_RTO_MAX).
"""

import numpy as np

from simulator.engine.clock import MS, NEVER, S
from simulator.systems.load_balancer.kernel.alarms import set_alarm
from simulator.systems.load_balancer.kernel.completion import awaited
from simulator.systems.load_balancer.kernel.scheduling import later, plain, travel
from simulator.systems.load_balancer.kernel.state_types import Attempt, Kernel, Row
from simulator.systems.load_balancer.layout import (
    BALANCER,
    CONNECT_TIMEOUT,
    CONNECTING,
    LEG_END,
    RESENDING,
    SERVER_BACK,
    TO_BALANCER_AGAIN,
    TO_SERVER,
    TRY_TIMEOUT,
    WAITING,
)

FIRST_SYN_TIMEOUT, FIRST_DATA_TIMEOUT, MAX_TIMEOUT = S, 200 * MS, 120 * S
MAX_CONNECT_TIME = 127 * S
"""Linux gives up after six retransmissions of a SYN."""


@plain
def begin_connecting(s: Kernel, r: Row) -> int:
    """Attempt r would have reached its server now. Returns its stage."""
    request = s.pool[r]
    request.silent_since, request.at_server = s.cells[0].now, -1
    if has_connect_phase(s, request):
        request.try_timer = -1
    return wait_to_connect(s, r)


@plain
def keep_connecting(s: Kernel, r: Row) -> int:
    """Attempt r has reached its connect timeout, or is sent again. Returns its stage."""
    now, request = s.cells[0].now, s.pool[r]
    if now >= connect_deadline(s, request) or is_abandoned(s, request):
        request.answer, request.back = CONNECT_TIMEOUT, now
        return TO_BALANCER_AGAIN
    if s.nodes[np.uint64(request.server)].unreachable:
        return wait_to_connect(s, r)
    request.at_server = now
    if has_connect_phase(s, request):
        request.try_timer = set_alarm(s, now + s.routes[np.uint64(request.via)].try_timeout, TRY_TIMEOUT, r)
    return TO_SERVER


@plain
def wait_to_connect(s: Kernel, r: Row) -> int:
    """Wait for the next retransmission or the connect timeout."""
    request = s.pool[r]
    first_timeout = FIRST_DATA_TIMEOUT if is_reused(s, request) else FIRST_SYN_TIMEOUT
    request.stage = CONNECTING
    later(s, s.cells[0], min(next_retransmission(s, request, first_timeout), connect_deadline(s, request)), LEG_END, r)
    return WAITING


@plain
def begin_resending(s: Kernel, r: Row) -> int:
    """The response to attempt r has vanished. Returns its stage."""
    s.pool[r].silent_since = s.cells[0].now
    return keep_resending(s, r)


@plain
def keep_resending(s: Kernel, r: Row) -> int:
    """The server sends its response to attempt r again. Returns its stage."""
    request = s.pool[r]
    if is_abandoned(s, request):
        return TO_BALANCER_AGAIN
    if not s.nodes[np.uint64(request.server)].unreachable:
        stage: int = travel(s, r, SERVER_BACK, TO_BALANCER_AGAIN)
        return stage
    request.stage = RESENDING
    later(s, s.cells[0], next_retransmission(s, request, FIRST_DATA_TIMEOUT), LEG_END, r)
    return WAITING


@plain
def next_retransmission(s: Kernel, request: Attempt, first_timeout: int) -> int:
    """With doubling, each interval is as long as all earlier ones together, plus the first."""
    now = s.cells[0].now
    return now + min(now - request.silent_since + first_timeout, MAX_TIMEOUT)


@plain
def connect_deadline(s: Kernel, request: Attempt) -> int:
    """A request on a reused connection has been sent, so no connect timeout helps it."""
    if is_reused(s, request):
        return NEVER
    timeout = s.routes[np.uint64(request.via)].connect_timeout
    return request.silent_since + (MAX_CONNECT_TIME if timeout < 0 else min(timeout, MAX_CONNECT_TIME))


@plain
def has_connect_phase(s: Kernel, request: Attempt) -> bool:
    """Whether the balancer's per-attempt timeout waits for the connection, as it does in proxies that have a connect timeout."""
    route = s.routes[np.uint64(request.via)]
    return route.connect_timeout >= 0 and route.try_timeout >= 0 and s.rules[0].retrier == BALANCER and not is_reused(s, request)


@plain
def is_reused(s: Kernel, request: Attempt) -> bool:
    """Whether an attempt took an idle connection."""
    return s.rules[0].reuses != 0 and request.closes >= 0


@plain
def is_abandoned(s: Kernel, request: Attempt) -> bool:
    """Whether the balancer has closed the attempt's connection. It keeps that of a hedged request's loser open."""
    return request.in_flight == 0 and not awaited(s, request)
