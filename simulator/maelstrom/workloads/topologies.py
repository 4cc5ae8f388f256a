"""The neighbours that the broadcast workload suggests to each node."""

from collections.abc import Sequence
from math import isqrt

from simulator.maelstrom.config import Topology

BRANCHES = {"tree": 2, "tree2": 2, "tree3": 3, "tree4": 4}


def neighbours(topology: Topology, nodes: Sequence[str]) -> dict[str, list[str]]:
    """Each node's neighbours, in Maelstrom's order. The graph is connected and its links are symmetric."""
    return {
        node: [nodes[other] for other in _candidates(topology, index, len(nodes)) if 0 <= other < len(nodes)]
        for index, node in enumerate(nodes)
    }


def _candidates(topology: Topology, index: int, count: int) -> list[int]:
    """The indices of a node's neighbours, including some that are out of range."""
    if topology == "line":
        return [index - 1, index + 1]
    if topology == "total":
        return [other for other in range(count) if other != index]
    if topology == "grid":
        side = isqrt(count - 1) + 1
        return [index + side, index - side, *(index + step for step in (1, -1) if 0 <= index % side + step < side)]
    branches = BRANCHES[topology]
    return [(index - 1) // branches, *range(index * branches + 1, (index + 1) * branches + 1)]
