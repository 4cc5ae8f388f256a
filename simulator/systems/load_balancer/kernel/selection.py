"""Server selection as in NGINX and HAProxy, where the candidates depend on the request. Compiled by Numba.

The candidates, in `pooled`, are the servers in rotation that the request has not tried, that passive checks have not suspended and,
depending on the strategy, that are not full. If none is left, the backup servers are filtered in the same way.
"""

import numpy as np

from simulator.parts.balancing.hashing import hashed
from simulator.parts.balancing.proxy_hashes import is_among
from simulator.systems.load_balancer.kernel.alarms import set_alarm
from simulator.systems.load_balancer.kernel.assignment import assign, find_route
from simulator.systems.load_balancer.kernel.balancers import at_once, is_lost, is_own, pinned_server
from simulator.systems.load_balancer.kernel.completion import awaited, release
from simulator.systems.load_balancer.kernel.health_checks import is_healthy
from simulator.systems.load_balancer.kernel.passive_checks import is_suspended, note_choice
from simulator.systems.load_balancer.kernel.proxy_queue import can_accept, enqueue, is_full, signal_free
from simulator.systems.load_balancer.kernel.proxy_state import ACCEPT, PER_SERVER, SHARED, SKIP_FULL, UNTRIED, WAIT_FOR_ANY
from simulator.systems.load_balancer.kernel.retry_targets import note_tried, was_tried
from simulator.systems.load_balancer.kernel.scheduling import draws, plain, whole_of
from simulator.systems.load_balancer.kernel.state_types import Attempt, Kernel, Row
from simulator.systems.load_balancer.layout import ANSWERED, BALANCER, LOST, NO_SERVER, OVERFLOW, TRY_TIMEOUT


@plain
def accept(s: Kernel, r: Row, b: Row) -> int:
    """Attempt r has passed balancer b's admission checks. Returns its stage."""
    if s.policy[0].max_in_flight >= 0 and is_own(s, r) and (s.lines[b, ACCEPT].head >= 0 or not can_accept(s, b)):
        return enqueue(s, r, b, ACCEPT)
    return select(s, r, b)


@plain
def leave_queue(s: Kernel, r: Row) -> int:
    """Attempt r has been removed from its line: for a server, by the queue timeout or by a crash. Returns its stage."""
    c, rules, request = s.cells[0], s.rules[0], s.pool[r]
    stage: int = ANSWERED
    if not awaited(s, request):
        stage = release(s, r)
    elif rules.fronted and is_lost(s, r):
        stage = at_once(s, r, LOST)
    elif request.answer != OVERFLOW:
        try_timeout = s.routes[np.uint64(request.via)].try_timeout
        if rules.retrier == BALANCER and try_timeout >= 0:
            request.try_timer = set_alarm(s, c.now + try_timeout, TRY_TIMEOUT, r)
        b = np.uint64(request.balancer)
        stage = select(s, r, b) if request.line == ACCEPT else send(s, r, b, request.line - PER_SERVER)
    return stage


@plain
def select(s: Kernel, r: Row, b: Row) -> int:
    """Choose a server for attempt r, or queue or fail it. Returns its stage."""
    policy, request, whole = s.policy[0], s.pool[r], s.pool[whole_of(s, r)]
    is_retry = request.attempt > 0 and request.is_retry != 0
    if is_retry and whole.stays_at >= 0:
        request.route = whole.stays_on_route
        return send_or_wait(s, r, b, whole.stays_at, PER_SERVER + whole.stays_at)
    count = list_candidates(s, b, request, whole)
    if count <= 0:
        request.answer = OVERFLOW if count < 0 else NO_SERVER
        return ANSWERED
    if policy.queues and policy.when_full == SKIP_FULL:
        free = keep_free(s, b, count)
        if request.route == 0 and (free == 0 or s.lines[b, SHARED].head >= 0):
            for i in range(free):
                signal_free(s, b, s.pooled[i])
            return enqueue(s, r, b, SHARED)
        count = free if free > 0 else count
    server = choose_candidate(s, b, request, count, whole.avoids if is_retry else -1)
    return send_or_wait(s, r, b, server, SHARED if policy.when_full == WAIT_FOR_ANY else PER_SERVER + server)


