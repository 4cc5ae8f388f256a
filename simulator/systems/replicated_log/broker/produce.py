"""Produce requests: validation, append and acknowledgement."""

from functools import partial

from simulator.systems.replicated_log.broker.fetch_sessions import complete_fetches, throttle_time_ms
from simulator.systems.replicated_log.broker.leader import advance_high_watermark, append, when_replicated
from simulator.systems.replicated_log.broker.lifecycle import on_metadata
from simulator.systems.replicated_log.broker.local_log import check_sequence
from simulator.systems.replicated_log.broker.state import BrokerState
from simulator.systems.replicated_log.messages import (
    NOT_ENOUGH_REPLICAS,
    NOT_LEADER,
    Metadata,
    PartitionBatch,
    Produce,
    ProduceResponse,
    Result,
)

ALL = -1
"""The value of `acks` that requires all in-sync replicas."""


class PendingResponse:
    """A produce response that is sent once every batch of the request has a result."""

    __slots__ = ("broker", "missing", "number", "producer", "results", "throttle_ms")

    def __init__(self, broker: BrokerState, producer: str, m: Produce, throttle_ms: float):
        self.broker = broker
        self.producer = producer
        self.number = m.number
        self.missing = len(m.batches)
        self.throttle_ms = throttle_ms
        self.results: list[Result] = []

    def add_result(self, partition: str, base: int, error: str) -> None:
        """Record the result of one batch."""
        leader = self.broker.image.leader(partition) if error == NOT_LEADER and self.broker.image.partitions.get(partition) else None
        self.results.append(tuple.__new__(Result, (partition, error, base, leader)))
        self.missing -= 1
        if not self.missing:
            self.broker.send(self.producer, tuple.__new__(ProduceResponse, (self.number, tuple(self.results), self.throttle_ms)))


def on_produce(broker: BrokerState, m: Produce, src: str) -> None:
    """Append the valid batches, and respond once they are replicated as `acks` requires."""
    quota = broker.options.brokers.produce_quota_kb_s
    throttle_ms = 0.0 if quota is None else throttle_time_ms(broker, src, [written.batch.records for written in m.batches], quota)
    response = PendingResponse(broker, src, m, throttle_ms) if m.acks else None
    for written in m.batches:
        error, base = append_batch(broker, written, m.acks)
        if response is None:
            if error == NOT_LEADER:  # Kafka closes the connection, which makes the producer refresh its metadata
                on_metadata(broker, Metadata(), src)
            continue
        if error or m.acks != ALL:
            response.add_result(written.partition, base, error)
        else:
            when_replicated(
                broker.replicas[written.partition], base + written.batch.records, partial(response.add_result, written.partition, base)
            )
    complete_fetches(broker)


def append_batch(broker: BrokerState, written: PartitionBatch, acks: int) -> tuple[str, int]:
    """Validate and append a batch; return (error or "", base offset). A duplicate is not appended again."""
    replica = broker.replicas.get(written.partition)
    leadership = replica.leadership if replica is not None else None
    if replica is None or leadership is None:
        return NOT_LEADER, -1
    if acks == ALL and len(leadership.state.isr) < leadership.min_isr:
        return NOT_ENOUGH_REPLICAS, -1
    error, base = check_sequence(replica.producer_states.get(written.batch.producer), written.batch)
    if error or base >= 0:
        return error, base
    base = append(broker, replica, written.batch)
    if len(leadership.state.isr) == 1:
        advance_high_watermark(broker, replica)
    return "", base
