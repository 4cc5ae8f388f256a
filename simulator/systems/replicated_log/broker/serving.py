"""The leader's side of fetching: fetch sessions, responses, quotas, and delayed fetches that wait for data."""

from simulator.engine.clock import MS, S
from simulator.systems.replicated_log.broker.replicas import stable
from simulator.systems.replicated_log.broker.state import BrokerState, Replica, Session, broker_id
from simulator.systems.replicated_log.idle_fetches import expire_in_time, rest, wait_ns, wake
from simulator.systems.replicated_log.messages import NOT_LEADER, OUT_OF_RANGE, Fetched, FetchResponse, Wanted
from simulator.systems.replicated_log.quiet import calm
from simulator.systems.replicated_log.records import Ended, between, parts

FETCHED_BYTES = 1_048_576
"""The fetch size limit per partition (replica.fetch.max.bytes, max.partition.fetch.bytes). At least one batch is always returned."""


def tell(broker: BrokerState, session: Session, partition: str) -> None:
    """Mark the partition as having data or an error for this session."""
    wake(broker, session)
    session.news[partition] = None
    if session.since_ns is not None:
        broker.woken[session.reader] = None


def risen(broker: BrokerState, replica: Replica) -> None:
    """Wake consumers after the high watermark has advanced. Followers learn it with their next records or when their fetch expires."""
    led, partition = replica.led, replica.partition
    assert led is not None, "only a leader raises it"
    for session in led.readers.values():
        if partition in session.wanted and session.wanted[partition] < _readable(broker, replica, session):
            tell(broker, session, partition)
    for number in led.followers:
        found = broker.sessions.get(broker_id(number))
        if found is not None and partition in found.wanted:
            found.risen[partition] = None
            expire_in_time(broker, found)


def settle(broker: BrokerState) -> None:
    """Respond to the delayed fetches that are now ready, and publish the traced fields. Call it at the end of a handler."""
    while broker.woken:
        woken, broker.woken = broker.woken, {}
        for reader in woken:
            answer(broker, broker.sessions[reader])
    broker.show()


# Fetch requests


def enlist(broker: BrokerState, reader: str, follower: bool, whole: bool) -> Session | None:
    """Return the reader's session, which a full fetch creates or resets. None for an incremental fetch without a session."""
    session = broker.sessions.get(reader)
    if session is None and whole:
        session = broker.sessions[reader] = Session(reader, follower)
    if session is not None and whole:
        session.wanted, session.news, session.risen, session.told = {}, {}, {}, {}
    return session


def want(broker: BrokerState, session: Session, position: Wanted) -> bool:
    """Record a reader's fetch offset for a partition; return whether it is valid in this leader's log."""
    replica = broker.replicas.get(position.partition)
    led = replica.led if replica is not None else None
    session.wanted[position.partition] = position.offset
    if replica is None or led is None or position.epoch not in (-1, led.epoch):
        return _say(session, Fetched(position.partition, NOT_LEADER, led.epoch if led else -1, (), 0, 0))
    if session.follower:
        cut = parts(replica.epochs, replica.end, position.last_epoch, position.offset)
        if cut is None and position.offset > replica.end:
            cut = led.epoch, replica.end
        if cut is not None:
            return _say(session, Fetched(position.partition, "", led.epoch, (), replica.start, replica.high_watermark, cut))
    else:
        led.readers[session.reader] = session
        if not replica.start <= position.offset <= replica.end:
            return _say(session, Fetched(position.partition, OUT_OF_RANGE, led.epoch, (), replica.start, replica.high_watermark))
    if position.offset < _readable(broker, replica, session):
        session.news[position.partition] = None
    return True


def _say(session: Session, told: Fetched) -> bool:
    session.told[told.partition] = told
    session.news[told.partition] = None
    return False


def _readable(broker: BrokerState, replica: Replica, session: Session) -> int:
    """The reader's upper bound: the log end for followers; for consumers the high watermark, or the LSO with read_committed."""
    if session.follower:
        return replica.end
    return stable(replica) if broker.options.consumers.isolation == "read_committed" else replica.high_watermark


