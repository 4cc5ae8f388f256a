"""Server selection as in NGINX and HAProxy, where the candidates depend on the request. Compiled by Numba.

The servers that a request has tried are withdrawn from its balancer's candidates (candidates.py) while the strategy chooses. If none is
left, the backup servers are filtered in the same way.
"""

from collections.abc import Sequence

import numpy as np

from simulator.parts.balancing.hashing import hashed
from simulator.parts.balancing.proxy_hashes import is_among
from simulator.systems.load_balancer.kernel.alarms import set_alarm
from simulator.systems.load_balancer.kernel.assignment import assign, find_route
from simulator.systems.load_balancer.kernel.balancers import at_once, is_lost, is_own, pinned_server
from simulator.systems.load_balancer.kernel.candidates import list_pooled, list_rotation, review, withdraw
from simulator.systems.load_balancer.kernel.completion import awaited, release
from simulator.systems.load_balancer.kernel.health_checks import is_healthy
from simulator.systems.load_balancer.kernel.passive_checks import is_suspended, note_choice
from simulator.systems.load_balancer.kernel.proxy_queue import can_accept, enqueue, is_full, signal_free
from simulator.systems.load_balancer.kernel.proxy_state import ACCEPT, PER_SERVER, SHARED, SKIP_FULL, UNTRIED, WAIT_FOR_ANY
from simulator.systems.load_balancer.kernel.retry_targets import count_tried, get_tried, note_tried, was_tried
from simulator.systems.load_balancer.kernel.scheduling import draws, plain, whole_of
from simulator.systems.load_balancer.kernel.state_types import Attempt, Kernel, Row
from simulator.systems.load_balancer.layout import ANSWERED, BALANCER, LOST, NO_SERVER, OVERFLOW, TRY_TIMEOUT

ONLY_FULL = -1
"""In place of the number of candidates: there would be some, but they are full."""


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
    shares_line = policy.queues != 0 and policy.when_full == SKIP_FULL and request.route == 0
    if shares_line and count != 0 and (count == ONLY_FULL or s.lines[b, SHARED].head >= 0):
        for i in range(count):
            signal_free(s, b, s.candidates[b, i])
        restore_tried(s, b, whole)
        return enqueue(s, r, b, SHARED)
    server = choose_candidate(s, b, request, whole.avoids if is_retry else -1) if count > 0 else -1
    restore_tried(s, b, whole)
    if server < 0:
        request.answer = OVERFLOW if count == ONLY_FULL else NO_SERVER
        return ANSWERED
    return send_or_wait(s, r, b, server, SHARED if policy.when_full == WAIT_FOR_ANY else PER_SERVER + server)


@plain
def list_candidates(s: Kernel, b: Row, request: Attempt, whole: Attempt) -> int:
    """Set an attempt's route and its candidates. Returns their number, or ONLY_FULL."""
    request.route, count = 0, s.choice[b]
    if s.rules[0].routed or s.rules[0].zoned:
        count = find_route(s, b, request)
    if request.route > 0:
        list_pooled(s, b, count)
        kept = keep_untried(s, b, whole, s.pooled, count)
        return list_full(s, b, whole, count) if kept == ONLY_FULL and s.policy[0].queues else kept
    list_rotation(s, b)
    primaries = keep_untried(s, b, whole, s.eligible[b], count)
    if primaries > 0 or not s.policy[0].has_backups or (primaries == ONLY_FULL and s.policy[0].queues):
        return primaries
    count = list_backups(s, b)
    list_pooled(s, b, count)
    backups = keep_untried(s, b, whole, s.pooled, count)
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
def list_full(s: Kernel, b: Row, whole: Attempt, count: int) -> int:
    """Make the full ones of the first `count` servers in `pooled` the candidates, to wait for one of them. Returns their number."""
    front = s.fronts[b]
    for i in range(count):
        if is_open_to(s, b, whole, s.pooled[i]):
            s.candidates[b, front.candidates] = s.pooled[i]
            front.candidates += 1
    return front.candidates


@plain
def keep_untried(s: Kernel, b: Row, whole: Attempt, servers: Sequence[int], count: int) -> int:
    """Withdraw the servers that a request has tried. Returns what list_candidates does. servers[:count]: where the candidates are from."""
    for i in range(count_tried(whole)):
        withdraw(s, b, get_tried(whole, i))
    if s.fronts[b].candidates == 0 and s.policy[0].skips_full:
        for i in range(count):
            if is_open_to(s, b, whole, servers[i]):
                return ONLY_FULL
    return s.fronts[b].candidates


@plain
def restore_tried(s: Kernel, b: Row, whole: Attempt) -> None:
    """Undo keep_untried."""
    for i in range(count_tried(whole)):
        review(s, b, get_tried(whole, i))


@plain
def is_open_to(s: Kernel, b: Row, whole: Attempt, server: int) -> bool:
    """Whether a request could use a server that has a free connection."""
    return not is_suspended(s, b, np.uint64(server)) and not was_tried(whole, server)


@plain
def choose_candidate(s: Kernel, b: Row, request: Attempt, avoided: int) -> int:
    """Ask the strategy, without the avoided server if there are others. A lookup table may still return that one, but no other outsider."""
    rules, front = s.rules[0], s.fronts[b]
    if avoided >= 0 and front.candidates > 1:
        withdraw(s, b, avoided)
    server: int = pinned_server(s, b, request, front.candidates) if rules.fronted else -1
    if server < 0:
        source = s.sources[1, request.k] if request.k < s.sources.shape[1] else request.source
        server = s.pick(draws(request), source, b, request.route, front.candidates if rules.narrows else s.choice[b])
        if server != avoided and not is_among(s.candidates[b], front.candidates, server):
            server = s.candidates[b, hashed(rules.strategy_key, source) % front.candidates]
    if avoided >= 0:
        review(s, b, avoided)
    return server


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
    if policy.passive and note_choice(s, b, server):
        review(s, b, server)
    return assign(s, r, b, server)
