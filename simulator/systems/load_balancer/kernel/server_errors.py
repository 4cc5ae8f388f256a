"""A running server that answers a share of its requests with a 5xx status. Compiled by Numba.

Each attempt is drawn by its own number, so a retry may succeed on the same server, and two strategies see the same draws.
"""

import numpy as np

from simulator.engine.chance import uniform
from simulator.systems.load_balancer.actions import PAUSED
from simulator.systems.load_balancer.kernel.scheduling import draws, plain
from simulator.systems.load_balancer.kernel.state_types import Attempt, Kernel, Node
from simulator.systems.load_balancer.layout import ERROR, FIRST_STATUS, OK


@plain
def draw_error(s: Kernel, node: Node, number: int) -> bool:
    """Whether the attempt or health check with this number meets the server's errors."""
    drawn: float = uniform(s.rules[0].error_key, number)
    return node.errors > 0.0 and drawn <= node.errors


@plain
def fail_at_once(s: Kernel, node: Node, request: Attempt) -> bool:
    """Answer an arriving attempt with an error, if it is drawn. It then needs no slot, which makes the server look idle."""
    if node.after_work or node.state == PAUSED or not draw_error(s, node, draws(request)):
        return False
    request.answer, request.status = ERROR, node.status
    return True


@plain
def fail_after_work(s: Kernel, request: Attempt) -> None:
    """Turn the response to a finished attempt into an error, if it is drawn or the URL is broken."""
    node = s.nodes[np.uint64(request.server)]
    if request.answer != OK:
        return
    if s.rules[0].kinds > 0 and s.kinds[np.uint64(request.kind)].fails:
        request.answer, request.status = ERROR, FIRST_STATUS
    elif node.after_work and draw_error(s, node, draws(request)):
        request.answer, request.status = ERROR, node.status
