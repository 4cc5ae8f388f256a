"""The consumer's fetching: positions, buffered records and offset resets."""

from collections import deque

from simulator.engine.clock import MS, ns_from_ms
from simulator.systems.replicated_log import feeds
from simulator.systems.replicated_log.clients.directory import seek
from simulator.systems.replicated_log.feeds import Feed
from simulator.systems.replicated_log.groups.consumer.state import ConsumerState, Reset
from simulator.systems.replicated_log.messages import OUT_OF_RANGE, Fetched, FetchResponse, Wanted
from simulator.systems.replicated_log.records import ABORT, COMMIT, Batch, Ended


def assign(consumer: ConsumerState, positions: dict[str, int]) -> None:
    """Fetch exactly these partitions from these offsets; -1 means no offset yet. Buffers of unchanged positions are kept."""
    for partition in [*consumer.fetched]:
        if positions.get(partition) != consumer.positions.get(partition):
            del consumer.fetched[partition]
            consumer.buffers.pop(partition, None)
    for partition, offset in positions.items():
        consumer.fetched.setdefault(partition, offset)
    if positions != consumer.positions:
        for partition, offset in positions.items():
            if consumer.positions.get(partition) != offset:
                _go_on_at(consumer, partition, offset)
        consumer.positions = dict(positions)
    _show(consumer)
    distribute(consumer)
    fetch(consumer)


def _show(consumer: ConsumerState) -> None:
    if consumer.fetch_positions != consumer.fetched:
        consumer.fetch_positions = dict(consumer.fetched)


def _go_on_at(consumer: ConsumerState, partition: str, offset: int) -> None:
    """Record a seek in the history, so that the checker expects the next read at this offset."""
    consumer.complete(consumer.invoke("seek", partition, offset), "ok", None)


def distribute(consumer: ConsumerState) -> None:
    """Assign each partition to its leader's fetcher."""
    wanted: dict[str, dict[str, None]] = {}
    for partition in consumer.fetched:
        number = consumer.leaders[partition].broker
        if number is None:
            seek(consumer)
        else:
            wanted.setdefault(f"broker-{number}", {})[partition] = None
    for leader in {**consumer.feeds, **wanted}:
        feed = consumer.feeds.setdefault(leader, Feed(leader))
        if feed.partitions != wanted.get(leader, {}) or feed.refused:
            feeds.wake(consumer, feed)
            feed.partitions, feed.refused, feed.whole, feed.waits = wanted.get(leader, {}), {}, True, False
            feeds.unwatch(consumer, feed)


def fetch(consumer: ConsumerState) -> None:
    """Fetch from each leader for whose partitions no records are buffered."""
    for feed in consumer.feeds.values():
        busy = feed.waits or feed.held or any([partition in consumer.buffers for partition in feed.partitions])
        if feed.partitions and not busy:
            feeds.ask(consumer, feed, _wants, False, _wait_ns(consumer))


def on_fetch_response(consumer: ConsumerState, m: FetchResponse, src: str) -> bool:
    """Buffer the fetched records; return False if the response is stale."""
    feed = consumer.feeds.get(src)
    if feed is None or m.number != feed.number or not feed.waits:
        return False
    feeds.wake(consumer, feed)
    feeds.unwatch(consumer, feed)
    feed.waits, feed.whole = False, feed.whole or not m.known
    if m.throttle_ms:
        feed.held = True
        consumer.set_timer("throttle", round(m.throttle_ms * MS), src)
    own = [fetched for fetched in m.partitions if fetched.partition in feed.partitions]
    resets = [_reset(consumer, feed, fetched) for fetched in own if fetched.error == OUT_OF_RANGE]
    if any(resets):
        consumer.jumped, consumer.resets = tuple([reset for reset in resets if reset]), dict(consumer.jumps)
    for fetched in own:
        if fetched.error != OUT_OF_RANGE:
            _take(consumer, feed, fetched)
    _show(consumer)
    return True


def on_throttle_timeout(consumer: ConsumerState, leader: str) -> None:
    """Fetch again after the throttle time."""
    consumer.feeds[leader].held = False
    fetch(consumer)


def on_patience_timeout(consumer: ConsumerState, leader: str) -> None:
    """Retry an overdue fetch and refresh the metadata, because the leader may have changed."""
    feed = consumer.feeds.get(leader)
    if feed is not None and feeds.is_late(feed):
        feeds.ask(consumer, feed, _wants, False, _wait_ns(consumer))
        seek(consumer)


def stir(consumer: ConsumerState) -> None:
    """Resume suspended fetches and set their timeouts, because an action is about to be applied."""
    for feed in consumer.feeds.values():
        feeds.stir(consumer, feed, _wait_ns(consumer))


def _wait_ns(consumer: ConsumerState) -> int:
    return ns_from_ms(consumer.options.consumers.fetch_wait_ms)


def _wants(consumer: ConsumerState, partition: str) -> Wanted:
    return Wanted(partition, consumer.fetched[partition])


def _reset(consumer: ConsumerState, feed: Feed, fetched: Fetched) -> Reset | None:
    """Apply auto.offset.reset to an out-of-range offset. This happens in a poll, so records in progress are finished first."""
    partition = fetched.partition
    feed.changed[partition] = None
    if any([task.partition == partition for task in consumer.tasks]):
        consumer.buffers.setdefault(partition, deque())  # holds the next fetch back until the next poll
        return None
    offset = fetched.start if consumer.options.consumers.reset == "earliest" else fetched.high_watermark
    reset = Reset(partition, consumer.fetched[partition], offset, fetched.start)
    _go_on_at(consumer, partition, offset)
    consumer.positions = {**consumer.positions, partition: offset}
    consumer.fetched[partition] = consumer.jumps[partition] = offset
    return reset


def _take(consumer: ConsumerState, feed: Feed, fetched: Fetched) -> None:
    partition = fetched.partition
    if fetched.error:
        feed.refused[partition] = None
        seek(consumer)
    elif fetched.batches:
        offset = consumer.fetched[partition]
        buffer = consumer.buffers.setdefault(partition, deque())
        for batch in fetched.batches:
            buffer.append((batch, max(offset, batch.base) if _counts(batch, fetched.aborted) else batch.base + batch.records))
        consumer.fetched[partition], feed.changed[partition] = fetched.batches[-1].base + fetched.batches[-1].records, None
    if not fetched.error:
        consumer.ends[partition] = fetched.high_watermark


def _counts(batch: Batch, aborted: tuple[Ended, ...]) -> bool:
    """Whether the consumer delivers the batch: it drops transaction markers and aborted records."""
    return batch.kind not in (COMMIT, ABORT) and not any([
        txn.producer == batch.producer and txn.first <= batch.base <= txn.last for txn in aborted])
