"""The initial state of a run: an established cluster with its topics, replica assignment and leaders."""

from functools import lru_cache
from typing import Any

from simulator.systems.replicated_log.messages import Entry, Leader
from simulator.systems.replicated_log.metadata import Broker, BrokerChange, Partition, PartitionChange

TRANSACTIONS = "__transaction_state"
"""The internal topic of the transaction coordinators."""
OFFSETS = "__consumer_offsets"
"""The internal topic of the group coordinators."""
INTERNAL_PARTITIONS, INTERNAL_REPLICAS, INTERNAL_LEAST = 50, 3, 2
"""transaction.state.log.num.partitions, .replication.factor and .min.isr; offsets.topic.* alike. Fewer brokers mean fewer replicas."""
JOINERS = 5
"""The number of producers that can be added to a run with their own transactional IDs."""


def names(options: Any) -> tuple[str, ...]:
    """The partitions of all topics, in order."""
    topics = options.topics
    return tuple([f"t{topic}-{number}" for topic in range(topics.count) for number in range(topics.partitions)])


def internal(options: Any) -> tuple[str, ...]:
    """The partitions of internal topics that are in use; Kafka has fifty of each."""
    own = options.producers
    ids = (1 if own.one_transactional_id else own.count + JOINERS) if own.transaction_ms is not None else 0
    groups = 0 if options.consumers.protocol == "none" else options.consumers.groups
    return tuple(dict.fromkeys([home(TRANSACTIONS, transactional_id(number)) for number in range(ids)]
                               + [home(OFFSETS, group_id(number)) for number in range(groups)]))


def transactional_id(number: int) -> str:
    """The transactional ID of the producer with this number."""
    return f"writer-{number}"


def group_id(number: int) -> str:
    """The name of the consumer group with this number."""
    return f"group-{number}"


def home(topic: str, id: str) -> str:
    """The partition of an internal topic that stores `id`, by Java's String.hashCode."""
    hashed = 0
    for sign in id:
        hashed = (31 * hashed + ord(sign)) & 0xFFFFFFFF
    hashed = 0 if hashed == 1 << 31 else min(hashed, (1 << 32) - hashed)  # the absolute value
    return f"{topic}-{hashed % INTERNAL_PARTITIONS}"


def least(options: Any, partition: str, replicas: int) -> int:
    """The effective min.insync.replicas of a partition."""
    return min(INTERNAL_LEAST if partition.startswith("__") else options.topics.min_insync_replicas, replicas)


def replicas(options: Any, place: int) -> tuple[int, ...]:
    """The replicas of the partition with this index: the manual assignment if there is one, else round-robin."""
    by_hand = [part for part in options.topics.placement.split(";") if part]
    if by_hand:
        return tuple([int(number) for number in by_hand[place % len(by_hand)].split(",")])
    return tuple([(place + nth) % options.brokers.count for nth in range(options.topics.replication_factor)])


@lru_cache(maxsize=8)
def first_entries(options: Any) -> tuple[Entry, ...]:
    """The initial metadata log: all brokers are registered, and all partitions exist with a full ISR."""
    brokers = [BrokerChange(number, Broker(0, 0, True)) for number in range(options.brokers.count)]
    partitions = []
    for place, name in enumerate(names(options)):
        own = replicas(options, place)
        partitions.append(PartitionChange(name, Partition(own, own, (), own[0])))
    for place, name in enumerate(internal(options)):
        own = tuple([(place + nth) % options.brokers.count for nth in range(min(INTERNAL_REPLICAS, options.brokers.count))])
        partitions.append(PartitionChange(name, Partition(own, own, (), own[0])))
    return (Entry(1, 0, (*brokers, *partitions)),)


def first_leaders(options: Any) -> dict[str, Leader]:
    """The initial leader of each partition."""
    changes = [change for change in first_entries(options)[0].changes if isinstance(change, PartitionChange)]
    return {change.partition: Leader(change.partition, change.state.leader, 0) for change in changes}
