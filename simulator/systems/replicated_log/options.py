"""The options of topics, brokers, controllers and producers, with Kafka's defaults and their sources."""

from typing import Literal

from pydantic import field_validator

from simulator.engine.clock import ns_from_s
from simulator.engine.words import N_
from simulator.parts.options import Delay, ExponentialDelay, Option, quantity
from simulator.systems.replicated_log.records import RETAINED_BATCHES

PRODUCER, TOPIC = "ProducerConfig, ", "TopicConfig, "
SERVER, REPLICATION, LOG = "ServerLogConfigs, ", "ReplicationConfigs, ", "LogConfig, "
QUORUM, KRAFT = "QuorumConfig, ", "KRaftConfigs, "
PLACEMENT = r"(\d{1,3}(,\d{1,3})*(;\d{1,3}(,\d{1,3})*)*)?"


class Topics(Option, title=N_("Topics")):
    __doc__ = N_("These settings apply to all topics. Topics are named t0, t1, …, and partitions t0-0, t0-1, …")

    count: int = quantity(1, N_("Topics"), ge=1, le=100)
    partitions: int = quantity(3, N_("Partitions per topic"), ge=1, le=1000)
    replication_factor: int = quantity(1, N_("Replication factor"), ge=1, le=15, source=REPLICATION + "default.replication.factor")
    min_insync_replicas: int = quantity(
        1,
        N_("Minimum in-sync replicas"),
        ge=1,
        le=15,
        source=SERVER + "min.insync.replicas",
        about=N_("Kafka's min.insync.replicas: if a partition has fewer in-sync replicas than this, writes with acks=all are rejected."),
    )
    unclean_election: bool = quantity(
        False,
        N_("Unclean leader election"),
        source=REPLICATION + "unclean.leader.election.enable",
        about=N_("Allows an out-of-sync replica to become leader when no other is available, at the risk of data loss."),
    )
    placement: str = quantity(
        "",
        N_("Manual replica assignment"),
        pattern=PLACEMENT,
        max_length=4000,
        about=N_(
            "The broker IDs of each partition's replicas, preferred leader first, such as 2,0,1. Separate partitions with semicolons; if "
            "there are more partitions than entries, the entries are reused in order. Empty: replicas are assigned round-robin."
        ),
    )
    cleanup: Literal["delete", "compact"] = quantity(
        "delete",
        N_("Cleanup policy"),
        source=TOPIC + "cleanup.policy",
        labels={"delete": N_("delete old records"), "compact": N_("compact: keep the latest record per key")},
    )
    retention_s: float = quantity(
        604_800.0,
        N_("Retention time"),
        "s",
        when="cleanup=delete",
        ge=0.01,
        le=31_536_000,
        source=LOG + "retention.ms",
        about=N_("A segment is deleted once its last record is older than this."),
    )
    retention_bytes: int | None = quantity(
        None,
        N_("Retention size per partition"),
        "B",
        when="cleanup=delete",
        ge=1,
        le=1_000_000_000_000,
        source=LOG + "retention.bytes",
        about=N_("Empty: no size limit."),
    )
    segment_bytes: int = quantity(1_073_741_824, N_("Segment size"), "B", ge=1, le=1_073_741_824, source=LOG + "segment.bytes")
    segment_s: float = quantity(604_800.0, N_("Segment roll time"), "s", ge=0.01, le=31_536_000, source=LOG + "segment.ms")
    min_dirty_ratio: float = quantity(
        0.5, N_("Minimum dirty ratio for compaction"), ge=0, le=1, source=LOG + "min.cleanable.dirty.ratio", when="cleanup=compact"
    )
    delete_retention_s: float = quantity(
        86_400.0, N_("Tombstone retention"), "s", ge=0, le=31_536_000, source=LOG + "delete.retention.ms", when="cleanup=compact"
    )

    @property
    def segment_ns(self) -> int:
        """The segment roll time in nanoseconds."""
        return ns_from_s(self.segment_s)


