"""Maglev hashing: a look-up table that the nodes fill in turns, each in an order of its own.

D. Eisenbud et al., Maglev: a fast and reliable software network load balancer, NSDI 2016, section 3.4: the shares are
as equal as can be, and a change of the nodes moves few other keys.
"""

from collections.abc import Sequence

import numpy as np

from simulator.parts.balancing.planned_tables import EMPTY, WIDTH, find_records, plan_table
from simulator.parts.hashing import bits

PLACE, SKIP, SHARE, TURNS = range(1, 5)
"""Fields of a node's record in the plan: the next place that it wants, and how much of a turn it gets in a round and has saved."""
TURN = 2**60
NEARLY_A_TURN = TURN - TURN // 10**9


def orders(nodes: Sequence[int], size: int, key: int) -> tuple[list[int], list[int]]:
    """(offset, skip) of each node: it likes best the places offset, offset + skip, ... modulo the size, a prime."""
    index = np.array(nodes, np.int64)
    offsets, skips = bits(key, 2 * index) % np.uint64(size), bits(key, 2 * index + 1) % np.uint64(size - 1)
    return offsets.tolist(), (skips + np.uint64(1)).tolist()


def plan_maglev(nodes: Sequence[int], weights: Sequence[float], size: int, key: int) -> np.ndarray:
    """The plan of a table of `size` places. With weights, a node takes its turn only as often as its weight allows
    (Envoy 1.31, MaglevTable): as often as the heaviest, times its share of that one's weight."""
    shares = np.asarray(weights, float) / max(weights, default=1.0)
    return plan_table(size, nodes, *orders(nodes, size, key), (shares * TURN).astype(np.int64))


def fill_maglev(table):
    """Turn a plan into [size, the node of each place]. Compiled by Numba."""
    size, filled = -table[0], 0
    first, count = find_records(table)
    while filled < size:
        for i in range(count):
            record = first + WIDTH * i
            table[record + TURNS] += table[record + SHARE]
            if table[record + TURNS] >= NEARLY_A_TURN and filled < size:
                table[record + TURNS] -= TURN
                place, skip = table[record + PLACE], table[record + SKIP]
                while table[1 + place] != EMPTY:
                    place += skip - size
                    place += size & place >> 63  # the remainder, without a division or a branch
                table[1 + place], table[record + PLACE] = table[record], place
                filled += 1
    table[0] = size
