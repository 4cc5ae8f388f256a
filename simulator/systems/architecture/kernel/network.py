"""Network delay and message loss."""

from simulator.engine.chance import uniform
from simulator.parts.jit.inner import inline
from simulator.parts.load import laws
from simulator.systems.architecture.kernel.enums import Undelivered
from simulator.systems.architecture.kernel.layout import View
from simulator.systems.architecture.kernel.records import Cells, Task


@inline
def transmit(s: View, c: Cells, call: Task, source: int, target: int, is_response: bool) -> int:
    """Count a message of a call between two nodes, and return its delay, or a negative Undelivered. The caller schedules the delivery."""
    link, draw = s.links[call.link], 2 * call.draw + is_response
    delay = 0
    if link.delay_distribution != laws.NO_DELAY:
        delay = laws.delay(link.delay_distribution, link.delay_a, link.delay_b, link.delay_key, draw)
    call.due = c.now + delay
    c.sent += 1
    if c.network_altered:
        if s.cut[source, target]:
            c.cut += 1
            return Undelivered.LINK_DOWN
        if s.loss[source, target] > 0.0 and uniform(link.backoff_key, -1 - draw) < s.loss[source, target]:
            c.lost += 1
            return Undelivered.DROPPED
        delay += s.extra_delay[source, target]
        call.due = c.now + delay
    c.delivered += delay == 0
    return delay
