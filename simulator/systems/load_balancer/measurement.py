"""Reads a replication's counters from the State in one compiled function.

A hundred small NumPy operations would cost as much as simulating its requests. It is an entry point of the kernel.
"""

import numpy as np
from numpy.typing import NDArray

from simulator.parts.load.buckets import bucket_of
from simulator.systems.load_balancer.kernel.state_types import Kernel
from simulator.systems.load_balancer.layout import COUNTED, IN_SYSTEM, NOWHERE, OK, OUTCOMES_AT_MOST

# Indices into the result of `measure`. The first seven count from the start of the run.
SENT = 0
LEFT = 1  # attempts that have left a server
ATTEMPTS = 2
RETRIES = 3
HEDGES = 4
BUSY = 5  # in request-ns
EVENTS = 6
STUCK = 7  # requests sent after the warm-up that have waited too long
MAY_GROW = 8  # whether any queue may be growing
SHORTEST = 9  # the lowest latency, if there is one
LONGEST = 10  # the highest latency
USED = 11  # the number of non-empty latency buckets
BY_OUTCOME = 12  # from here on: completed requests sent after the warm-up, by outcome
COUNTERS = BY_OUTCOME + OUTCOMES_AT_MOST

NO_BUCKETS = np.zeros((3, 0), np.int64)
"""Pass as `buckets` to read only the counters that cover the whole run."""


def measure(
    s: Kernel, now: int, stuck_factor: int, thresholds: NDArray[np.float64], buckets: NDArray[np.int64], counts: NDArray[np.int64]
) -> None:
    """Write the counters into `counts`, int64[COUNTERS], and the index, count and sum of each non-empty bucket into `buckets`, int64[3, i].

    stuck_factor: a request is stuck after waiting this multiple of the longest latency. thresholds: float64[n + 1], the queue length of
    each server, and of all together, above which the stability check is needed. No server may be paused.
    """
    c = s.cells[0]
    counts[SENT], counts[EVENTS] = c.next_k + c.others, c.events
    counts[ATTEMPTS], counts[RETRIES], counts[HEDGES] = c.attempts, c.retries, c.hedges
    left = busy = 0
    total_queued = long_queues = 0
    for i in range(len(s.nodes)):
        node = s.nodes[i]
        left += node.left
        busy += node.busy_area + (node.slots - node.free) * now  # see kernel/counters.py
        queue_length = max(node.queued - node.free, 0)
        total_queued += queue_length
        long_queues += queue_length > thresholds[i]
    counts[LEFT], counts[BUSY], counts[MAY_GROW] = left, busy, long_queues + (total_queued > thresholds[len(s.nodes)])
    if buckets.shape[1] == 0:
        return
    stuck, since = 0, now - stuck_factor * c.latency_max
    for r in range(len(s.pool)):
        request = s.pool[r]
        in_flight = request.stage != NOWHERE and request.attempt == 0 and request.outcome == IN_SYSTEM
        stuck += in_flight and c.warm <= request.sent < since
    counts[STUCK] = stuck
    for outcome in range(OUTCOMES_AT_MOST):
        counts[BY_OUTCOME + outcome] = s.outcomes[COUNTED, outcome]
    used = 0
    if s.outcomes[COUNTED, OK] > 0:
        for bucket in range(np.int64(bucket_of(c.latency_min)), np.int64(bucket_of(c.latency_max)) + 1):
            if s.histogram[bucket, 0] > 0:
                buckets[0, used], buckets[1, used], buckets[2, used] = bucket, s.histogram[bucket, 0], s.histogram[bucket, 1]
                used += 1
    counts[USED], counts[SHORTEST], counts[LONGEST] = used, c.latency_min, c.latency_max
