"""Rack-aware replica placement: the writer's node, a node on another rack, a second node on that rack, then any node.

Shvachko et al., The Hadoop Distributed File System, IEEE MSST 2010, section III.D; BlockPlacementPolicyDefault. If no node satisfies the
rule, any eligible node is used.
"""

from collections import Counter
from collections.abc import Callable, Sequence

Draw = Callable[[int], int]
"""Returns a uniform random integer below its argument."""
Fits = Callable[[int], bool]

MAX_DRAWS = 12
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


def choose(
    topology: Topology, draw: Draw, fits: Fits, writer: int | None, existing: Sequence[int], count: int, racks: bool = True
) -> list[int]:
    """Choose up to `count` nodes for additional replicas of a block.

    fits(node): whether the node is eligible. writer: the node that writes the block or is the source of the copy; None if that is not a
    DataNode. existing: the nodes that already hold a replica. racks: whether placement is rack-aware.
    """
    chosen: list[int] = []
    while len(chosen) < count:
        holders = [*existing, *chosen]
        node = None
        if racks:
            node = _by_rack_rule(topology, draw, _excluding(holders, fits), writer, holders, new=not existing)
        if node is None:
            node = _pick(topology.all, draw, _excluding(holders, fits))
        if node is None:
            break
        chosen.append(node)
    return chosen


def _excluding(holders: Sequence[int], fits: Fits) -> Fits:
    return lambda node: node not in holders and fits(node)


def _by_rack_rule(topology: Topology, draw: Draw, fits: Fits, writer: int | None, holders: list[int], new: bool) -> int | None:
    rack = topology.rack
    if not holders:
        return writer if writer is not None and fits(writer) else None
    first = rack[holders[0]]
    if len(holders) == 1 or all(rack[node] == first for node in holders):
        return _pick(topology.all, draw, lambda node: rack[node] != first and fits(node))
    if len(holders) == 2:
        anchor = holders[1] if new or writer is None else writer
        return _pick(topology.members[rack[anchor]], draw, fits)
    return None


def _pick(candidates: list[int], draw: Draw, fits: Fits) -> int | None:
    """A uniformly chosen eligible node, or None if there is none."""
    if not candidates:
        return None
    for _ in range(MAX_DRAWS):
        node = candidates[draw(len(candidates))]
        if fits(node):
            return node
    remaining = [node for node in candidates if fits(node)]
    return remaining[draw(len(remaining))] if remaining else None


def surplus(topology: Topology, holders: Sequence[int], free_mb: Callable[[int], float], count: int) -> list[int]:
    """The replicas to delete so that `count` remain on as many racks as before: the fullest nodes of racks with several replicas."""
    remaining, removed = list(holders), list[int]()
    while len(remaining) > count:
        per_rack = Counter(topology.rack[node] for node in remaining)
        on_shared_rack = [node for node in remaining if per_rack[topology.rack[node]] > 1]
        node = min((free_mb(node), node) for node in on_shared_rack or remaining)[1]
        remaining.remove(node)
        removed.append(node)
    return removed
