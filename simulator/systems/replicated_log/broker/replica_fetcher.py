"""Replication by fetch: a follower fetches from its partitions' leaders and truncates its log where it diverges from theirs."""

from simulator.engine.clock import ns_from_ms
from simulator.systems.replicated_log import fetchers
from simulator.systems.replicated_log.broker.fetch_sessions import complete_fetches, open_session, park, respond, unpark, update_position
from simulator.systems.replicated_log.broker.leader import record_follower_fetch
from simulator.systems.replicated_log.broker.local_log import advance_log_start, store, truncate
from simulator.systems.replicated_log.broker.state import BrokerState, Replica, broker_id, broker_number
from simulator.systems.replicated_log.fetchers import Fetcher
from simulator.systems.replicated_log.idle_fetches import ensure_expiry_timer
from simulator.systems.replicated_log.messages import Fetch, FetchPosition, FetchResponse, PartitionData
from simulator.systems.replicated_log.metadata import Partition
from simulator.systems.replicated_log.records import last_epoch, truncation_offset

PLANTED_BUG = "cuts_to_its_high_watermark"


# Leader side


def on_fetch(broker: BrokerState, m: Fetch, src: str) -> None:
    """Serve a fetch. A follower's fetch offsets acknowledge the earlier records, which may advance the high watermark."""
    known = broker.sessions.get(src)
    if known is not None and known.suspended is not None:
        ensure_expiry_timer(broker, known)
    if known is not None and m.number <= known.number:
        return  # overtaken by a later fetch
    session = open_session(broker, src, m.follower) if m.whole else known
    if session is None or not (m.whole or m.after == session.number):  # the previous incremental fetch was lost
        broker.send(src, FetchResponse(m.number, False, ()))
        return
    unpark(broker, session)
    session.number, session.last_fetch_ns, session.event = m.number, broker.cluster.now_ns, broker.cluster.event
    number = broker_number(src) if m.follower else -1
    for position in m.wanted:
        if update_position(broker, session, position) and m.follower:
            record_follower_fetch(broker, broker.replicas[position.partition], number, position.offset)
    if session.ready:
        respond(broker, session)
    else:
        park(broker, session)
    complete_fetches(broker)


# Follower side


def follow(broker: BrokerState, replica: Replica, state: Partition) -> None:
    """Move the partition to its leader's fetcher, or stop fetching it while it has no leader."""
    leader = None if state.leader is None else broker_id(state.leader)
    if replica.high_watermark < replica.end and leader is not None and broker.lacks(PLANTED_BUG):
        _truncate(broker, replica, replica.high_watermark)
    for fetcher in broker.fetchers.values():
        if replica.partition in fetcher.partitions and fetcher.leader != leader:
            fetchers.resume(broker, fetcher)
            del fetcher.partitions[replica.partition]
            fetcher.full = True
    if leader is not None:
        fetcher = broker.fetchers.setdefault(leader, Fetcher(leader))
        fetcher.partitions[replica.partition], fetcher.full = None, True
        fetcher.delayed.pop(replica.partition, None)


def _truncate(broker: BrokerState, replica: Replica, offset: int) -> None:
    event, removed = broker.cluster.event, truncate(broker, replica, offset)
    if removed:
        broker.last_truncation = event, (*(broker.last_truncation[1] if broker.last_truncation[0] == event else ()), (replica, removed))


def fetch(broker: BrokerState, fetcher: Fetcher) -> None:
    """Send the next fetch to a leader."""
    if fetcher.partitions:
        fetchers.send_fetch(broker, fetcher, _fetch_position, True, _wait_ns(broker))


def _fetch_position(broker: BrokerState, partition: str) -> FetchPosition:
    replica = broker.replicas[partition]
    epoch = -1 if broker.options.faulty == PLANTED_BUG else last_epoch(replica.log)
    return tuple.__new__(FetchPosition, (partition, replica.end, replica.epoch, epoch))


def _wait_ns(broker: BrokerState) -> int:
    return ns_from_ms(broker.options.brokers.fetch_wait_ms)


def on_fetch_response(broker: BrokerState, m: FetchResponse, src: str) -> None:
    """Append the leader's records and adopt its high watermark."""
    fetcher = broker.fetchers.get(src)
    if fetcher is None or m.number != fetcher.number or not fetcher.in_flight:
        return
    fetchers.on_response(broker, fetcher, m)
    for fetched in m.partitions:
        _apply_partition_data(broker, fetcher, fetched)
    fetch(broker, fetcher)
    complete_fetches(broker)


def _apply_partition_data(broker: BrokerState, fetcher: Fetcher, fetched: PartitionData) -> None:
    partition, error, epoch, batches, start, high_watermark, cut, _aborted = fetched
    replica = broker.replicas.get(partition)
    if replica is None or partition not in fetcher.partitions:
        return
    if error or epoch != replica.epoch:
        fetcher.delayed[partition] = None
        return
    if cut is not None:
        offset = cut[1] if broker.options.faulty == PLANTED_BUG else truncation_offset(replica.epochs, replica.end, cut)
        _truncate(broker, replica, offset)
        fetcher.changed[partition] = None
        return
    if batches:
        advance_log_start(broker, replica, start)
        store(broker, replica, batches)
        fetcher.changed[partition] = None
    mark = high_watermark if high_watermark < replica.end else replica.end
    if mark > replica.high_watermark:
        replica.high_watermark = mark
        broker.changed[partition] = None


def on_patience_timeout(broker: BrokerState, leader: str) -> None:
    """Retry a fetch whose response is overdue."""
    fetcher = broker.fetchers[leader]
    if fetchers.on_timeout(fetcher):
        fetch(broker, fetcher)
