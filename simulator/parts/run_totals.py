"""Counters that cover a whole run. A counter in a node's field would be reset by each crash."""

from collections import Counter

from simulator.engine.cluster import Cluster


def run_totals(world: Cluster) -> Counter[str]:
    """The run's counters by name. They are for metrics only: no node may base a decision on them."""
    totals: Counter[str] | None = world.ghost.get("totals")
    if totals is None:
        totals = world.ghost["totals"] = Counter()
    return totals
