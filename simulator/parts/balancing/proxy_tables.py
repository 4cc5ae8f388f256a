"""Builds the lookup tables of NGINX and HAProxy, so that a key meets the same server as in the real proxy.

A ring is [n, the positions of n points in ascending order, their servers]; a map or a cycle is [n, n servers].
Sources: NGINX 1.22, ngx_http_upstream_hash_module.c; HAProxy 2.6, lb_chash.c, lb_fwrr.c and lb_map.c.
"""

from collections import deque
from collections.abc import Sequence
from functools import lru_cache
from heapq import heappop, heappush
from math import gcd
from typing import cast
from zlib import crc32

import numpy as np
from numpy.typing import NDArray

from simulator.parts.balancing.proxy_hashes import avalanche
from simulator.parts.ring import number_points, sort_points

Table = NDArray[np.int64]
Weights = tuple[int, ...]

NGINX_POINTS, HAPROXY_POINTS = 160, 16
"""Points on the ring per unit of weight."""
HAPROXY_MAX_WEIGHT = 256
HAPROXY_TURNS = 16
"""Turns in a cycle of roundrobin per unit of weight."""
MAX_TOTAL_WEIGHT = 4096
"""Larger weights are scaled down, which bounds the time to build a table."""


def describe_servers(servers: Sequence[int], weight: Sequence[float]) -> tuple[tuple[int, ...], Weights]:
    """The arguments of a strategy's `build` as the tables here take them: the servers, and the integer weight of each."""
    numbers = np.asarray(servers, np.intp)
    return tuple(numbers.tolist()), integer_weights(np.asarray(weight)[numbers].tolist())


def integer_weights(weights: Sequence[float]) -> Weights:
    """The weights themselves if a proxy could have them, else small integers in about the same proportions."""
    if not weights or (all(weight == int(weight) for weight in weights) and sum(weights) <= MAX_TOTAL_WEIGHT):
        return tuple(int(weight) for weight in weights)
    scale = min(HAPROXY_POINTS / min(weights), MAX_TOTAL_WEIGHT / sum(weights))
    return tuple(max(1, round(weight * scale)) for weight in weights)


@lru_cache(maxsize=8)
def nginx_ring(names: tuple[int, ...], weights: Weights) -> Table:
    """The ketama ring of servers 0, 1, ..., whose addresses have the CRC-32 values `names`."""
    positions = []
    for name, weight in zip(names, weights, strict=True):
        position = 0
        for _ in range(NGINX_POINTS * weight):
            position = crc32(position.to_bytes(4, "little"), name)
            positions.append(position)
    return _ring(np.array(positions, np.int64), np.repeat(np.arange(len(weights)), NGINX_POINTS * np.array(weights, np.int64)))


@lru_cache(maxsize=8)
def haproxy_ring(servers: tuple[int, ...], weights: Weights) -> Table:
    """HAProxy's ring, which depends only on the servers' positions in the backend and on their weights."""
    owners, numbers = number_points(servers, [HAPROXY_POINTS * min(weight, HAPROXY_MAX_WEIGHT) for weight in weights])
    inputs = (owners + 1) * HAPROXY_POINTS * HAPROXY_MAX_WEIGHT + numbers
    return _ring(cast(Table, avalanche(cast(int, inputs))), owners)  # its operators also work on arrays


@lru_cache(maxsize=8)
def haproxy_map(servers: tuple[int, ...], weights: Weights) -> Table:
    """HAProxy's static map: each server once per unit of weight, interleaved."""
    shares = np.array(weights, np.int64) // max(1, gcd(*weights))
    total, scores, entries = int(shares.sum()), np.zeros(len(servers), np.int64), []
    for _ in range(total):
        scores += shares
        best = int(np.argmax(np.maximum(scores + total, 0) // total))
        scores[best] -= total
        entries.append(servers[best])
    return np.array([total, *entries], np.int64)


@lru_cache(maxsize=8)
def haproxy_cycle(servers: tuple[int, ...], weights: Weights) -> Table:
    """One cycle of HAProxy's roundrobin. A server that is due goes first; otherwise the heaviest one that has not had a turn."""
    if len(set(weights)) <= 1:
        return np.array([len(servers), *servers], np.int64)
    turns = [HAPROXY_TURNS * weight for weight in weights]
    total, unused = sum(turns), deque(sorted(range(len(servers)), key=lambda index: -turns[index]))
    scheduled: list[tuple[int, int, int, int, int]] = []  # priority, time of insertion, index, due position, remainder
    entries: list[int] = []
    while scheduled or unused:
        now = len(entries)
        if scheduled and (scheduled[0][3] <= now or not unused):
            _priority, _inserted, index, due, remainder = heappop(scheduled)
        else:
            index, due, remainder = unused.popleft(), now, 0
        entries.append(servers[index])
        step, remainder = divmod(total + remainder, turns[index])
        if (due := due + step) < total:
            priority = HAPROXY_MAX_WEIGHT * due + (remainder - turns[index]) // HAPROXY_TURNS
            heappush(scheduled, (priority, now, index, due, remainder))
    return np.array([len(entries), *entries], np.int64)


def _ring(positions: Table, owners: Table) -> Table:
    return np.concatenate([np.array([len(owners)], np.int64), *sort_points(positions, owners)])
