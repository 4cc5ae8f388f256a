"""The initial state of a run: an established cluster with its topics, replica assignment and leaders."""

from functools import lru_cache

from simulator.systems.replicated_log.config import Config
from simulator.systems.replicated_log.messages import Entry, Leader
from simulator.systems.replicated_log.metadata import Broker, BrokerChange, Partition, PartitionChange

TRANSACTIONS = "__transaction_state"
"""The internal topic of the transaction coordinators."""
OFFSETS = "__consumer_offsets"
"""The internal topic of the group coordinators."""
INTERNAL_PARTITIONS, INTERNAL_REPLICAS, INTERNAL_MIN_ISR = 50, 3, 2
"""transaction.state.log.num.partitions, .replication.factor and .min.isr; offsets.topic.* alike. Fewer brokers mean fewer replicas."""
SPARE_TRANSACTIONAL_IDS = 5
"""The number of producers that can be added to a run with their own transactional IDs."""


def partition_names(options: Config) -> tuple[str, ...]:
    """The partitions of all topics, in order."""
    topics = options.topics
    return tuple([f"t{topic}-{number}" for topic in range(topics.count) for number in range(topics.partitions)])


def internal_partitions(options: Config) -> tuple[str, ...]:
    """The partitions of internal topics that are in use; Kafka has fifty of each."""
    assigned = options.producers
    ids = (1 if assigned.one_transactional_id else assigned.count + SPARE_TRANSACTIONAL_IDS) if assigned.transaction_ms is not None else 0
    groups = 0 if options.consumers.protocol == "none" else options.consumers.groups
    return tuple(
        dict.fromkeys(
            [partition_for(TRANSACTIONS, transactional_id(number)) for number in range(ids)]
            + [partition_for(OFFSETS, group_id(number)) for number in range(groups)]
        )
    )


def transactional_id(number: int) -> str:
    """The transactional ID of the producer with this number."""
    return f"writer-{number}"


def group_id(number: int) -> str:
    """The name of the consumer group with this number."""
    return f"group-{number}"


@lru_cache(maxsize=4096)
def partition_for(topic: str, id: str) -> str:
    """The partition of an internal topic that stores `id`, by Java's String.hashCode."""
    hashed = 0
    for char in id:
        hashed = (31 * hashed + ord(char)) & 0xFFFFFFFF
    hashed = 0 if hashed == 1 << 31 else min(hashed, (1 << 32) - hashed)  # the absolute value
    return f"{topic}-{hashed % INTERNAL_PARTITIONS}"


def effective_min_isr(options: Config, partition: str, replicas: int) -> int:
    """The effective min.insync.replicas of a partition."""
    return min(INTERNAL_MIN_ISR if partition.startswith("__") else options.topics.min_insync_replicas, replicas)


def replicas(options: Config, index: int) -> tuple[int, ...]:
    """The replicas of the partition with this index: the manual assignment if there is one, else round-robin."""
    manual = [part for part in options.topics.placement.split(";") if part]
    if manual:
        return tuple([int(number) for number in manual[index % len(manual)].split(",")])
    return tuple([(index + nth) % options.brokers.count for nth in range(options.topics.replication_factor)])


@lru_cache(maxsize=8)
def initial_entries(options: Config) -> tuple[Entry, ...]:
    """The initial metadata log: all brokers are registered, and all partitions exist with a full ISR."""
    brokers = [BrokerChange(number, Broker(0, 0, True)) for number in range(options.brokers.count)]
    partitions = []
    for index, name in enumerate(partition_names(options)):
        assigned = replicas(options, index)
        partitions.append(PartitionChange(name, Partition(assigned, assigned, (), assigned[0])))
    for index, name in enumerate(internal_partitions(options)):
        assigned = tuple([(index + nth) % options.brokers.count for nth in range(min(INTERNAL_REPLICAS, options.brokers.count))])
        partitions.append(PartitionChange(name, Partition(assigned, assigned, (), assigned[0])))
    return (Entry(1, 0, (*brokers, *partitions)),)


def initial_leaders(options: Config) -> dict[str, Leader]:
    """The initial leader of each partition."""
    changes = [change for change in initial_entries(options)[0].changes if isinstance(change, PartitionChange)]
    return {change.partition: Leader(change.partition, change.state.leader, 0) for change in changes}
