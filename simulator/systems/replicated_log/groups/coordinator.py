"""The group coordinator: the leader of a partition of the offsets topic coordinates the groups stored in it.

A response is sent only after all earlier writes are replicated, so another broker can take over at any time.
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from simulator.systems.replicated_log.broker.hosting import write
from simulator.systems.replicated_log.broker.leading import when_replicated
from simulator.systems.replicated_log.broker.serving import settle
from simulator.systems.replicated_log.broker.state import Host
from simulator.systems.replicated_log.groups import classic_protocol, consumer_protocol
from simulator.systems.replicated_log.groups import messages as say
from simulator.systems.replicated_log.groups.classic_protocol import COMPLETING, ClassicGroup
from simulator.systems.replicated_log.groups.consumer_protocol import ConsumerGroup
from simulator.systems.replicated_log.groups.coordination import Outcome
from simulator.systems.replicated_log.start import OFFSETS, home

Group = ClassicGroup | ConsumerGroup


class Committed(NamedTuple):
    """A committed offset. member, number: the member and the request that committed it."""

    offset: int
    member: str
    number: int


class GroupRecord(NamedTuple):
    """A record of the offsets topic with a group's state, whose dicts are stored as tuples of items."""

    group: str
    state: Any


class OffsetsRecord(NamedTuple):
    """A record of the offsets topic with a group's committed offsets, by partition."""

    group: str
    offsets: tuple[tuple[str, Committed], ...]


class Standing(NamedTuple):
    """The traced summary of a group. generation: the generation or group epoch. members: member -> assigned partitions."""

    phase: str
    generation: int
    members: dict[str, tuple[str, ...]]


@dataclass(slots=True)
class Coordinated:
    """The groups and committed offsets of one partition of the offsets topic. due_ns: when each group's timer is due."""

    partition: str
    groups: dict[str, Any] = field(default_factory=dict)
    offsets: dict[str, dict[str, Committed]] = field(default_factory=dict)
    due_ns: dict[str, int] = field(default_factory=dict)


# Loading and unloading


def begin(broker: Any, partition: str, values: list[Any]) -> Coordinated:
    """Rebuild the groups and their offsets by replaying the partition."""
    found = Coordinated(partition)
    for value in values:
        if isinstance(value, GroupRecord):
            found.groups[value.group] = _thawed(value.state)
        else:
            found.offsets[value.group] = {**found.offsets.get(value.group, {}), **dict(value.offsets)}
    for name in found.offsets:
        _show_offsets(broker, found, name)
    for name, group in found.groups.items():
        _keep(broker, found, name, _rules(group).awakened(group, broker.clock()))
    return found


def end(broker: Any, partition: str, found: Coordinated) -> None:
    """Drop the groups after losing leadership, and fail pending requests with NOT_COORDINATOR."""
    broker.groups = {name: group for name, group in broker.groups.items() if name not in found.groups}
    for group in found.groups.values():
        for member in group.members.values() if isinstance(group, ClassicGroup) else ():
            if member.waits_for:
                answer = say.JoinGroupResponse if member.waits_for == classic_protocol.JOIN else say.SyncGroupResponse
                broker.send(member.node, answer(say.NOT_COORDINATOR, member.number))


HOST = Host(OFFSETS, begin, end)


# Requests


def on_join_group(broker: Any, m: say.JoinGroup, src: str) -> None:
    """Classic protocol: a member joins or rejoins."""
    settings = broker.options.coordinators.settings()
    _ask(broker, m, src, ClassicGroup(), lambda group, now_ns: classic_protocol.join(group, m, src, now_ns, settings))


def on_sync_group(broker: Any, m: say.SyncGroup, src: str) -> None:
    """Classic protocol: a member requests its assignment."""
    _ask(broker, m, src, ClassicGroup(), lambda group, now_ns: classic_protocol.sync(group, m, src, now_ns))


def on_heartbeat(broker: Any, m: say.Heartbeat, src: str) -> None:
    """Classic protocol: a member renews its session."""
    _ask(broker, m, src, ClassicGroup(), lambda group, now_ns: classic_protocol.heartbeat(group, m, src, now_ns))


def on_leave_group(broker: Any, m: say.LeaveGroup, src: str) -> None:
    """Classic protocol: a member leaves."""
    _ask(broker, m, src, ClassicGroup(), lambda group, now_ns: classic_protocol.leave(group, m, now_ns))


def on_consumer_group_heartbeat(broker: Any, m: say.ConsumerGroupHeartbeat, src: str) -> None:
    """New protocol: a member joins, leaves or renews its session."""
    options = broker.options
    topics = {f"t{number}": options.topics.partitions for number in range(options.topics.count)}
    _ask(broker, m, src, ConsumerGroup(), lambda group, now_ns: consumer_protocol.heartbeat(
        group, m, src, now_ns, topics, options.coordinators.settings(), lambda: broker.lacks("hands_partitions_over_early")))


