"""The hashes behind a run's placement of shards, which its trace does not record."""

from collections.abc import Sequence
from typing import TypedDict

import numpy as np

from simulator.parts.hashing import bits
from simulator.parts.placement import _KEY
from simulator.parts.ring import ring

RING_SIZE = 2**32


class Point(TypedDict):
    """One of a node's positions on the ring."""

    node: str
    position: float


class ShardHashes(TypedDict):
    """By shard: the `hashes` that hash mod N divides, and the `positions` on the ring, from 0 to 1. `points` are in clockwise order."""

    hashes: list[int]
    positions: list[float]
    points: list[Point]


def shard_hashes(shards: int, nodes: Sequence[str], points_per_node: int) -> ShardHashes:
    """The numbers that `modulo` and `on_ring` in simulator/parts/placement.py decide by. `nodes` are in the order of their numbers."""
    items = np.arange(shards)
    positions, owners = ring(range(len(nodes)), [points_per_node] * len(nodes), _KEY)
    return {
        "hashes": bits(_KEY, items).tolist(),
        "positions": [(value >> 32) / RING_SIZE for value in bits(_KEY + 1, items).tolist()],
        "points": [{"node": nodes[owner], "position": int(place) / RING_SIZE} for place, owner in zip(positions, owners, strict=True)],
    }
