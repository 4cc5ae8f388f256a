"""Log retention, which deletes whole segments, and log compaction, which keeps the last record of each key."""

from functools import lru_cache

from simulator.engine.chance import MASK, bits
from simulator.engine.clock import ns_from_s
from simulator.systems.replicated_log.broker.fetch_sessions import complete_fetches
from simulator.systems.replicated_log.broker.local_log import advance_log_start
from simulator.systems.replicated_log.broker.state import BrokerState, Replica
from simulator.systems.replicated_log.records import Batch, index_of


def on_retention_timeout(broker: BrokerState) -> None:
    """Apply retention to every partition outside the internal topics."""
    for replica in broker.replicas.values():
        if not replica.partition.startswith("__"):
            apply_retention(broker, replica)
    broker.set_timer("retention", ns_from_s(broker.options.brokers.cleanup_s))
    complete_fetches(broker)


def apply_retention(broker: BrokerState, replica: Replica) -> None:
    """Delete the oldest segments while they exceed the time or size limit, but never records above the high watermark.

    The active segment is deleted only when its last record has expired.
    """
    topics, old_ns = broker.options.topics, broker.cluster.now_ns - ns_from_s(broker.options.topics.retention_s)
    size = sum([segment.size for segment in replica.segments])
    start = replica.start
    while len(replica.segments) > 1 and replica.segments[1].base <= replica.high_watermark:
        first = replica.segments[0]
        if first.until_ns > old_ns and (topics.retention_bytes is None or size - first.size < topics.retention_bytes):
            break
        size -= first.size
        start = replica.segments[1].base
        del replica.segments[0]
    if len(replica.segments) == 1 and replica.segments[0].until_ns <= old_ns and replica.high_watermark >= replica.end:
        start = replica.end
    advance_log_start(broker, replica, start)


# Compaction


@lru_cache(maxsize=65_536)
def key_of(writer: int, partition: str, number: int, keys: int) -> int:
    """The key of a record, derived from its number: an index among the partition's keys."""
    return bits(writer * 1_000_003 + sum([ord(char) * 31**power for power, char in enumerate(partition)]) & MASK, number) % keys


def on_clean_timeout(broker: BrokerState) -> None:
    """Compact every log that has reached the minimum dirty ratio."""
    for replica in broker.replicas.values():
        if not replica.partition.startswith("__"):
            compact(broker, replica)
    broker.set_timer("clean", ns_from_s(broker.options.brokers.cleaner_s))
    complete_fetches(broker)


def compact(broker: BrokerState, replica: Replica) -> None:
    """Keep only the last record of each key in the closed segments, and drop expired tombstones. Offsets never change."""
    if len(replica.segments) < 2:
        return
    until = min(replica.segments[-1].base, replica.high_watermark)
    closed = replica.log[: index_of(replica.log, until)]
    dirty = sum([_size(batch) for batch in closed if batch.base >= replica.cleaned])
    if not dirty or dirty < broker.options.topics.min_dirty_ratio * sum([_size(batch) for batch in closed]):
        return
    keys = max(1, broker.options.producers.keys // broker.options.topics.partitions)
    last: dict[int, int] = {}
    for batch in closed:
        for offset in _offsets(batch):
            last[_key(replica, batch, offset, keys)] = offset
    old_ns = broker.cluster.now_ns - ns_from_s(broker.options.topics.delete_retention_s)
    kept = []
    for batch in closed:
        deletes = broker.options.producers.deletes if batch.time_ns <= old_ns else 0.0
        offsets = tuple(
            [
                offset
                for offset in _offsets(batch)
                if last[_key(replica, batch, offset, keys)] == offset and not (deletes and is_tombstone(batch, offset, deletes))
            ]
        )
        if offsets or batch.kind:
            kept.append(batch if len(offsets) == batch.records or batch.kind else batch._replace(kept=offsets))
    replica.log = type(replica.log)((*kept, *replica.log[len(closed) :]))
    replica.cleaned = until
    broker.changed[replica.partition] = None


def is_tombstone(batch: Batch, offset: int, fraction: float) -> bool:
    """Whether the record is a tombstone, which marks its key as deleted."""
    return bits(batch.writer + 7, batch.first + offset - batch.base) % 1_000_000 < fraction * 1_000_000


def _size(batch: Batch) -> int:
    return batch.records if batch.kept is None else len(batch.kept)


def _offsets(batch: Batch) -> tuple[int, ...] | range:
    return () if batch.kind in ("commit", "abort") else range(batch.base, batch.base + batch.records) if batch.kept is None else batch.kept


def _key(replica: Replica, batch: Batch, offset: int, keys: int) -> int:
    return key_of(batch.writer, replica.partition, batch.first + offset - batch.base, keys)
