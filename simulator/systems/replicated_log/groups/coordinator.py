"""The group coordinator: the leader of a partition of the offsets topic coordinates the groups stored in it.

A response is sent only after all earlier writes are replicated, so another broker can take over at any time.
"""

from collections.abc import Callable
from typing import NamedTuple, TypeVar

from simulator.parts.run_totals import run_totals
from simulator.systems.replicated_log.bootstrap import OFFSETS, partition_for
from simulator.systems.replicated_log.broker.coordinator_runtime import write
from simulator.systems.replicated_log.broker.fetch_sessions import complete_fetches
from simulator.systems.replicated_log.broker.leader import when_replicated
from simulator.systems.replicated_log.broker.state import BrokerState, CoordinatorType, LoadedCoordinator
from simulator.systems.replicated_log.groups import classic_protocol, consumer_protocol, static_members
from simulator.systems.replicated_log.groups import messages as api
from simulator.systems.replicated_log.groups.classic_protocol import COMPLETING, ClassicGroup
from simulator.systems.replicated_log.groups.consumer_protocol import ConsumerGroup
from simulator.systems.replicated_log.groups.coordination import Outcome, Settings
from simulator.systems.replicated_log.groups.coordinator_state import Committed, CoordinatorShard, Group, GroupSummary
from simulator.systems.replicated_log.groups.stored_groups import StoredGroup, to_stored

G = TypeVar("G", ClassicGroup, ConsumerGroup)


class GroupRecord(NamedTuple):
    """A record of the offsets topic with a group's state."""

    group: str
    state: StoredGroup


class OffsetsRecord(NamedTuple):
    """A record of the offsets topic with a group's committed offsets, by partition."""

    group: str
    offsets: tuple[tuple[str, Committed], ...]


# Loading and unloading


def load(broker: BrokerState, partition: str, values: list[object]) -> CoordinatorShard:
    """Rebuild the groups and their offsets by replaying the partition."""
    shard = CoordinatorShard(partition)
    for value in values:
        if isinstance(value, GroupRecord):
            shard.groups[value.group] = value.state.restore()
        elif isinstance(value, OffsetsRecord):
            shard.offsets[value.group] = {**shard.offsets.get(value.group, {}), **dict(value.offsets)}
    for name in shard.offsets:
        _publish_offsets(broker, shard, name)
    for name, group in shard.groups.items():
        now_ns = broker.clock()
        loaded = classic_protocol.loaded(group, now_ns) if isinstance(group, ClassicGroup) else consumer_protocol.loaded(group, now_ns)
        _store(broker, shard, name, loaded)
    return shard


def unload(broker: BrokerState, shard: LoadedCoordinator) -> None:
    """Drop the groups after losing leadership, and fail pending requests with NOT_COORDINATOR."""
    assert isinstance(shard, CoordinatorShard), "only the offsets topic has group coordinators"
    broker.groups = {name: group for name, group in broker.groups.items() if name not in shard.groups}
    for group in shard.groups.values():
        for member in group.members.values() if isinstance(group, ClassicGroup) else ():
            if member.waits_for:
                response = api.JoinGroupResponse if member.waits_for == classic_protocol.JOIN else api.SyncGroupResponse
                broker.send(member.node, response(api.NOT_COORDINATOR, member.number))


COORDINATOR_TYPE = CoordinatorType(OFFSETS, load, unload)


# Requests


def on_join_group(broker: BrokerState, m: api.JoinGroup, src: str) -> None:
    """Classic protocol: a member joins or rejoins."""
    settings = _settings(broker)
    join = static_members.join if settings.static else classic_protocol.join
    _handle(broker, m, src, ClassicGroup(), lambda group, now_ns: join(group, m, src, now_ns, settings))


def on_sync_group(broker: BrokerState, m: api.SyncGroup, src: str) -> None:
    """Classic protocol: a member requests its assignment."""
    _handle(broker, m, src, ClassicGroup(), lambda group, now_ns: classic_protocol.sync(group, m, src, now_ns))


