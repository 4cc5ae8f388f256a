"""The leader's side of fetching: fetch sessions, responses, quotas, and delayed fetches that wait for data."""

from simulator.engine.clock import MS, S
from simulator.systems.replicated_log.broker.local_log import last_stable_offset
from simulator.systems.replicated_log.broker.state import BrokerState, FetchSession, Replica, broker_id
from simulator.systems.replicated_log.elision import can_suspend
from simulator.systems.replicated_log.idle_fetches import ensure_expiry_timer, resume, suspend, wait_ns
from simulator.systems.replicated_log.messages import NOT_LEADER, OUT_OF_RANGE, FetchPosition, FetchResponse, PartitionData
from simulator.systems.replicated_log.records import CompletedTxn, diverging_epoch, read_range

MAX_FETCH_BYTES = 1_048_576
"""The fetch size limit per partition (replica.fetch.max.bytes, max.partition.fetch.bytes). At least one batch is always returned."""


def mark_ready(broker: BrokerState, session: FetchSession, partition: str) -> None:
    """Mark the partition as having data or an error for this session."""
    if session.suspended is not None:
        resume(broker, session)
    session.ready[partition] = None
    if session.since_ns is not None:
        broker.ready_readers[session.reader] = None


def notify_high_watermark(broker: BrokerState, replica: Replica) -> None:
    """Wake consumers after the high watermark has advanced. Followers learn it with their next records or when their fetch expires."""
    leadership, partition = replica.leadership, replica.partition
    assert leadership is not None, "only a leader advances the high watermark"
    for session in leadership.readers.values():
        if partition in session.offsets and session.offsets[partition] < _readable(broker, replica, session):
            mark_ready(broker, session, partition)
    for number in leadership.followers:
        found = broker.sessions.get(broker_id(number))
        if found is not None and partition in found.offsets:
            found.new_watermarks[partition] = None
            ensure_expiry_timer(broker, found)


def complete_fetches(broker: BrokerState) -> None:
    """Respond to the delayed fetches that are now ready, and publish the traced fields. Call it at the end of a handler."""
    while broker.ready_readers:
        ready, broker.ready_readers = broker.ready_readers, {}
        for reader in ready:
            respond(broker, broker.sessions[reader])
    if broker.changed:
        broker.publish()


# Fetch requests


def open_session(broker: BrokerState, reader: str, follower: bool) -> FetchSession:
    """Create or reset the reader's session for a full fetch."""
    session = broker.sessions.get(reader)
    if session is None:
        session = broker.sessions[reader] = FetchSession(reader, follower)
    session.offsets, session.ready, session.new_watermarks, session.overrides = {}, {}, {}, {}
    return session


def update_position(broker: BrokerState, session: FetchSession, position: FetchPosition) -> bool:
    """Record a reader's fetch offset for a partition; return whether it is valid in this leader's log."""
    partition, offset, epoch, last_epoch = position
    replica = broker.replicas.get(partition)
    leadership = replica.leadership if replica is not None else None
    session.offsets[partition] = offset
    if replica is None or leadership is None or (epoch != -1 and epoch != leadership.epoch):
        return _override(session, PartitionData(partition, NOT_LEADER, leadership.epoch if leadership else -1, (), 0, 0))
    if session.follower:
        cut = diverging_epoch(replica.epochs, replica.end, last_epoch, offset)
        if cut is None and offset > replica.end:
            cut = leadership.epoch, replica.end
        if cut is not None:
            return _override(session, PartitionData(partition, "", leadership.epoch, (), replica.start, replica.high_watermark, cut))
    else:
        leadership.readers[session.reader] = session
        if not replica.start <= offset <= replica.end:
            return _override(session, PartitionData(partition, OUT_OF_RANGE, leadership.epoch, (), replica.start, replica.high_watermark))
    if offset < _readable(broker, replica, session):
        session.ready[partition] = None
    return True


def _override(session: FetchSession, result: PartitionData) -> bool:
    if session.follower:  # an offset that failed the checks must not be served later
        session.offsets.pop(result.partition, None)
        session.new_watermarks.pop(result.partition, None)
    session.overrides[result.partition] = result
    session.ready[result.partition] = None
    return False


def _readable(broker: BrokerState, replica: Replica, session: FetchSession) -> int:
    """The reader's upper bound: the log end for followers; for consumers the high watermark, or the LSO with read_committed."""
    if session.follower:
        return replica.end
    return last_stable_offset(replica) if broker.options.consumers.isolation == "read_committed" else replica.high_watermark


