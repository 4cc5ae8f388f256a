"""What can be chosen about topics, brokers, controllers, producers and consumers, with Kafka's defaults and where it states them."""

from typing import Any, Literal

from pydantic import Field, field_validator

from simulator.engine.clock import ns_from_s
from simulator.engine.words import N_
from simulator.parts.options import CHOSEN, Delay, ExponentialDelay, Option, quantity
from simulator.systems.replicated_log.records import REMEMBERED

PRODUCER, CONSUMER, TOPIC = "ProducerConfig, ", "ConsumerConfig, ", "TopicConfig, "
SERVER, REPLICATION, LOG = "ServerLogConfigs, ", "ReplicationConfigs, ", "LogConfig, "
QUORUM, KRAFT = "QuorumConfig, ", "KRaftConfigs, "
PLACEMENT = r"(\d{1,3}(,\d{1,3})*(;\d{1,3}(,\d{1,3})*)*)?"
CHOICE: Any = {"unit": "", "source": CHOSEN}


class Topics(Option, title=N_("Topics")):
    __doc__ = N_("All topics are alike: t0, t1 and so on, each with partitions t0-0, t0-1 and so on.")

    count: int = quantity(1, N_("Topics"), ge=1, le=100)
    partitions: int = quantity(3, N_("Partitions of a topic"), ge=1, le=1000)
    replication_factor: int = quantity(1, N_("Replicas of a partition"), ge=1, le=15, source=REPLICATION + "default.replication.factor")
    min_insync_replicas: int = quantity(1, N_("Minimum in-sync replicas"), ge=1, le=15, source=SERVER + "min.insync.replicas", about=N_(
        "With fewer in-sync replicas a write with acks=all is refused."))
    unclean_election: bool = quantity(
        False, N_("Unclean elections"), source=REPLICATION + "unclean.leader.election.enable",
        about=N_("Whether a replica that may lack records can lead where no other is left."))
    placement: str = quantity("", N_("Replicas by hand"), pattern=PLACEMENT, max_length=4000, about=N_(
        "Brokers by number, the preferred leader first, such as 2,0,1; further partitions after a semicolon, and then again from the "
        "first. Empty: in turn."))
    cleanup: Literal["delete", "compact"] = quantity("delete", N_("Old records"), source=TOPIC + "cleanup.policy", labels={
        "delete": N_("are deleted"), "compact": N_("stay if they are the last of their key")})
    retention_s: float = quantity(604_800.0, N_("Records are kept for"), "s", ge=0.01, le=31_536_000, source=LOG + "retention.ms", about=N_(
        "Whole segments go when their last record is older."))
    retention_bytes: int | None = quantity(None, N_("Bytes kept of a partition"), "B", ge=1, le=1_000_000_000_000,
                                           source=LOG + "retention.bytes", about=N_("Empty: any number."))
    segment_bytes: int = quantity(1_073_741_824, N_("Size of a segment"), "B", ge=1, le=1_073_741_824, source=LOG + "segment.bytes")
    segment_s: float = quantity(604_800.0, N_("A segment takes records for"), "s", ge=0.01, le=31_536_000, source=LOG + "segment.ms")
    min_dirty_ratio: float = quantity(0.5, N_("Compaction begins at a dirty share of"), ge=0, le=1,
                                      source=LOG + "min.cleanable.dirty.ratio")
    delete_retention_s: float = quantity(86_400.0, N_("Delete markers are kept for"), "s", ge=0, le=31_536_000,
                                         source=LOG + "delete.retention.ms")

    @property
    def segment_ns(self) -> int:
        """For how long a segment takes records, as the engine takes it."""
        return ns_from_s(self.segment_s)


