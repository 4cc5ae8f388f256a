"""Recorded work beside what servers can do: known exactly, to the last request.

No strategy serves more work than its servers can do: where more comes, requests wait longer and longer, and `left_s` says
how much is left to do when the recording ends, at the very least, however well it was spread.
"""

from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.judges.capacity import ROUNDING
from simulator.judges.stability import Stability

BEYOND = N_("Unstable: the recorded load is {load} % of the servers' capacity. Even with perfect balancing, they need another {left} s "
            "to clear the backlog after the recording ends.")


class RecordedLoad(NamedTuple):
    """share: recorded work / what can be done while it comes. left_s: how long all servers together still work at the end, at least.

    too_much: whether somebody must have waited all the time. That needs more than a share above 1: a request that takes long
    is no queue, so work that no slot could have done by the end does not count.
    """

    share: float
    left_s: float
    too_much: bool


NOTHING = RecordedLoad(0.0, 0.0, False)


def recorded_load(
    arrival_ns: NDArray[np.int64], demand_ns: NDArray[np.int64], capacity: float, until_ns: int | None = None, fastest: float = 1.0,
) -> RecordedLoad:
    """The load that a recording puts on servers which can do `capacity` seconds of work a second.

    capacity: the sum of servers x speed x slots. fastest: what one slot of the fastest can do. arrival_ns: sorted, and already
    sped up where the replay is. until_ns: when the run ends; None for the last arrival. Requests that arrive later do not count.
    """
    end = int(arrival_ns[-1]) if until_ns is None else until_ns
    count = int(np.searchsorted(arrival_ns, end, "right"))
    span = end - int(arrival_ns[0]) if count else 0
    if span <= 0:
        return NOTHING
    arrivals, demands = arrival_ns[:count], demand_ns[:count]
    each = np.subtract(end, arrivals, dtype=np.float64)  # all in place: a long recording fills much memory already
    each *= fastest
    possible = float(np.minimum(demands, each, out=each).sum()) / capacity
    work = np.cumsum(demands, dtype=np.float64)
    work /= capacity
    np.subtract(work, np.divide(demands, capacity, out=each), out=each)
    each -= arrivals
    idle = float(each.min())  # what came less what could be done, had there always been something to do
    return RecordedLoad(float(work[-1]) / span, max(0.0, float(work[-1]) - end - idle) / S, possible > (1.0 + ROUNDING) * span)


def beyond(load: RecordedLoad) -> Stability | None:
    """The verdict "unstable" where more is recorded than can be done, else None: that says nothing."""
    if not load.too_much:
        return None
    params = {"load": f"{100.0 * load.share:.4g}", "left": f"{load.left_s:.3g}"}
    return Stability(False, BEYOND.format(**params), None, "overload", BEYOND, params)