# Fetch responses


def respond(broker: BrokerState, session: FetchSession) -> None:
    """Respond to the session's fetch with every partition that has changed."""
    found, overrides = [], session.overrides
    for name in session.ready | session.new_watermarks:
        found.append(overrides.pop(name) if name in overrides else _read(broker, session, name))
    session.ready, session.new_watermarks = {}, {}
    unpark(broker, session)
    throttle_ms = 0.0
    if not session.follower and (quota := broker.options.brokers.fetch_quota_kb_s) is not None:
        throttle_ms = throttle_time_ms(broker, session.reader, [batch.records for fetched in found for batch in fetched.batches], quota)
    broker.send(session.reader, tuple.__new__(FetchResponse, (session.number, True, tuple(found), throttle_ms)))


def _read(broker: BrokerState, session: FetchSession, partition: str) -> PartitionData:
    replica = broker.replicas.get(partition)
    if replica is None or replica.leadership is None:
        return PartitionData(partition, NOT_LEADER, -1, (), 0, 0)
    offset, until = session.offsets[partition], _readable(broker, replica, session)
    if offset < replica.start and not session.follower:  # retention deleted the offset while the fetch was parked
        return PartitionData(partition, OUT_OF_RANGE, replica.leadership.epoch, (), replica.start, replica.high_watermark)
    quota_kb_s = None if session.follower else broker.options.brokers.fetch_quota_kb_s
    size = MAX_FETCH_BYTES if quota_kb_s is None else min(MAX_FETCH_BYTES, round(quota_kb_s * 1000))
    most = size // broker.options.producers.record_bytes
    batches = read_range(replica.log, offset, until, most) if offset < until else ()
    aborted: tuple[CompletedTxn, ...] = ()
    if batches and replica.ended and not session.follower and broker.options.consumers.isolation == "read_committed":
        aborted = tuple([txn for txn in replica.ended if txn.aborted and txn.last >= offset and txn.first < until])
    epoch = replica.leadership.epoch
    return tuple.__new__(PartitionData, (partition, "", epoch, batches, replica.start, replica.high_watermark, None, aborted))


def throttle_time_ms(broker: BrokerState, client: str, records: list[int], quota_kb_s: float) -> float:
    """Charge the records to the client's quota and return its throttle time. A burst of one second's quota is free."""
    now = broker.cluster.now_ns
    size = sum(records) * broker.options.producers.record_bytes
    broker.quota_used_until[client] = max(now, broker.quota_used_until.get(client, 0)) + round(size / (quota_kb_s * 1000) * S)
    return max(0, broker.quota_used_until[client] - now - S) / MS


# Delayed fetches


def park(broker: BrokerState, session: FetchSession) -> None:
    """Delay a fetch that has nothing to return."""
    session.since_ns = broker.cluster.now_ns
    if not can_suspend(broker, session.reader):
        set_exact_timer(broker, session)
    elif session.new_watermarks or not suspend(broker, session):
        ensure_expiry_timer(broker, session)


def unpark(broker: BrokerState, session: FetchSession) -> None:
    """End the delay. On a healthy link the timer stays set for the next fetch, which saves setting one per fetch."""
    if session.suspended is not None:
        resume(broker, session)
    session.since_ns = None
    if session.exact:
        session.timer_set = session.exact = False
        broker.cancel_timer("expire", session.reader)


def set_exact_timer(broker: BrokerState, session: FetchSession) -> None:
    """Replace a leftover timer: the session gets a timer only if its fetch is parked, due exactly when the wait ends."""
    if session.timer_set and not session.exact:
        session.timer_set = False
        broker.cancel_timer("expire", session.reader)
    ensure_expiry_timer(broker, session)
    session.exact = session.timer_set


def on_expire_timeout(broker: BrokerState, reader: str) -> None:
    """Complete a fetch at its maximum wait time, unless the timer is left over from an earlier fetch."""
    session = broker.sessions[reader]
    exact, session.timer_set, session.exact = session.exact, False, False
    if session.since_ns is None or session.suspended is not None:
        return
    if exact or broker.cluster.now_ns >= session.since_ns + wait_ns(broker, session):
        respond(broker, session)
        return
    ensure_expiry_timer(broker, session)
