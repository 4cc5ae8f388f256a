"""The partition leader: follower progress, the high watermark and ISR changes."""

from collections.abc import Callable

from simulator.engine.clock import NEVER
from simulator.systems.replicated_log.bootstrap import effective_min_isr
from simulator.systems.replicated_log.broker.fetch_sessions import complete_fetches, mark_ready, notify_high_watermark
from simulator.systems.replicated_log.broker.local_log import store
from simulator.systems.replicated_log.broker.state import BrokerState, DelayedAck, Follower, Leadership, Replica, broker_id
from simulator.systems.replicated_log.idle_controllers import resume_broker
from simulator.systems.replicated_log.messages import NOT_LEADER, AlterPartition, AlterPartitionResponse
from simulator.systems.replicated_log.metadata import Partition
from simulator.systems.replicated_log.records import Batch, with_epoch, with_offset

PLANTED_BUG = "acknowledges_before_the_isr"


def become_leader(broker: BrokerState, replica: Replica, state: Partition) -> None:
    """Take over leadership. Follower offsets are still unknown; followers in the ISR get the full lag time to fetch."""
    replica.leadership = Leadership(state.leader_epoch, replica.end, state)
    apply_partition_state(broker, replica, state)
    replica.epochs = with_epoch(replica.epochs, state.leader_epoch, replica.end)
    if replica.producer_states and broker.lacks("sequences_forgotten"):
        replica.producer_states = {}
    broker.leads = {**broker.leads, replica.partition: state.leader_epoch}
    advance_high_watermark(broker, replica)


def apply_partition_state(broker: BrokerState, replica: Replica, state: Partition) -> None:
    """Apply the partition state that the controllers have committed, which may add replicas."""
    leadership, now = replica.leadership, broker.cluster.now_ns
    assert leadership is not None, "only a leader has followers"
    leadership.state, leadership.pending_isr = state, None if leadership.pending_isr == state.isr else leadership.pending_isr
    leadership.min_isr = effective_min_isr(broker.options, replica.partition, len(state.replicas))
    for other in state.replicas:
        if other != broker.number and other not in leadership.followers:
            leadership.followers[other] = Follower(caught_up_ns=now if other in state.isr else -broker.options.brokers.lag_ns)


def resign(broker: BrokerState, replica: Replica) -> None:
    """Give up leadership, and fail waiting fetches and produce requests with NOT_LEADER."""
    leadership, replica.leadership = replica.leadership, None
    if leadership is None:
        return
    broker.leads = {name: epoch for name, epoch in broker.leads.items() if name != replica.partition}
    for session in broker.sessions.values():
        if replica.partition in session.offsets:
            mark_ready(broker, session, replica.partition)
    for delayed in leadership.waiting:
        delayed.done(NOT_LEADER)


def append(broker: BrokerState, replica: Replica, batch: Batch) -> int:
    """Append a batch as the leader and return its base offset."""
    leadership = replica.leadership
    assert leadership is not None, "only a leader appends"
    base, event = replica.end, broker.cluster.event
    stored = with_offset(batch, base, leadership.epoch)
    store(broker, replica, (stored,))
    broker.last_append = event, (*(broker.last_append[1] if broker.last_append[0] == event else ()), (replica, stored))
    for number, follower in leadership.followers.items():
        session = broker.sessions.get(broker_id(number))
        if session is None or replica.partition not in session.offsets:
            continue
        mark_ready(broker, session, replica.partition)
        if follower.end == base and session.last_fetch_ns > follower.caught_up_ns:  # it was fully caught up at its last fetch
            follower.caught_up_ns = session.last_fetch_ns
    return base


def when_replicated(replica: Replica, offset: int, done: Callable[[str], None]) -> None:
    """Call `done` once the ISR has replicated everything below `offset`."""
    assert replica.leadership is not None, "only a leader waits for followers"
    if replica.high_watermark >= offset:
        done("")
        return
    replica.leadership.waiting.append(tuple.__new__(DelayedAck, (offset, done)))


def record_follower_fetch(broker: BrokerState, replica: Replica, number: int, offset: int) -> None:
    """Record a follower's fetch offset: the follower has every record below it."""
    leadership, now = replica.leadership, broker.cluster.now_ns
    follower = leadership.followers.get(number) if leadership is not None else None
    if leadership is None or follower is None:
        return
    if offset >= replica.end:
        follower.caught_up_ns = now
    elif offset >= follower.last_fetch_leader_end:
        follower.caught_up_ns = max(follower.caught_up_ns, follower.last_fetch_ns)
    follower.end, follower.last_fetch_ns, follower.last_fetch_leader_end = offset, now, replica.end
    if number in leadership.state.isr:
        advance_high_watermark(broker, replica)
    elif offset >= replica.high_watermark and offset >= leadership.epoch_start and broker.image.active(number):
        propose_isr(
            broker, replica, tuple([other for other in leadership.state.replicas if other in leadership.state.isr or other == number])
        )


