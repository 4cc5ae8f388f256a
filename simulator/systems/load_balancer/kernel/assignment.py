"""The steps before and after the strategy's choice: the servers of an attempt's route, and its departure. Compiled by Numba."""

import numpy as np

from simulator.systems.load_balancer.kernel.balancers import pin
from simulator.systems.load_balancer.kernel.candidates import add_load
from simulator.systems.load_balancer.kernel.connections import has_room, take_connection
from simulator.systems.load_balancer.kernel.scheduling import inline, plain, travel, whole_of
from simulator.systems.load_balancer.kernel.server_queues import tie
from simulator.systems.load_balancer.kernel.state_types import Attempt, Index, Kernel, Row
from simulator.systems.load_balancer.kernel.zones import only_zone
from simulator.systems.load_balancer.layout import ANSWERED, ON_START, OVERFLOW, SERVER_OUT, TO_SERVER


@plain
def find_route(s: Kernel, b: Index, request: Attempt) -> int:
    """Set an attempt's route and return its number of servers. They are in `pooled`, or for route 0 in balancer b's `eligible`."""
    if s.rules[0].zoned:
        local: int = only_zone(s, b, request)
        if local > 0:
            request.route = s.nodes[np.uint64(s.pooled[0])].zone + 1
            return local
        return s.choice[b]
    kind = s.kinds[np.uint64(request.kind)]
    request.route = kind.route
    return only_group(s, b, kind.group) if kind.route > 0 else s.choice[b]


@plain
def only_group(s: Kernel, b: Index, group: int) -> int:
    """Copy the servers of a group that balancer b may choose into `pooled`, and return their number."""
    count = 0
    for i in range(s.choice[b]):
        if s.nodes[np.uint64(s.eligible[b, i])].group == group:
            s.pooled[count] = s.eligible[b, i]
            count += 1
    return count


@inline
def assign(s: Kernel, r: Row, b: Index, chosen: int) -> int:
    """Send attempt r to the chosen server. Returns its stage."""
    c, rules, request, server = s.cells[0], s.rules[0], s.pool[r], np.uint64(chosen)
    if rules.pooled and not has_room(s, b, server):
        request.answer = OVERFLOW
        return ANSWERED
    request.server, request.in_flight, request.picked = chosen, 1, c.now
    if rules.fronted:
        pin(s, b, request)
    add_load(s, b, chosen, 1)
    if rules.cancels == ON_START and request.attempt > 0:
        tie(s, r)
    s.nodes[server].sent += s.pool[whole_of(s, r)].sent >= c.warm
    stage: int = take_connection(s, r, b) if rules.pooled else travel(s, r, SERVER_OUT, TO_SERVER)
    return stage
