"""An autoscaler with a target utilisation, like that of Google Cloud Run.

Every five seconds it computes the mean number of concurrent calls over the last minute, and from that the number of environments that
these calls would fill to `target_utilisation`. It starts the missing ones, and lets none expire below that number.
"""

from simulator.parts.jit.inner import plain
from simulator.systems.architecture.kernel.enums import EventKind
from simulator.systems.architecture.kernel.environments import prewarm
from simulator.systems.architecture.kernel.events import schedule
from simulator.systems.architecture.kernel.layout import AUTOSCALER_INTERVAL, AUTOSCALER_TICKS, View
from simulator.systems.architecture.kernel.records import Cells


@plain
def schedule_autoscaler_tick(s: View, c: Cells, pool_id: int) -> None:
    """Schedule the next tick, if the function has an autoscaler and none is pending."""
    pool = s.pools[pool_id]
    if pool.target_utilisation > 0.0 and not pool.tick_scheduled:
        pool.tick_scheduled = True
        schedule(s, c, c.now + AUTOSCALER_INTERVAL, EventKind.AUTOSCALER_TICK, pool_id)


@plain
def handle_autoscaler_tick(s: View, c: Cells, pool_id: int) -> None:
    """Compute the desired number of environments. The ticks stop after a minute without calls."""
    pool = s.pools[pool_id]
    area, oldest = pool.calls_area + pool.calls * c.now, pool.ticks % AUTOSCALER_TICKS
    area_per_environment = AUTOSCALER_TICKS * AUTOSCALER_INTERVAL * pool.target_utilisation * pool.concurrency
    needed = (area - s.calls_area_history[pool_id, oldest]) / area_per_environment
    s.calls_area_history[pool_id, oldest] = area
    pool.ticks += 1
    pool.tick_scheduled = False
    pool.desired = min(pool.limit, int(needed) + (needed > int(needed)))
    if pool.desired > 0 or pool.calls > 0 or pool.queued_calls > 0:
        schedule_autoscaler_tick(s, c, pool_id)
    scale_up(s, c, pool_id)


@plain
def scale_up(s: View, c: Cells, pool_id: int) -> None:
    """Start the missing environments, one for each SCALE_UP event, because a step may add only a few events."""
    pool = s.pools[pool_id]
    if pool.environments < pool.desired and prewarm(s, c, pool_id, 0, pool.keep_alive):
        schedule(s, c, c.now, EventKind.SCALE_UP, pool_id)
