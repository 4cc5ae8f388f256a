"""The state of a producer, and its record accumulator."""

from collections import deque
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from simulator.engine.clock import NEVER
from simulator.parts.options import drawn
from simulator.systems.replicated_log.clients.directory import Client
from simulator.systems.replicated_log.clients.partitioning import Partitioner
from simulator.systems.replicated_log.records import NO_PRODUCER, Batch, name
from simulator.systems.replicated_log.start import transactional_id

HIDDEN = ("busy", "committed", "demanded", "epoch", "failed", "flying", "gathered", "joined", "met", "muted", "next_ns", "numbers",
          "pace", "partitioner", "phase", "producer_id", "queues", "request", "sent", "sequences", "transactional_id", "uncertain",
          "under_way", "watched", "writer")
"""Working state: kept in slots, so it is not traced."""


@dataclass(slots=True)
class Outgoing:
    """A batch that has not completed yet.

    batch: its sequence is -1 until the first attempt.
    operations: the client operations in it, each with the index of its first record in the batch.
    maybe_stored: whether an attempt may have been appended without an acknowledgement.
    error: the error of the last rejected attempt.
    nth: its ordinal among the batches sent to the partition.
    """

    partition: str
    batch: Batch
    operations: tuple[tuple[int, int], ...]
    doubt: bool = False
    error: str = ""
    attempts: int = 0
    nth: int = 0


@dataclass(slots=True)
class Request:
    """An in-flight produce request."""

    leader: str
    batches: dict[str, Outgoing]
    sent_ns: int


class ProducerState(Client):
    """The fields of a producer.

    standing: "writing" or "fenced". written: the number of records so far; acknowledged, refused, unknown: their outcomes.

    Working state is in slots. Of those, `numbers` survives a crash, so that record numbers stay unique.
    """

    role = "producer"
    __slots__ = HIDDEN

    pace: Callable[[Any], int] | None
    """The distribution of the time between records."""
    next_ns: int
    gathered: list[Outgoing]
    """Batches that are waiting for more records (linger.ms)."""
    queues: dict[str, deque[Outgoing]]
    """Batches that are ready to send, by partition and in order."""
    flying: dict[int, Request]
    busy: dict[str, int]
    """The number of in-flight requests per leader."""
    under_way: dict[str, dict[int, None]]
    """The ordinals of the in-flight batches per partition."""
    sent: dict[str, int]
    """The number of batches sent per partition."""
    muted: dict[str, int]
    """Partition or leader -> the end of its backoff or throttle time."""
    writer: int
    """Identifies its records in the history. Instances that share a transactional ID share it."""
    numbers: dict[str, int]
    """The number of records written per partition."""
    producer_id: int | None
    met: dict[str, None]
    """Partitions that have acknowledged a batch. The first batch is sent alone, because a new partition accepts any sequence number."""
    sequences: dict[str, tuple[int, int]]
    """partition -> (producer epoch, next sequence number)."""

    # Transactions
    transactional_id: str | None
    epoch: int
    phase: str
    demanded: Any
    """The request to the transaction coordinator that has not succeeded yet."""
    joined: dict[str, None]
    """The partitions that have been added to the transaction."""
    uncertain: list[tuple[Outgoing, int | None]]
    """Completed batches whose outcome depends on the transaction's, each with its base offset."""
    committed: dict[str, int]
    """`numbers` after the last commit."""
    failed: bool

    def begin(self) -> None:
        """Start with no batches and no requests."""
        super().begin()
        own = self.options.producers
        if not hasattr(self, "numbers"):
            self.numbers = {}
        self.writer = 0 if own.one_transactional_id else self.number
        self.transactional_id = transactional_id(self.writer) if own.transaction_ms is not None else None
        self.pace = drawn(own.between) if own.between is not None else None
        self.partitioner = Partitioner(self.options)
        self.producer_id = None if own.sequenced else NO_PRODUCER
        self.queues, self.flying, self.busy, self.gathered, self.muted = {}, {}, {}, [], {}
        self.sequences, self.under_way, self.sent = {}, {}, {}
        self.epoch, self.phase, self.demanded, self.joined, self.uncertain, self.failed = 0, "", None, {}, [], False
        self.committed, self.met = {}, {}
        self.request, self.next_ns, self.watched = 0, NEVER, False
        self.standing = "writing"
        self.written = self.acknowledged = self.refused = self.unknown = 0

    def go_on(self) -> None:
        """Send all batches that are ready."""
        raise NotImplementedError

    def next_record(self) -> None:
        """Schedule the next record."""
        if self.pace is not None:
            self.next_ns = self.cluster.now_ns + self.pace(self.dice)
            self.set_timer("record", self.next_ns - self.cluster.now_ns)

    def conclude(self, pending: Outgoing, outcome: str, base: int | None) -> None:
        """Record a batch's final outcome, which may be unknown, in the counters and the history."""
        count = pending.batch.records
        if outcome == "ok":
            self.acknowledged += count
        elif outcome == "fail":
            self.refused += count
        else:
            self.unknown += count
        for operation, place in pending.operations:
            self.complete(operation, outcome, None if base is None else base + place)


def opened(producer: ProducerState, partition: str, count: int) -> Outgoing:
    """Create a batch and invoke its operation in the history."""
    first = producer.numbers.get(partition, 0)
    producer.numbers[partition] = first + count
    producer.written += count
    batch = Batch(-1, -1, count, NO_PRODUCER, 0, -1, producer.writer, first, producer.cluster.now_ns)
    return Outgoing(partition, batch, ((producer.invoke("send", partition, name(batch)), 0),))


def line_up(producer: ProducerState, pending: Outgoing) -> None:
    """Queue a batch. It is merged into the last queued batch if that one has room and has never been sent."""
    queue = producer.queues.setdefault(pending.partition, deque())
    last = queue[-1] if queue else None
    if last is None or last.attempts or last.batch.records + pending.batch.records > producer.partitioner.capacity:
        return queue.append(pending)
    place = last.batch.records
    last.operations = (*last.operations, *[(operation, place + at) for operation, at in pending.operations])
    firsts = (*(last.batch.value or (last.batch.first,)), pending.batch.first)
    last.batch = last.batch._replace(records=place + pending.batch.records, value=firsts)
