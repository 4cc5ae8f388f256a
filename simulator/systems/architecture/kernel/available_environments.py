"""The environments that can accept another call, in the order in which they are used.

Normally a pool has one heap: busy environments come first, then idle ones in ReuseOrder, then those that are still starting. Entries are
removed lazily: one is valid while its sequence number equals the environment's `stamp`. A pool with `uses_lists` has a doubly linked list
for each function instead, with the most recently used environment first.
"""

from simulator.parts.jit.inner import inline, plain
from simulator.parts.jit.priority_queues import heap_drop, heap_push
from simulator.systems.architecture.kernel.enums import ReuseOrder
from simulator.systems.architecture.kernel.events import next_sequence
from simulator.systems.architecture.kernel.layout import View
from simulator.systems.architecture.kernel.records import Cells

BUSY_FIRST = 1 << 62
"""Subtracted from the priority of a busy environment."""


@inline
def first_available(s: View, pool_id: int, function_id: int) -> int:
    """The environment to use next, or -1. With a heap, its entry is then at the top."""
    pool = s.pools[pool_id]
    if pool.uses_lists:
        return s.functions[pool_id, function_id].newest_available
    while pool.heap_size > 0:
        top = s.available[pool_id][0]
        if s.environments[pool_id, top.what].stamp == top.sequence:
            return top.what
        drop_top_entry(s, pool_id)
    return -1


@inline
def drop_top_entry(s: View, pool_id: int) -> None:
    """Remove the first entry of a pool's heap."""
    pool = s.pools[pool_id]
    heap_drop(s.available[pool_id], pool.heap_size)
    pool.heap_size -= 1


@plain
def make_available(s: View, c: Cells, pool_id: int, environment_id: int) -> None:
    """Add an environment to the available ones, or update its position among them."""
    pool, environment = s.pools[pool_id], s.environments[pool_id, environment_id]
    if pool.uses_lists:
        make_unavailable(s, pool_id, environment_id)
        environment.stamp = next_sequence(c)
        function = s.functions[pool_id, environment.function]
        environment.newer, environment.next = -1, function.newest_available
        if function.newest_available >= 0:
            s.environments[pool_id, function.newest_available].newer = environment_id
        function.newest_available = environment_id
        return
    environment.stamp = next_sequence(c)
    priority = -c.now if pool.reuse_order == ReuseOrder.MOST_RECENTLY_USED else -environment.created
    if environment.calls > 0:
        priority -= BUSY_FIRST
    environment.priority = environment.ready if environment.ready > c.now else priority
    if pool.heap_size == len(s.available[pool_id]):
        rebuild_heap(s, pool_id)
    else:
        heap_push(s.available[pool_id], pool.heap_size, environment.priority, environment.stamp, environment_id, 0)
        pool.heap_size += 1


@plain
def make_unavailable(s: View, pool_id: int, environment_id: int) -> None:
    """Remove an environment from the available ones, if it is among them."""
    environment = s.environments[pool_id, environment_id]
    if s.pools[pool_id].uses_lists and environment.stamp >= 0:
        if environment.newer >= 0:
            s.environments[pool_id, environment.newer].next = environment.next
        else:
            s.functions[pool_id, environment.function].newest_available = environment.next
        if environment.next >= 0:
            s.environments[pool_id, environment.next].newer = environment.newer
    environment.stamp = -1


@plain
def rebuild_heap(s: View, pool_id: int) -> None:
    """Rebuild a heap that has filled up with stale entries."""
    pool = s.pools[pool_id]
    while pool.heap_size > 0:
        drop_top_entry(s, pool_id)
    for environment_id in range(pool.limit + pool.provisioned):
        environment = s.environments[pool_id, environment_id]
        if environment.stamp >= 0:
            heap_push(s.available[pool_id], pool.heap_size, environment.priority, environment.stamp, environment_id, 0)
            pool.heap_size += 1
