"""What is measured: blocks that lack replicas or are lost, what was moved, how long until all is well, balance, availability."""

from simulator.engine.clock import S
from simulator.engine.measure import Measure
from simulator.engine.words import N_
from simulator.parts.run_totals import total
from simulator.parts.sums import plain_sum
from simulator.systems.sharded_files.hdfs.health import health
from simulator.systems.sharded_files.hdfs.history import past

CHANGES = ("create", "write", "append", "delete")


def leader(world):
    """The active name node that is up; else the one that was active last, as it was; else the first one."""
    names = [world.nodes[id] for id in world.roster["name_node"]]
    if names[0].active and names[0].state == "up":
        return names[0]
    return min(names, key=lambda node: (not node.active, node.state != "up"))


def known(world, field: str) -> int | None:
    """A count of blocks at the NameNode; None while none is active and up, or in safe mode, where replicas are not checked."""
    name = leader(world)
    return getattr(name, field) if name.active and name.state == "up" and not name.safe_mode else None


def under_replicated(world) -> int | None:
    """Blocks with fewer replicas than wanted, as the name node knows."""
    return known(world, "under_replicated")


def lost(world) -> int | None:
    """Blocks of which no good replica is known."""
    return known(world, "lost")


def unavailable(world) -> int | None:
    """Whole blocks that no running DataNode can serve, whether or not the NameNode has noticed; None while no NameNode is up."""
    name = leader(world)
    if not name.active or name.state != "up":
        return None
    running = [node for node in past(world).data_nodes() if node.state == "up"]
    there = {number: True for node in running for number, replica in node.shelf.items() if replica.whole and number not in node.damaged}
    return sum(block.whole and number not in there for number, block in name.space.blocks.items())


def dead(world) -> int | None:
    """DataNodes that the last active NameNode has declared dead."""
    name = leader(world)
    return sum(state == "dead" for state in name.liveness.values()) if name.active else None


def moved_mb(world) -> float:
    """What has been copied from data node to data node so far: repairs, decommission, balance."""
    return plain_sum(node.copied_mb for node in past(world).data_nodes())


def spread(world) -> float | None:
    """The used share of the fullest node less that of the emptiest, of those that are up."""
    shares = [node.used_mb / node.capacity_mb for node in past(world).data_nodes() if node.state == "up"]
    return max(shares) - min(shares) if shares else None


def answered(world, kinds) -> float | None:
    """The share of the operations of these kinds that ended well."""
    sums = past(world).sums
    over = sum(count for (kind, _outcome), count in sums.items() if kind in kinds)
    return sum(count for (kind, outcome), count in sums.items() if kind in kinds and outcome == "ok") / over if over else None


def metrics(world) -> list[tuple]:
    """What the summary tells beside the usual."""
    name = leader(world)
    healthy_ns = health(world).longest_ns if health(world).since_ns is None else None  # unknown until it is over
    return [
        ("under_replicated", N_("Under-replicated at the end (NameNode's view)"), under_replicated(world), ""),
        ("lost", N_("Lost blocks at the end (NameNode's view)"), lost(world), ""),
        ("unavailable", N_("Unavailable blocks at the end"), unavailable(world), ""),
        ("most_under_replicated", N_("Under-replicated, peak (NameNode's view)"), health(world).peak, ""),
        ("safe_mode", N_("Unreported blocks at the end (safe mode)"), name.awaited_blocks() if name.safe_mode else None, ""),
        ("healthy_s", N_("Longest time to full replication"), healthy_ns / S if healthy_ns is not None else None, "s"),
        ("moved_gb", N_("Data copied between DataNodes"), round(moved_mb(world) / 1000, 6), "GB"),
        ("spread", N_("Disk usage imbalance between nodes"), spread(world), ""),
        ("reads", N_("Read success rate"), answered(world, ("read",)), ""),
        ("writes", N_("Write success rate"), answered(world, CHANGES), ""),
        ("recoveries", N_("Pipeline recoveries"), total(world, "recoveries"), ""),
        ("turns", N_("Reads failed over to another replica"), total(world, "turns"), ""),
        ("trimmed", N_("Excess replicas"), total(world, "trimmed"), ""),
        ("blocks", N_("Blocks at the end"), name.blocks if name.active else None, ""),
    ]


MEASURES = (
    Measure("metrics.lost", better=-1), Measure("metrics.under_replicated", better=-1), Measure("metrics.most_under_replicated", better=-1),
    Measure("metrics.healthy_s", better=-1), Measure("metrics.moved_gb", better=-1, grows=True), Measure("metrics.recoveries", grows=True),
    Measure("metrics.turns", grows=True), Measure("metrics.trimmed", grows=True), Measure("metrics.unavailable", better=-1),
)

GAUGES = {
    "under_replicated": (N_("Under-replicated blocks"), "", under_replicated),
    "lost": (N_("Lost blocks"), "", lost),
    "moved_mb": (N_("Data copied between DataNodes so far"), "MB", moved_mb),
    "spread": (N_("Disk usage imbalance between nodes"), "", spread),
    "dead": (N_("DataNodes declared dead"), "", dead),
    "replicating": (N_("Blocks being replicated"), "", lambda world: known(world, "replicating")),
}
