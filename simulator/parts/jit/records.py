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


def rebuild(tree: NDArray[np.void], slots: range | None = None) -> None:
    """Recompute the inner nodes of a tournament tree after the leaves of these slots, or of any, have changed."""
    leaves, nodes = len(tree) // 2, tree.view(np.int64).reshape(len(tree), -1)
    first, end = (leaves, len(tree)) if slots is None else (leaves + slots.start, leaves + slots.stop)
    while first > 1:
        first, end = first // 2, (end + 1) // 2
        children = nodes[2 * first : 2 * end].tolist()  # a server has few slots, for which lists are much faster than NumPy
        nodes[first:end] = list(map(min, children[::2], children[1::2]))


def concatenate(first: NDArray[np.void], second: NDArray[np.void]) -> NDArray[np.void]:
    """np.concatenate for arrays of the same records. NumPy itself would compare and copy them field by field."""
    return np.concatenate([first.view(np.uint8), second.view(np.uint8)]).view(first.dtype)
