"""The kernel's initial records for caches, and the entries of those that start warm."""

from typing import TypedDict

import numpy as np

from simulator.engine.chance import key, uniform
from simulator.engine.clock import NEVER, S
from simulator.parts.jit.tables import Grid, Table, new_grid, table_of
from simulator.parts.load import laws
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.kernel.feature_records import Cache, CacheEntry
from simulator.systems.architecture.options.diagram import CachePart, Clients


class CacheArrays(TypedDict):
    """The fields of State that describe caches."""

    caches: Table[Cache]
    cache_entries: Grid[CacheEntry]


def cache_arrays(config: Config, seed: int, keys: int) -> CacheArrays:
    """A row for each instance of a cache, or one unused row."""
    instances = [(part, number) for part in config.parts if part.kind == "cache" for number in range(part.instances)]
    caches = [_cache(part, key(seed, f"ttl/{part.name}/{number}")) for part, number in instances] or [Cache()]
    entries = new_grid(CacheEntry, len(caches), keys)
    for cache_id, (part, number) in enumerate(instances):
        if part.warm_lookups_per_s and part.hit_share is None and config.clients:
            clients = max(config.clients, key=lambda clients: (not clients.hostile, clients.things))
            _fill(caches[cache_id], entries, cache_id, _warm_entries(part, number, clients, key(seed, f"warm/{part.name}/{number}")))
    return CacheArrays(caches=table_of(Cache, caches), cache_entries=entries)


def _cache(cache: CachePart, jitter_key: int) -> Cache:
    return Cache(
        ttl=-1 if cache.ttl_s is None else laws.whole(cache.ttl_s * S),
        ttl_jitter=cache.ttl_jitter,
        jitter_key=jitter_key,
        stale=laws.whole((cache.stale_s or 0) * S),
        capacity=-1 if cache.capacity is None else cache.capacity,
        single_flight=cache.shared,
        hit_ratio=-1.0 if cache.hit_share is None else cache.hit_share,
    )


def _warm_entries(cache: CachePart, number: int, clients: Clients, stream: int) -> dict[int, int]:
    """The expiry of each key that an instance holds in the steady state, the most popular first.

    A key alternates between its TTL and the wait for its next lookup, so at rate r it is cached with probability rT / (1 + rT).
    """
    assert cache.warm_lookups_per_s
    weights = [rank**-clients.skew for rank in range(1, clients.things + 1)]
    per_weight = cache.warm_lookups_per_s / sum(weights) / (cache.instances if cache.target else 1)
    found: dict[int, int] = {}
    for item in range(clients.things) if cache.target else range(number, clients.things, cache.instances):  # look-aside is sharded
        if len(found) == cache.capacity:
            break
        if cache.ttl_s is None:
            found[item] = NEVER
            continue
        lookups = per_weight * weights[item] * (cache.ttl_s + (cache.stale_s or 0))
        if uniform(stream, 2 * item) < lookups / (1 + lookups):
            found[item] = laws.whole((uniform(stream, 2 * item + 1) * cache.ttl_s + (cache.stale_s or 0)) * S)
    return found


def _fill(cache: Cache, entries: Grid[CacheEntry], cache_id: int, expiries: dict[int, int]) -> None:
    """Insert the keys, the first as the newest."""
    if not expiries:
        return
    items = np.array(list(expiries), np.int64)
    entries["expires"][cache_id, items] = list(expiries.values())
    entries["version"][cache_id, items] = -1
    entries["newer"][cache_id, items], entries["older"][cache_id, items] = np.append(-1, items[:-1]), np.append(items[1:], -1)
    cache.newest, cache.oldest, cache.entry_count = int(items[0]), int(items[-1]), len(items)