class Brokers(Option, title=N_("Brokers")):
    __doc__ = N_("Replication and failure detection settings for brokers.")

    count: int = quantity(3, N_("Brokers"), ge=1, le=200)
    lag_time_max_s: float = quantity(
        30.0,
        N_("Maximum replica lag time"),
        "s",
        ge=0.01,
        le=86_400,
        source=REPLICATION + "replica.lag.time.max.ms",
        about=N_(
            "A follower that has not caught up with the leader within this time is removed from the ISR. The leader checks for "
            "lagging followers twice per interval."
        ),
    )
    fetch_wait_ms: float = quantity(
        500.0, N_("Maximum follower fetch wait"), "ms", ge=1, le=600_000, source=REPLICATION + "replica.fetch.wait.max.ms"
    )
    heartbeat_s: float = quantity(2.0, N_("Heartbeat interval"), "s", ge=0.01, le=3600, source=KRAFT + "broker.heartbeat.interval.ms")
    session_s: float = quantity(9.0, N_("Broker session timeout"), "s", ge=0.01, le=86_400, source=KRAFT + "broker.session.timeout.ms")
    eligible_leader_replicas: bool = quantity(
        True,
        N_("Eligible leader replicas (ELR)"),
        source="KIP-966; Kafka 4.1",
        about=N_(
            "When the ISR falls below min.insync.replicas, the controllers track which replicas outside the ISR can still become leader "
            "without data loss."
        ),
    )
    balance_s: float | None = quantity(
        300.0,
        N_("Preferred leader election interval"),
        "s",
        ge=0.01,
        le=86_400,
        source=REPLICATION + "leader.imbalance.check.interval.seconds",
        about=N_("Empty: preferred leader elections run only when you trigger them with an action."),
    )
    cleanup_s: float = quantity(
        300.0,
        N_("Retention check interval"),
        "s",
        ge=0.01,
        le=86_400,
        source=SERVER + "log.retention.check.interval.ms",
        when="/topics.cleanup=delete",
    )
    cleaner_s: float = quantity(
        15.0,
        N_("Compaction check interval"),
        "s",
        ge=0.01,
        le=86_400,
        source="CleanerConfig, log.cleaner.backoff.ms",
        when="/topics.cleanup=compact",
    )
    power_cut: bool = quantity(
        False,
        N_("Treat crashes as power failures"),
        about=N_(
            "Brokers do not call fsync. When this is on, a broker crash loses any data that the operating system had not yet flushed to "
            "disk. When it is off, only the process crashes and that data survives."
        ),
    )
    produce_quota_kb_s: float | None = quantity(
        None,
        N_("Producer quota per broker"),
        "kB/s",
        ge=0.001,
        le=1e9,
        source="QuotaConfig, producer_byte_rate",
        about=N_("Leave empty for no limit."),
    )
    fetch_quota_kb_s: float | None = quantity(
        None,
        N_("Consumer quota per broker"),
        "kB/s",
        ge=0.001,
        le=1e9,
        source="QuotaConfig, consumer_byte_rate",
        about=N_("Leave empty for no limit."),
    )

    @property
    def lag_ns(self) -> int:
        """The maximum replica lag time in nanoseconds."""
        return ns_from_s(self.lag_time_max_s)


class Controllers(Option, title=N_("Controllers")):
    __doc__ = N_("The KRaft controllers keep the cluster metadata in their own replicated log.")

    count: int = quantity(3, N_("Controllers"), ge=1, le=9)
    fetch_timeout_s: float = quantity(
        2.0,
        N_("Quorum fetch timeout"),
        "s",
        ge=0.01,
        le=3600,
        source=QUORUM + "controller.quorum.fetch.timeout.ms",
        about=N_(
            "A controller starts an election after this long without hearing from the leader. The leader steps down if a majority "
            "has not fetched from it within 1.5 times this timeout."
        ),
    )
    election_timeout_s: float = quantity(
        1.0,
        N_("Quorum election timeout"),
        "s",
        ge=0.01,
        le=3600,
        source=QUORUM + "controller.quorum.election.timeout.ms",
        about=N_("If a candidate does not win the election, it retries after a random delay of one to two times this timeout."),
    )


