"""History variables of consumer groups: partition ownership, processing progress, and time without a consumer.

Properties update them after each event that changes a consumer, and the summary reads them. They are a global view that no coordinator
has.
"""

from collections import Counter
from dataclasses import dataclass, field
from typing import Any

from simulator.systems.replicated_log.history import leading
from simulator.systems.replicated_log.properties import may_lose
from simulator.systems.replicated_log.records import TRANSACTIONAL, Batch, between, is_aborted, name
from simulator.systems.replicated_log.start import group_id, names

Place = tuple[str, str]
"""(group, partition)."""


@dataclass(slots=True)
class Past:
    """The observed history of all groups.

    owners: the last owner of each partition. readers: all consumers that ever owned one.
    done: the offset up to which each group has processed.
    counts: "moves" (ownership changes) and "again" (reprocessed records).
    idle_since: when each unowned partition lost its owner. unread_ns: the total time without an owner.
    stopped_since, stopped_ns: the same for running consumers that have lost all their partitions.
    processed: each consumer's last completed tasks. owned: its partitions; None while it is down.
    missed: (group, partition, first batch) of the last records that a group skipped.
    """

    owners: dict[Place, str] = field(default_factory=dict)
    readers: dict[str, None] = field(default_factory=dict)
    done: dict[Place, int] = field(default_factory=dict)
    counts: Counter[str] = field(default_factory=Counter)
    idle_since: dict[Place, int] = field(default_factory=dict)
    unread_ns: int = 0
    stopped_since: dict[str, int] = field(default_factory=dict)
    stopped_ns: dict[str, int] = field(default_factory=dict)
    worked: dict[str, Any] = field(default_factory=dict)
    has: dict[str, Any] = field(default_factory=dict)
    missed: tuple[str, str, str] | None = None


def past(world: Any) -> Past:
    """The group history of this run."""
    known: Past | None = world.ghost.get("groups")
    if known is None:
        known = world.ghost["groups"] = Past()
        options = world.options
        if options.consumers.count and options.consumers.protocol != "none":
            groups = [group_id(number) for number in range(options.consumers.groups)]
            known.idle_since = {(group, partition): 0 for group in groups for partition in names(options)}
    return known


def look(world: Any, node: Any) -> bool:
    """Record a consumer's changes; return whether its partitions may have changed."""
    known = past(world)
    if node.done is not known.worked.get(node.id):
        known.worked[node.id] = node.done
        _has_worked(world, known, node)
    has = node.owned if world.up(node.id) else None
    if known.has.get(node.id, ()) == has:
        return False
    known.has[node.id] = has
    _owns(world, known, node)
    return True


def _has_worked(world: Any, known: Past, node: Any) -> None:
    for task in node.done[1]:
        place = node.group, task.partition
        done = known.done.get(place, 0)
        known.counts["again"] += max(0, min(done, task.end) - task.start)
        began = max(done, _began(world, place))
        if task.start > began:
            passed = _passed(world, task.partition, began, task.start)
            if passed:
                known.missed = *place, name(passed[0])
        known.done[place] = max(done, task.end)


def _began(world: Any, place: Place) -> int:
    """The offset at which a reset made the group start: the log end with auto.offset.reset=latest."""
    group, partition = place
    return max([consumer.jumps.get(partition, 0) for consumer in world.of("consumer") if consumer.group == group])


def _passed(world: Any, partition: str, start: int, end: int) -> list[Batch]:
    """The batches between two offsets that a consumer should have delivered."""
    replica = leading(world, partition)
    found: list[Batch] = []
    if replica is None or may_lose(world, partition):
        return found
    for batch in between(replica.log, start, end, 1 << 60):
        if not batch.kind or (batch.kind == TRANSACTIONAL and not is_aborted(replica.ended, batch)):
            found.append(batch)
    return found


def _owns(world: Any, known: Past, node: Any) -> None:
    """Record that a consumer's assignment has changed, or that it has stopped or restarted."""
    now, up = world.now_ns, world.up(node.id)
    has = node.owned if up else ()
    for partition in has:
        place = node.group, partition
        known.counts["moves"] += known.owners.get(place, node.id) != node.id
        known.owners[place] = node.id
        known.unread_ns += now - known.idle_since.pop(place, now)
    for place, owner in known.owners.items():
        if owner == node.id and place[1] not in has:
            known.idle_since.setdefault(place, now)
    if has or not up:
        known.stopped_ns[node.id] = known.stopped_ns.get(node.id, 0) + now - known.stopped_since.pop(node.id, now)
        known.readers |= dict.fromkeys([node.id] if has else ())
    elif node.id in known.readers:
        known.stopped_since.setdefault(node.id, now)
