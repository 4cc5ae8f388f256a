"""The kernel's initial records for caches, and the entries of those that start warm."""

import numpy as np

from simulator.engine.chance import key
from simulator.engine.clock import NEVER, S
from simulator.engine.draws import uniforms
from simulator.parts.jit.tables import Grid, Ints, Table, new_grid, table_of
from simulator.parts.load import laws
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.kernel.feature_records import Cache, CacheEntry
from simulator.systems.architecture.options.diagram import CachePart, Clients
from simulator.systems.architecture.options.wiring import call_steps


def cache_arrays(config: Config, seed: int, keys: int) -> tuple[Table[Cache], Grid[CacheEntry]]:
    """(caches, their entries): a row for each instance of a cache, or one unused row."""
    instances = [(part, number) for part in config.parts if part.kind == "cache" for number in range(part.instances)]
    caches = [_cache(part, key(seed, f"ttl/{part.name}/{number}")) for part, number in instances] or [Cache()]
    entries = new_grid(CacheEntry, len(caches), keys)
    for cache_id, (part, number) in enumerate(instances):
        if part.warm_lookups_per_s and part.hit_share is None and config.clients:
            clients = max(config.clients, key=lambda clients: (not clients.hostile, clients.things))
            _fill(caches[cache_id], entries, cache_id, *_warm_entries(part, number, clients, key(seed, f"warm/{part.name}/{number}")))
            entries["version"][cache_id] = _unwritten_version(config, part)
    return table_of(Cache, caches), entries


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


def _warm_entries(cache: CachePart, number: int, clients: Clients, stream: int) -> tuple[Ints, Ints]:
    """The keys that an instance holds in the steady state, the most recently used first, and the expiry of each.

    A key that is looked up at rate r alternates between a TTL, T on average, and the wait for its next lookup, so it is fresh with
    probability rT / (1 + rT). The capacity goes to the keys of the latest lookups, even if they have expired, as in the kernel.
    """
    assert cache.warm_lookups_per_s
    weights = np.arange(1.0, clients.things + 1) ** -clients.skew
    keys = np.arange(clients.things) if cache.target else np.arange(number, clients.things, cache.instances)  # look-aside is sharded
    rates = weights[keys] * cache.warm_lookups_per_s / weights.sum() / (cache.instances if cache.target else 1)
    freshness, length, phase, lookup, wait = uniforms(stream, 5 * len(keys)).reshape(5, -1)
    idle_s, expiries = -np.log(lookup) / rates, np.full(len(keys), NEVER)
    if cache.ttl_s is not None:
        is_fresh = freshness * (1 + rates * cache.ttl_s) < rates * cache.ttl_s
        ttl_s = cache.ttl_s * np.sqrt((1 - cache.ttl_jitter) ** 2 + 4 * cache.ttl_jitter * length)  # a long TTL is met more often
        overdue_s = -np.log(wait) / rates
        idle_s = np.where(is_fresh, np.minimum(idle_s, phase * ttl_s), np.minimum(idle_s, ttl_s) + overdue_s)
        left_s = np.where(is_fresh, (1 - phase) * ttl_s, -overdue_s) + (cache.stale_s or 0)
        expiries = (np.maximum(left_s, 0) * 1e6).astype(np.int64) * 1000  # whole µs, because the last bit of a log depends on the machine
    held = np.argsort(idle_s, kind="stable")[: cache.capacity]
    return keys[held], expiries[held]


def _unwritten_version(config: Config, cache: CachePart) -> int:
    """The version of a key that nobody has written, which is the number of its database; -1 unless the cache has exactly one."""
    steps = [step for part in config.parts for step in call_steps(part)]
    sources = {cache.target} if cache.target else {step.part for step in steps if step.cache == cache.name}
    return next((number for number, part in enumerate(config.parts) if part.kind == "store" and sources == {part.name}), -1)


def _fill(cache: Cache, entries: Grid[CacheEntry], cache_id: int, keys: Ints, expiries: Ints) -> None:
    """Insert the keys, the first as the newest."""
    if not len(keys):
        return
    entries["expires"][cache_id, keys] = expiries
    entries["newer"][cache_id, keys], entries["older"][cache_id, keys] = np.append(-1, keys[:-1]), np.append(keys[1:], -1)
    cache.newest, cache.oldest, cache.entry_count = int(keys[0]), int(keys[-1]), len(keys)
