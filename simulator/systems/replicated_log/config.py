"""The config of the replicated log, and its planted bugs."""

from dataclasses import replace
from typing import Literal, Self

from pydantic import Field, model_validator

from simulator.engine.network import Network
from simulator.engine.words import N_
from simulator.parts.options import ActorConfig, Delay, NetworkOptions, drawn, option_group, quantity
from simulator.systems.replicated_log.groups.options import Consumers, Coordinators
from simulator.systems.replicated_log.messages import Fetch, FetchResponse, Produce, ProduceResponse
from simulator.systems.replicated_log.options import Brokers, Controllers, Producers, Topics

LEGS = {"produce": Produce, "acknowledgement": ProduceResponse, "fetch": Fetch, "records": FetchResponse}
SAME_AS_OTHERS = N_("Empty: the same as for other messages.")

PLANTED_BUGS = {
    "acknowledges_before_the_isr": N_(
        "The leader acknowledges a record once min.insync.replicas replicas have it, instead of waiting for the whole ISR."
    ),
    "isr_used_before_it_is_stored": N_(
        "After removing a replica from the ISR, the leader uses the smaller ISR before the controllers have committed the change."
    ),
    "sequences_forgotten": N_("A new leader does not know the producers' sequence numbers, so it stores a retried batch twice."),
    "cuts_to_its_high_watermark": N_(
        "After a leader change, a follower truncates its log to its own high watermark instead of using leader epochs."
    ),
    "late_writes_taken": N_("Ending a transaction does not bump the producer epoch, so a late write causes a hanging transaction."),
    "hands_partitions_over_early": N_("A partition is assigned to its new owner before the old owner has confirmed releasing it."),
    "commits_before_the_work": N_("A consumer commits its offsets before it has processed the records."),
}


class Legs(NetworkOptions, title=N_("Network")):
    __doc__ = N_("Network behaviour between nodes. Produce and fetch messages can have their own delay distributions.")

    fifo: bool = quantity(
        True, N_("In order"), source="TCP", about=N_("Whether messages between two nodes are delivered in order, as with TCP.")
    )
    produce: Delay | None = quantity(None, N_("Produce request"), about=SAME_AS_OTHERS)
    acknowledgement: Delay | None = quantity(None, N_("Produce response"), about=SAME_AS_OTHERS)
    fetch: Delay | None = quantity(None, N_("Fetch request (follower or consumer)"), about=SAME_AS_OTHERS)
    records: Delay | None = quantity(None, N_("Fetch response"), about=SAME_AS_OTHERS)

    def law(self) -> Network:
        """The network model, with the delay distributions of individual message types."""
        legs = {message: drawn(getattr(self, leg)) for leg, message in LEGS.items() if getattr(self, leg) is not None}
        return replace(super().law(), legs=legs)


class Config(ActorConfig, title=N_("Replicated log (Kafka)")):
    __doc__ = N_(
        "A Kafka cluster with producers and consumers. Brokers store the partitions, and KRaft controllers track each partition's leader."
    )

    topics: Topics = Field(default=Topics(), title=N_("Topics"), description=N_("Partitioning, replication and retention of topics."))
    brokers: Brokers = option_group(Brokers())
    controllers: Controllers = option_group(Controllers())
    producers: Producers = option_group(Producers())
    consumers: Consumers = Field(default=Consumers(), title=N_("Consumers"), description=N_("Consumer settings and processing speed."))
    coordinators: Coordinators = option_group(Coordinators(), json_schema_extra={"when": "consumers.protocol!=none"})
    network: Legs = quantity(Legs.model_validate({}), N_("Network"), about=N_("How messages travel between nodes."))
    every_heartbeat: bool = quantity(
        False,
        N_("Send every heartbeat"),
        only_set=True,
        about=N_(
            "When off, broker heartbeats and empty fetches that carry no new information are not sent; their effect is calculated instead, "
            "which speeds up the simulation. If the network delay is constant, the history is the same either way."
        ),
    )
    faulty: Literal["none", *PLANTED_BUGS] = quantity(  # type: ignore[valid-type]
        "none", N_("Planted bug"), about=N_("Disables one of the protocol's rules.")
    )

    @model_validator(mode="after")
    def _there_are_enough_brokers(self) -> Self:
        if self.topics.replication_factor > self.brokers.count:
            raise ValueError(N_("The replication factor cannot exceed the number of brokers."))
        placed = [number for part in self.topics.placement.split(";") if part for number in part.split(",")]
        if any(int(number) >= self.brokers.count for number in placed):
            raise ValueError(N_("The manual replica assignment names a broker that does not exist. Broker IDs start at 0."))
        if self.producers.transaction_ms is not None and self.producers.acks != "all":
            raise ValueError(N_("Transactions require acks=all."))
        if self.producers.transaction_ms is not None and not self.producers.sequenced:
            raise ValueError(N_("Transactions allow at most 5 in-flight requests per broker."))
        return self