def on_offset_commit(broker: Any, m: say.OffsetCommit, src: str) -> None:
    """Store a member's offsets, and respond once they are replicated."""
    found = _coordinated(broker, m, src)
    if found is None:
        return
    error = _refusal(found.groups.get(m.group), m)
    if error:
        return broker.send(src, say.OffsetCommitResponse(error, m.number))
    known = found.offsets.get(m.group, {})
    new = {partition: Committed(offset, m.member, m.number) for partition, offset in m.offsets
           if (before := known.get(partition)) is None or before.member != m.member or before.number < m.number}
    found.offsets[m.group] = {**known, **new}
    _show_offsets(broker, found, m.group)
    write(broker, found.partition, OffsetsRecord(m.group, tuple(new.items())), _told)
    _tell(broker, found, ((src, say.OffsetCommitResponse(say.NONE, m.number)),))
    settle(broker)


def on_offset_fetch(broker: Any, m: say.OffsetFetch, src: str) -> None:
    """Return the group's committed offsets."""
    found = _coordinated(broker, m, src)
    if found is not None:
        known = found.offsets.get(m.group, {})
        offsets = tuple((partition, known[partition].offset) for partition in m.partitions if partition in known)
        _tell(broker, found, ((src, say.OffsetFetchResponse(say.NONE, m.number, offsets)),))


def on_group_timeout(broker: Any, name: str) -> None:
    """Handle expired sessions and rebalance deadlines."""
    found = broker.hosted.get(home(OFFSETS, name))
    if found is None or name not in found.groups:
        return
    found.due_ns.pop(name, None)
    group, now_ns, settings = found.groups[name], broker.clock(), broker.options.coordinators.settings()
    _carry_out(broker, found, name, _rules(group).expired(group, now_ns, settings))


# Applying outcomes


def _coordinated(broker: Any, m: Any, src: str) -> Coordinated | None:
    """The shard that holds the request's group. If this broker is not the coordinator, respond with NOT_COORDINATOR."""
    found: Coordinated | None = broker.hosted.get(home(OFFSETS, m.group))
    if found is None and type(m) in say.ANSWERS:
        broker.send(src, say.ANSWERS[type(m)](say.NOT_COORDINATOR, m.number))
    return found


def _ask(broker: Any, m: Any, src: str, new: Group, rule: Callable[[Any, int], Outcome[Any]]) -> None:
    found = _coordinated(broker, m, src)
    if found is not None:
        _carry_out(broker, found, m.group, rule(found.groups.get(m.group, new), broker.clock()))


def _carry_out(broker: Any, found: Coordinated, name: str, outcome: Outcome[Any]) -> None:
    if outcome.stored:
        write(broker, found.partition, GroupRecord(name, _frozen(outcome.group)), _told)
    _keep(broker, found, name, outcome.group)
    _tell(broker, found, outcome.answers)
    settle(broker)


def _keep(broker: Any, found: Coordinated, name: str, group: Any) -> None:
    """Store the group, update its traced summary and schedule its next timeout."""
    found.groups[name] = group
    classic = isinstance(group, ClassicGroup)
    members = {member: entry.partitions if classic else entry.assigned for member, entry in group.members.items()}
    standing = Standing(group.phase, group.generation if classic else group.epoch, members)
    if broker.groups.get(name) != standing:
        broker.groups = {**broker.groups, name: standing}
    due_ns = classic_protocol.due_ns(group) if classic else consumer_protocol.due_ns(group, broker.options.coordinators.settings())
    if due_ns is not None and due_ns < found.due_ns.get(name, due_ns + 1):
        found.due_ns[name] = due_ns
        broker.set_timer("group", max(0, due_ns - broker.clock()), name)


def _show_offsets(broker: Any, found: Coordinated, name: str) -> None:
    """Update the traced offsets. They are on disk, so they remain after the broker loses the group or restarts."""
    offsets = {partition: committed.offset for partition, committed in found.offsets[name].items()}
    broker.offsets = broker.stored_offsets = {**broker.offsets, name: offsets}


def _tell(broker: Any, found: Coordinated, answers: tuple[tuple[str, Any], ...]) -> None:
    """Send the responses once all earlier writes are replicated."""
    def done(error: str) -> None:
        for node, answer in answers:
            broker.send(node, type(answer)(say.NOT_COORDINATOR, answer.number) if error else answer)

    replica = broker.replicas[found.partition]
    if answers:
        when_replicated(replica, replica.end, done)


def _told(_error: str) -> None:
    """The callback of a write. It does nothing, because `_respond` waits for replication."""


def _rules(group: Group) -> Any:
    return classic_protocol if isinstance(group, ClassicGroup) else consumer_protocol


def _frozen(group: Any) -> Any:
    """An immutable copy of the group, to be stored in a record."""
    return group._replace(**{name: tuple(value.items()) for name, value in group._asdict().items() if isinstance(value, dict)})


def _thawed(group: Any) -> Any:
    return group._replace(**{name: dict(getattr(group, name)) for name in ("members", "target") if name in group._fields})


def _refusal(group: Group | None, m: say.OffsetCommit) -> str:
    """The error for a commit; only members of the current generation may commit."""
    if group is None:
        return say.UNKNOWN_MEMBER_ID
    if isinstance(group, ClassicGroup):
        return classic_protocol.refusal(group, m) or (say.REBALANCE_IN_PROGRESS if group.phase == COMPLETING else say.NONE)
    member = group.members.get(m.member)
    if member is None:
        return say.UNKNOWN_MEMBER_ID
    return say.NONE if member.epoch == m.generation else say.STALE_MEMBER_EPOCH
