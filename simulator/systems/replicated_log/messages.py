"""Messages, under the names of the Kafka protocol.

Brokers are identified by number, as in Kafka: 2 is the node broker-2.
A transaction coordinator's response repeats the `correlation` ID of its request.
"""

from typing import NamedTuple

from simulator.systems.replicated_log.records import Batch, CompletedTxn

# Kafka's error codes; "" means no error.
NOT_LEADER = "NOT_LEADER_OR_FOLLOWER"
NOT_ENOUGH_REPLICAS = "NOT_ENOUGH_REPLICAS"
OUT_OF_ORDER = "OUT_OF_ORDER_SEQUENCE_NUMBER"
FENCED = "INVALID_PRODUCER_EPOCH"
OUT_OF_RANGE = "OFFSET_OUT_OF_RANGE"
NOT_CONTROLLER = "NOT_CONTROLLER"
STALE_BROKER = "STALE_BROKER_EPOCH"
DUPLICATE_BROKER = "DUPLICATE_BROKER_REGISTRATION"
INVALID_UPDATE = "INVALID_UPDATE_VERSION"
CONCURRENT = "CONCURRENT_TRANSACTIONS"
NOT_COORDINATOR = "NOT_COORDINATOR"


# Between controllers


class Entry(NamedTuple):
    """An entry of the metadata log: changes that take effect together."""

    epoch: int
    offset: int
    changes: tuple[object, ...]


class Vote(NamedTuple):
    """A controller requests a vote for `epoch`. pre: whether this is only a pre-vote."""

    epoch: int
    last_epoch: int
    end: int
    pre: bool


class VoteResponse(NamedTuple):
    """The response to Vote."""

    epoch: int
    granted: bool
    pre: bool


class BeginQuorumEpoch(NamedTuple):
    """The newly elected controller announces its epoch to the others."""

    epoch: int


class FetchMetadata(NamedTuple):
    """A controller or broker fetches the metadata log from offset `end`. voter: whether the sender is a controller."""

    epoch: int
    end: int
    last_epoch: int
    voter: bool


class FetchMetadataResponse(NamedTuple):
    """Metadata log entries from offset `end`. cut: where the two logs diverge, if they do. leader: the active controller, if known."""

    epoch: int
    leader: str | None
    end: int
    entries: tuple[Entry, ...]
    committed: int
    cut: int | None


# Brokers and the active controller


class BrokerRegistration(NamedTuple):
    """A broker registers after starting. clean: whether its last shutdown was clean."""

    broker: int
    incarnation: int
    clean: bool


class BrokerRegistrationResponse(NamedTuple):
    """The broker epoch assigned at registration, or an error."""

    error: str
    epoch: int
    controller: str | None


class BrokerHeartbeat(NamedTuple):
    """A broker's heartbeat. end: its metadata log offset. leaving: whether it requests a controlled shutdown."""

    broker: int
    epoch: int
    end: int
    leaving: bool


class BrokerHeartbeatResponse(NamedTuple):
    """The response to a heartbeat. end: the committed metadata offset. may_stop: whether the broker can shut down because it no longer
    leads any partition."""

    error: str
    end: int
    may_stop: bool
    controller: str | None


class AlterPartition(NamedTuple):
    """A partition leader requests an ISR change."""

    broker: int
    partition: str
    leader_epoch: int
    partition_epoch: int
    isr: tuple[int, ...]


class AlterPartitionResponse(NamedTuple):
    """The response to AlterPartition: confirms that the new ISR is committed, or returns an error."""

    partition: str
    error: str
    partition_epoch: int


# Brokers and clients


class Leader(NamedTuple):
    """A partition's leader and leader epoch. broker: None if it has no leader."""

    partition: str
    broker: int | None
    epoch: int


class Metadata(NamedTuple):
    """A client requests the current partition leaders."""


class MetadataResponse(NamedTuple):
    """The partition leaders known to this broker."""

    leaders: tuple[Leader, ...]


class PartitionBatch(NamedTuple):
    """A batch for a partition."""

    partition: str
    batch: Batch


class Produce(NamedTuple):
    """A producer sends batches of records, at most one per partition. acks: how many replicas must have a batch before it is
    acknowledged; -1 means all in-sync replicas."""

    number: int
    acks: int
    batches: tuple[PartitionBatch, ...]


