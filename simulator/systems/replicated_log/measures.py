"""Metrics and gauges, under Kafka's names where they exist."""

from collections.abc import Callable

from simulator.engine.cluster import Cluster
from simulator.engine.measure import Measure, MetricRow
from simulator.engine.words import N_
from simulator.engine.world import World
from simulator.systems.replicated_log import deliveries
from simulator.systems.replicated_log.bootstrap import effective_min_isr
from simulator.systems.replicated_log.clients.producer_state import ProducerState
from simulator.systems.replicated_log.config import Config
from simulator.systems.replicated_log.controller.state import ControllerState
from simulator.systems.replicated_log.groups import measures as groups
from simulator.systems.replicated_log.groups.lag import lag_tracker
from simulator.systems.replicated_log.history import history_of, latest_controller
from simulator.systems.replicated_log.metadata import Partition


def _counted(world: World[Config], name: str, counts: Callable[[str, Partition], bool]) -> int | None:
    """Count the partitions in the controller's metadata that match a condition; None while no controller has metadata."""
    found = latest_controller(world)
    if found is None:
        return None
    known = world.ghost.get(name)  # gauges are read after nearly every event, and the partitions seldom change
    if known is None or known[0] is not found.partitions:
        known = world.ghost[name] = found.partitions, sum([counts(partition, state) for partition, state in found.partitions.items()])
    return int(known[1])


def under_replicated(world: World[Config]) -> int | None:
    """Partitions with an out-of-sync replica. Replicas that a reassignment is adding do not count."""
    return _counted(world, "under_replicated", lambda _partition, state: len(state.isr) < len(state.replicas) - len(state.adding))


def under_min_isr(world: World[Config]) -> int | None:
    """Partitions that reject writes with acks=all."""
    return _counted(
        world,
        "under_min_isr",
        lambda partition, state: (
            len(state.isr) < len(state.replicas) and len(state.isr) < effective_min_isr(world.options, partition, len(state.replicas))
        ),
    )


def offline(world: World[Config]) -> int | None:
    """Partitions without a leader."""
    return _counted(world, "offline", lambda _partition, state: state.leader is None)


def active_controllers(world: World[Config]) -> int:
    """Running controllers that consider themselves the leader."""
    return sum([node.standing == "leader" and node.engine_state == "up" for node in world.of(ControllerState)])


def metrics(world: Cluster[Config]) -> list[MetricRow]:
    """The system-specific metrics of the run summary."""
    history, responses = history_of(world), deliveries.responses(world)
    stored, above = deliveries.stored(world)
    overridden: list[MetricRow] = []
    if world.options.producers.idempotence_overridden:
        title = N_("Producers with idempotence disabled (idempotence requires acks=all and at most 5 in-flight requests)")
        overridden.append(("idempotence_off", title, len(world.of(ProducerState)), ""))
    return [
        ("written", N_("Records written by producers"), responses.total(), ""),
        ("acknowledged", N_("Acknowledged records"), responses["acknowledged"], ""),
        ("refused", N_("Rejected records"), responses["refused"], ""),
        ("unanswered", N_("Records without a response"), responses["unanswered"], ""),
        ("lost", N_("Acknowledged records lost"), deliveries.lost(world), ""),
        ("stored_twice", N_("Records stored more than once"), deliveries.stored_twice(world), ""),
        *overridden,
        ("stored", N_("Records appended to the partitions"), stored, ""),
        ("above_high_watermark", N_("Records above the high watermark (not yet committed)"), above, ""),
        ("read", N_("Records processed by consumers"), lag_tracker(world).read, ""),
        ("under_replicated", N_("UnderReplicatedPartitions: a replica is out of sync"), under_replicated(world), ""),
        ("under_min_isr", N_("UnderMinIsrPartitionCount: writes with acks=all are rejected"), under_min_isr(world), ""),
        ("offline", N_("OfflinePartitionsCount: partitions without a leader"), offline(world), ""),
        ("shrinks", N_("IsrShrinks: times an ISR shrank"), history.shrinks, ""),
        ("expansions", N_("IsrExpands: times an ISR expanded"), history.expansions, ""),
        ("elections", N_("LeaderElections: partition leader changes"), history.elections, ""),
        ("unclean", N_("UncleanLeaderElections: the new leader may be missing records"), history.unclean, ""),
        ("truncated", N_("Records truncated from replica logs"), history.truncated_ever, ""),
        *groups.metrics(world),
    ]


MEASURES = (
    Measure("latency_ms.p99", N_("p99 (writes)"), "ms", -1),
    Measure("latency_ms.mean", N_("Mean latency (writes)"), "ms", -1),
    Measure("operations.ok", N_("Succeeded (writes and polls)"), "", 1),
    Measure("operations.info", N_("Outcome unknown (writes and polls)"), "", -1),
    Measure("operations.open", N_("Still pending (writes and polls)"), "", -1),
    Measure("silence_s", N_("Longest time without a successful write or poll (including idle time)"), "s", -1),
    *(Measure(f"metrics.{key}", better=-1) for key in ("lost", "unanswered", "refused")),
    Measure("metrics.acknowledged", better=1, grows=True),
    Measure("metrics.stored_twice", better=-1),
    *(Measure(f"metrics.{key}", better=-1) for key in ("offline", "under_min_isr", "under_replicated")),
    Measure("metrics.read", better=1, grows=True),
    *groups.MEASURES,
    *(Measure(f"metrics.{key}", grows=True) for key in ("shrinks", "expansions", "elections", "unclean", "truncated")),
)

GAUGES = {
    **groups.GAUGES,
    "under_replicated": (N_("UnderReplicatedPartitions"), "", groups.gauge(under_replicated)),
    "under_min_isr": (N_("UnderMinIsrPartitionCount"), "", groups.gauge(under_min_isr)),
    "offline": (N_("OfflinePartitionsCount"), "", groups.gauge(offline)),
    "controllers": (N_("ActiveControllerCount"), "", active_controllers),
}