class Brokers(Option, title=N_("Brokers")):
    __doc__ = N_("How brokers replicate, and when one counts as gone.")

    count: int = quantity(3, N_("Brokers"), ge=1, le=200)
    lag_time_max_s: float = quantity(
        30.0, N_("Longest lag in the in-sync set"), "s", ge=0.01, le=86_400, source=REPLICATION + "replica.lag.time.max.ms",
        about=N_("A follower that has not caught up for so long leaves the set. This is checked twice in that time."))
    fetch_wait_ms: float = quantity(500.0, N_("A follower's fetch waits up to"), "ms", ge=1, le=600_000,
                                    source=REPLICATION + "replica.fetch.wait.max.ms")
    heartbeat_s: float = quantity(2.0, N_("Time between heartbeats"), "s", ge=0.01, le=3600, source=KRAFT + "broker.heartbeat.interval.ms")
    session_s: float = quantity(9.0, N_("Fenced after a silence of"), "s", ge=0.01, le=86_400, source=KRAFT + "broker.session.timeout.ms")
    eligible_leader_replicas: bool = quantity(True, N_("Eligible leader replicas"), source="KIP-966; Kafka 4.1", about=N_(
        "Whether the controllers remember who may lead without a loss when too few replicas are in sync."))
    balance_s: float | None = quantity(
        300.0, N_("Preferred leaders come back every"), "s", ge=0.01, le=86_400,
        source=REPLICATION + "leader.imbalance.check.interval.seconds", about=N_("Empty: only when an Action says so."))
    cleanup_s: float = quantity(300.0, N_("Old records are looked for every"), "s", ge=0.01, le=86_400,
                                source=SERVER + "log.retention.check.interval.ms")
    cleaner_s: float = quantity(15.0, N_("Compaction is looked for every"), "s", ge=0.01, le=86_400,
                              source="CleanerConfig, log.cleaner.backoff.ms")
    power_cut: bool = quantity(False, N_("A crash is a power cut"), about=N_(
        "Whether a crash of a broker takes what the operating system had not written to the disk. Otherwise only the process dies. "
        "Brokers force no write."))
    produce_quota_kb_s: float | None = quantity(None, N_("A producer's quota at a broker"), "kB/s", ge=0.001, le=1e9,
                                                source="QuotaConfig, producer_byte_rate", about=N_("Empty: unlimited."))
    fetch_quota_kb_s: float | None = quantity(None, N_("A consumer's quota at a broker"), "kB/s", ge=0.001, le=1e9,
                                              source="QuotaConfig, consumer_byte_rate", about=N_("Empty: unlimited."))

    @property
    def lag_ns(self) -> int:
        """The longest lag, as the engine takes it."""
        return ns_from_s(self.lag_time_max_s)


class Controllers(Option, title=N_("Controllers")):
    __doc__ = N_("They keep the cluster's metadata in a log of their own.")

    count: int = quantity(3, N_("Controllers"), ge=1, le=9)
    fetch_timeout_s: float = quantity(
        2.0, N_("Election after a silence of"), "s", ge=0.01, le=3600, source=QUORUM + "controller.quorum.fetch.timeout.ms",
        about=N_("A leader that no majority has fetched from for 1.5 times as long steps down."))
    election_timeout_s: float = quantity(
        1.0, N_("Next attempt after"), "s", ge=0.01, le=3600, source=QUORUM + "controller.quorum.election.timeout.ms",
        about=N_("A candidate that has not won tries again after once to twice this time."))


