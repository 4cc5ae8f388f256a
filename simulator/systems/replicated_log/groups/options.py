"""The options of consumers, consumer groups and group coordinators."""

from typing import Literal

from simulator.engine.clock import ns_from_s
from simulator.engine.words import N_
from simulator.parts.options import ConstantDelay, Delay, Option, quantity
from simulator.systems.replicated_log.groups.coordination import Settings

CONSUMER = "ConsumerConfig"
COORDINATOR = "GroupCoordinatorConfig"


class Consumers(Option, title=N_("Consumers")):
    __doc__ = N_("Consumer settings, processing speed and partition assignment within a group.")

    count: int = quantity(1, N_("Consumers"), ge=0, le=1000)
    protocol: Literal["none", "classic", "consumer"] = quantity(
        "none",
        N_("Group protocol"),
        source=CONSUMER + ", group.protocol",
        labels={"none": N_("none: fixed assignment"), "classic": N_("classic protocol"), "consumer": N_("new protocol (KIP-848)")},
        about=N_("The protocol that assigns partitions to consumers. Kafka's default for consumer groups is the classic protocol."),
    )
    groups: int = quantity(
        1,
        N_("Groups"),
        ge=1,
        le=100,
        about=N_("Consumers are spread round-robin over the groups. Each group reads all records."),
        when="protocol!=none",
    )
    assignor: Literal["range", "round_robin", "sticky", "cooperative_sticky"] = quantity(
        "range",
        N_("Assignor (classic protocol)"),
        when="protocol=classic",
        source=CONSUMER + ", partition.assignment.strategy",
        labels={
            "range": N_("range"),
            "round_robin": N_("round robin"),
            "sticky": N_("sticky"),
            "cooperative_sticky": N_("cooperative sticky"),
        },
        about=N_(
            "The partition assignment strategy. With the cooperative assignor, only partitions that move are paused during a rebalance."
        ),
    )
    static_membership: bool = quantity(
        False,
        N_("Static membership"),
        when="protocol!=none",
        only_set=True,
        source=CONSUMER + ", group.instance.id",
        about=N_(
            "A consumer that shuts down stays in its group. If it restarts within the session timeout, it gets its partitions back "
            "without a rebalance; until then, nobody reads them."
        ),
    )
    work: Delay = quantity(
        ConstantDelay(delay_ms=0.1), N_("Processing time per record"), about=N_("The time a consumer takes to process one record.")
    )
    records_a_poll: int = quantity(500, N_("Maximum records per poll"), ge=1, le=1_000_000, source=CONSUMER + ", max.poll.records")
    poll_limit_s: float = quantity(
        300.0,
        N_("Maximum poll interval"),
        "s",
        ge=0.001,
        le=86_400,
        source=CONSUMER + ", max.poll.interval.ms",
        when="protocol!=none",
        about=N_("If a consumer takes longer than this to process the records from one poll, it leaves its group."),
    )
    session_s: float = quantity(
        45.0, N_("Session timeout"), "s", ge=0.01, le=86_400, source=CONSUMER + ", session.timeout.ms", when="protocol=classic"
    )
    heartbeat_s: float = quantity(
        3.0, N_("Heartbeat interval"), "s", ge=0.01, le=3600, source=CONSUMER + ", heartbeat.interval.ms", when="protocol=classic"
    )
    fetch_wait_ms: float = quantity(500.0, N_("Maximum fetch wait"), "ms", ge=1, le=600_000, source=CONSUMER + ", fetch.max.wait.ms")
    commit: Literal["after", "before"] = quantity(
        "after",
        N_("Commit offsets"),
        labels={"after": N_("after processing"), "before": N_("before processing")},
        about=N_(
            "Committing after processing gives at-least-once semantics: a crash causes reprocessing. "
            "Committing first gives at-most-once: a crash can skip records."
        ),
    )
    commit_s: float = quantity(
        5.0,
        N_("Commit interval"),
        "s",
        ge=0,
        le=86_400,
        source=CONSUMER + ", auto.commit.interval.ms",
        about=N_("0: commit on every poll."),
    )
    isolation: Literal["read_uncommitted", "read_committed"] = quantity(
        "read_uncommitted",
        N_("Isolation level"),
        when="/producers.transaction_ms!=null",
        source=CONSUMER + ", isolation.level",
        labels={"read_uncommitted": N_("read_uncommitted: all records"), "read_committed": N_("read_committed: committed records only")},
    )
    reset: Literal["latest", "earliest"] = quantity(
        "latest", N_("Offset reset"), source=CONSUMER + ", auto.offset.reset", labels={"latest": N_("latest"), "earliest": N_("earliest")}
    )


class Coordinators(Option, title=N_("Group coordinators")):
    __doc__ = N_("A group's coordinator is the broker that leads the partition holding the group's metadata and committed offsets.")

    first_wait_s: float = quantity(
        3.0,
        N_("Initial rebalance delay"),
        "s",
        when="/consumers.protocol=classic",
        ge=0,
        le=3600,
        source=COORDINATOR + ", group.initial.rebalance.delay.ms",
        about=N_(
            "How long a new group waits for more members before its first rebalance. The delay is "
            "extended whenever more members join. Classic protocol only."
        ),
    )
    session_s: float = quantity(
        45.0,
        N_("Session timeout (new protocol)"),
        "s",
        ge=0.01,
        le=86_400,
        source=COORDINATOR + ", group.consumer.session.timeout.ms",
        when="/consumers.protocol=consumer",
    )
    heartbeat_s: float = quantity(
        5.0,
        N_("Heartbeat interval (new protocol)"),
        "s",
        ge=0.01,
        le=3600,
        source=COORDINATOR + ", group.consumer.heartbeat.interval.ms",
        when="/consumers.protocol=consumer",
    )
    assignor: Literal["uniform", "range"] = quantity(
        "uniform",
        N_("Assignor (new protocol)"),
        when="/consumers.protocol=consumer",
        source=COORDINATOR + ", group.consumer.assignors",
        labels={"uniform": N_("uniform"), "range": N_("range")},
    )

    def settings(self, static: bool = False) -> Settings:
        """These options in the form that the group protocols use."""
        return Settings(ns_from_s(self.first_wait_s), ns_from_s(self.session_s), self.assignor, static)
