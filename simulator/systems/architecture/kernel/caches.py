"""Caches: lookup, LRU eviction, expiry, stale-while-revalidate and single-flight fetches.

Keys are small integers, so a key is the index of its entry. A doubly linked list from the newest entry to the oldest gives the eviction
order. An expired entry takes up capacity until it is fetched again or evicted.
"""

from simulator.engine.chance import uniform
from simulator.engine.clock import NEVER
from simulator.parts.jit.inner import plain
from simulator.parts.load import laws
from simulator.systems.architecture.kernel.enums import NodeState, Stage, TimeUse
from simulator.systems.architecture.kernel.events import make_ready
from simulator.systems.architecture.kernel.layout import View
from simulator.systems.architecture.kernel.paths import add_time
from simulator.systems.architecture.kernel.records import Cells, Task

NO_FETCH, NO_WAITERS = 0, -1
"""Special values of `CacheEntry.waiters`."""


@plain
def cache_get(s: View, c: Cells, task: Task) -> None:
    """Execute a CACHE_GET. With single-flight, a miss blocks if another task is already fetching the key."""
    op, cache_id = s.ops[task.pc], s.nodes[task.node].cache
    cache = s.caches[cache_id]
    if cache.hit_ratio >= 0.0:
        hit = uniform(op.key, task.request_draw) < cache.hit_ratio
    else:
        entry = s.cache_entries[cache_id, task.key]
        hit = entry.expires > c.now
        if hit:
            task.version_read = entry.version
            if entry.expires - cache.stale <= c.now:
                cache.stale_hits += 1
                task.must_refresh = not entry.is_refreshing
                entry.is_refreshing = True
            if cache.lru:
                expires = entry.expires
                remove_entry(s, cache_id, task.key)
                insert_entry(s, cache_id, task.key, expires, entry.version)
        elif cache.single_flight and entry.waiters != NO_FETCH:
            task.stage = Stage.BLOCKED
            task.since = c.now
            task.next = entry.waiters - 1  # negative at the end of the list
            entry.waiters = task.row + 1
            return
        elif cache.single_flight:
            entry.waiters = NO_WAITERS
            task.single_flight = True
    cache.hits += hit
    cache.misses += not hit
    task.cache_miss = op.flag and not hit
    task.pc = op.target if hit else task.pc + 1
    make_ready(s, c, task, Stage.RUNNABLE)


@plain
def end_single_flight(s: View, c: Cells, task: Task) -> None:
    """End a task's fetch. Its waiters repeat their lookup in order of arrival, unless the instance has crashed with all of them."""
    entry = s.cache_entries[s.nodes[task.node].cache, task.key]
    latest, waiter = entry.waiters - 1, -1
    entry.waiters = NO_FETCH
    task.single_flight = False
    while latest >= 0 and s.nodes[task.node].state != NodeState.DOWN:  # reverse the list
        earlier = s.tasks[latest].next
        s.tasks[latest].next = waiter
        waiter, latest = latest, earlier
    while waiter >= 0:
        waiting = s.tasks[waiter]
        waiter = waiting.next
        add_time(s, c, waiting, task.component, TimeUse.WAITING, c.now - waiting.since)
        make_ready(s, c, waiting, Stage.RUNNABLE)


@plain
def cache_put(s: View, c: Cells, cache_id: int, key: int, version: int) -> None:
    """Store a key, and evict the oldest entry if the cache is full."""
    cache = s.caches[cache_id]
    if cache.hit_ratio >= 0.0:
        return
    expires = NEVER if cache.ttl < 0 else c.now + cache.ttl + cache.stale
    if cache.ttl >= 0 and cache.ttl_jitter > 0.0:
        spread = cache.ttl * cache.ttl_jitter
        expires += laws.whole(2.0 * spread * uniform(cache.jitter_key, cache.puts)) - laws.whole(spread)
        cache.puts += 1
    end_refresh(s, cache_id, key)
    if s.cache_entries[cache_id, key].expires >= 0:
        remove_entry(s, cache_id, key)
    elif cache.entry_count == cache.capacity:
        remove_entry(s, cache_id, cache.oldest)
    insert_entry(s, cache_id, key, expires, version)


@plain
def end_refresh(s: View, cache_id: int, key: int) -> None:
    """Let the next stale hit of a key start a refresh."""
    s.cache_entries[cache_id, key].is_refreshing = False


@plain
def cache_invalidate(s: View, cache_id: int, key: int) -> None:
    """Remove a key if it is cached."""
    if s.caches[cache_id].hit_ratio < 0.0 and s.cache_entries[cache_id, key].expires >= 0:
        remove_entry(s, cache_id, key)


@plain
def insert_entry(s: View, cache_id: int, key: int, expires: int, version: int) -> None:
    """Insert a key as the newest entry."""
    cache, entry = s.caches[cache_id], s.cache_entries[cache_id, key]
    entry.expires, entry.version = expires, version
    entry.newer, entry.older = -1, cache.newest
    if cache.newest >= 0:
        s.cache_entries[cache_id, cache.newest].newer = key
    else:
        cache.oldest = key
    cache.newest = key
    cache.entry_count += 1


@plain
def remove_entry(s: View, cache_id: int, key: int) -> None:
    """Unlink a cached key from the eviction list, and mark it as absent."""
    cache, entry = s.caches[cache_id], s.cache_entries[cache_id, key]
    if entry.newer >= 0:
        s.cache_entries[cache_id, entry.newer].older = entry.older
    else:
        cache.newest = entry.older
    if entry.older >= 0:
        s.cache_entries[cache_id, entry.older].newer = entry.newer
    else:
        cache.oldest = entry.newer
    cache.entry_count -= 1
    entry.expires = -1
