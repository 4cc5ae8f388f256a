"""Counters that cover a whole run. A counter in a node's field would be reset by each crash."""

from collections import Counter

from simulator.engine.actor import Node
from simulator.engine.world import World, once_per_run


@once_per_run
def run_totals(world: World[object]) -> Counter[str]:
    """The run's counters by name. They are for metrics only: no node may base a decision on them."""
    return Counter()


def count(node: Node, name: str, amount: float = 1) -> None:
    """Add to the run's total of this name."""
    run_totals(node.cluster)[name] += amount  # type: ignore[assignment]  # Counter is typed for integers


def total(world: World[object], name: str) -> float:
    """The run's total so far."""
    return run_totals(world)[name]