@plain
def list_candidates(s: Kernel, b: Row, request: Attempt, whole: Attempt) -> int:
    """Set an attempt's route, put its candidates into `pooled` and return their number; -1 if there are only full servers and no queue."""
    request.route, count = 0, s.choice[b]
    if s.rules[0].routed or s.rules[0].zoned:
        count = find_route(s, b, request)
    if request.route > 0:
        return keep_usable(s, b, whole, count)
    for i in range(count):
        s.pooled[i] = s.eligible[b, i]
    primaries = keep_usable(s, b, whole, count)
    if primaries > 0:
        return primaries
    backups = keep_usable(s, b, whole, list_backups(s, b))
    return backups if backups != 0 else primaries


@plain
def list_backups(s: Kernel, b: Row) -> int:
    """Put the healthy backup servers into `pooled` and return their number."""
    count = 0
    for server in range(len(s.nodes)):
        if s.nodes[server].backup and is_healthy(s, b, server):
            s.pooled[count] = server
            count += 1
    return min(count, 1) if s.policy[0].first_backup else count


@plain
def keep_usable(s: Kernel, b: Row, whole: Attempt, count: int) -> int:
    """Remove tried and suspended servers from `pooled`, and full ones if there is no queue. Returns what list_candidates does."""
    policy, kept = s.policy[0], count
    if policy.passive:
        kept = keep_unsuspended(s, b, kept)
    if whole.tried_low > 0 and s.routes[np.uint64(whole.via)].target == UNTRIED:
        kept = keep_untried(s, whole, kept)
    if policy.queues or kept == 0:
        return kept
    free = keep_free(s, b, kept)
    return free if free > 0 else -1


@plain
def keep_unsuspended(s: Kernel, b: Row, count: int) -> int:
    """Remove the servers that passive checks have suspended from `pooled`, and return the number left."""
    kept = 0
    for i in range(count):
        server = s.pooled[i]
        if not is_suspended(s, b, np.uint64(server)):
            s.pooled[kept] = server
            kept += 1
    return kept


@plain
def keep_untried(s: Kernel, whole: Attempt, count: int) -> int:
    """Remove the servers that a request has tried from `pooled`, and return the number left."""
    kept = 0
    for i in range(count):
        if not was_tried(whole, s.pooled[i]):
            s.pooled[kept] = s.pooled[i]
            kept += 1
    return kept


@plain
def keep_free(s: Kernel, b: Row, count: int) -> int:
    """Remove full servers from `pooled` and return the number left. If that is 0, `pooled` is unchanged."""
    if not s.policy[0].limits_connections:
        return count
    kept = 0
    for i in range(count):
        if not is_full(s, b, s.pooled[i]):
            s.pooled[kept] = s.pooled[i]
            kept += 1
    return kept


@plain
def keep_others(s: Kernel, count: int, avoided: int) -> int:
    """Remove one server from `pooled`, if it is there, and return the number left."""
    kept = 0
    for i in range(count):
        if s.pooled[i] != avoided:
            s.pooled[kept] = s.pooled[i]
            kept += 1
    return kept


@plain
def choose_candidate(s: Kernel, b: Row, request: Attempt, count: int, avoided: int) -> int:
    """Ask the strategy, without the avoided server if there are others. A lookup table may still return that one, but no other outsider."""
    rules = s.rules[0]
    kept = keep_others(s, count, avoided) if avoided >= 0 and count > 1 else count
    server: int = pinned_server(s, b, request, kept) if rules.fronted else -1
    if server >= 0:
        return server
    source = s.sources[1, request.k] if request.k < s.sources.shape[1] else request.source
    server = s.pick(draws(request), source, b, request.route, kept if rules.narrows else s.choice[b])
    if server == avoided or is_among(s.pooled, kept, server):
        return server
    position: int = hashed(rules.strategy_key, source)
    return s.pooled[position % kept]


@plain
def send_or_wait(s: Kernel, r: Row, b: Row, server: int, line: int) -> int:
    """Send attempt r to a server. If that is full, or others wait for it, the attempt joins `line` or fails."""
    if not is_full(s, b, server) and s.lines[b, PER_SERVER + server].head < 0:
        return send(s, r, b, server)
    if s.policy[0].queues:
        return enqueue(s, r, b, line)
    s.pool[r].answer = OVERFLOW
    return ANSWERED


@plain
def send(s: Kernel, r: Row, b: Row, server: int) -> int:
    """Send attempt r to a server, and note that for retries and passive checks."""
    policy = s.policy[0]
    if s.rules[0].several and s.rules[0].fan_out == 1 and s.routes[np.uint64(s.pool[r].via)].target == UNTRIED:
        note_tried(s.pool[whole_of(s, r)], server)
    if policy.passive:
        note_choice(s, b, server)
    return assign(s, r, b, server)
