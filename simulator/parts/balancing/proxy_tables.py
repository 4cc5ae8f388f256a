"""Builds the lookup tables of NGINX and HAProxy, so that a key meets the same server as in the real proxy.

A ring is [n, the positions of n points in ascending order, their servers]; a map is [n, n servers].
Sources: NGINX 1.22, ngx_http_upstream_hash_module.c; HAProxy 2.6, lb_chash.c and lb_map.c.
"""

from collections.abc import Sequence
from functools import lru_cache
from math import gcd
from zlib import crc32

import numpy as np
from numpy.typing import NDArray

from simulator.parts.balancing.proxy_hashes import avalanche

Table = NDArray[np.int64]
Weights = tuple[int, ...]

NGINX_POINTS, HAPROXY_POINTS = 160, 16
"""Points on the ring per unit of weight."""
HAPROXY_MAX_WEIGHT = 256
MAX_TOTAL_WEIGHT = 4096
"""Larger weights are scaled down, which bounds the time to build a table."""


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
    counts = HAPROXY_POINTS * np.minimum(np.array(weights, np.int64), HAPROXY_MAX_WEIGHT)
    owners = np.repeat(np.array(servers, np.int64), counts)
    numbers = np.arange(len(owners)) - np.repeat(np.cumsum(counts) - counts, counts)
    inputs = (owners + 1) * HAPROXY_POINTS * HAPROXY_MAX_WEIGHT + numbers
    return _ring(np.fromiter(map(avalanche, inputs.tolist()), np.int64, len(inputs)), owners)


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


def _ring(positions: Table, owners: Table) -> Table:
    order = np.argsort(positions, kind="stable")
    return np.concatenate([np.array([len(order)]), positions[order], owners[order]]).astype(np.int64)