class Result(NamedTuple):
    """The result for one batch: its base offset or an error, with the new leader if it is known."""

    partition: str
    error: str
    base: int
    leader: Leader | None = None


class ProduceResponse(NamedTuple):
    """The response to the Produce request with the same number. throttle_ms: how long the producer is throttled for exceeding its
    quota."""

    number: int
    results: tuple[Result, ...]
    throttle_ms: float = 0.0


class FetchPosition(NamedTuple):
    """A partition's fetch offset. epoch: the leader epoch; last_epoch: that of the follower's last record. Consumers send -1 for both."""

    partition: str
    offset: int
    epoch: int = -1
    last_epoch: int = -1


class Fetch(NamedTuple):
    """A follower or consumer fetches records. By fetching from an offset, a follower confirms that it has all earlier records. number:
    the sequence number of this fetch from this leader. after: the previous fetch's number. whole: true for a full fetch, false for an
    incremental one."""

    number: int
    after: int
    follower: bool
    whole: bool
    wanted: tuple[FetchPosition, ...]


class PartitionData(NamedTuple):
    """One partition's part of a fetch response. start, high_watermark: the range that consumers can read.

    cut: the diverging epoch and its end offset, if the follower's log diverges. aborted: aborted transactions, for read_committed.
    """

    partition: str
    error: str
    epoch: int
    batches: tuple[Batch, ...]
    start: int
    high_watermark: int
    cut: tuple[int, int] | None = None
    aborted: tuple[CompletedTxn, ...] = ()


class FetchResponse(NamedTuple):
    """The response to the Fetch request with the same number. known: whether the leader still had the fetch session. throttle_ms: see
    ProduceResponse."""

    number: int
    known: bool
    partitions: tuple[PartitionData, ...]
    throttle_ms: float = 0.0


# Producers and transaction coordinators


class InitProducerId(NamedTuple):
    """A producer requests a producer ID, which brokers use to deduplicate its batches. id: its transactional ID, or None."""

    id: str | None
    correlation: int = 0


class InitProducerIdResponse(NamedTuple):
    """The assigned producer ID and epoch. numbers: how many records have been committed under this transactional ID, as (partition,
    records)."""

    error: str
    producer: int
    epoch: int
    numbers: tuple[tuple[str, int], ...]
    correlation: int = 0


class AddPartitionsToTxn(NamedTuple):
    """A producer registers the partitions that its transaction is about to write to."""

    id: str
    epoch: int
    partitions: tuple[str, ...]
    correlation: int = 0


class AddPartitionsToTxnResponse(NamedTuple):
    """Confirms that the partitions were added to the transaction, or returns an error."""

    error: str
    correlation: int = 0


class EndTxn(NamedTuple):
    """A producer commits or aborts its transaction. numbers: the producer's record count per partition at the end of the transaction."""

    id: str
    epoch: int
    commit: bool
    numbers: tuple[tuple[str, int], ...]
    correlation: int = 0


class EndTxnResponse(NamedTuple):
    """Confirms that the transaction's outcome is decided and stored on all in-sync replicas. epoch: the producer epoch for the next
    transaction."""

    error: str
    epoch: int
    correlation: int = 0


class WriteTxnMarkers(NamedTuple):
    """The coordinator instructs a leader to write commit or abort markers to these partitions."""

    id: str
    producer: int
    epoch: int
    commit: bool
    partitions: tuple[str, ...]


class WriteTxnMarkersResponse(NamedTuple):
    """The transaction marker has been written to this partition."""

    id: str
    epoch: int
    partition: str


MESSAGES = (
    Vote,
    VoteResponse,
    BeginQuorumEpoch,
    FetchMetadata,
    FetchMetadataResponse,
    BrokerRegistration,
    BrokerRegistrationResponse,
    BrokerHeartbeat,
    BrokerHeartbeatResponse,
    AlterPartition,
    AlterPartitionResponse,
    Metadata,
    MetadataResponse,
    Produce,
    ProduceResponse,
    Fetch,
    FetchResponse,
    InitProducerId,
    InitProducerIdResponse,
    AddPartitionsToTxn,
    AddPartitionsToTxnResponse,
    EndTxn,
    EndTxnResponse,
    WriteTxnMarkers,
    WriteTxnMarkersResponse,
)
