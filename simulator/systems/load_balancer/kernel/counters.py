"""What the kernel counts: areas under queues, outcomes, latencies. Compiled by Numba."""

import numpy as np

from simulator.parts.load.buckets import bucket_of
from simulator.parts.jit.inner import inline, plain
from simulator.systems.load_balancer.layout import COUNTED, OK, TOTAL

# The area under a curve that goes up and down by one is the sum of the times at which it went down, less those at which it went up,
# and what is left at the end (Recorder.touch adds that). The sums may overflow on their way: the difference is right all the same.


@inline
def queue_up(node, now):
    """One request more waits at a server."""
    node.queued += 1
    node.queue_area -= now
    if node.queued > node.max_queue:
        node.max_queue = node.queued


@inline
def queue_down(node, now):
    """One request less waits at a server."""
    node.queued -= 1
    node.queue_area += now


@inline
def take_slot(node, now):
    """The last idle slot of a server is busy."""
    node.free -= 1
    node.busy_area -= now


@inline
def give_slot(node, now):
    """One more slot of a server is idle."""
    node.free += 1
    node.busy_area += now


@inline
def enter_system(c):
    """One request more is in the system."""
    c.in_system += 1
    c.area -= c.now


@inline
def count_outcome(s, r, server, outcome):
    """Request r is over for its client, now; `server` (-1: none) had the attempt that decided it."""
    c, request = s.cells[0], s.pool[r]
    request.outcome = outcome
    c.in_system -= 1
    c.area += c.now
    s.outcomes[TOTAL, outcome] += 1
    if request.sent < c.warm:
        return
    s.outcomes[COUNTED, outcome] += 1
    latency = c.now - request.sent
    c.sojourn += latency
    if s.rules[0].kinds > 0:
        count_kind(s, request.kind, outcome, latency)
    if server >= 0:
        node = s.nodes[np.uint64(server)]
        if outcome == OK:
            node.ok += 1
        else:
            node.failed += 1
    if outcome == OK:
        bucket = bucket_of(latency)
        s.histogram[bucket, 0] += 1
        s.histogram[bucket, 1] += latency
        if latency < c.latency_min:
            c.latency_min = latency
        if latency > c.latency_max:
            c.latency_max = latency


@plain
def count_kind(s, kind, outcome, latency):
    """A request of a kind is over."""
    k = np.uint64(kind)
    s.by_kind[k, outcome] += 1
    if outcome == OK:
        bucket = bucket_of(latency)
        s.kind_latency[k, bucket, 0] += 1
        s.kind_latency[k, bucket, 1] += latency
        s.kinds[k].latency_min = min(s.kinds[k].latency_min, latency)
        s.kinds[k].latency_max = max(s.kinds[k].latency_max, latency)