def on_heartbeat(broker: BrokerState, m: api.Heartbeat, src: str) -> None:
    """Classic protocol: a member renews its session."""
    _handle(broker, m, src, ClassicGroup(), lambda group, now_ns: classic_protocol.heartbeat(group, m, src, now_ns))


def on_leave_group(broker: BrokerState, m: api.LeaveGroup, src: str) -> None:
    """Classic protocol: a member leaves."""
    _handle(broker, m, src, ClassicGroup(), lambda group, now_ns: classic_protocol.leave(group, m, now_ns))


def on_consumer_group_heartbeat(broker: BrokerState, m: api.ConsumerGroupHeartbeat, src: str) -> None:
    """New protocol: a member joins, leaves or renews its session."""
    options, settings = broker.options, _settings(broker)
    topics = {f"t{number}": options.topics.partitions for number in range(options.topics.count)}

    def rule(group: ConsumerGroup, now_ns: int) -> Outcome[ConsumerGroup]:
        group = static_members.returned(group, m, src) if settings.static else group
        return consumer_protocol.heartbeat(group, m, src, now_ns, topics, settings, lambda: broker.lacks("hands_partitions_over_early"))

    _handle(broker, m, src, ConsumerGroup(), rule)


def on_offset_commit(broker: BrokerState, m: api.OffsetCommit, src: str) -> None:
    """Store a member's offsets, and respond once they are replicated."""
    shard = _shard_for(broker, m, src)
    if shard is None:
        return
    error = _commit_error(shard.groups.get(m.group), m)
    if error:
        broker.send(src, api.OffsetCommitResponse(error, m.number))
        return
    known = shard.offsets.get(m.group, {})
    new = {
        partition: Committed(offset, m.member, m.number)
        for partition, offset in m.offsets
        if (before := known.get(partition)) is None or before.member != m.member or before.number < m.number
    }
    shard.offsets[m.group] = {**known, **new}
    _publish_offsets(broker, shard, m.group)
    write(broker, shard.partition, OffsetsRecord(m.group, tuple(new.items())))
    _respond(broker, shard, ((src, api.OffsetCommitResponse(api.NONE, m.number)),))
    complete_fetches(broker)


def on_offset_fetch(broker: BrokerState, m: api.OffsetFetch, src: str) -> None:
    """Return the group's committed offsets."""
    shard = _shard_for(broker, m, src)
    if shard is not None:
        known = shard.offsets.get(m.group, {})
        offsets = tuple((partition, known[partition].offset) for partition in m.partitions if partition in known)
        _respond(broker, shard, ((src, api.OffsetFetchResponse(api.NONE, m.number, offsets)),))


def on_group_timeout(broker: BrokerState, name: str) -> None:
    """Handle expired sessions and rebalance deadlines."""
    shard = shard_of(broker, name)
    if shard is None or name not in shard.groups:
        return
    shard.due_ns.pop(name, None)
    group, now_ns, settings = shard.groups[name], broker.clock(), _settings(broker)
    if _has_silent_owner(group, now_ns, settings):
        run_totals(broker.cluster)["expired_sessions"] += 1
    if isinstance(group, ClassicGroup):
        _apply(broker, shard, name, classic_protocol.expired(group, now_ns, settings))
    else:
        _apply(broker, shard, name, consumer_protocol.expired(group, now_ns, settings))


def _has_silent_owner(group: Group, now_ns: int, settings: Settings) -> bool:
    """Whether the session of a member with partitions has expired."""
    if isinstance(group, ClassicGroup):
        return any(group.members[name].partitions for name in classic_protocol.find_silent(group, now_ns))
    return any(member.assigned and member.heard_ns + settings.session_ns <= now_ns for member in group.members.values())


# Applying outcomes


def shard_of(broker: BrokerState, group: str) -> CoordinatorShard | None:
    """The shard that holds the group, if this broker is its coordinator."""
    shard = broker.coordinators.get(partition_for(OFFSETS, group))
    return shard if isinstance(shard, CoordinatorShard) else None


