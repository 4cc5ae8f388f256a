"""Record dtypes built from field names, and the nodes of the event queues (priority_queues.py). New kernels use tables.py."""

import numpy as np
from numpy.typing import NDArray

from simulator.engine.clock import NEVER


def record(integers: str, floats: str = "", keys: str = "") -> np.dtype[np.void]:
    """A dtype with 64-bit fields, from space-separated names of integers, floats and keys of random streams."""
    fields = [(name, "<i8") for name in integers.split()] + [(name, "<f8") for name in floats.split()]
    return np.dtype(fields + [(name, "<u8") for name in keys.split()], align=True)


def joined(hot: np.dtype[np.void], cold: np.dtype[np.void]) -> np.dtype[np.void]:
    """A dtype with the fields of both. Frequently used fields are adjacent, because a cache line holds eight of them."""
    return np.dtype([(name, part[name]) for part in (hot, cold) for name in part.names or ()], align=True)


MATCH = record("time sequence slot")
"""A node of the tournament tree of departures."""

MESSAGE = record("time sequence what kind")
"""A node of the event heap, which holds messages in transit and timers. what: the index of the event's subject."""


def empty_tree(slots: int) -> NDArray[np.void]:
    """A tournament tree in which no slot has a departure."""
    leaves = 1 << max(0, (slots - 1).bit_length())
    tree = np.zeros(2 * leaves, MATCH)
    tree["time"] = tree["sequence"] = NEVER
    tree["slot"][leaves:] = np.arange(leaves)
    return tree


def rebuild(tree: NDArray[np.void]) -> None:
    """Recompute the inner nodes of a tournament tree after its leaves have changed."""
    first = len(tree) // 2
    while first > 1:
        left, right = tree[first : 2 * first : 2], tree[first + 1 : 2 * first : 2]
        tie = (right["time"] == left["time"]) & (right["sequence"] < left["sequence"])
        tree[first // 2 : first] = np.where((right["time"] < left["time"]) | tie, right, left)
        first //= 2
