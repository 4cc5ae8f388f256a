"""The partition leader: follower progress, the high watermark and ISR changes."""

from collections.abc import Callable

from simulator.systems.replicated_log.broker.replicas import store
from simulator.systems.replicated_log.broker.serving import risen, settle, tell
from simulator.systems.replicated_log.broker.state import BrokerState, Follower, Led, Replica, Waiting, broker_id
from simulator.systems.replicated_log.idle_controllers import wake_broker
from simulator.systems.replicated_log.messages import NOT_LEADER, AlterPartition, AlterPartitionResponse
from simulator.systems.replicated_log.metadata import Partition
from simulator.systems.replicated_log.records import Batch, begun, placed
from simulator.systems.replicated_log.start import least


def lead(broker: BrokerState, replica: Replica, state: Partition) -> None:
    """Take over leadership. Follower offsets are still unknown; followers in the ISR get the full lag time to fetch."""
    replica.led = Led(state.leader_epoch, replica.end, state)
    meet(broker, replica, state)
    replica.epochs = begun(replica.epochs, state.leader_epoch, replica.end)
    if replica.remembered and broker.lacks("sequences_forgotten"):
        replica.remembered = {}
    broker.leads = {**broker.leads, replica.partition: state.leader_epoch}
    advance(broker, replica)


def meet(broker: BrokerState, replica: Replica, state: Partition) -> None:
    """Apply the partition state that the controllers have committed, which may add replicas."""
    led, now = replica.led, broker.cluster.now_ns
    assert led is not None, "only a leader has followers"
    led.state, led.asked = state, None if led.asked == state.isr else led.asked
    led.least = least(broker.options, replica.partition, len(state.replicas))
    for other in state.replicas:
        if other != broker.number and other not in led.followers:
            led.followers[other] = Follower(caught_ns=now if other in state.isr else -broker.options.brokers.lag_ns)


def resign(broker: BrokerState, replica: Replica) -> None:
    """Give up leadership, and fail waiting fetches and produce requests with NOT_LEADER."""
    led, replica.led = replica.led, None
    if led is None:
        return
    broker.leads = {name: epoch for name, epoch in broker.leads.items() if name != replica.partition}
    for session in broker.sessions.values():
        if replica.partition in session.wanted:
            tell(broker, session, replica.partition)
    for delayed in led.waiting:
        delayed.done(NOT_LEADER)


def append(broker: BrokerState, replica: Replica, batch: Batch) -> int:
    """Append a batch as the leader and return its base offset."""
    led = replica.led
    assert led is not None, "only a leader appends"
    base, event = replica.end, broker.cluster.event
    stored = placed(batch, base, led.epoch)
    store(broker, replica, (stored,))
    broker.appended = event, (*(broker.appended[1] if broker.appended[0] == event else ()), (replica, stored))
    for number, follower in led.followers.items():
        session = broker.sessions.get(broker_id(number))
        if session is None or replica.partition not in session.wanted:
            continue
        tell(broker, session, replica.partition)
        if follower.end == base:  # it was fully caught up at its last fetch
            follower.caught_ns = max(follower.caught_ns, session.heard_ns)
    return base


def when_replicated(replica: Replica, offset: int, done: Callable[[str], None]) -> None:
    """Call `done` once the ISR has replicated everything below `offset`."""
    assert replica.led is not None, "only a leader waits for followers"
    if replica.high_watermark >= offset:
        return done("")
    replica.led.waiting.append(Waiting(offset, done))


def heard(broker: BrokerState, replica: Replica, number: int, offset: int) -> None:
    """Record a follower's fetch offset: the follower has every record below it."""
    led, now = replica.led, broker.cluster.now_ns
    follower = led.followers.get(number) if led is not None else None
    if led is None or follower is None:
        return
    if offset >= replica.end:
        follower.caught_ns = now
    elif offset >= follower.asked_end:
        follower.caught_ns = max(follower.caught_ns, follower.asked_ns)
    follower.end, follower.asked_ns, follower.asked_end = offset, now, replica.end
    if number in led.state.isr:
        advance(broker, replica)
    elif offset >= replica.high_watermark and offset >= led.began and broker.image.active(number):
        propose(broker, replica, tuple([other for other in led.state.replicas if other in led.state.isr or other == number]))


