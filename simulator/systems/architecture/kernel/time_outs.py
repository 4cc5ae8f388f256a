"""How a function's time-out ends a call in the midst of whatever it is at. Compiled by Numba."""

from typing import Any

from simulator.parts.machine_code.inner import plain
from simulator.systems.architecture.kernel.calls import abandon
from simulator.systems.architecture.kernel.connections import client_of
from simulator.systems.architecture.kernel.instances import answer
from simulator.systems.architecture.kernel.layout import AT_WORK, TIMED_OUT, UP


@plain
def cut_off(s: Any, c: Any, r: int, sequence: int) -> None:
    """The time of call r is over, unless it was before. Its branches find that out by themselves."""
    call = s.tasks[r]
    if call.overdue != sequence:
        return
    node = s.nodes[call.node]
    c.event = call.event
    if call.stage == AT_WORK:
        node.free += 1
        node.busy_area += c.now * (node.state == UP)
    abandon(s, c, r)
    s.pools[node.pool].overrun += 1
    s.links[call.link].timeouts += not client_of(s, r).hostile
    answer(s, c, r, TIMED_OUT)
