"""Slow start of a link: an instance that has just joined keeps only a fraction of the calls that the strategy gives it.

The fraction, its weight, rises linearly to 1. The other calls go to the other instances at random, in proportion to their weights. So slow
start works with every strategy, including those that know no weights.
"""

from simulator.parts.jit.inner import plain
from simulator.systems.architecture.kernel.draws import health_draw
from simulator.systems.architecture.kernel.layout import View
from simulator.systems.architecture.kernel.records import Task

MIN_WEIGHT = 0.1
"""Envoy's default for `min_weight_percent`."""


@plain
def keep_or_divert(s: View, attempt: Task, picked: int) -> int:
    """The node that gets an attempt for which the strategy has picked one of at least two."""
    if health_draw(s, attempt, 1) < ramp_weight(s, attempt.link, picked):
        return picked
    component, total = s.components[attempt.component], 0.0
    for index in range(component.eligible_count):
        node_id = component.first_node + s.eligible[attempt.component, index]
        if node_id != picked:
            total += ramp_weight(s, attempt.link, node_id)
    remaining, chosen = total * health_draw(s, attempt, 2), picked
    for index in range(component.eligible_count):
        node_id = component.first_node + s.eligible[attempt.component, index]
        if node_id != picked and remaining >= 0.0:
            chosen = node_id
            remaining -= ramp_weight(s, attempt.link, node_id)
    return chosen


@plain
def ramp_weight(s: View, link_id: int, node_id: int) -> float:
    """The weight of an instance on a link now."""
    joined_at = s.nodes[node_id].joined_at
    if joined_at < 0:
        return 1.0
    return min(1.0, max(MIN_WEIGHT, (s.cells[0].now - joined_at) / s.links[link_id].slow_start))