# High watermark


def advance(broker: BrokerState, replica: Replica) -> None:
    """Raise the high watermark to the lowest log end offset in the ISR. It does not advance below min.insync.replicas."""
    led = replica.led
    assert led is not None, "only a leader knows the followers"
    if len(led.state.isr) >= led.least:
        mark = min([_end(broker, replica, other) for other in counted(broker, replica)])
        if mark > replica.high_watermark:
            replica.high_watermark = mark
            broker.changed[replica.partition] = None
            risen(broker, replica)
    _answer(broker, replica)


def counted(broker: BrokerState, replica: Replica) -> tuple[int, ...]:
    """The replicas that must have a record: the committed ISR plus any replica that is being added to it."""
    led = replica.led
    assert led is not None, "only a leader counts"
    isr, asked = led.state.isr, led.asked
    if asked is None:
        return isr
    if len(asked) < len(isr):
        behind = min([_end(broker, replica, other) for other in isr]) < min([_end(broker, replica, other) for other in asked])
        return asked if behind and broker.lacks("isr_used_before_it_is_stored") else isr
    return asked


def _end(broker: BrokerState, replica: Replica, number: int) -> int:
    led = replica.led
    return replica.end if led is None or number == broker.number else led.followers[number].end


def _answer(broker: BrokerState, replica: Replica) -> None:
    """Complete the delayed acknowledgements whose records are now replicated."""
    led = replica.led
    assert led is not None, "only a leader is waited for"
    reached = replica.high_watermark
    if led.waiting and led.waiting[0].offset > reached and len(led.state.isr) >= led.least:
        enough = sorted([_end(broker, replica, other) for other in led.state.isr], reverse=True)[led.least - 1]
        if led.waiting[0].offset <= enough and broker.lacks("acknowledges_before_the_isr"):
            reached = enough
    while led.waiting and led.waiting[0].offset <= reached:
        led.waiting.popleft().done("")


# ISR changes


def propose(broker: BrokerState, replica: Replica, isr: tuple[int, ...]) -> None:
    """Request an ISR change from the controller. Only one change is in flight at a time."""
    led = replica.led
    if led is None or led.asked is not None or isr == led.state.isr:
        return
    wake_broker(broker)  # heartbeats resend the request
    led.asked = isr
    ask_again(broker, replica)
    advance(broker, replica)


def ask_again(broker: BrokerState, replica: Replica) -> None:
    """Send or resend the pending ISR change, if there is one."""
    led = replica.led
    if led is not None and led.asked is not None:
        broker.send(broker.controller, AlterPartition(broker.number, replica.partition, led.epoch, led.state.epoch, led.asked))


def on_alter_partition_response(broker: BrokerState, m: AlterPartitionResponse, src: str) -> None:
    """Apply the committed ISR change, or discard it if the controller rejected it."""
    replica = broker.replicas.get(m.partition)
    led = replica.led if replica is not None else None
    if replica is None or led is None or led.asked is None:
        return
    if not m.error and m.partition_epoch > led.state.epoch:
        led.state = led.state._replace(isr=led.asked, epoch=m.partition_epoch)
    led.asked = None
    advance(broker, replica)
    settle(broker)


def on_isr_timeout(broker: BrokerState) -> None:
    """Remove followers from the ISR that have not caught up within replica.lag.time.max.ms."""
    lag_ns, now = broker.options.brokers.lag_ns, broker.cluster.now_ns
    for replica in broker.replicas.values():
        led = replica.led
        if led is not None:
            late = [other for other in led.state.isr if other != broker.number and led.followers[other].end < replica.end
                    and now - led.followers[other].caught_ns > lag_ns]
            if late:
                propose(broker, replica, tuple([other for other in led.state.isr if other not in late]))
    broker.set_timer("isr", lag_ns // 2)
    settle(broker)
