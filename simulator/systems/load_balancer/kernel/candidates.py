"""The servers that a balancer may choose for its next attempt, kept up to date instead of filtered for each one. Compiled by Numba.

Row b of `candidates` is sorted. It has the servers in rotation that passive checks have not suspended and, if the policy skips them, that
are not full. An attempt with other servers, such as those of its zone or the backup servers, borrows the row, which outdates it.
Every change also goes into the strategy's change log (parts/balancing/changes.py).
"""

import numpy as np

from simulator.engine.clock import NEVER
from simulator.parts.balancing.changes import note_all_changed, note_change
from simulator.parts.balancing.proxy_hashes import count_before
from simulator.parts.jit.arrays import move
from simulator.systems.load_balancer.kernel.change_log import log_change
from simulator.systems.load_balancer.kernel.passive_checks import find_next_second, is_suspended
from simulator.systems.load_balancer.kernel.proxy_queue import get_limit, is_eligible, is_full
from simulator.systems.load_balancer.kernel.scheduling import inline, plain
from simulator.systems.load_balancer.kernel.state_types import Index, Kernel


@inline
def add_load(s: Kernel, b: Index, server: int, change: int) -> None:
    """Balancer b has one attempt more (1) or fewer (-1) in flight at a server."""
    rules = s.rules[0]
    s.in_flight[b, np.uint64(server)] += change
    if rules.follows_load:
        note_change(s.shared[0, b], server)
    if rules.selects or rules.guarded:
        s.fronts[b].in_flight += change
    if rules.selects and s.policy[0].skips_full and s.in_flight[b, server] + (change < 0) == get_limit(s, server):
        review(s, b, server)


@plain
def outdate_candidates(s: Kernel, b: Index) -> None:
    """Any of balancer b's servers may have changed."""
    s.fronts[b].listed_until = 0
    if s.rules[0].indexed:
        note_all_changed(s.shared[0, b])


@plain
def list_rotation(s: Kernel, b: Index) -> None:
    """Make the usable servers in rotation the candidates. They stay right until the next second, when a suspension may end."""
    front = s.fronts[b]
    if s.cells[0].now < front.listed_until:
        return
    for i in range(s.choice[b]):
        s.pooled[i] = s.eligible[b, i]
    list_pooled(s, b, s.choice[b])
    front.listed_until = find_next_second(s) if s.policy[0].passive else NEVER


@plain
def list_pooled(s: Kernel, b: Index, count: int) -> None:
    """Make the usable ones of the first `count` servers in `pooled` the candidates, for one attempt."""
    outdate_candidates(s, b)
    kept = 0
    for i in range(count):
        if is_usable(s, b, s.pooled[i]):
            s.candidates[b, kept] = s.pooled[i]
            kept += 1
    s.fronts[b].candidates = kept


@plain
def is_usable(s: Kernel, b: Index, server: int) -> bool:
    """Whether a server is neither suspended nor skipped as full."""
    return not is_suspended(s, b, np.uint64(server)) and not (s.policy[0].skips_full != 0 and is_full(s, b, server))


@plain
def review(s: Kernel, b: Index, server: int) -> None:
    """A server may have become usable or unusable, or was withdrawn for one attempt."""
    if s.cells[0].now >= s.fronts[b].listed_until:
        return
    if is_usable(s, b, server) and is_eligible(s, b, server):
        insert(s, b, server)
    else:
        withdraw(s, b, server)


@plain
def insert(s: Kernel, b: Index, server: int) -> None:
    """Make a server a candidate, unless it is one."""
    front, row = s.fronts[b], s.candidates[b]
    position = count_before(row, front.candidates, server)
    if position < front.candidates and row[position] == server:
        return
    move(row, position + 1, position, front.candidates - position)
    row[position] = server
    front.candidates += 1
    log_change(s, b, server)


@plain
def withdraw(s: Kernel, b: Index, server: int) -> None:
    """Remove a server from the candidates, if it is one."""
    front, row = s.fronts[b], s.candidates[b]
    position = count_before(row, front.candidates, server)
    if position == front.candidates or row[position] != server:
        return
    front.candidates -= 1
    move(row, position, position + 1, front.candidates - position)
    log_change(s, b, server)
