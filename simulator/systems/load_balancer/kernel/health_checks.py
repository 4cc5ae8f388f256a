"""What balancers think of servers: active health checks, ejection of outliers, panic. Compiled by Numba.

A check sets out every interval, travels as requests do, and is answered by a server that runs, at once or after
waiting in its queue (queued_checks.py), once it has not stopped; what is not answered in time has failed. An outlier is a server whose answers are errors `consecutive` times
in a row, or whose share of good answers in an interval is too many standard deviations below the mean of all.

Sources: HAProxy 3.0, Configuration Manual, 5.2, inter, rise, fall; Envoy 1.31, Outlier detection (DetectorImpl::ejectHost), and
config.cluster.v3.OutlierDetection; Envoy 1.31, Load balancing, Panic threshold; Caddy 2.11, healthchecks.go (countFailure).
"""

from math import sqrt

from simulator.engine.chance import below
from simulator.parts.load import laws
from simulator.systems.load_balancer.actions import DOWN, DRAINING, PAUSED, REMOVED, STARTING
from simulator.systems.load_balancer.kernel.candidates import outdate_candidates
from simulator.systems.load_balancer.kernel.proxy_queue import signal_free
from simulator.systems.load_balancer.kernel.queued_checks import dequeue_check, enqueue_check
from simulator.systems.load_balancer.kernel.scheduling import later, plain
from simulator.systems.load_balancer.kernel.server_errors import draw_error
from simulator.systems.load_balancer.kernel.server_health import (
    BALANCER_BITS, CHECK, CHECK_BACK, CHECK_LATE, CHECK_REFUSED, CHECK_THERE, CHECK_TURN, ERROR_EXPIRY, SERVER_BITS, SWEEP,
)
from simulator.systems.load_balancer.kernel.servers import changed
from simulator.systems.load_balancer.kernel.zones import further, share_out
from simulator.systems.load_balancer.layout import OK, SERVER_BACK, SERVER_OUT, SHARING

NUMBER = SERVER_BITS + BALANCER_BITS
ROUNDING = 1e-9
"""29 % of 100 servers are 29, though a float says a little less."""


@plain
def choose(s, b):
    """Write down anew which servers balancer b may choose: those not known to be down nor ejected; in a panic, all."""
    c, healthy, there = s.cells[0], 0, 0
    backup = uses_backups(s, b) if s.rules[0].selects else 0
    for server in range(len(s.nodes)):
        if is_member(s, server) and s.nodes[server].backup == backup:
            there += 1
            if is_healthy(s, b, server):
                s.eligible[b, healthy] = server
                healthy += 1
    panics = healthy < s.guards[0].panic_share * there
    if panics:
        healthy = 0
        for server in range(len(s.nodes)):
            if is_member(s, server) and s.nodes[server].backup == backup:
                s.eligible[b, healthy] = server
                healthy += 1
    s.choice[b] = min(healthy, 1) if backup and s.policy[0].first_backup and not panics else healthy
    if s.rules[0].zoned:
        share_out(s, b, panics)
    outdate_candidates(s, b)
    c.stale, c.room = 1, 0
    changed(c)


@plain
def is_member(s, server):
    """Whether a server belongs to those that requests are spread over."""
    return s.nodes[server].state != REMOVED and s.nodes[server].state != DRAINING and s.nodes[server].disabled == 0


@plain
def is_healthy(s, b, server):
    """Whether a server is a member that balancer b has neither marked down nor ejected."""
    return is_member(s, server) and s.standing[b, server].down == 0 and s.standing[b, server].ejected == 0


@plain
def uses_backups(s, b):
    """1 if the only healthy servers are backup servers, else 0."""
    found = 0
    for server in range(len(s.nodes)):
        if is_healthy(s, b, server):
            if s.nodes[server].backup == 0:
                return 0
            found = 1
    return found


@plain
def begin_checks(s, c):
    """Checks of the servers that have none yet, one by one; with the first of them, the search for outliers."""
    guard, balancers, servers = s.guards[0], len(s.watch), len(s.nodes)
    every = balancers * (servers - c.watched)
    if guard.outliers and c.watched == 0:
        for b in range(balancers):
            later(s, c, c.now + guard.sweep, SWEEP, b << SERVER_BITS)
    if guard.checks:
        for i in range(every):
            b, server = i // (servers - c.watched), c.watched + i % (servers - c.watched)
            first = guard.check_interval * (i + 1) // every
            if guard.after_result:  # as in a proxy that was started at an unknown time
                first = (first + below(guard.check_out_key, -2, guard.check_interval)) % guard.check_interval
            if s.groups[s.nodes[server].group].unchecked == 0:
                later(s, c, c.now + first, CHECK, b << SERVER_BITS | server)
    c.watched = servers


