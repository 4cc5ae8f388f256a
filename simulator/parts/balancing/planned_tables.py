"""Lookup tables that `build` only plans, and `pick` fills when it first needs them.

Filling is a long loop, which compiled code runs ten times as fast as Python. A large pool needs it whenever a server leaves or returns.
A plan is [-size, `size` entries, a record of WIDTH numbers for each server, END]. Once filled, it begins with the number of its entries.
"""

from collections.abc import MutableSequence, Sequence

import numpy as np
from numpy.typing import NDArray

Plan = MutableSequence[int]
WIDTH = 6
EMPTY = END = -1


def plan_table(size: int, servers: Sequence[int], *fields: Sequence[int]) -> NDArray[np.int64]:
    """A plan with EMPTY entries. Each record has its server, then these fields, then zeros."""
    table = np.full(1 + size + WIDTH * len(servers) + 1, EMPTY, np.int64)
    table[0] = -size
    records = table[1 + size : -1].reshape(len(servers), WIDTH)
    records[:] = 0
    records[:, : 1 + len(fields)] = np.array([servers, *fields], np.int64).T
    return table


def find_records(table: Plan) -> tuple[int, int]:
    """Where the records of a plan begin, and their number."""
    first, count = 1 - table[0], 0
    while table[first + WIDTH * count] != END:
        count += 1
    return first, count
