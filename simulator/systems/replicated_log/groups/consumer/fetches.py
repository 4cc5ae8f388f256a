"""The consumer's fetching: positions, buffered records and offset resets."""

from collections import deque

from simulator.engine.clock import MS, ns_from_ms
from simulator.systems.replicated_log import fetchers
from simulator.systems.replicated_log.clients.metadata_cache import request_refresh
from simulator.systems.replicated_log.fetchers import Fetcher
from simulator.systems.replicated_log.groups.consumer.state import ConsumerState, Reset
from simulator.systems.replicated_log.messages import OUT_OF_RANGE, FetchPosition, FetchResponse, PartitionData
from simulator.systems.replicated_log.records import ABORT, COMMIT, Batch, CompletedTxn, is_aborted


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
                _seek(consumer, partition, offset)
        consumer.positions = dict(positions)
    _publish(consumer)
    route(consumer)
    fetch(consumer)


def _publish(consumer: ConsumerState) -> None:
    if consumer.fetch_positions != consumer.fetched:
        consumer.fetch_positions = dict(consumer.fetched)


def _seek(consumer: ConsumerState, partition: str, offset: int) -> None:
    """Record a seek in the history, so that the checker expects the next read at this offset."""
    consumer.complete(consumer.invoke("seek", partition, offset), "ok", None)


def route(consumer: ConsumerState) -> None:
    """Assign each partition to its leader's fetcher."""
    wanted: dict[str, dict[str, None]] = {}
    for partition in consumer.fetched:
        number = consumer.leaders[partition].broker
        if number is None:
            request_refresh(consumer)
        else:
            wanted.setdefault(f"broker-{number}", {})[partition] = None
    for leader in {**consumer.fetchers, **wanted}:
        fetcher = consumer.fetchers.setdefault(leader, Fetcher(leader))
        if fetcher.partitions != wanted.get(leader, {}) or fetcher.delayed:
            fetchers.resume(consumer, fetcher)
            fetcher.partitions = wanted.get(leader, {})
            fetcher.delayed = {}
            fetcher.full = True
            fetcher.in_flight = False
            fetchers.cancel_timeout(consumer, fetcher)


def fetch(consumer: ConsumerState) -> None:
    """Fetch from each leader for whose partitions no records are buffered."""
    for fetcher in consumer.fetchers.values():
        if fetcher.partitions and not (fetcher.in_flight or fetcher.throttled) and consumer.buffers.keys().isdisjoint(fetcher.partitions):
            fetchers.send_fetch(consumer, fetcher, _fetch_position, False, _wait_ns(consumer))


def on_fetch_response(consumer: ConsumerState, m: FetchResponse, src: str) -> bool:
    """Buffer the fetched records; return False if the response is stale."""
    fetcher = consumer.fetchers.get(src)
    if fetcher is None or m.number != fetcher.number or not fetcher.in_flight:
        return False
    fetchers.on_response(consumer, fetcher, m)
    if m.throttle_ms:
        fetcher.throttled = True
        consumer.set_timer("throttle", round(m.throttle_ms * MS), src)
    resets, others = [], []
    for fetched in m.partitions:
        if fetched.partition not in fetcher.partitions:
            continue
        if fetched.error != OUT_OF_RANGE:
            others.append(fetched)
        elif reset := _reset(consumer, fetcher, fetched):
            resets.append(reset)
    if resets:
        consumer.last_resets, consumer.resets = tuple(resets), dict(consumer.reset_offsets)
    for fetched in others:
        _buffer(consumer, fetcher, fetched)
    _publish(consumer)
    return True


def on_throttle_timeout(consumer: ConsumerState, leader: str) -> None:
    """Fetch again after the throttle time."""
    consumer.fetchers[leader].throttled = False
    fetch(consumer)


def on_patience_timeout(consumer: ConsumerState, leader: str) -> None:
    """Retry an overdue fetch and refresh the metadata, because the leader may have changed."""
    fetcher = consumer.fetchers.get(leader)
    if fetcher is not None and fetchers.on_timeout(fetcher):
        fetchers.send_fetch(consumer, fetcher, _fetch_position, False, _wait_ns(consumer))
        request_refresh(consumer)


def resume_fetches(consumer: ConsumerState) -> None:
    """Resume suspended fetches and set their timeouts, because an action is about to be applied."""
    for fetcher in consumer.fetchers.values():
        fetchers.resume_with_timeout(consumer, fetcher, _wait_ns(consumer))


def _wait_ns(consumer: ConsumerState) -> int:
    return ns_from_ms(consumer.options.consumers.fetch_wait_ms)


def _fetch_position(consumer: ConsumerState, partition: str) -> FetchPosition:
    return tuple.__new__(FetchPosition, (partition, consumer.fetched[partition], -1, -1))


def _reset(consumer: ConsumerState, fetcher: Fetcher, fetched: PartitionData) -> Reset | None:
    """Apply auto.offset.reset to an out-of-range offset. This happens in a poll, so records in progress are finished first."""
    partition = fetched.partition
    fetcher.changed[partition] = None
    if any([task.partition == partition for task in consumer.tasks]):
        consumer.buffers.setdefault(partition, deque())  # holds the next fetch back until the next poll
        return None
    offset = fetched.start if consumer.options.consumers.reset == "earliest" else fetched.high_watermark
    reset = Reset(partition, consumer.fetched[partition], offset, fetched.start)
    _seek(consumer, partition, offset)
    consumer.positions = {**consumer.positions, partition: offset}
    consumer.fetched[partition] = consumer.reset_offsets[partition] = offset
    return reset


def _buffer(consumer: ConsumerState, fetcher: Fetcher, fetched: PartitionData) -> None:
    partition = fetched.partition
    if fetched.error:
        fetcher.delayed[partition] = None
        request_refresh(consumer)
    elif fetched.batches:
        offset = consumer.fetched[partition]
        buffer = consumer.buffers.setdefault(partition, deque())
        for batch in fetched.batches:
            start = offset if offset > batch.base else batch.base
            buffer.append((batch, start if _is_delivered(batch, fetched.aborted) else batch.base + batch.records))
        consumer.fetched[partition], fetcher.changed[partition] = fetched.batches[-1].base + fetched.batches[-1].records, None
    if not fetched.error:
        consumer.ends[partition] = fetched.high_watermark


def _is_delivered(batch: Batch, aborted: tuple[CompletedTxn, ...]) -> bool:
    """Whether the consumer delivers the batch: it drops transaction markers and aborted records."""
    return batch.kind not in (COMMIT, ABORT) and not (aborted and is_aborted(aborted, batch))