@plain
def watch_servers(s, kind, what):
    """An event that concerns no request."""
    b, server = (what >> SERVER_BITS) & ((1 << BALANCER_BITS) - 1), what & ((1 << SERVER_BITS) - 1)
    if kind == SWEEP:
        sweep(s, b)
    elif kind == ERROR_EXPIRY:
        expire_error(s, b, server)
    elif s.nodes[server].state == REMOVED:
        return
    elif kind == CHECK:
        send_check(s, b, server)
    elif kind == CHECK_THERE:
        answer_check(s, b, server, what)
    elif kind == CHECK_TURN:
        serve_check(s, server, dequeue_check(s, server))
    else:
        end_check(s, b, server, what >> NUMBER, kind == CHECK_BACK)


@plain
def send_check(s, b, server):
    """Balancer b checks a server."""
    c, guard, standing, leg = s.cells[0], s.guards[0], s.standing[b, server], s.legs[SERVER_OUT]
    standing.check += 1
    standing.waits = 1
    what = standing.check << NUMBER | b << SERVER_BITS | server
    # The timeout is scheduled first: where it equals the interval, the next check would otherwise make it stale.
    later(s, c, c.now + guard.check_timeout, CHECK_LATE, what)
    if guard.after_result == 0:
        later(s, c, c.now + guard.check_interval, CHECK, b << SERVER_BITS | server)
    there = c.now + further(s, b, server)
    if leg.law != laws.NO_DELAY:
        there += laws.delay(leg.law, leg.a, leg.b, guard.check_out_key, what)
    if there == c.now:
        answer_check(s, b, server, what)
    else:
        later(s, c, there, CHECK_THERE, what)


@plain
def answer_check(s, b, server, what):
    """A check reaches its server, which answers unless it is down or paused. The kernel of a paused server still accepts connections."""
    c, guard, node = s.cells[0], s.guards[0], s.nodes[server]
    refused = node.state == DOWN or node.state == STARTING
    if (refused and guard.fail_on_refusal == 0) or (node.state == PAUSED and guard.connect_only == 0):
        return
    if refused or guard.connect_only:
        return send_result(s, server, what, c.now, not refused)
    if fails_check(s, server, what) and not node.after_work:
        return send_result(s, server, what, c.now, False)
    if not s.rules[0].queues_checks or node.free > 0:
        return serve_check(s, server, what)
    if 0 <= node.limit <= node.queued:
        return send_result(s, server, what, c.now, False)
    if node.discipline == SHARING:
        return serve_check(s, server, what)
    if not node.unreachable:
        enqueue_check(s, b, server, what)


@plain
def fails_check(s, server, what):
    """Whether a check meets the server's errors. Its numbers are negative, and thus apart from those of attempts."""
    return s.guards[0].sees_errors != 0 and draw_error(s, s.nodes[server], -what)


@plain
def serve_check(s, server, what):
    """A server works on a check (-1: none). Under processor sharing, a queued check is as slow as the requests are."""
    if what < 0:
        return
    c, node = s.cells[0], s.nodes[server]
    work = s.guards[0].check_answer * node.stretch
    if s.rules[0].queues_checks and node.discipline == SHARING and node.free == 0:
        work *= (node.slots + node.queued + 1) / node.slots
    send_result(s, server, what, max(c.now, node.served_to) + laws.whole(work), not fails_check(s, server, what))


@plain
def send_result(s, server, what, at, passed):
    """The result of a check sets out for its balancer at the time `at`, unless the server is unreachable."""
    if s.nodes[server].unreachable:
        return
    c, guard, leg = s.cells[0], s.guards[0], s.legs[SERVER_BACK]
    back = at + further(s, (what >> SERVER_BITS) & ((1 << BALANCER_BITS) - 1), server)
    if leg.law != laws.NO_DELAY:
        back += laws.delay(leg.law, leg.a, leg.b, guard.check_back_key, what)
    later(s, c, back, CHECK_BACK if passed else CHECK_REFUSED, what)


@plain
def end_check(s, b, server, number, passed):
    """A check is answered, or it is too late for that."""
    guard, standing = s.guards[0], s.standing[b, server]
    if standing.waits == 0 or standing.check != number:
        return
    standing.waits = 0
    standing.passes = standing.passes + 1 if passed else 0
    standing.fails = 0 if passed else standing.fails + 1
    if standing.down == 0 and standing.fails >= guard.fall:
        standing.down = 1
        choose(s, b)
    elif standing.down and standing.passes >= guard.rise:
        standing.down = 0
        start_slowly(s, b, server)
        choose(s, b)
        if s.rules[0].selects:
            signal_free(s, b, server)
    if guard.after_result:
        later(s, s.cells[0], s.cells[0].now + next_interval(guard, standing), CHECK, b << SERVER_BITS | server)
    if passed and standing.down == 0 and standing.ejected and guard.check_unejects:
        take_back(standing)
        choose(s, b)


