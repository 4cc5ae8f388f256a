"""Produce requests: validation, append and acknowledgement."""

from functools import partial

from simulator.systems.replicated_log.broker.leading import advance, append, when_replicated
from simulator.systems.replicated_log.broker.membership import on_metadata
from simulator.systems.replicated_log.broker.replicas import verdict
from simulator.systems.replicated_log.broker.serving import settle, throttled
from simulator.systems.replicated_log.broker.state import BrokerState
from simulator.systems.replicated_log.messages import (
    NOT_ENOUGH_REPLICAS,
    NOT_LEADER,
    Metadata,
    Produce,
    ProduceResponse,
    Result,
    Written,
)

ALL = -1
"""The value of `acks` that requires all in-sync replicas."""


class Answer:
    """A produce response that is sent once every batch of the request has a result."""

    __slots__ = ("broker", "missing", "number", "producer", "results", "throttle_ms")

    def __init__(self, broker: BrokerState, producer: str, m: Produce, throttle_ms: float):
        self.broker, self.producer, self.number, self.missing = broker, producer, m.number, len(m.batches)
        self.throttle_ms = throttle_ms
        self.results: list[Result] = []

    def tell(self, partition: str, base: int, error: str) -> None:
        """Record the result of one batch."""
        known = self.broker.image.partitions.get(partition)
        leader = self.broker.image.leader(partition) if error == NOT_LEADER and known else None
        self.results.append(Result(partition, error, base, leader))
        self.missing -= 1
        if not self.missing:
            self.broker.send(self.producer, ProduceResponse(self.number, tuple(self.results), self.throttle_ms))


def on_produce(broker: BrokerState, m: Produce, src: str) -> None:
    """Append the valid batches, and respond once they are replicated as `acks` requires."""
    throttle_ms = throttled(broker, src, [written.batch.records for written in m.batches], broker.options.brokers.produce_quota_kb_s)
    answer = Answer(broker, src, m, throttle_ms) if m.acks else None
    for written in m.batches:
        error, base = take(broker, written, m.acks)
        if answer is None:
            if error == NOT_LEADER:  # Kafka closes the connection, which makes the producer refresh its metadata
                on_metadata(broker, Metadata(), src)
            continue
        if error or m.acks != ALL:
            answer.tell(written.partition, base, error)
        else:
            when_replicated(broker.replicas[written.partition], base + written.batch.records, partial(answer.tell, written.partition, base))
    settle(broker)


def take(broker: BrokerState, written: Written, acks: int) -> tuple[str, int]:
    """Validate and append a batch; return (error or "", base offset). A duplicate is not appended again."""
    replica = broker.replicas.get(written.partition)
    led = replica.led if replica is not None else None
    if replica is None or led is None:
        return NOT_LEADER, -1
    if acks == ALL and len(led.state.isr) < led.least:
        return NOT_ENOUGH_REPLICAS, -1
    error, base = verdict(replica.remembered.get(written.batch.producer), written.batch)
    if error or base >= 0:
        return error, base
    base = append(broker, replica, written.batch)
    if len(led.state.isr) == 1:
        advance(broker, replica)
    return "", base
