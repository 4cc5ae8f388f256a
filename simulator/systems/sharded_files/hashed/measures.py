"""What a change of the layout costs, beside the least that it could cost."""

from simulator.engine.measure import Measure
from simulator.engine.words import N_
from simulator.parts.placement import copied
from simulator.parts.run_totals import total
from simulator.parts.sums import plain_sum
from simulator.systems.sharded_files.hashed.layouts import first, table
from simulator.systems.sharded_files.hashed.properties import keepers


def moved(world) -> int:
    """Copies of shards that have arrived so far."""
    return total(world, "moved")


def on_their_way(world) -> int:
    """Copies of shards that nodes wait for."""
    return sum(len(node.arriving) for node in keepers(world) if node.state == "up")


def balance(world) -> float | None:
    """What the fullest node has, over the mean of all that are up and hold anything: 1 is even. None where nothing is held."""
    used = [node.used_mb for node in keepers(world) if node.state == "up" and node.replicas]
    return max(used) * len(used) / plain_sum(used) if used and plain_sum(used) else None


def layouts(world) -> list:
    """Every layout there has been, in order, as the properties saw them."""
    first_one = first(world.options, world.roster["data_node"]).layouts[0]
    seen = {1: first_one} | world.ghost.get("layouts", {})
    return [seen[version] for version in sorted(seen)]


def planned(world) -> tuple[int, float]:
    """(copies that the layouts so far ask for, least copies that as many joins and leaves could cost with even shares).

    The least: a node that joins gets one share of all replicas, a node that leaves had one.
    """
    replicas = world.options.design.shards * world.options.design.replication
    asked, least, all_layouts = 0, 0.0, layouts(world)
    for old, new in zip(all_layouts, all_layouts[1:], strict=False):
        asked += copied(table(world.options, old), table(world.options, new))
        least += replicas * abs(len(new.nodes) - len(old.nodes)) / max(len(new.nodes), len(old.nodes))
    return asked, least


def metrics(world) -> list[tuple]:
    """Of the whole run. Shares are of all replicas of all shards."""
    replicas = world.options.design.shards * world.options.design.replication
    asked, least = planned(world)
    return [
        ("moved", N_("Shards copied to another node"), moved(world), ""),
        ("moved_share", N_("Fraction of replicas moved"), moved(world) / replicas, ""),
        ("planned_share", N_("Fraction of replicas reassigned"), asked / replicas, ""),
        ("least_share", N_("Minimum fraction to move"), least / replicas, ""),
        ("moved_mb", N_("Data copied"), round(total(world, "moved_mb"), 6), "MB"),
        ("balance", N_("Fullest node, relative to the mean"), balance(world), ""),
        ("redirected", N_("Redirected requests"), total(world, "redirected"), ""),
    ]


MEASURES = (
    Measure("metrics.moved", better=-1, grows=True), Measure("metrics.moved_mb", better=-1, grows=True),
    Measure("metrics.redirected", better=-1, grows=True), Measure("metrics.balance", better=-1),
)

GAUGES = {
    "moved": (N_("Shards copied so far"), "", moved),
    "arriving": (N_("Shards in transit"), "", on_their_way),
    "balance": (N_("Fullest node, relative to the mean"), "", balance),
}
