"""The state of a producer, and its record accumulator."""

from collections import deque
from collections.abc import Callable
from dataclasses import dataclass
from typing import Literal

from simulator.engine.clock import NEVER
from simulator.parts.options import drawn
from simulator.parts.records import replaced
from simulator.systems.replicated_log.bootstrap import transactional_id
from simulator.systems.replicated_log.clients.metadata_cache import Client
from simulator.systems.replicated_log.clients.partitioner import Partitioner
from simulator.systems.replicated_log.messages import AddPartitionsToTxn, EndTxn, InitProducerId
from simulator.systems.replicated_log.records import NO_PRODUCER, Batch, batch_name, first_numbers

Outcome = Literal["ok", "fail", "info"]
CoordinatorRequest = InitProducerId | AddPartitionsToTxn | EndTxn

UNTRACED = (
    "awaiting_commit",
    "batches_in_flight",
    "committed",
    "epoch",
    "established",
    "failed",
    "in_flight",
    "interarrival",
    "lingering",
    "muted",
    "next_ns",
    "numbers",
    "partitioner",
    "pending_request",
    "phase",
    "producer_id",
    "queues",
    "request",
    "requests_in_flight",
    "sent",
    "sequences",
    "timer_set",
    "transactional_id",
    "txn_partitions",
    "writer",
)
"""Working state: kept in slots, so it is not traced."""


@dataclass(slots=True)
class ProducerBatch:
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
    maybe_stored: bool = False
    error: str = ""
    attempts: int = 0
    nth: int = 0


@dataclass(slots=True)
class Request:
    """An in-flight produce request."""

    leader: str
    batches: dict[str, ProducerBatch]
    sent_ns: int


class ProducerState(Client):
    """The fields of a producer.

    standing: "writing" or "fenced". written: the number of records so far; acknowledged, refused, unknown: their outcomes.

    Working state is in slots. Of those, `numbers` survives a crash, so that record numbers stay unique.
    """

    role = "producer"
    __slots__ = UNTRACED

    interarrival: Callable[[Callable[[], float]], int] | None
    """The distribution of the time between records."""
    next_ns: int
    lingering: list[ProducerBatch]
    """Batches that are waiting for more records (linger.ms)."""
    queues: dict[str, deque[ProducerBatch]]
    """Batches that are ready to send, by partition and in order."""
    in_flight: dict[int, Request]
    requests_in_flight: dict[str, int]
    """The number of in-flight requests per leader."""
    batches_in_flight: dict[str, dict[int, None]]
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
    established: dict[str, None]
    """Partitions that have acknowledged a batch. The first batch is sent alone, because a new partition accepts any sequence number."""
    sequences: dict[str, tuple[int, int]]
    """partition -> (producer epoch, next sequence number)."""

    # Transactions
    transactional_id: str | None
    epoch: int
    phase: str
    pending_request: CoordinatorRequest | None
    """The request to the transaction coordinator that has not succeeded yet."""
    txn_partitions: dict[str, None]
    """The partitions that have been added to the transaction."""
    awaiting_commit: list[tuple[ProducerBatch, int | None]]
    """Completed batches whose outcome depends on the transaction's, each with its base offset."""
    committed: dict[str, int]
    """`numbers` after the last commit."""
    failed: bool

    def begin(self) -> None:
        """Start with no batches and no requests."""
        super().begin()
        options = self.options.producers
        if not hasattr(self, "numbers"):
            self.numbers = {}
        self.writer = 0 if options.one_transactional_id else self.number
        self.transactional_id = transactional_id(self.writer) if options.transaction_ms is not None else None
        self.interarrival = drawn(options.between) if options.between is not None else None
        self.partitioner = Partitioner(self.options)
        self.producer_id = None if options.sequenced else NO_PRODUCER
        self.queues = {}
        self.in_flight = {}
        self.requests_in_flight = {}
        self.lingering = []
        self.muted = {}
        self.sequences, self.batches_in_flight, self.sent = {}, {}, {}
        self.epoch = 0
        self.phase = ""
        self.pending_request = None
        self.txn_partitions = {}
        self.awaiting_commit = []
        self.failed = False
        self.committed, self.established = {}, {}
        self.request, self.next_ns, self.timer_set = 0, NEVER, False
        self.standing = "writing"
        self.written = 0
        self.acknowledged = 0
        self.refused = 0
        self.unknown = 0

    def send_ready(self) -> None:
        """Send all batches that are ready."""
        raise NotImplementedError

    def next_record(self) -> None:
        """Schedule the next record."""
        if self.interarrival is not None:
            self.next_ns = self.cluster.now_ns + self.interarrival(self.dice)
            self.set_timer("record", self.next_ns - self.cluster.now_ns)

    def complete_batch(self, pending: ProducerBatch, outcome: Outcome, base: int | None) -> None:
        """Record a batch's final outcome, which may be unknown, in the counters and the history."""
        count = pending.batch.records
        if outcome == "ok":
            self.acknowledged += count
        elif outcome == "fail":
            self.refused += count
        else:
            self.unknown += count
        for operation, index in pending.operations:
            self.complete(operation, outcome, None if base is None else base + index)


def new_batch(producer: ProducerState, partition: str, count: int) -> ProducerBatch:
    """Create a batch and invoke its operation in the history."""
    first = producer.numbers.get(partition, 0)
    producer.numbers[partition] = first + count
    producer.written += count
    batch = tuple.__new__(Batch, (-1, -1, count, NO_PRODUCER, 0, -1, producer.writer, first, producer.cluster.now_ns, "", None, None))
    return ProducerBatch(partition, batch, ((producer.invoke("send", partition, batch_name(batch)), 0),))


def enqueue(producer: ProducerState, pending: ProducerBatch) -> None:
    """Queue a batch. It is merged into the last queued batch if that one has room and has never been sent."""
    queue = producer.queues.get(pending.partition)
    if queue is None:
        queue = producer.queues[pending.partition] = deque()
    last = queue[-1] if queue else None
    if last is None or last.attempts or last.batch.records + pending.batch.records > producer.partitioner.capacity:
        queue.append(pending)
        return
    index = last.batch.records
    last.operations = (*last.operations, *[(operation, index + at) for operation, at in pending.operations])
    firsts = (*first_numbers(last.batch), pending.batch.first)
    last.batch = replaced(last.batch, {"records": index + pending.batch.records, "value": firsts})
