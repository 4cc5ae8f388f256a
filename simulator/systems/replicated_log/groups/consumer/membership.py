"""The consumer's side of group membership: rebalances between polls, and heartbeats in the background.

The classic protocol uses JoinGroup, SyncGroup and Heartbeat. The new protocol uses only ConsumerGroupHeartbeat.
"""

from simulator.engine.clock import ns_from_s
from simulator.engine.words import N_
from simulator.systems.replicated_log.groups import messages as say
from simulator.systems.replicated_log.groups.assignors import CLASSIC, Subscription, sticky
from simulator.systems.replicated_log.groups.consumer.commits import commit, locate
from simulator.systems.replicated_log.groups.consumer.fetches import assign
from simulator.systems.replicated_log.groups.consumer.questions import answered, ask, tell, watch
from simulator.systems.replicated_log.groups.consumer.state import OUT, ConsumerState

GONE = (say.UNKNOWN_MEMBER_ID, say.ILLEGAL_GENERATION, say.FENCED_MEMBER_EPOCH)
"""Errors after which a member has lost its partitions and must rejoin."""
HANDS_OVER_EARLY = "hands_partitions_over_early"


def settled(consumer: ConsumerState) -> bool:
    """Carry out pending revocations, assignments and rejoins between polls; return whether the consumer may process records."""
    classic, rounds = _is_classic(consumer), 0
    while not consumer.handover:
        rounds += 1
        assert rounds < 10, "there is only so much to be done between two polls"
        if consumer.wanted is not None:
            gone = tuple(partition for partition in consumer.owned if partition not in consumer.wanted)
            if gone:
                consumer.owes_join = consumer.owes_join or classic  # the next rebalance reassigns them
                _give_up(consumer, gone)
            else:
                _take(consumer)
        elif not consumer.owes_join:
            return True
        elif classic and consumer.owned and consumer.options.consumers.assignor != "cooperative_sticky":
            _give_up(consumer, consumer.owned)
        else:
            join(consumer)
    return False


def _take(consumer: ConsumerState) -> None:
    """Take ownership of new partitions and acknowledge revoked ones."""
    wanted, consumer.wanted = consumer.wanted or (), None
    if set(wanted) != set(consumer.owned):
        consumer.owned = wanted
    locate(consumer)
    if _is_classic(consumer):
        consumer.reported = wanted
    elif set(consumer.reported) != set(wanted):
        beat(consumer)


def _give_up(consumer: ConsumerState, partitions: tuple[str, ...]) -> None:
    """Start revoking partitions. Their offsets are committed first, because the next owner continues from there."""
    consumer.handover, consumer.said = partitions, {}
    if any(consumer.positions.get(partition, -1) > consumer.committed.get(partition, -1) for partition in partitions):
        commit(consumer)
    else:
        release(consumer)


def release(consumer: ConsumerState) -> None:
    """Finish revoking partitions."""
    gone, consumer.handover = consumer.handover, ()
    consumer.owned = tuple(partition for partition in consumer.owned if partition not in gone)
    assign(consumer, {partition: offset for partition, offset in consumer.positions.items() if partition not in gone})


def lose(consumer: ConsumerState) -> None:
    """Drop all partitions after leaving or being removed from the group. The consumer rejoins on its next poll."""
    consumer.orphaned, consumer.said = consumer.orphaned or bool(consumer.tasks), {}
    consumer.asked, consumer.wanted, consumer.handover, consumer.reported = {}, None, (), ()
    consumer.owned, consumer.generation, consumer.owes_join = (), -1, True
    if _is_classic(consumer):
        consumer.member = ""
    assign(consumer, {})


def join(consumer: ConsumerState) -> None:
    """Request to join the next generation, or request a first member epoch."""
    consumer.owes_join = False
    if not consumer.member:
        consumer.lives += 1
        consumer.member = f"{consumer.id}.{consumer.lives}"
    if not _is_classic(consumer):
        return beat(consumer)
    options = consumer.options.consumers
    held = consumer.owned if options.assignor == "cooperative_sticky" else consumer.reported
    subscription = Subscription(tuple(_topics(consumer)), held, consumer.generation)
    session_ns, limit_ns = ns_from_s(options.session_s), ns_from_s(options.poll_limit_s)
    ask(consumer, say.JoinGroup(consumer.group, consumer.member, 0, subscription, session_ns, limit_ns))


def leave(consumer: ConsumerState) -> None:
    """Leave the group after exceeding max.poll.interval.ms. Processing continues."""
    consumer.note(N_("{node} has exceeded max.poll.interval.ms while processing records and leaves its group."), node=consumer.id)
    if _is_classic(consumer):
        tell(consumer, say.LeaveGroup(consumer.group, consumer.member))
    else:
        beat(consumer, say.LEAVING)
    lose(consumer)
    consumer.standing = OUT