class Producers(Option, title=N_("Producers")):
    __doc__ = N_("What each producer writes, and how sure it wants to be.")

    count: int = quantity(1, N_("Producers"), ge=0, le=1000, advertised=150)
    acks: Literal["0", "1", "all"] = quantity("all", N_("Acknowledgement"), source=PRODUCER + "acks", labels={
        "0": N_("none (0)"), "1": N_("by the leader (1)"), "all": N_("by all in-sync replicas (all)")},
        about=N_("Who must have a record before its producer is told so."))
    idempotence: bool = quantity(True, N_("Idempotent"), source=PRODUCER + "enable.idempotence", about=N_(
        "Whether partitions know repeated batches again. Only with acknowledgement by all in-sync replicas and at most 5 requests under "
        "way."))
    between: Delay | None = Field(
        default=ExponentialDelay(minimum_ms=0, mean_ms=100), title=N_("Time between two records"), json_schema_extra=CHOICE,
        description=N_("Of one producer. Empty: it writes only what Actions tell it to."))
    records: int | None = quantity(None, N_("Records in all"), ge=0, le=1_000_000_000, about=N_(
        "How many each producer writes by itself. Empty: no end."))
    partitioner: Literal["sticky", "round_robin", "keys"] = quantity(
        "sticky", N_("Partition of a record"), source=PRODUCER + "partitioner.class", labels={
            "sticky": N_("the same until a batch is full"), "round_robin": N_("in turn"), "keys": N_("by the hash of its key")})
    keys: int = quantity(100, N_("Keys"), ge=1, le=1_000_000, about=N_("How many different keys there are, all equally frequent."))
    deletes: float = quantity(0.0, N_("Delete markers"), ge=0, le=1, about=N_("Share of records that say that their key is gone."))
    record_bytes: int = quantity(100, N_("Size of a record"), "B", ge=1, le=1_000_000)
    batch_bytes: int = quantity(16_384, N_("Largest batch"), "B", ge=1, le=100_000_000, source=PRODUCER + "batch.size")
    linger_ms: float = quantity(5.0, N_("A batch waits for more records up to"), "ms", ge=0, le=600_000,
                               source=PRODUCER + "linger.ms; KIP-1030")
    in_flight: int = quantity(5, N_("Requests under way to a broker"), ge=1, le=100,
                              source=PRODUCER + "max.in.flight.requests.per.connection",
                              about=N_("More than 5 turn idempotence off, so retries can duplicate and reorder records. Kafka refuses "
                                       "that combination where idempotence is set explicitly."))
    request_timeout_s: float = quantity(30.0, N_("A request is repeated after"), "s", ge=0.01, le=86_400,
                                        source=PRODUCER + "request.timeout.ms")
    delivery_timeout_s: float = quantity(120.0, N_("A record is given up after"), "s", ge=0.01, le=864_000,
                                         source=PRODUCER + "delivery.timeout.ms")
    transaction_ms: float | None = quantity(None, N_("A transaction takes records for"), "ms", ge=0.001, le=86_400_000, about=N_(
        "Then it is committed, and the next one begins. Empty: no transactions."))
    aborts: float = quantity(0.0, N_("Aborted transactions"), ge=0, le=1, about=N_("Share of transactions that their producer gives up."))
    one_transactional_id: bool = quantity(False, N_("One transactional id for all"), about=N_(
        "Whether every producer takes the place of the one before, as a second instance of one program would."))
    transaction_timeout_s: float = quantity(60.0, N_("A transaction is aborted after"), "s", ge=0.01, le=86_400,
                                            source=PRODUCER + "transaction.timeout.ms")
    transaction_scan_s: float = quantity(10.0, N_("Late transactions are looked for every"), "s", ge=0.01, le=86_400,
                                         source="TransactionStateManagerConfig, transaction.abort.timed.out.[...].interval.ms")

    @field_validator("acks", mode="before")
    @classmethod
    def _as_kafka_writes_it(cls, acks: object) -> object:
        """Kafka takes numbers, too: -1 stands for all."""
        return {0: "0", 1: "1", -1: "all"}.get(acks, acks) if type(acks) is int else acks

    @property
    def sequenced(self) -> bool:
        """Whether its batches carry sequence numbers."""
        return (self.idempotence or self.transaction_ms is not None) and self.acks == "all" and self.in_flight <= REMEMBERED

    @property
    def idempotence_overridden(self) -> bool:
        """Whether idempotence is asked for and other options turn it off."""
        return self.idempotence and not self.sequenced
