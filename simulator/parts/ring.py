"""The hash ring: every node stands at several points of a circle, and a key belongs to the next point.

D. Karger et al., Consistent hashing and random trees, STOC 1997. A point depends on the key of the ring, on
the node and on its number alone: a node that joins or leaves moves no key between the others.
"""

from collections.abc import Sequence
from functools import lru_cache
from math import ceil
from typing import TYPE_CHECKING

from simulator.engine import chance
from simulator.parts.hashing import bits

if TYPE_CHECKING:
    import numpy as np

POINTS_AT_MOST = 2**23
"""Of one node: point i of node n is draw n * 2**23 + i."""
INDEX_BITS = 31


def ring(nodes: Sequence[int], points: Sequence[int], key: int) -> "tuple[np.ndarray, np.ndarray]":
    """(positions in 0 .. 2**32 - 1, ascending; the node of each) of so many points for each of the nodes."""
    import numpy as np  # the protocols need only `positions_of`

    owners, numbers = number_points(nodes, points)
    return sort_points((bits(key, owners * POINTS_AT_MOST + numbers) >> np.uint64(32)).astype(np.int64), owners)


def number_points(nodes: Sequence[int], points: Sequence[int]) -> "tuple[np.ndarray, np.ndarray]":
    """(the node of each point, its number among that node's) for so many points of each of the nodes."""
    import numpy as np

    counts = np.array(points, np.intp)
    owners = np.repeat(np.array(nodes, np.int64), counts)
    return owners, np.arange(len(owners), dtype=np.int64) - np.repeat(np.cumsum(counts) - counts, counts)


def sort_points(positions: "np.ndarray", owners: "np.ndarray") -> "tuple[np.ndarray, np.ndarray]":
    """Both by position, and otherwise in their order. Sorting plain numbers is many times faster than a stable argsort."""
    import numpy as np

    numbered = np.sort(positions << INDEX_BITS | np.arange(len(positions), dtype=np.int64))
    return numbered >> INDEX_BITS, owners[numbered & ((1 << INDEX_BITS) - 1)]


@lru_cache(maxsize=256)
def positions_of(node: int, points: int, key: int) -> tuple[int, ...]:
    """The positions of one node in `ring`, ascending, computed without NumPy."""
    return tuple(sorted(chance.bits(key, node * POINTS_AT_MOST + point) >> 32 for point in range(points)))


def points_of(weights: Sequence[float], per_weight: float, minimum: int, maximum: int) -> list[int]:
    """How many points each node gets: so many for a weight of 1, more where they would be fewer than `minimum` in all,
    fewer where they would be more than `maximum`; at least one."""
    total = per_weight * sum(weights)
    scale = per_weight * max(1.0, minimum / total) * min(1.0, maximum / max(total, minimum)) if weights else 0.0
    return [min(max(1, ceil(scale * weight - 1e-9)), POINTS_AT_MOST) for weight in weights]