def _settings(broker: BrokerState) -> Settings:
    return broker.options.coordinators.settings(broker.options.consumers.static_membership)


def _shard_for(broker: BrokerState, m: api.Request | api.LeaveGroup, src: str) -> CoordinatorShard | None:
    """The shard that holds the request's group. If this broker is not the coordinator or the sender is fenced, respond with the error."""
    shard = shard_of(broker, m.group)
    if isinstance(m, api.LeaveGroup):
        return shard
    error = api.NOT_COORDINATOR if shard is None else api.NONE
    if shard is not None and broker.options.consumers.static_membership and m.group in shard.groups and not isinstance(m, api.OffsetFetch):
        error = static_members.instance_error(shard.groups[m.group], m, src)
    if error:
        broker.send(src, api.RESPONSES[type(m)](error, m.number))
    return None if error else shard


def _handle(broker: BrokerState, m: api.Request | api.LeaveGroup, src: str, new: G, rule: Callable[[G, int], Outcome[G]]) -> None:
    shard = _shard_for(broker, m, src)
    if shard is not None:
        group = shard.groups.get(m.group, new)
        assert isinstance(group, type(new)), "all groups of a run use the same protocol"
        _apply(broker, shard, m.group, rule(group, broker.clock()))


def _apply(broker: BrokerState, shard: CoordinatorShard, name: str, outcome: Outcome[G]) -> None:
    if outcome.stored:
        write(broker, shard.partition, GroupRecord(name, to_stored(outcome.group)))
    _store(broker, shard, name, outcome.group)
    _respond(broker, shard, outcome.responses)
    complete_fetches(broker)


def _store(broker: BrokerState, shard: CoordinatorShard, name: str, group: Group) -> None:
    """Store the group, update its traced summary and schedule its next timeout."""
    shard.groups[name] = group
    if isinstance(group, ClassicGroup):
        summary = GroupSummary(group.phase, group.generation, {id: member.partitions for id, member in group.members.items()})
        due_ns = classic_protocol.due_ns(group)
    else:
        summary = GroupSummary(group.phase, group.epoch, {id: member.assigned for id, member in group.members.items()})
        due_ns = consumer_protocol.due_ns(group, _settings(broker))
    if broker.groups.get(name) != summary:
        broker.groups = {**broker.groups, name: summary}
    if due_ns is not None and due_ns < shard.due_ns.get(name, due_ns + 1):
        shard.due_ns[name] = due_ns
        broker.set_timer("group", max(0, due_ns - broker.clock()), name)


def _publish_offsets(broker: BrokerState, shard: CoordinatorShard, name: str) -> None:
    """Update the traced offsets. They are on disk, so they remain after the broker loses the group or restarts."""
    offsets = {partition: committed.offset for partition, committed in shard.offsets[name].items()}
    broker.offsets = broker.stored_offsets = {**broker.offsets, name: offsets}


def _respond(broker: BrokerState, shard: CoordinatorShard, responses: tuple[tuple[str, api.Response], ...]) -> None:
    """Send the responses once all earlier writes are replicated."""

    def done(error: str) -> None:
        for node, response in responses:
            broker.send(node, type(response)(api.NOT_COORDINATOR, response.number) if error else response)

    replica = broker.replicas[shard.partition]
    if responses:
        when_replicated(replica, replica.end, done)


def _commit_error(group: Group | None, m: api.OffsetCommit) -> str:
    """The error for a commit; only members of the current generation may commit."""
    if group is None:
        return api.UNKNOWN_MEMBER_ID
    if isinstance(group, ClassicGroup):
        return classic_protocol.validate(group, m) or (api.REBALANCE_IN_PROGRESS if group.phase == COMPLETING else api.NONE)
    member = group.members.get(m.member)
    if member is None:
        return api.UNKNOWN_MEMBER_ID
    return api.NONE if member.epoch == m.generation else api.STALE_MEMBER_EPOCH