@plain
def next_interval(guard, standing):
    """The time from the end of a check to the next one."""
    if standing.down:
        return guard.rise_interval if standing.passes > 0 else guard.down_interval
    return guard.fast_interval if standing.fails > 0 else guard.check_interval


@plain
def start_slowly(s, b, server):
    """A server has come back: its weight begins to grow anew."""
    standing = s.standing[b, server]
    if s.guards[0].slow_start >= 0:
        s.watch[b].ramping += standing.since < 0
        standing.since = s.cells[0].now


@plain
def note_answer(s, b, server, outcome):
    """What an answer says about its server."""
    standing = s.standing[b, server]
    standing.whole += 1
    if outcome == OK:
        standing.right += 1
        standing.consecutive = 0
        return
    if s.guards[0].error_window >= 0:
        count_recent_error(s, b, server)
        return
    standing.consecutive += 1
    if standing.consecutive == s.guards[0].consecutive and standing.ejected == 0:
        standing.consecutive = 0
        eject(s, b, server)


@plain
def count_recent_error(s, b, server):
    """An error enters the sliding window. It counts even if the server is ejected already, which prolongs the ejection."""
    c, guard, standing = s.cells[0], s.guards[0], s.standing[b, server]
    standing.recent_errors += 1
    later(s, c, c.now + guard.error_window, ERROR_EXPIRY, b << SERVER_BITS | server)
    if standing.recent_errors >= guard.consecutive and standing.ejected == 0:
        eject(s, b, server)


@plain
def expire_error(s, b, server):
    """An error leaves the window. If too few are left for an ejection, the ejection time counts from that error."""
    guard, standing = s.guards[0], s.standing[b, server]
    if standing.recent_errors == guard.consecutive:
        standing.ejected_at = s.cells[0].now - guard.error_window
    standing.recent_errors -= 1


@plain
def eject(s, b, server):
    """Balancer b ejects a server, unless too many are ejected already."""
    c, guard, standing, ejected, there = s.cells[0], s.guards[0], s.standing[b, server], 0, 0
    for other in range(len(s.nodes)):
        if is_member(s, other):
            there += 1
            ejected += s.standing[b, other].ejected
    too_many = ejected + 1 > guard.ejected_share * there + ROUNDING
    if not is_member(s, server) or too_many and not (guard.always_one and ejected == 0):
        return
    standing.ejected = 1
    standing.ejected_at = c.now
    if standing.ejections * guard.base_ejection < guard.longest_ejection + guard.base_ejection:
        standing.ejections += 1
    choose(s, b)


@plain
def take_back(standing):
    """A server is ejected no longer."""
    standing.ejected = 0
    standing.consecutive = 0


@plain
def sweep(s, b):
    """Balancer b ends ejections that have lasted long enough, and ejects by success rate."""
    c, guard = s.cells[0], s.guards[0]
    later(s, c, c.now + guard.sweep, SWEEP, b << SERVER_BITS)
    for server in range(len(s.nodes)):
        standing = s.standing[b, server]
        if standing.ejected == 0:
            standing.ejections = max(standing.ejections - 1, 0)
        elif standing.recent_errors >= guard.consecutive:
            continue
        elif standing.ejected_at + min(guard.longest_ejection, guard.base_ejection * standing.ejections) <= c.now:
            take_back(standing)
            choose(s, b)
    if guard.success_rate:
        compare_success(s, b)
    for server in range(len(s.nodes)):
        s.standing[b, server].right = s.standing[b, server].whole = 0


@plain
def compare_success(s, b):
    """Eject the servers whose share of good answers is too far below the mean."""
    guard, count, total, squares = s.guards[0], 0, 0.0, 0.0
    for server in range(len(s.nodes)):
        if is_compared(s, b, server):
            count += 1
            total += success(s.standing[b, server])
    if count < guard.minimum_hosts:
        return
    mean = total / count
    for server in range(len(s.nodes)):
        if is_compared(s, b, server):
            squares += (success(s.standing[b, server]) - mean) ** 2
    least = mean - guard.deviations * sqrt(squares / count)
    for server in range(len(s.nodes)):
        if is_compared(s, b, server) and success(s.standing[b, server]) < least:
            eject(s, b, server)


@plain
def is_compared(s, b, server):
    """Whether a server has had enough answers since the last sweep, and is not ejected."""
    standing = s.standing[b, server]
    return is_member(s, server) and standing.ejected == 0 and standing.whole >= s.guards[0].request_volume


@plain
def success(standing):
    """The share of good answers since the last sweep."""
    return float(standing.right) / float(standing.whole)
