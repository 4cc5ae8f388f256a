"""Replication by fetch: a follower fetches from its partitions' leaders and truncates its log where it diverges from theirs."""

from simulator.engine.clock import ns_from_ms
from simulator.systems.replicated_log import feeds
from simulator.systems.replicated_log.broker.leading import heard
from simulator.systems.replicated_log.broker.replicas import cut, forget, store
from simulator.systems.replicated_log.broker.serving import answer, enlist, park, settle, unpark, want
from simulator.systems.replicated_log.broker.state import BrokerState, Replica, broker_id
from simulator.systems.replicated_log.feeds import Feed
from simulator.systems.replicated_log.idle_fetches import expire_in_time
from simulator.systems.replicated_log.messages import Fetch, Fetched, FetchResponse, Wanted
from simulator.systems.replicated_log.metadata import Partition
from simulator.systems.replicated_log.records import cut_at, last_epoch

TWIN = "cuts_to_its_high_watermark"


# Leader side


def on_fetch(broker: BrokerState, m: Fetch, src: str) -> None:
    """Serve a fetch. A follower's fetch offsets acknowledge the earlier records, which may advance the high watermark."""
    known = broker.sessions.get(src)
    if known is not None and known.resting is not None:
        expire_in_time(broker, known)
    if known is not None and m.number <= known.number:
        return  # overtaken by a later fetch
    session = enlist(broker, src, m.follower, m.whole)
    if session is None or not (m.whole or m.after == session.number):  # the previous incremental fetch was lost
        return broker.send(src, FetchResponse(m.number, False, ()))
    unpark(broker, session)
    session.number, session.heard_ns, session.event = m.number, broker.cluster.now_ns, broker.cluster.event
    number = int(src.rpartition("-")[2]) if m.follower else -1
    for position in m.wanted:
        if want(broker, session, position) and m.follower:
            heard(broker, broker.replicas[position.partition], number, position.offset)
    if session.news:
        answer(broker, session)
    else:
        park(broker, session)
    settle(broker)


# Follower side


def follow(broker: BrokerState, replica: Replica, state: Partition) -> None:
    """Move the partition to its leader's fetcher, or stop fetching it while it has no leader."""
    leader = None if state.leader is None else broker_id(state.leader)
    if replica.high_watermark < replica.end and leader is not None and broker.lacks(TWIN):
        _cut(broker, replica, replica.high_watermark)
    for feed in broker.feeds.values():
        if replica.partition in feed.partitions and feed.leader != leader:
            feeds.wake(broker, feed)
            del feed.partitions[replica.partition]
            feed.whole = True
    if leader is not None:
        feed = broker.feeds.setdefault(leader, Feed(leader))
        feed.partitions[replica.partition], feed.whole = None, True
        feed.refused.pop(replica.partition, None)


def _cut(broker: BrokerState, replica: Replica, offset: int) -> None:
    event, gone = broker.cluster.event, cut(broker, replica, offset)
    if gone:
        broker.severed = event, (*(broker.severed[1] if broker.severed[0] == event else ()), (replica, gone))


def fetch(broker: BrokerState, feed: Feed) -> None:
    """Send the next fetch to a leader."""
    if feed.partitions:
        feeds.ask(broker, feed, _wants, True, _wait_ns(broker))


def _wants(broker: BrokerState, partition: str) -> Wanted:
    replica = broker.replicas[partition]
    return Wanted(partition, replica.end, replica.epoch, -1 if broker.options.faulty == TWIN else last_epoch(replica.log))


def _wait_ns(broker: BrokerState) -> int:
    return ns_from_ms(broker.options.brokers.fetch_wait_ms)


def on_fetch_response(broker: BrokerState, m: FetchResponse, src: str) -> None:
    """Append the leader's records and adopt its high watermark."""
    feed = broker.feeds.get(src)
    if feed is None or m.number != feed.number or not feed.waits:
        return
    feeds.wake(broker, feed)
    feeds.unwatch(broker, feed)
    feed.waits = False
    feed.whole = feed.whole or not m.known
    for fetched in m.partitions:
        _take(broker, feed, fetched)
    fetch(broker, feed)
    settle(broker)


def _take(broker: BrokerState, feed: Feed, fetched: Fetched) -> None:
    replica = broker.replicas.get(fetched.partition)
    if replica is None or fetched.partition not in feed.partitions:
        return
    if fetched.error or fetched.epoch != replica.epoch:
        feed.refused[fetched.partition] = None
        return
    if fetched.cut is not None:
        _cut(broker, replica, fetched.cut[1] if broker.options.faulty == TWIN else cut_at(replica.epochs, replica.end, fetched.cut))
        feed.changed[fetched.partition] = None
    elif fetched.batches:
        forget(broker, replica, fetched.start)
        store(broker, replica, fetched.batches)
        feed.changed[fetched.partition] = None
    mark = min(fetched.high_watermark, replica.end)
    if mark > replica.high_watermark and fetched.cut is None:
        replica.high_watermark = mark
        broker.changed[fetched.partition] = None


def on_patience_timeout(broker: BrokerState, leader: str) -> None:
    """Retry a fetch whose response is overdue."""
    feed = broker.feeds[leader]
    if feeds.is_late(feed):
        fetch(broker, feed)
