"""Rack-aware replica placement: the writer's node, a node on another rack, a second node on that rack, then any node.

Shvachko et al., The Hadoop Distributed File System, IEEE MSST 2010, section III.D; BlockPlacementPolicyDefault. If no node satisfies the
rule, any eligible node is used.
"""

from collections.abc import Callable, Sequence

Draw = Callable[[int], int]
"""Returns a uniform random integer below its argument."""
Fits = Callable[[int], bool]

TRIES = 12
"""Random draws before falling back to a scan of all nodes."""


class Topology:
    """The nodes, by number, and their racks. `members` maps each rack to its nodes."""

    def __init__(self) -> None:
        self.rack: dict[int, int] = {}
        self.members: dict[int, list[int]] = {}
        self.all: list[int] = []

    def add(self, node: int, rack: int) -> None:
        """Add a node. A known node keeps its rack."""
        if node not in self.rack:
            self.rack[node] = rack
            self.members.setdefault(rack, []).append(node)
            self.all.append(node)

    def racks(self, nodes: Sequence[int]) -> int:
        """The number of distinct racks that `nodes` are in."""
        return len({self.rack[node] for node in nodes})


def choose(topology: Topology, draw: Draw, fits: Fits, writer: int | None, there: Sequence[int], wanted: int,
           racks: bool = True) -> list[int]:
    """Choose up to `count` nodes for additional replicas of a block.

    fits(node): whether the node is eligible. writer: the node that writes the block or is the source of the copy; None if that is not a
    DataNode. existing: the nodes that already hold a replica. racks: whether placement is rack-aware.
    """
    chosen: list[int] = []
    while len(chosen) < wanted:
        have = [*there, *chosen]
        node = None
        if racks:
            node = _by_rule(topology, draw, _beside(have, fits), writer, have, new=not there)
        if node is None:
            node = _any(topology.all, draw, _beside(have, fits))
        if node is None:
            break
        chosen.append(node)
    return chosen


def _beside(have: Sequence[int], fits: Fits) -> Fits:
    return lambda node: node not in have and fits(node)


def _by_rule(topology: Topology, draw: Draw, fits: Fits, writer: int | None, have: list[int], new: bool) -> int | None:
    rack = topology.rack
    if not have:
        return writer if writer is not None and fits(writer) else None
    first = rack[have[0]]
    if len(have) == 1 or all(rack[node] == first for node in have):
        return _any(topology.all, draw, lambda node: rack[node] != first and fits(node))
    if len(have) == 2:
        beside = have[1] if new or writer is None else writer
        return _any(topology.members[rack[beside]], draw, fits)
    return None


def _any(among: list[int], draw: Draw, fits: Fits) -> int | None:
    """A uniformly chosen eligible node, or None if there is none."""
    if not among:
        return None
    for _ in range(TRIES):
        node = among[draw(len(among))]
        if fits(node):
            return node
    left = [node for node in among if fits(node)]
    return left[draw(len(left))] if left else None


def surplus(topology: Topology, have: Sequence[int], free_mb: Callable[[int], float], wanted: int) -> list[int]:
    """The replicas to delete so that `count` remain on as many racks as before: the fullest nodes of racks with several replicas."""
    left, gone = list(have), list[int]()
    while len(left) > wanted:
        counts: dict[int, int] = {}
        for node in left:
            counts[topology.rack[node]] = counts.get(topology.rack[node], 0) + 1
        several = [node for node in left if counts[topology.rack[node]] > 1]
        among = several if len(counts) <= 2 and several else left
        node = min((free_mb(node), node) for node in several or among)[1]
        left.remove(node)
        gone.append(node)
    return gone