# High watermark


def advance_high_watermark(broker: BrokerState, replica: Replica) -> None:
    """Raise the high watermark to the lowest log end offset in the ISR. It does not advance below min.insync.replicas."""
    leadership = replica.leadership
    assert leadership is not None, "only a leader knows the followers"
    if len(leadership.state.isr) >= leadership.min_isr:
        mark = NEVER
        for other in maximal_isr(broker, replica):
            end = replica.end if other == broker.number else leadership.followers[other].end
            if end < mark:
                mark = end
        if mark > replica.high_watermark:
            replica.high_watermark = mark
            broker.changed[replica.partition] = None
            notify_high_watermark(broker, replica)
    if leadership.waiting:
        _complete_delayed_acks(broker, replica)


def maximal_isr(broker: BrokerState, replica: Replica) -> tuple[int, ...]:
    """The replicas that must have a record: the committed ISR plus any replica that is being added to it."""
    leadership = replica.leadership
    assert leadership is not None, "only a leader has an ISR"
    isr, pending_isr = leadership.state.isr, leadership.pending_isr
    if pending_isr is None:
        return isr
    if len(pending_isr) < len(isr):
        behind = min([_end(broker, replica, other) for other in isr]) < min([_end(broker, replica, other) for other in pending_isr])
        return pending_isr if behind and broker.lacks("isr_used_before_it_is_stored") else isr
    return pending_isr


def _end(broker: BrokerState, replica: Replica, number: int) -> int:
    leadership = replica.leadership
    return replica.end if leadership is None or number == broker.number else leadership.followers[number].end


def _complete_delayed_acks(broker: BrokerState, replica: Replica) -> None:
    """Complete the delayed acknowledgements whose records are now replicated."""
    leadership = replica.leadership
    assert leadership is not None, "only a leader has delayed acknowledgements"
    reached = replica.high_watermark
    if broker.options.faulty == PLANTED_BUG and leadership.waiting[0].offset > reached and len(leadership.state.isr) >= leadership.min_isr:
        enough = sorted([_end(broker, replica, other) for other in leadership.state.isr], reverse=True)[leadership.min_isr - 1]
        if leadership.waiting[0].offset <= enough and broker.lacks(PLANTED_BUG):
            reached = enough
    while leadership.waiting and leadership.waiting[0].offset <= reached:
        leadership.waiting.popleft().done("")


# ISR changes


def propose_isr(broker: BrokerState, replica: Replica, isr: tuple[int, ...]) -> None:
    """Request an ISR change from the controller. Only one change is in flight at a time."""
    leadership = replica.leadership
    if leadership is None or leadership.pending_isr is not None or isr == leadership.state.isr:
        return
    resume_broker(broker)  # heartbeats resend the request
    leadership.pending_isr = isr
    send_alter_partition(broker, replica)
    advance_high_watermark(broker, replica)


def send_alter_partition(broker: BrokerState, replica: Replica) -> None:
    """Send or resend the pending ISR change, if there is one."""
    leadership = replica.leadership
    if leadership is not None and leadership.pending_isr is not None:
        broker.send(
            broker.controller,
            AlterPartition(broker.number, replica.partition, leadership.epoch, leadership.state.epoch, leadership.pending_isr),
        )


def on_alter_partition_response(broker: BrokerState, m: AlterPartitionResponse, src: str) -> None:
    """Apply the committed ISR change, or discard it if the controller rejected it."""
    replica = broker.replicas.get(m.partition)
    leadership = replica.leadership if replica is not None else None
    if replica is None or leadership is None or leadership.pending_isr is None:
        return
    if not m.error and m.partition_epoch > leadership.state.epoch:
        leadership.state = leadership.state._replace(isr=leadership.pending_isr, epoch=m.partition_epoch)
    leadership.pending_isr = None
    advance_high_watermark(broker, replica)
    complete_fetches(broker)


def on_isr_timeout(broker: BrokerState) -> None:
    """Remove followers from the ISR that have not caught up within replica.lag.time.max.ms."""
    lag_ns, now = broker.options.brokers.lag_ns, broker.cluster.now_ns
    for replica in broker.replicas.values():
        leadership = replica.leadership
        if leadership is not None:
            late = [
                other
                for other in leadership.state.isr
                if other != broker.number
                and leadership.followers[other].end < replica.end
                and now - leadership.followers[other].caught_up_ns > lag_ns
            ]
            if late:
                propose_isr(broker, replica, tuple([other for other in leadership.state.isr if other not in late]))
    broker.set_timer("isr", lag_ns // 2)
    complete_fetches(broker)
