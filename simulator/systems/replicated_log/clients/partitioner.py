"""Partitioners. Records without a key avoid partitions that have no leader in the producer's metadata."""

from functools import lru_cache

from simulator.parts.hashing import kafka_partition
from simulator.systems.replicated_log.bootstrap import partition_names
from simulator.systems.replicated_log.clients.metadata_cache import Client
from simulator.systems.replicated_log.config import Config


@lru_cache(maxsize=32)
def by_key(partitions: int, keys: int) -> tuple[int, ...]:
    """The partition of each key, by Kafka's hash."""
    return tuple([kafka_partition(str(key).encode(), partitions) for key in range(keys)])


class Partitioner:
    """The partitioner of one producer. capacity: the number of records per batch."""

    __slots__ = ("_index", "_keys", "_names", "_partitions", "_strategy", "_turn", "_used", "capacity")

    def __init__(self, options: Config):
        producers = options.producers
        self.capacity = max(1, producers.batch_bytes // producers.record_bytes)
        self._strategy, self._names, self._partitions = producers.partitioner, partition_names(options), options.topics.partitions
        self._keys = by_key(self._partitions, producers.keys) if producers.partitioner == "keys" else ()
        self._index, self._turn, self._used = -1, -1, 0

    def choose(self, producer: Client, records: int) -> str:
        """Choose one partition for the next `records` records."""
        if self._strategy == "sticky":
            stranded = producer.leaderless and self._names[self._index] in producer.leaderless and self._available(producer, self._index)
            if self._index < 0 or self._used >= self.capacity or stranded:
                self._index, self._used = producer.below(len(self._names)), 0
                if self._names[self._index] in producer.leaderless and (available := self._available(producer, self._index)):
                    self._index = available[producer.below(len(available))]
            self._used += records
        elif self._strategy == "round_robin":
            self._turn = self._turn + 1 if self._turn >= 0 else producer.number
            rounds, self._index = divmod(self._turn, len(self._names))
            if producer.leaderless and (available := self._available(producer, self._index)):
                self._index = available[(rounds * self._partitions + self._index % self._partitions) % len(available)]
        else:
            topic = producer.below(len(self._names) // self._partitions)
            self._index = topic * self._partitions + self._keys[producer.below(len(self._keys))]
        return self._names[self._index]

    def _available(self, producer: Client, index: int) -> list[int]:
        """The partitions with a known leader in the topic of the partition at `place`: a record never changes its topic."""
        first = index - index % self._partitions
        return [other for other in range(first, first + self._partitions) if self._names[other] not in producer.leaderless]