# Fetch responses


def answer(broker: BrokerState, session: Session) -> None:
    """Respond to the session's fetch with every partition that has changed."""
    names = {**session.news, **session.risen}
    found = tuple([session.told.pop(name) if name in session.told else _read(broker, session, name) for name in names])
    session.news, session.risen = {}, {}
    unpark(broker, session)
    throttle_ms, quota = 0.0, broker.options.brokers.fetch_quota_kb_s
    if quota is not None and not session.follower:
        throttle_ms = throttled(broker, session.reader, [batch.records for fetched in found for batch in fetched.batches], quota)
    broker.send(session.reader, FetchResponse(session.number, True, found, throttle_ms))


def _read(broker: BrokerState, session: Session, partition: str) -> Fetched:
    replica = broker.replicas.get(partition)
    if replica is None or replica.led is None:
        return Fetched(partition, NOT_LEADER, -1, (), 0, 0)
    offset, until = session.wanted[partition], _readable(broker, replica, session)
    if offset < replica.start and not session.follower:  # retention deleted the offset while the fetch was parked
        return Fetched(partition, OUT_OF_RANGE, replica.led.epoch, (), replica.start, replica.high_watermark)
    quota_kb_s = None if session.follower else broker.options.brokers.fetch_quota_kb_s
    size = FETCHED_BYTES if quota_kb_s is None else min(FETCHED_BYTES, round(quota_kb_s * 1000))
    most = size // broker.options.producers.record_bytes
    batches = between(replica.log, offset, until, most) if offset < until else ()
    aborted: tuple[Ended, ...] = ()
    if batches and replica.ended and not session.follower and broker.options.consumers.isolation == "read_committed":
        aborted = tuple([txn for txn in replica.ended if txn.aborted and txn.last >= offset and txn.first < until])
    return Fetched(partition, "", replica.led.epoch, batches, replica.start, replica.high_watermark, None, aborted)


def throttled(broker: BrokerState, client: str, records: list[int], quota_kb_s: float | None) -> float:
    """Charge the records to the client's quota and return its throttle time. A burst of one second's quota is free."""
    if quota_kb_s is None:
        return 0.0
    now = broker.cluster.now_ns
    size = sum(records) * broker.options.producers.record_bytes
    broker.metered[client] = max(now, broker.metered.get(client, 0)) + round(size / (quota_kb_s * 1000) * S)
    return max(0, broker.metered[client] - now - S) / MS


# Delayed fetches


def park(broker: BrokerState, session: Session) -> None:
    """Delay a fetch that has nothing to return."""
    session.since_ns = broker.cluster.now_ns
    if not calm(broker, session.reader):
        watch(broker, session)
    elif session.risen or not rest(broker, session):
        expire_in_time(broker, session)


def unpark(broker: BrokerState, session: Session) -> None:
    """End the delay. On a healthy link the timer stays set for the next fetch, which saves setting one per fetch."""
    wake(broker, session)
    session.since_ns = None
    if session.exact:
        session.timed = session.exact = False
        broker.cancel_timer("expire", session.reader)


def watch(broker: BrokerState, session: Session) -> None:
    """Replace a leftover timer: the session gets a timer only if its fetch is parked, due exactly when the wait ends."""
    if session.timed and not session.exact:
        session.timed = False
        broker.cancel_timer("expire", session.reader)
    expire_in_time(broker, session)
    session.exact = session.timed


def on_expire_timeout(broker: BrokerState, reader: str) -> None:
    """Complete a fetch at its maximum wait time, unless the timer is left over from an earlier fetch."""
    session = broker.sessions[reader]
    exact, session.timed, session.exact = session.exact, False, False
    if session.since_ns is None or session.resting is not None:
        return
    if exact or broker.cluster.now_ns >= session.since_ns + wait_ns(broker, session):
        return answer(broker, session)
    expire_in_time(broker, session)
