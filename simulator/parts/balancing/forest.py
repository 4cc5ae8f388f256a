"""The layout of an index in `shared`: complete binary trees of equal height, whose leaves are the servers in order.

With r trees, the roots are the nodes r to 2r - 1, and the children of node i are 2i and 2i + 1. A strategy scans the roots. If there may
be as many trees as servers, each is a single leaf, and the index costs no more than a scan of the servers.
"""

from simulator.parts.balancing.changes import IS_KEPT, have_all_changed, note_all_changed
from simulator.parts.balancing.signatures import Cells, Integers

ROOTS, HEIGHT, FIRST_LEAF = range(64, 67)
"""Cells of `shared`. Node FIRST_LEAF + i is server i, and node 2 * FIRST_LEAF - 1 is the last."""
MAX_ROOTS = 16
"""About as many roots are scanned in the time of one more level."""
CELLS_PER_SERVER = 20
"""Enough for nodes of 8 cells: there are under 2.25 nodes per server."""


def needs_rebuild(shared: Cells, servers: Integers, count: int) -> bool:
    """Whether the index has to be built from scratch. If so, all candidates count as changed."""
    if servers[count - 1] >= shared[FIRST_LEAF]:
        note_all_changed(shared)
    return have_all_changed(shared)


def lay_out(shared: Cells, last_server: int) -> int:
    """Choose the lowest trees that have a leaf for each server up to the last. Returns the number of leaves.

    Without a change log the index is built for each request, and levels would only add work.
    """
    height = 0
    while shared[IS_KEPT] and last_server >> height >= MAX_ROOTS:
        height += 1
    roots = (last_server >> height) + 1
    shared[ROOTS] = roots
    shared[HEIGHT] = height
    shared[FIRST_LEAF] = roots << height
    return roots << height
