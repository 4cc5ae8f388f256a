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
    whole = tuple(map(int, weights))
    if whole == tuple(weights) and sum(whole) <= MAX_TOTAL_WEIGHT:
        return whole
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
    owners, _numbers = number_points(range(len(weights)), [NGINX_POINTS * weight for weight in weights])
    return _ring(*sort_points(np.array(positions, np.int64), owners))


def haproxy_ring(servers: Sequence[int], weight: Sequence[float]) -> Table:
    """HAProxy's ring. A server's points do not depend on the others, so it is cut from a cached one that also has the missing servers."""
    members, weights = describe_servers(servers, weight)
    is_member = np.zeros(max(members, default=-1) + 1, np.bool_)
    is_member[list(members)] = True
    all_weights = np.array(describe_servers(range(len(is_member)), weight)[1], np.int64)
    all_weights[is_member] = weights
    positions, owners = _whole_haproxy_ring(tuple(all_weights.tolist()))
    kept = is_member[owners]
    return _ring(positions[kept], owners[kept])


@lru_cache(maxsize=8)
def _whole_haproxy_ring(weights: Weights) -> tuple[Table, Table]:
    owners, numbers = number_points(range(len(weights)), [HAPROXY_POINTS * min(weight, MAX_WEIGHT) for weight in weights])
    inputs = (owners + 1) * HAPROXY_POINTS * MAX_WEIGHT + numbers
    return sort_points(cast(Table, avalanche(cast(int, inputs))), owners)  # its operators also work on arrays


def haproxy_map(servers: tuple[int, ...], weights: Weights) -> Table:
    """The plan of HAProxy's static map, for haproxy_orders.fill_map."""
    divisor = max(1, gcd(*weights))
    shares = [weight // divisor for weight in weights]
    return plan_table(sum(shares), servers, shares)


def haproxy_cycle(servers: tuple[int, ...], weights: Weights) -> Table:
    """One cycle of HAProxy's roundrobin; if the weights differ, its plan for haproxy_orders.fill_cycle."""
    if len(set(weights)) <= 1:
        return np.array([len(servers), *servers], np.int64)
    order = sorted(range(len(servers)), key=weights.__getitem__, reverse=True)
    turns = [TURNS * weights[index] for index in order]
    return plan_table(sum(turns), [servers[index] for index in order], turns)


def _ring(positions: Table, owners: Table) -> Table:
    return np.concatenate([np.array([len(owners)], np.int64), positions, owners])
