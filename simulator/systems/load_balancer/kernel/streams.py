"""Responses that arrive in parts. Compiled by Numba.

An open stream, such as a WebSocket or a slow upload, holds a connection but no worker. A download holds both, and restarts the balancer's
per-attempt timeout with each part. Sources: NGINX 1.27, ngx_http_proxy_module, proxy_read_timeout; HAProxy 3.0, 4.2, timeout server.
"""

import numpy as np

from simulator.systems.load_balancer.actions import PAUSED
from simulator.systems.load_balancer.kernel.scheduling import later, plain
from simulator.systems.load_balancer.kernel.state_types import Attempt, Kernel, Node, Row
from simulator.systems.load_balancer.layout import LEG_END, OK, TO_BALANCER_AGAIN, WAITING


@plain
def is_stream(s: Kernel, request: Attempt) -> bool:
    """Whether a request belongs to an attack that opens streams."""
    return s.rules[0].kinds > 0 and s.kinds[np.uint64(request.kind)].stream > 0


@plain
def can_open_stream(s: Kernel, node: Node, request: Attempt) -> bool:
    """A paused server queues a stream like any other request."""
    return is_stream(s, request) and node.state != PAUSED


@plain
def open_stream(s: Kernel, r: Row) -> int:
    """The server responds to attempt r at once, and the response lasts as long as the stream. Returns its stage."""
    c, request = s.cells[0], s.pool[r]
    request.start = request.depart = c.now
    request.back = c.now + s.kinds[np.uint64(request.kind)].stream
    request.answer, request.stage, request.try_timer = OK, TO_BALANCER_AGAIN, -1
    later(s, c, request.back, LEG_END, r)
    return WAITING


@plain
def is_downloading(s: Kernel, request: Attempt) -> bool:
    """Whether parts of a long response are reaching the balancer."""
    streamed_above = s.kinds[np.uint64(request.kind)].streamed_above if s.rules[0].kinds > 0 else s.rules[0].streamed_above
    if streamed_above < 0.0 or request.start < 0:
        return False
    node = s.nodes[np.uint64(request.server)]
    return request.demand > streamed_above * node.speed and node.state != PAUSED and node.unreachable == 0
