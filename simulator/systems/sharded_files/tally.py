"""Counts over the whole run. A node's own counters start again at 0 when it restarts; these do not."""

from simulator.engine.actor import Node
from simulator.engine.world import World


def count(node: Node, name: str, amount: float = 1) -> None:
    """Add to the run's total of this name."""
    totals = node.cluster.ghost.setdefault("totals", {})
    totals[name] = totals.get(name, 0) + amount


def total(world: World[object], name: str) -> float:
    """The run's total so far."""
    totals: dict[str, float] = world.ghost.get("totals", {})
    return totals.get(name, 0)
