"""Where and when a proxy retries. Compiled by Numba.

NGINX tries each server once, but an only server again after a reset on a reused connection. HAProxy retries the same server and keeps its
connection slot while it waits, so load-based strategies see a dead server as busy. A redispatched retry avoids that server instead, and
waits only if there is no other.

Sources: NGINX 1.22, ngx_http_upstream.c; HAProxy 3.3, stream.h (stream_choose_redispatch) and backend.c (back_handle_st_cer).
"""

import numpy as np

from simulator.systems.load_balancer.kernel.candidates import add_load
from simulator.systems.load_balancer.kernel.proxy_queue import is_eligible, signal_free
from simulator.systems.load_balancer.kernel.proxy_state import REDISPATCH, SAME_SERVER, UNTRIED, WAIT_FOR_SERVER
from simulator.systems.load_balancer.kernel.scheduling import later, plain
from simulator.systems.load_balancer.kernel.server_health import BALANCER_BITS, SERVER_BITS
from simulator.systems.load_balancer.kernel.state_types import Attempt, Kernel, Route
from simulator.systems.load_balancer.layout import REFUSED, RESET, SLOT_RELEASE

SERVER_MASK, BALANCER_MASK = (1 << SERVER_BITS) - 1, (1 << BALANCER_BITS) - 1
SERVERS_PER_WORD = 6
"""A request's tried servers are packed into two words, SERVER_BITS each. It has at most 11 attempts."""


@plain
def note_tried(whole: Attempt, server: int) -> None:
    """Add a server to those that a request has tried."""
    if whole.tried_low >> (SERVER_BITS * (SERVERS_PER_WORD - 1)) == 0:
        whole.tried_low = whole.tried_low << SERVER_BITS | (server + 1)
    else:
        whole.tried_high = whole.tried_high << SERVER_BITS | (server + 1)


@plain
def count_tried(whole: Attempt) -> int:
    """The number of servers that a request has tried."""
    count = 0
    while count < 2 * SERVERS_PER_WORD and get_tried(whole, count) >= 0:
        count += 1
    return count


@plain
def get_tried(whole: Attempt, i: int) -> int:
    """One of the servers that a request has tried, or -1 if they are fewer."""
    if i < SERVERS_PER_WORD:
        return (whole.tried_low >> SERVER_BITS * i & SERVER_MASK) - 1
    return (whole.tried_high >> SERVER_BITS * (i - SERVERS_PER_WORD) & SERVER_MASK) - 1


@plain
def was_tried(whole: Attempt, server: int) -> bool:
    """Whether a request has tried a server."""
    found = False
    for i in range(count_tried(whole)):
        found |= get_tried(whole, i) == server
    return found


@plain
def may_retry(s: Kernel, whole: Attempt, answer: int) -> bool:
    """Whether a request is within the retry deadline and, if each server is tried once, has fewer attempts than there are servers."""
    route = s.routes[np.uint64(whole.via)]
    if 0 <= route.within <= s.cells[0].now - whole.at_balancer:
        return False
    if route.target != UNTRIED:
        return True
    return whole.made < len(s.nodes) - s.policy[0].disabled or (answer == RESET and len(s.nodes) == 1)


@plain
def plan_retry(s: Kernel, failed: Attempt, whole: Attempt, answer: int, backoff: int) -> int:
    """Decide where the retry of a failed attempt goes. Returns the time until it starts."""
    c, policy, b, server = s.cells[0], s.policy[0], np.uint64(failed.balancer), failed.server
    route = s.routes[np.uint64(whole.via)]
    wait = backoff + (route.wait if answer == REFUSED or route.wait_always else 0)
    whole.stays_at = whole.avoids = -1
    if answer == RESET and len(s.nodes) == 1:
        whole.tried_low = whole.tried_high = 0
    if server < 0 or (route.target != SAME_SERVER and route.target != REDISPATCH):
        return wait
    if route.target == REDISPATCH:
        several = s.choice[b] > 1
        if (several and policy.when_full != WAIT_FOR_SERVER) or is_redispatch_due(route, whole.made) or not is_eligible(s, b, server):
            whole.avoids = server
            return backoff if several else wait
    whole.stays_at, whole.stays_on_route = server, failed.route
    add_load(s, b, server, 1)
    later(s, c, c.now + wait, SLOT_RELEASE, (s.fronts[b].epoch << BALANCER_BITS | failed.balancer) << SERVER_BITS | server)
    return wait


@plain
def is_redispatch_due(route: Route, retry: int) -> bool:
    """Whether retry number `retry`, from 1, chooses a server again. A negative interval counts back from the last retry."""
    every = route.redispatch_every
    if every < 0:
        every = max(1, route.tries + every)
    return every > 0 and retry % every == 0


@plain
def release_slot(s: Kernel, what: int) -> None:
    """A retry gives up the connection slot that it kept, just before it starts, unless its balancer has crashed since."""
    b, server = (what >> SERVER_BITS) & BALANCER_MASK, what & SERVER_MASK
    if s.fronts[b].epoch == what >> (SERVER_BITS + BALANCER_BITS):
        add_load(s, b, server, -1)
        signal_free(s, b, server)
