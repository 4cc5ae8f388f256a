"""A replica's on-disk state: appending, truncation, and the producer state used for deduplication."""

from collections.abc import Sequence

from simulator.systems.replicated_log.broker.state import BrokerState, ProducerEntry, Replica, Segment
from simulator.systems.replicated_log.messages import FENCED, OUT_OF_ORDER
from simulator.systems.replicated_log.records import (
    ABORT,
    COMMIT,
    NO_PRODUCER,
    RETAINED_BATCHES,
    TRANSACTIONAL,
    Batch,
    CompletedTxn,
    index_of,
    with_epoch,
)


def store(broker: BrokerState, replica: Replica, batches: Sequence[Batch]) -> None:
    """Append batches at the log end offset."""
    flush_ns = broker.cluster.setup.flush_ns or 1
    flushed_at = broker.cluster.now_ns // flush_ns
    if flushed_at != replica.flushed_at:
        replica.flushed, replica.flushed_at = replica.end, flushed_at
    replica.log = replica.log.plus(batches)
    replica.end = batches[-1].base + batches[-1].records
    for batch in batches:
        _roll(broker, replica, batch)
        if not replica.epochs or batch.epoch != replica.epochs[-1][0]:
            replica.epochs = with_epoch(replica.epochs, batch.epoch, batch.base)
        if batch.producer != NO_PRODUCER:
            track_producer(replica, batch)
    broker.changed[replica.partition] = None


def _roll(broker: BrokerState, replica: Replica, batch: Batch) -> None:
    """Add the batch to the active segment, or roll a new segment if that one is full or too old."""
    options = broker.options
    topics, size = options.topics, batch.records * options.producers.record_bytes
    last = replica.segments[-1] if replica.segments else None
    if last is None or last.size + size > topics.segment_bytes or batch.time_ns - last.since_ns > topics.segment_ns:
        replica.segments.append(Segment(batch.base, batch.time_ns, batch.time_ns, size))
    else:
        last.size, last.until_ns = last.size + size, batch.time_ns


def advance_log_start(broker: BrokerState, replica: Replica, start: int) -> None:
    """Raise the log start offset to `start` and delete the records below it."""
    if start > replica.start:
        replica.start = start
        replica.log = replica.log.part(index_of(replica.log, start), len(replica.log))
        while len(replica.segments) > 1 and replica.segments[1].base <= start:
            del replica.segments[0]
        if start >= replica.end:
            replica.segments = []
        replica.end, replica.high_watermark = max(replica.end, start), max(replica.high_watermark, start)
        broker.changed[replica.partition] = None


def truncate(broker: BrokerState, replica: Replica, offset: int) -> tuple[Batch, ...]:
    """Truncate the log at `offset` and return the removed batches."""
    offset = max(offset, replica.start)
    if offset >= replica.end:
        return ()
    broker.truncated += replica.end - offset
    left = index_of(replica.log, offset)
    removed: tuple[Batch, ...] = replica.log[left:]
    replica.log = replica.log.part(0, left)
    replica.end = offset
    replica.high_watermark, replica.flushed = min(replica.high_watermark, offset), min(replica.flushed, offset)
    replica.epochs = tuple([entry for entry in replica.epochs if entry[1] < offset])
    replica.segments = [segment for segment in replica.segments if segment.base < offset]
    replica.producer_states, replica.open, replica.ended = {}, {}, []
    for batch in replica.log:
        if batch.producer != NO_PRODUCER:
            track_producer(replica, batch)
    broker.changed[replica.partition] = None
    return removed


def lose_power(broker: BrokerState) -> None:
    """Discard the data that the operating system had not flushed before a power failure."""
    flushed_at = broker.cluster.now_ns // (broker.cluster.setup.flush_ns or 1)
    for replica in broker.replicas.values():
        if replica.flushed_at == flushed_at:
            truncate(broker, replica, replica.flushed)


# Idempotent producers


def check_sequence(previous: ProducerEntry | None, batch: Batch) -> tuple[str, int]:
    """Check a batch's producer epoch and sequence; return (error or "", base offset if it is a duplicate, else -1)."""
    if batch.producer == NO_PRODUCER or previous is None:
        return "", -1
    if batch.producer_epoch < previous.epoch:
        return FENCED, -1
    last = batch.sequence + batch.records - 1
    if batch.producer_epoch > previous.epoch:
        return ("" if batch.sequence == 0 else OUT_OF_ORDER), -1
    for first, until, base in previous.batches:
        if until == last and first == batch.sequence:
            return "", base
    return ("" if batch.sequence == (previous.batches[-1][1] + 1 if previous.batches else 0) else OUT_OF_ORDER), -1


def updated_entry(previous: ProducerEntry | None, batch: Batch) -> ProducerEntry:
    """The producer's state entry after this batch has been appended."""
    epoch, sequence = batch.producer_epoch, batch.sequence
    batches = previous.batches if previous is not None and previous.epoch == epoch else ()
    if batch.kind != COMMIT and batch.kind != ABORT:
        latest = ((sequence, sequence + batch.records - 1, batch.base),)
        batches = batches[1 - RETAINED_BATCHES :] + latest
    return tuple.__new__(ProducerEntry, (epoch, batches))


def track_producer(replica: Replica, batch: Batch) -> None:
    """Update the producer state and the open transactions for an appended batch."""
    replica.producer_states[batch.producer] = updated_entry(replica.producer_states.get(batch.producer), batch)
    if batch.kind == TRANSACTIONAL:
        replica.open.setdefault(batch.producer, batch.base)
    elif batch.kind:
        first = replica.open.pop(batch.producer, None)
        if first is not None:
            replica.ended.append(CompletedTxn(batch.producer, first, batch.base, batch.kind == ABORT))


def last_stable_offset(replica: Replica) -> int:
    """The last stable offset (LSO): below it, every record is replicated and every transaction is decided."""
    mark = min([replica.high_watermark, *replica.open.values()])
    for transaction in reversed(replica.ended):
        if transaction.last < replica.high_watermark:
            break
        mark = min(mark, transaction.first)
    return mark
