"""The events, memory and CPU time that a run of the replicated log needs."""

from collections.abc import Iterator

from simulator.engine.cost import Cost, never_advances
from simulator.engine.words import N_
from simulator.parts.costs import mean_ms, running_ms
from simulator.systems.replicated_log.config import Config

NANOSECOND_MS = 1e-6
RECORDS_PER_EVENT = 10
"""The number of records that cost as much CPU time to batch as one event."""
PARTITION_BYTES, PARTITION_S = 500, 4e-5
"""For each broker and controller, since all of them keep the metadata of every partition."""

FEWER_PARTITIONS = N_("lower {field}, config.topics.count or config.brokers.count")


def estimate(config: Config, duration_ns: int, _inputs: object) -> float:
    """Two events for each batch of records, and the heartbeats of brokers where they are sent."""
    producers, span_ms = config.producers, running_ms(config, duration_ns)
    heartbeats = 2 * config.brokers.count * span_ms / 1000 / config.brokers.heartbeat_s if config.every_heartbeat else 0.0
    if producers.between is None:
        return heartbeats
    gap_ms = max(mean_ms(producers.between), NANOSECOND_MS)
    records = producers.count * (span_ms / gap_ms if producers.records is None else min(producers.records, span_ms / gap_ms))
    batch = min(1 + producers.linger_ms / gap_ms, max(1, producers.batch_bytes // producers.record_bytes))
    return heartbeats + 2 * records / batch + records / RECORDS_PER_EVENT


def costs(config: Config, _duration_ns: int, _inputs: object) -> Iterator[Cost]:
    """Producers that never pause, and the metadata of partitions."""
    producers = config.producers
    if producers.count and producers.records is None and producers.between and mean_ms(producers.between) < NANOSECOND_MS / 2:
        yield never_advances("producers.between")
    entries = config.topics.count * config.topics.partitions * (config.brokers.count + config.controllers.count)
    yield Cost("topics.partitions", entries * PARTITION_BYTES, entries * PARTITION_S, FEWER_PARTITIONS)