class Producers(Option, title=N_("Producers")):
    __doc__ = N_("Each producer's workload and delivery guarantees.")

    count: int = quantity(1, N_("Producers"), ge=0, le=1000, advertised=150)
    acks: Literal["0", "1", "all"] = quantity(
        "all",
        N_("Acknowledgements (acks)"),
        source=PRODUCER + "acks",
        labels={"0": N_("none (0)"), "1": N_("leader only (1)"), "all": N_("all in-sync replicas (all)")},
        about=N_("The replicas that must have a record before it is acknowledged to the producer."),
    )
    idempotence: bool = quantity(
        True,
        N_("Idempotent producer"),
        source=PRODUCER + "enable.idempotence",
        about=N_("Brokers detect and discard duplicate batches. Requires acks=all and at most 5 in-flight requests."),
    )
    between: Delay | None = quantity(
        ExponentialDelay(minimum_ms=0, mean_ms=100),
        N_("Time between records"),
        about=N_("The interval between one producer's records. Empty: records are sent only when you trigger an action."),
    )
    records: int | None = quantity(
        None,
        N_("Records per producer"),
        when="between",
        ge=0,
        le=1_000_000_000,
        about=N_("The number of records each producer sends automatically. Empty: unlimited."),
    )
    partitioner: Literal["sticky", "round_robin", "keys"] = quantity(
        "sticky",
        N_("Partitioner"),
        source=PRODUCER + "partitioner.class",
        labels={"sticky": N_("sticky: same partition until a batch is full"), "round_robin": N_("round-robin"), "keys": N_("key hash")},
    )
    keys: int = quantity(
        100,
        N_("Keys"),
        ge=1,
        le=1_000_000,
        about=N_("The number of distinct keys, all equally likely."),
        when="partitioner=keys | /topics.cleanup=compact",
    )
    deletes: float = quantity(
        0.0,
        N_("Tombstones"),
        ge=0,
        le=1,
        about=N_("The fraction of records that mark their key as deleted."),
        when="/topics.cleanup=compact",
    )
    record_bytes: int = quantity(100, N_("Record size"), "B", ge=1, le=1_000_000)
    batch_bytes: int = quantity(16_384, N_("Maximum batch size"), "B", ge=1, le=100_000_000, source=PRODUCER + "batch.size")
    linger_ms: float = quantity(5.0, N_("Batch linger time"), "ms", ge=0, le=600_000, source=PRODUCER + "linger.ms; KIP-1030")
    in_flight: int = quantity(
        5,
        N_("Maximum in-flight requests per broker"),
        ge=1,
        le=100,
        source=PRODUCER + "max.in.flight.requests.per.connection",
        about=N_(
            "A value above 5 disables idempotence, so retries can duplicate and reorder records. Kafka "
            "rejects this combination if idempotence is enabled explicitly."
        ),
    )
    request_timeout_s: float = quantity(30.0, N_("Request timeout"), "s", ge=0.01, le=86_400, source=PRODUCER + "request.timeout.ms")
    delivery_timeout_s: float = quantity(120.0, N_("Delivery timeout"), "s", ge=0.01, le=864_000, source=PRODUCER + "delivery.timeout.ms")
    transaction_ms: float | None = quantity(
        None,
        N_("Transaction duration"),
        "ms",
        ge=0.001,
        le=86_400_000,
        about=N_("How long a producer keeps a transaction open before ending it and starting the next. Empty: transactions are not used."),
    )
    aborts: float = quantity(
        0.0,
        N_("Aborted transactions"),
        ge=0,
        le=1,
        about=N_("The fraction of transactions that the producer aborts."),
        when="transaction_ms!=null",
    )
    one_transactional_id: bool = quantity(
        False,
        N_("Shared transactional ID"),  # no `when`: without transactions it still gives all records the same writer
        about=N_(
            "All producers use the same transactional ID, so each new producer fences the previous one, as a second instance of the same "
            "application would."
        ),
    )
    transaction_timeout_s: float = quantity(
        60.0, N_("Transaction timeout"), "s", when="transaction_ms!=null", ge=0.01, le=86_400, source=PRODUCER + "transaction.timeout.ms"
    )
    transaction_scan_s: float = quantity(
        10.0,
        N_("Transaction timeout check interval"),
        "s",
        when="transaction_ms!=null",
        ge=0.01,
        le=86_400,
        source="TransactionStateManagerConfig, transaction.abort.timed.out.[...].interval.ms",
    )

    @field_validator("acks", mode="before")
    @classmethod
    def _accept_numeric_acks(cls, acks: object) -> object:
        """Accept numbers as Kafka does: -1 means all."""
        return {0: "0", 1: "1", -1: "all"}.get(acks, acks) if type(acks) is int else acks

    @property
    def sequenced(self) -> bool:
        """Whether batches carry sequence numbers."""
        return (self.idempotence or self.transaction_ms is not None) and self.acks == "all" and self.in_flight <= RETAINED_BATCHES

    @property
    def idempotence_overridden(self) -> bool:
        """Whether idempotence is requested but disabled by other options."""
        return self.idempotence and not self.sequenced
