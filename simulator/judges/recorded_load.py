"""Compares the exact service demand of a recording with the servers' capacity.

No strategy can serve more than the capacity. Beyond it, queueing delay keeps growing, and `left_s` is a lower bound on the backlog at the
end of the recording, even with perfect balancing.
"""

from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.judges.capacity import ROUNDING
from simulator.judges.stability import Stability

BEYOND = N_(
    "Unstable: the recorded load is {load} % of the servers' capacity. Even with perfect load balancing, the servers would need "
    "another {left} s after the recording ends to clear the backlog."
)


class RecordedLoad(NamedTuple):
    """The load of a recording.

    share: recorded demand divided by the capacity over the same period.
    left_s: the minimum time that all servers together need to clear the backlog at the end.
    too_much: whether a queue must have persisted. A share above 1 is not enough: a long request is not a queue, so work that no slot could
    have finished by the end is excluded.
    """

    share: float
    left_s: float
    too_much: bool


NOTHING = RecordedLoad(0.0, 0.0, False)


def recorded_load(
    arrival_ns: NDArray[np.int64],
    demand_ns: NDArray[np.int64],
    capacity: float,
    until_ns: int | None = None,
    fastest: float = 1.0,
) -> RecordedLoad:
    """The load of a recording on servers that can do `capacity` seconds of work per second.

    capacity: the sum of servers x speed x slots.
    fastest: the speed of the fastest slot.
    arrival_ns: sorted, and already scaled by the replay speed.
    until_ns: the end of the run; None for the last arrival. Later requests are ignored.
    """
    end = int(arrival_ns[-1]) if until_ns is None else until_ns
    count = int(np.searchsorted(arrival_ns, end, "right"))
    span = end - int(arrival_ns[0]) if count else 0
    if span <= 0:
        return NOTHING
    arrivals, demands = arrival_ns[:count], demand_ns[:count]
    each = np.subtract(end, arrivals, dtype=np.float64)  # in place: a long recording already uses a lot of memory
    each *= fastest
    possible = float(np.minimum(demands, each, out=each).sum()) / capacity
    work = np.cumsum(demands, dtype=np.float64)
    work /= capacity
    np.subtract(work, np.divide(demands, capacity, out=each), out=each)
    each -= arrivals
    idle = float(each.min())  # cumulative demand minus cumulative capacity, at its minimum
    return RecordedLoad(float(work[-1]) / span, max(0.0, float(work[-1]) - end - idle) / S, possible > (1.0 + ROUNDING) * span)


def beyond(load: RecordedLoad) -> Stability | None:
    """The verdict "unstable" if demand exceeds capacity. None is inconclusive."""
    if not load.too_much:
        return None
    params = {"load": f"{100.0 * load.share:.4g}", "left": f"{load.left_s:.3g}"}
    return Stability(False, BEYOND.format(**params), None, "overload", BEYOND, params)
