"""Finds the members of a group that had nothing to do while its queue was long."""

from bisect import bisect_left, bisect_right
from collections.abc import Sequence

import numpy as np
from numpy.typing import NDArray

from simulator.engine.metrics.timeline import Backlog, IdleMembers

MIN_REQUESTS_EACH = 10
"""If the members got fewer on average, a random choice may leave one out."""


def find_idle_members(
    times_ns: Sequence[int], served: NDArray[np.int64], is_running: NDArray[np.bool_], backlogs: Sequence[Backlog]
) -> IdleMembers | None:
    """Those that ran throughout the second half of the longest backlog, and got no request. The first half lets new members join.

    served, is_running: [window, member]: a count that rises with each request, and whether it was meant to take any.
    """
    periods = [(backlog["from_ns"], backlog["until_ns"] or times_ns[-1]) for backlog in backlogs]
    from_ns, until_ns = max(periods, key=lambda period: period[1] - period[0], default=(0, 0))
    first, last = bisect_left(times_ns, (from_ns + until_ns) // 2), bisect_right(times_ns, until_ns) - 1
    if first >= last:
        return None
    requests = (served[last] - served[first])[is_running[first : last + 1].all(axis=0)]
    idle = int((requests == 0).sum())
    if not idle or requests.sum() < MIN_REQUESTS_EACH * len(requests):
        return None
    return IdleMembers(count=idle, of=len(requests), from_ns=times_ns[first], until_ns=times_ns[last])
