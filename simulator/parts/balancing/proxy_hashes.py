"""Helpers for the strategies that reproduce NGINX's and HAProxy's hashing. The functions that `pick` calls are compiled by Numba.

A recording can carry the proxy's own hash of each request. Such a source is RECORDED + (function << 32) + hash.
"""

from collections.abc import Sequence

from simulator.parts.balancing.hashing import POSITIONS, hashed, successor

RECORDED = 1 << 36
CRC32, NGINX_IP, HAPROXY = 1, 2, 3
"""The hash functions."""
MASK = POSITIONS - 1


def hash_of(key: int, source: int, function: int) -> int:
    """The recorded hash of `source` if `function` made it, else a pseudo-random one."""
    if source >> 32 == (RECORDED >> 32) + function:
        return source & MASK
    position: int = hashed(key, source)
    return position


def is_among(servers: Sequence[int], count: int, server: int) -> bool:
    """Whether `server` is in servers[:count], which is sorted."""
    if server < count and servers[server] == server:  # none before it is missing
        return True
    position = count_before(servers, count, server)
    return position < count and servers[position] == server


def count_before(servers: Sequence[int], count: int, server: int) -> int:
    """How many of servers[:count], which is sorted, have a lower number than `server`.

    The numbers are distinct, so the search covers only as many positions as numbers are missing. Its steps have no branches.
    """
    if count == 0:
        return 0
    missing = servers[count - 1] + 1 - count
    low = min(max(0, server - missing), count)
    size = min(server, count) - low
    while size > 0:
        half = (size + 1) >> 1
        low += half * int(servers[low + half - 1] < server)
        size -= half
    return low


def next_among(table: Sequence[int], point: int, servers: Sequence[int], count: int) -> int:
    """The owner of the first point of a ring, from `point` on, that is in servers[:count]; else the first of those servers."""
    points = table[0]
    for step in range(points):
        owner = table[1 + points + (point + step) % points]
        if is_among(servers, count, owner):
            return owner
    return servers[0]


def nearest_point(table: Sequence[int], position: int) -> int:
    """The index of the ring's point that is nearest to `position` in either direction; the earlier one in a tie."""
    after: int = successor(table, position)
    before = after - 1 if after > 0 else table[0] - 1
    return before if (position - table[1 + before]) & MASK <= (table[1 + after] - position) & MASK else after


def avalanche(value: int) -> int:
    """Bob Jenkins's 32-bit integer hash, followed by HAProxy's multiplication by the prime 2**31 + 2**30 + 1."""
    value = (value + 0x7ED55D16 + (value << 12)) & MASK
    value = value ^ 0xC761C23C ^ (value >> 19)
    value = (value + 0x165667B1 + (value << 5)) & MASK
    value = ((value + 0xD3A2646C) ^ (value << 9)) & MASK
    value = (value + 0xFD7046C5 + (value << 3)) & MASK
    value = value ^ 0xB55A4F09 ^ (value >> 16)
    return (value + ((value & 3) << 30) + ((value & 1) << 31)) & MASK
