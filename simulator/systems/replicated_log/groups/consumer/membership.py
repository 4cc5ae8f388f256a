"""The consumer's side of group membership: rebalances between polls, and heartbeats in the background.

The classic protocol uses JoinGroup, SyncGroup and Heartbeat. The new protocol uses only ConsumerGroupHeartbeat.
"""

from simulator.engine.clock import ns_from_s
from simulator.engine.words import N_
from simulator.parts.run_totals import run_totals
from simulator.systems.replicated_log.groups import messages as api
from simulator.systems.replicated_log.groups.assignors import CLASSIC, Subscription, sticky
from simulator.systems.replicated_log.groups.consumer.commits import commit, fetch_committed
from simulator.systems.replicated_log.groups.consumer.fetches import assign
from simulator.systems.replicated_log.groups.consumer.requests import check_coordinator, send, send_request, take_request
from simulator.systems.replicated_log.groups.consumer.state import OUT, ConsumerState

FATAL_ERRORS = (api.UNKNOWN_MEMBER_ID, api.ILLEGAL_GENERATION, api.FENCED_MEMBER_EPOCH, api.FENCED_INSTANCE_ID)
"""Errors after which a member has lost its partitions and must rejoin."""
HANDS_OVER_EARLY = "hands_partitions_over_early"


def reconcile(consumer: ConsumerState) -> bool:
    """Carry out pending revocations, assignments and rejoins between polls; return whether the consumer may process records."""
    classic, rounds = _is_classic(consumer), 0
    while not consumer.revoking:
        rounds += 1
        assert rounds < 10, "the reconciliation must converge"
        if consumer.target is not None:
            revoked = tuple(partition for partition in consumer.owned if partition not in consumer.target)
            if revoked:
                consumer.needs_rejoin = consumer.needs_rejoin or classic  # the next rebalance reassigns them
                _revoke(consumer, revoked)
            else:
                _acquire(consumer)
        elif not consumer.needs_rejoin:
            return True
        elif classic and consumer.owned and consumer.options.consumers.assignor != "cooperative_sticky":
            _revoke(consumer, consumer.owned)
        else:
            join(consumer)
    return False


def _acquire(consumer: ConsumerState) -> None:
    """Take ownership of new partitions and acknowledge revoked ones."""
    wanted, consumer.target = consumer.target or (), None
    if set(wanted) != set(consumer.owned):
        consumer.owned = wanted
    fetch_committed(consumer)
    if _is_classic(consumer):
        consumer.reported = wanted
    elif set(consumer.reported) != set(wanted):
        send_heartbeat(consumer)


def _revoke(consumer: ConsumerState, partitions: tuple[str, ...]) -> None:
    """Start revoking partitions. Their offsets are committed first, because the next owner continues from there."""
    consumer.revoking, consumer.last_commit = partitions, {}
    if any(consumer.positions.get(partition, -1) > consumer.committed.get(partition, -1) for partition in partitions):
        commit(consumer)
    else:
        release(consumer)


def release(consumer: ConsumerState) -> None:
    """Finish revoking partitions."""
    revoked, consumer.revoking = consumer.revoking, ()
    consumer.owned = tuple(partition for partition in consumer.owned if partition not in revoked)
    assign(consumer, {partition: offset for partition, offset in consumer.positions.items() if partition not in revoked})


def lose_partitions(consumer: ConsumerState) -> None:
    """Drop all partitions after leaving or being removed from the group. The consumer rejoins on its next poll."""
    consumer.orphaned, consumer.last_commit = consumer.orphaned or bool(consumer.tasks), {}
    consumer.pending = {}
    consumer.target = None
    consumer.revoking = ()
    consumer.reported = ()
    consumer.owned, consumer.generation, consumer.needs_rejoin = (), -1, True
    if _is_classic(consumer):
        consumer.member = ""
    assign(consumer, {})


def join(consumer: ConsumerState) -> None:
    """Request to join the next generation, or request a first member epoch."""
    consumer.needs_rejoin = False
    if not consumer.member:
        consumer.member_serial += 1
        consumer.member = f"{consumer.id}.{consumer.member_serial}"
    if not _is_classic(consumer):
        send_heartbeat(consumer)
        return
    options = consumer.options.consumers
    held = consumer.owned if options.assignor == "cooperative_sticky" else consumer.reported
    subscription = Subscription(tuple(_topics(consumer)), held, consumer.generation)
    session_ns, limit_ns = ns_from_s(options.session_s), ns_from_s(options.poll_limit_s)
    send_request(consumer, api.JoinGroup(consumer.group, consumer.member, 0, subscription, session_ns, limit_ns))


def leave(consumer: ConsumerState) -> None:
    """Leave the group after exceeding max.poll.interval.ms. Processing continues."""
    consumer.note(N_("{node} has exceeded max.poll.interval.ms while processing records and leaves its group."), node=consumer.id)
    run_totals(consumer.cluster)["slow_polls"] += 1
    announce_leave(consumer)
    lose_partitions(consumer)
    consumer.standing = OUT


def announce_leave(consumer: ConsumerState) -> None:
    """Notify the coordinator, once. A static member keeps its place until its session expires."""
    static = consumer.options.consumers.static_membership
    if not _is_classic(consumer):
        send_heartbeat(consumer, api.LEAVING_STATIC if static else api.LEAVING)
    elif not static:
        send(consumer, api.LeaveGroup(consumer.group, consumer.member))


