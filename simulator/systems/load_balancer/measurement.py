"""Reads a replication's counters from the State in one compiled function.

A hundred small NumPy operations would cost as much as simulating its requests. kernel/compilation.py compiles and caches this function
like the kernel.
"""

from typing import Any

import numpy as np

from simulator.parts.load.buckets import bucket_of
from simulator.systems.load_balancer.layout import COUNTED, IN_SYSTEM, NOWHERE, OK, OUTCOMES_AT_MOST

SENT, LEFT, ATTEMPTS, RETRIES, HEDGES, BUSY, EVENTS, HANGING, OWING, SHORTEST, LONGEST, USED, OVER = range(13)
"""Indices into the result of `measure`.

SENT to EVENTS count from the start of the run; BUSY is in request-ns. HANGING: requests sent after the warm-up that have waited too long.
OWING: whether any queue may be growing. USED: the number of non-empty latency buckets. SHORTEST, LONGEST: the extreme latencies, if there
are any. From OVER on: completed requests sent after the warm-up, by outcome.
"""

PLACES = OVER + OUTCOMES_AT_MOST
NO_BUCKETS = np.zeros((3, 0), np.int64)
"""Pass as `buckets` to read only the counters that cover the whole run."""


def measure(s: Any, now: int, patience: int, owed: Any, buckets: Any, found: Any) -> None:
    """Write the counters into `counts`, int64[PLACES], and the index, count and sum of each non-empty bucket into `buckets`, int64[3, i].

    stuck_factor: a request is stuck after waiting this multiple of the longest latency. thresholds: float64[n + 1], the queue length of
    each server, and of all together, above which the stability check is needed. No server may be paused.
    """
    c = s.cells[0]
    found[SENT], found[EVENTS] = c.next_k + c.others, c.events
    found[ATTEMPTS], found[RETRIES], found[HEDGES] = c.attempts, c.retries, c.hedges
    left = busy = waiting = owing = 0
    for i in range(len(s.nodes)):
        node = s.nodes[i]
        left += node.left
        busy += node.busy_area + (node.slots - node.free) * now  # see kernel/counters.py
        waits = max(node.queued - node.free, 0)
        waiting += waits
        owing += waits > owed[i]
    found[LEFT], found[BUSY], found[OWING] = left, busy, owing + (waiting > owed[len(s.nodes)])
    if buckets.shape[1] == 0:
        return
    hanging, since = 0, now - patience * c.latency_max
    for r in range(len(s.pool)):
        request = s.pool[r]
        there = request.stage != NOWHERE and request.attempt == 0 and request.outcome == IN_SYSTEM
        hanging += there and c.warm <= request.sent < since
    found[HANGING] = hanging
    for outcome in range(OUTCOMES_AT_MOST):
        found[OVER + outcome] = s.outcomes[COUNTED, outcome]
    used = 0
    if s.outcomes[COUNTED, OK] > 0:
        for bucket in range(np.int64(bucket_of(c.latency_min)), np.int64(bucket_of(c.latency_max)) + 1):
            if s.histogram[bucket, 0] > 0:
                buckets[0, used], buckets[1, used], buckets[2, used] = bucket, s.histogram[bucket, 0], s.histogram[bucket, 1]
                used += 1
    found[USED], found[SHORTEST], found[LONGEST] = used, c.latency_min, c.latency_max
