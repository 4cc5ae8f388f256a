"""NGINX's passive health checks (max_fails and fail_timeout). Compiled by Numba.

After max_fails failures a server is skipped until fail_timeout has passed since it was last checked. Choosing it counts as a check, so only
one request probes it per fail_timeout. A success after a check resets the failures. Times are whole seconds of a clock with a random phase.
An error response is a failure only if its request goes on to the next server; otherwise completion.py reports it as a success.

Source: NGINX 1.22, ngx_http_upstream_round_robin.c.
"""

import numpy as np

from simulator.engine.chance import below
from simulator.engine.clock import S
from simulator.systems.load_balancer.kernel.scheduling import plain
from simulator.systems.load_balancer.kernel.servers import changed
from simulator.systems.load_balancer.kernel.state_types import Attempt, Index, Kernel
from simulator.systems.load_balancer.layout import BALANCER, TIMED_OUT

EPOCH_S = 1_000_000
"""The clock starts here, so that time 0 of a server that was never checked is long ago."""


@plain
def second(s: Kernel) -> int:
    """The proxy's clock."""
    return EPOCH_S + (s.cells[0].now + draw_phase(s)) // S


@plain
def find_next_second(s: Kernel) -> int:
    """The time at which the proxy's clock ticks next."""
    return (second(s) - EPOCH_S + 1) * S - draw_phase(s)


@plain
def draw_phase(s: Kernel) -> int:
    """How far the proxy's clock is into a second at time 0."""
    phase: int = below(s.guards[0].check_out_key, -1, S)
    return phase


@plain
def is_suspended(s: Kernel, b: Index, server: Index) -> bool:
    """Whether balancer b skips a server because of its failures."""
    standing = s.standing[b, server]
    return standing.suspended != 0 and second(s) - standing.checked_at <= s.groups[np.uint64(s.nodes[server].group)].fail_timeout


@plain
def note_choice(s: Kernel, b: Index, server: Index) -> bool:
    """Balancer b sends an attempt to a server. Returns whether the server may be suspended now."""
    standing, now = s.standing[b, server], second(s)
    if now - standing.checked_at > s.groups[np.uint64(s.nodes[server].group)].fail_timeout:
        standing.checked_at = now
    return standing.suspended != 0


@plain
def note_result(s: Kernel, request: Attempt, outcome: int) -> bool:
    """An attempt has ended. Returns whether its server's suspension may have changed.

    A timeout is the server's failure only if it is the balancer's own, not the client's.
    """
    if len(s.nodes) == 1:
        return False
    rules, server = s.rules[0], np.uint64(request.server)
    standing = s.standing[np.uint64(request.balancer), server]
    timed_out = outcome == TIMED_OUT and rules.several != 0 and rules.retrier == BALANCER and request.given_up != 0
    if timed_out or (s.routes[np.uint64(request.via)].failures >> outcome) & 1:
        standing.failures += 1
        standing.failed_at = standing.checked_at = second(s)
    elif standing.failed_at < standing.checked_at:
        standing.failures = 0
    suspended = 1 if 0 < s.groups[np.uint64(s.nodes[server].group)].max_fails <= standing.failures else 0
    if suspended != standing.suspended:
        standing.suspended = suspended
        changed(s.cells[0])
        return True
    return suspended != 0