# Heartbeats


def on_beat_timeout(consumer: ConsumerState) -> None:
    """Send a heartbeat, whether or not the consumer is processing records."""
    classic = _is_classic(consumer)
    watch(consumer)
    if not classic and consumer.generation >= 0:
        beat(consumer)
    elif classic and consumer.generation >= 0 and say.JoinGroup not in consumer.asked:
        ask(consumer, say.Heartbeat(consumer.group, consumer.member, 0, consumer.generation))
    consumer.set_timer("beat", heartbeat_ns(consumer))


def heartbeat_ns(consumer: ConsumerState) -> int:
    """The heartbeat interval. In the new protocol it is a broker setting."""
    return ns_from_s((consumer.options.consumers if _is_classic(consumer) else consumer.options.coordinators).heartbeat_s)


def beat(consumer: ConsumerState, epoch: int | None = None) -> None:
    """Send a heartbeat of the new protocol. It lists the owned partitions and those that may be acquired before the response."""
    consumer.reported = tuple(dict.fromkeys((*consumer.owned, *(consumer.wanted or ()))))
    epoch = max(consumer.generation, say.JOINING) if epoch is None else epoch
    ask(consumer, say.ConsumerGroupHeartbeat(consumer.group, consumer.member, 0, epoch, tuple(_topics(consumer)), consumer.reported,
                                             ns_from_s(consumer.options.consumers.poll_limit_s)))


# Responses. Each handler returns whether the consumer must poll, because membership work may be pending.


def on_heartbeat_response(consumer: ConsumerState, m: say.HeartbeatResponse) -> bool:
    """Schedule a rejoin if the heartbeat failed."""
    question = answered(consumer, say.Heartbeat, m)
    if question is None or not m.error or question.generation != consumer.generation:
        return False  # includes responses for an earlier generation
    if m.error in GONE:
        lose(consumer)
    elif say.JoinGroup not in consumer.asked:
        consumer.owes_join = True
    return True


def on_join_group_response(consumer: ConsumerState, m: say.JoinGroupResponse) -> bool:
    """Send SyncGroup for the new generation. The group leader computes and includes the assignment."""
    if answered(consumer, say.JoinGroup, m) is None:
        return False
    if m.error:
        lose(consumer)
        return True
    consumer.generation = m.generation
    shares: say.Shares = ()
    if m.leader == consumer.member:
        members, topics = dict(m.members), _topics(consumer)
        assignment = CLASSIC[consumer.options.consumers.assignor](members, topics)
        if consumer.options.consumers.assignor == "cooperative_sticky":
            at_once = sticky(members, topics)
            if at_once != assignment and consumer.lacks(HANDS_OVER_EARLY):
                assignment = at_once
        shares = tuple(assignment.items())
    ask(consumer, say.SyncGroup(consumer.group, consumer.member, 0, consumer.generation, shares))
    return False


def on_sync_group_response(consumer: ConsumerState, m: say.SyncGroupResponse) -> bool:
    """Accept the assignment, or rejoin if another rebalance has started."""
    if answered(consumer, say.SyncGroup, m) is None:
        return False
    if m.error in GONE:
        lose(consumer)
    elif m.error:
        consumer.owes_join = True
    else:
        consumer.wanted = m.partitions
    return True


def on_consumer_group_heartbeat_response(consumer: ConsumerState, m: say.ConsumerGroupHeartbeatResponse) -> bool:
    """Accept the member epoch and the current assignment."""
    if answered(consumer, say.ConsumerGroupHeartbeat, m) is None:
        return False
    if m.error:
        lose(consumer)
        return True
    consumer.generation = m.epoch
    if set(m.partitions) == set(consumer.owned) == set(consumer.reported):
        consumer.wanted = None
        return False
    consumer.wanted = m.partitions
    return True


def on_offset_commit_response(consumer: ConsumerState, m: say.OffsetCommitResponse) -> bool:
    """Record the committed offsets and finish a pending revocation."""
    question = answered(consumer, say.OffsetCommit, m)
    if question is None:
        return False
    if m.error:
        consumer.said = {}
    if m.error and question.generation != consumer.generation:
        commit(consumer)  # the generation has changed since the request
        return False
    if m.error in GONE:
        lose(consumer)
        return True
    if not m.error:
        consumer.committed = {**consumer.committed, **dict(question.offsets)}
    if consumer.handover:
        release(consumer)
        return True
    return False


def _is_classic(consumer: ConsumerState) -> bool:
    return consumer.options.consumers.protocol == "classic"


def _topics(consumer: ConsumerState) -> dict[str, int]:
    topics = consumer.options.topics
    return {f"t{number}": topics.partitions for number in range(topics.count)}