# Heartbeats


def on_beat_timeout(consumer: ConsumerState) -> None:
    """Send a heartbeat, whether or not the consumer is processing records."""
    classic = _is_classic(consumer)
    check_coordinator(consumer)
    if not classic and consumer.generation >= 0:
        send_heartbeat(consumer)
    elif classic and consumer.generation >= 0 and api.JoinGroup not in consumer.pending:
        send_request(consumer, api.Heartbeat(consumer.group, consumer.member, 0, consumer.generation))
    consumer.set_timer("beat", heartbeat_ns(consumer))


def heartbeat_ns(consumer: ConsumerState) -> int:
    """The heartbeat interval. In the new protocol it is a broker setting."""
    return ns_from_s((consumer.options.consumers if _is_classic(consumer) else consumer.options.coordinators).heartbeat_s)


def send_heartbeat(consumer: ConsumerState, epoch: int | None = None) -> None:
    """Send a heartbeat of the new protocol. It lists the owned partitions and those that may be acquired before the response."""
    consumer.reported = tuple(dict.fromkeys((*consumer.owned, *(consumer.target or ()))))
    epoch = max(consumer.generation, api.JOINING) if epoch is None else epoch
    topics, limit_ns = tuple(_topics(consumer)), ns_from_s(consumer.options.consumers.poll_limit_s)
    send_request(consumer, api.ConsumerGroupHeartbeat(consumer.group, consumer.member, 0, epoch, topics, consumer.reported, limit_ns))


# Responses. Each handler returns whether the consumer must poll, because membership work may be pending.


def on_heartbeat_response(consumer: ConsumerState, m: api.HeartbeatResponse) -> bool:
    """Schedule a rejoin if the heartbeat failed."""
    request = take_request(consumer, api.Heartbeat, m)
    if request is None or not m.error or request.generation != consumer.generation:
        return False  # includes responses for an earlier generation
    if m.error in FATAL_ERRORS:
        lose_partitions(consumer)
    elif api.JoinGroup not in consumer.pending:
        consumer.needs_rejoin = True
    return True


def on_join_group_response(consumer: ConsumerState, m: api.JoinGroupResponse) -> bool:
    """Send SyncGroup for the new generation. The group leader computes and includes the assignment."""
    if take_request(consumer, api.JoinGroup, m) is None:
        return False
    if m.error:
        lose_partitions(consumer)
        return True
    consumer.generation = m.generation
    shares: api.Shares = ()
    if m.leader == consumer.member:
        members, topics = dict(m.members), _topics(consumer)
        assignment = CLASSIC[consumer.options.consumers.assignor](members, topics)
        if consumer.options.consumers.assignor == "cooperative_sticky":
            at_once = sticky(members, topics)
            if at_once != assignment and consumer.lacks(HANDS_OVER_EARLY):
                assignment = at_once
        shares = tuple(assignment.items())
    send_request(consumer, api.SyncGroup(consumer.group, consumer.member, 0, consumer.generation, shares))
    return False


def on_sync_group_response(consumer: ConsumerState, m: api.SyncGroupResponse) -> bool:
    """Accept the assignment, or rejoin if another rebalance has started."""
    if take_request(consumer, api.SyncGroup, m) is None:
        return False
    if m.error in FATAL_ERRORS:
        lose_partitions(consumer)
    elif m.error:
        consumer.needs_rejoin = True
    else:
        consumer.target = m.partitions
    return True


def on_consumer_group_heartbeat_response(consumer: ConsumerState, m: api.ConsumerGroupHeartbeatResponse) -> bool:
    """Accept the member epoch and the current assignment."""
    if take_request(consumer, api.ConsumerGroupHeartbeat, m) is None:
        return False
    if m.error == api.UNRELEASED_INSTANCE_ID:
        consumer.generation = api.JOINING  # Kafka's client fails; like an application that is restarted, this one joins again later
        return False
    if m.error:
        lose_partitions(consumer)
        return True
    consumer.generation = m.epoch
    if set(m.partitions) == set(consumer.owned) == set(consumer.reported):
        consumer.target = None
        return False
    consumer.target = m.partitions
    return True


def on_offset_commit_response(consumer: ConsumerState, m: api.OffsetCommitResponse) -> bool:
    """Record the committed offsets and finish a pending revocation."""
    request = take_request(consumer, api.OffsetCommit, m)
    if request is None:
        return False
    if m.error:
        consumer.last_commit = {}
    if m.error and request.generation != consumer.generation:
        commit(consumer)  # the generation has changed since the request
        return False
    if m.error in FATAL_ERRORS:
        lose_partitions(consumer)
        return True
    if not m.error:
        consumer.committed = {**consumer.committed, **dict(request.offsets)}
    if consumer.revoking:
        release(consumer)
        return True
    return bool(consumer.closing)


def _is_classic(consumer: ConsumerState) -> bool:
    return consumer.options.consumers.protocol == "classic"


def _topics(consumer: ConsumerState) -> dict[str, int]:
    topics = consumer.options.topics
    return {f"t{number}": topics.partitions for number in range(topics.count)}
