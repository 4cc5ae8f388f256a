"""Maglev hashing: a look-up table that the nodes fill in turns, each in an order of its own.

D. Eisenbud et al., Maglev: a fast and reliable software network load balancer, NSDI 2016, section 3.4: the shares are
as equal as can be, and a change of the nodes moves few other keys.
"""

from collections.abc import Iterator, Sequence
from itertools import chain, cycle, islice

import numpy as np

from simulator.parts.hashing import bits

Wish = tuple[int, Iterator[int]]
"""A node, and the places that it can still get, in its order."""

LEAST_BATCH = 128


def orders(nodes: Sequence[int], size: int, key: int) -> tuple[list[int], list[int]]:
    """(offset, skip) of each node: it likes best the places offset, offset + skip, ... modulo the size, a prime."""
    index = np.array(nodes, np.int64)
    offsets, skips = bits(key, 2 * index) % np.uint64(size), bits(key, 2 * index + 1) % np.uint64(size - 1)
    return offsets.tolist(), (skips + np.uint64(1)).tolist()


def maglev(nodes: Sequence[int], weights: Sequence[float], size: int, key: int) -> list[int]:
    """The node of each of `size` places. With weights, a node takes its turn only as often as its weight allows
    (Envoy 1.31, MaglevTable): as often as the heaviest, times its share of that one's weight."""
    table, is_free = [-1] * size, bytearray([1]) * size
    wishes = [(int(node), _list_free_places(offset, skip, is_free, size // len(nodes)))
              for node, offset, skip in zip(nodes, *orders(nodes, size, key), strict=True)]
    for node, places in islice(_take_turns(wishes, weights), size):
        place = next(places)
        table[place] = node
        is_free[place] = 0
    return table


def _take_turns(wishes: Sequence[Wish], weights: Sequence[float]) -> Iterator[Wish]:
    """The nodes in the order of their turns, without end."""
    if len(set(weights)) <= 1:
        return cycle(wishes)
    heaviest = max(weights)
    return _take_weighted_turns(wishes, [float(weight / heaviest) for weight in weights])


def _take_weighted_turns(wishes: Sequence[Wish], shares: Sequence[float]) -> Iterator[Wish]:
    turns = [0.0] * len(shares)
    while True:
        for i, share in enumerate(shares):
            turns[i] += share
            if turns[i] >= 1.0 - 1e-9:
                turns[i] -= 1.0
                yield wishes[i]


def _list_free_places(offset: int, skip: int, is_free: bytearray, batch: int) -> Iterator[int]:
    """The places in a node's order that are free when it asks. Nine of ten are taken by then, and NumPy drops most of those."""
    size, view = len(is_free), np.frombuffer(is_free, np.bool_)

    def list_batches() -> Iterator[list[int]]:
        start, count = 0, max(batch // 2, LEAST_BATCH)
        while start < size:
            places = np.arange(offset + start * skip, offset + min(start + count, size) * skip, skip, dtype=np.int64)
            places -= places // size * size  # NumPy divides by a constant much faster than it takes a remainder
            yield places[view[places]].tolist()
            start, count = start + count, count + count // 3

    return filter(is_free.__getitem__, chain.from_iterable(list_batches()))
