"""Invariants and coverage checks of consumer groups."""

from simulator.engine.properties import Breach, always, list_properties, sometimes
from simulator.engine.words import N_
from simulator.engine.world import World
from simulator.systems.replicated_log.broker.state import BrokerState
from simulator.systems.replicated_log.config import Config
from simulator.systems.replicated_log.groups import history
from simulator.systems.replicated_log.groups.classic_protocol import ABSENT, ClassicGroup
from simulator.systems.replicated_log.groups.consumer.state import OUT, ConsumerState
from simulator.systems.replicated_log.groups.coordinator import shard_of
from simulator.systems.replicated_log.groups.lag import WATCHED, lag_tracker


@always(N_("Committed reads: no consumer reads beyond the high watermark."), watch=WATCHED)
def reads_below_high_watermark(world: World[Config]) -> Breach | None:
    node = world.node
    if not isinstance(node, (BrokerState, ConsumerState)):
        return None
    known = lag_tracker(world)
    known.follow(node)
    for task in node.tasks if isinstance(node, ConsumerState) else ():
        if task.end > known.highest[task.partition]:
            return Breach(
                N_("{node} reads {partition} up to offset {offset}, beyond its high watermark."),
                node=node.id,
                partition=task.partition,
                offset=task.end,
            )
    return None


@always(N_("Exclusive ownership: within a consumer group, a partition has at most one owner."), watch=("owned", "read", "health"))
def partition_has_one_owner(world: World[Config]) -> Breach | None:
    node = world.node
    if not isinstance(node, ConsumerState) or not history.observe(world, node) or not node.owned:
        return None
    members = _members(world, node)
    if node.member not in members:
        return None
    for other in world.of(ConsumerState):
        if other is not node and other.group == node.group and other.member in members and other.engine_state in ("up", "paused"):
            both = [partition for partition in node.owned if partition in other.owned]
            if both:
                return Breach(
                    N_("{a} and {b} both own {partition} in {group}."), a=other.id, b=node.id, partition=both[0], group=node.group
                )
    return None


def _members(world: World[Config], consumer: ConsumerState) -> tuple[str, ...]:
    """The group's members according to the newest coordinator. A member that was removed during a partition may not know it yet."""
    leaders = [broker for broker in world.of(BrokerState) if consumer.offsets_partition in broker.coordinators and world.up(broker.id)]
    if not leaders:
        return ()
    shard = shard_of(max(leaders, key=lambda broker: broker.leads[consumer.offsets_partition]), consumer.group)
    group = None if shard is None else shard.groups.get(consumer.group)
    if isinstance(group, ClassicGroup):  # a static member that has missed a rebalance is fenced by the generation
        return tuple(name for name, member in group.members.items() if member.subscription.generation != ABSENT)
    return () if group is None else tuple(group.members)


@always(N_("At-least-once processing: consumers never skip a record."), watch=("read",), when=("consumers.commit", ("after",)))
def nothing_passed_over(world: World[Config]) -> Breach | None:
    missed = history.group_history(world).missed
    if missed is None:
        return None
    group, partition, batch = missed
    return Breach(
        N_("{node} reads past {batch} in {partition}, although no member of {group} has processed it."),
        node=world.node.id,
        partition=partition,
        group=group,
        batch=batch,
    )


@sometimes(N_("A partition moves from one consumer to another."), watch=("owned",))
def rebalance(world: World[Config]) -> bool:
    return history.group_history(world).counts["moves"] > 0


@sometimes(N_("A record is consumed more than once."), watch=("read",))
def read_again(world: World[Config]) -> bool:
    return history.group_history(world).counts["again"] > 0


@sometimes(N_("A consumer leaves its group after exceeding max.poll.interval.ms."), watch=("standing",))
def too_slow_to_stay(world: World[Config]) -> bool:
    return isinstance(world.node, ConsumerState) and world.node.standing == OUT


PROPERTIES = list_properties(globals())
