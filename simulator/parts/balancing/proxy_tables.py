"""Builds the lookup tables of NGINX and HAProxy, so that a key meets the same server as in the real proxy.

A ring is [n, the positions of n points in ascending order, their servers]. Maps and cycles are only planned here.
Sources: NGINX 1.22, ngx_http_upstream_hash_module.c; HAProxy 2.6, lb_chash.c.
"""

from collections.abc import Sequence
from functools import lru_cache
from math import gcd
from typing import cast
from zlib import crc32

import numpy as np
from numpy.typing import NDArray

from simulator.parts.balancing.haproxy_orders import MAX_WEIGHT, TURNS
from simulator.parts.balancing.planned_tables import plan_table
from simulator.parts.balancing.proxy_hashes import avalanche
from simulator.parts.ring import number_points, sort_points

Table = NDArray[np.int64]
Weights = tuple[int, ...]

NGINX_POINTS, HAPROXY_POINTS = 160, 16
"""Points on the ring per unit of weight."""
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
    owners, numbers = number_points(servers, [HAPROXY_POINTS * min(weight, MAX_WEIGHT) for weight in weights])
    inputs = (owners + 1) * HAPROXY_POINTS * MAX_WEIGHT + numbers
    return _ring(cast(Table, avalanche(cast(int, inputs))), owners)  # its operators also work on arrays


def haproxy_map(servers: tuple[int, ...], weights: Weights) -> Table:
    """The plan of HAProxy's static map, for haproxy_orders.fill_map."""
    divisor = max(1, gcd(*weights))
    shares = [weight // divisor for weight in weights]
    return plan_table(sum(shares), servers, shares)


def haproxy_cycle(servers: tuple[int, ...], weights: Weights) -> Table:
    """One cycle of HAProxy's roundrobin; if the weights differ, its plan for haproxy_orders.fill_cycle."""
    if len(set(weights)) <= 1:
        return np.array([len(servers), *servers], np.int64)
    order = sorted(range(len(servers)), key=lambda index: -weights[index])
    turns = [TURNS * weights[index] for index in order]
    return plan_table(sum(turns), [servers[index] for index in order], turns)


def _ring(positions: Table, owners: Table) -> Table:
    return np.concatenate([np.array([len(owners)], np.int64), *sort_points(positions, owners)])
