"""History variables of consumer groups: partition ownership, processing progress, and time without a consumer.

Properties update them after each event that changes a consumer, and the summary reads them. They are a global view that no coordinator
has.
"""

from collections import Counter
from dataclasses import dataclass, field

from simulator.engine.world import World, once_per_run
from simulator.systems.replicated_log.bootstrap import group_id, partition_names
from simulator.systems.replicated_log.config import Config
from simulator.systems.replicated_log.groups.consumer.state import ConsumerState, Task
from simulator.systems.replicated_log.groups.drain_rate import GroupPartition
from simulator.systems.replicated_log.history import leader_replica
from simulator.systems.replicated_log.properties import may_lose
from simulator.systems.replicated_log.records import TRANSACTIONAL, Batch, batch_name, is_aborted, read_range


@dataclass(slots=True)
class GroupHistory:
    """The observed history of all groups.

    owners: the last owner of each partition. readers: all consumers that ever owned one.
    done: the offset up to which each group has processed.
    counts: "moves" (ownership changes) and "again" (reprocessed records).
    idle_since: when each unowned partition lost its owner. unread_ns: the total time without an owner.
    stopped_since, stopped_ns: the same for running consumers that have lost all their partitions.
    processed: each consumer's last completed tasks. owned: its partitions; None while it is down.
    missed: (group, partition, first batch) of the last records that a group skipped.
    """

    owners: dict[GroupPartition, str] = field(default_factory=dict)
    readers: dict[str, None] = field(default_factory=dict)
    done: dict[GroupPartition, int] = field(default_factory=dict)
    counts: Counter[str] = field(default_factory=Counter)
    idle_since: dict[GroupPartition, int] = field(default_factory=dict)
    unread_ns: int = 0
    stopped_since: dict[str, int] = field(default_factory=dict)
    stopped_ns: dict[str, int] = field(default_factory=dict)
    processed: dict[str, tuple[int, tuple[Task, ...]]] = field(default_factory=dict)
    owned: dict[str, tuple[str, ...] | None] = field(default_factory=dict)
    missed: tuple[str, str, str] | None = None


@once_per_run
def group_history(world: World[Config]) -> GroupHistory:
    """The group history of this run."""
    options = world.options
    if not options.consumers.count or options.consumers.protocol == "none":
        return GroupHistory()
    groups = [group_id(number) for number in range(options.consumers.groups)]
    return GroupHistory(idle_since={(group, partition): 0 for group in groups for partition in partition_names(options)})


def observe(world: World[Config], node: ConsumerState) -> bool:
    """Record a consumer's changes; return whether its partitions may have changed."""
    history = group_history(world)
    if node.done is not history.processed.get(node.id):
        history.processed[node.id] = node.done
        _record_processing(world, history, node)
    owned = node.owned if world.up(node.id) else None
    if history.owned.get(node.id, ()) == owned:
        return False
    history.owned[node.id] = owned
    _record_ownership(world, history, node)
    return True


def _record_processing(world: World[Config], history: GroupHistory, node: ConsumerState) -> None:
    for task in node.done[1]:
        key = node.group, task.partition
        done = history.done.get(key, 0)
        if task.start < done:
            history.counts["again"] += max(0, min(done, task.end) - task.start)
        elif task.start > done and task.start > (began := max(done, _start_offset(world, key))):
            passed = _skipped_batches(world, task.partition, began, task.start)
            if passed:
                history.missed = *key, batch_name(passed[0])
        history.done[key] = task.end if task.end > done else done


def _start_offset(world: World[Config], key: GroupPartition) -> int:
    """The offset at which a reset made the group start: the log end with auto.offset.reset=latest."""
    group, partition = key
    return max([consumer.reset_offsets.get(partition, 0) for consumer in world.of(ConsumerState) if consumer.group == group])


def _skipped_batches(world: World[Config], partition: str, start: int, end: int) -> list[Batch]:
    """The batches between two offsets that a consumer should have delivered."""
    replica = leader_replica(world, partition)
    if replica is None or may_lose(world, partition):
        return []
    batches = read_range(replica.log, start, end, 1 << 60)
    return [batch for batch in batches if not batch.kind or (batch.kind == TRANSACTIONAL and not is_aborted(replica.ended, batch))]


def _record_ownership(world: World[Config], history: GroupHistory, node: ConsumerState) -> None:
    """Record that a consumer's assignment has changed, or that it has stopped or restarted."""
    now, up = world.now_ns, world.up(node.id)
    owned = node.owned if up else ()
    for partition in owned:
        key = node.group, partition
        history.counts["moves"] += history.owners.get(key, node.id) != node.id
        history.owners[key] = node.id
        history.unread_ns += now - history.idle_since.pop(key, now)
    for key, owner in history.owners.items():
        if owner == node.id and key[1] not in owned:
            history.idle_since.setdefault(key, now)
    if owned or not up:
        history.stopped_ns[node.id] = history.stopped_ns.get(node.id, 0) + now - history.stopped_since.pop(node.id, now)
        history.readers |= dict.fromkeys([node.id] if owned else ())
    elif node.id in history.readers:
        history.stopped_since.setdefault(node.id, now)
