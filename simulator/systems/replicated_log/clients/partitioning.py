"""Partitioners. Records without a key avoid partitions that have no leader in the producer's metadata."""

from functools import lru_cache
from typing import Any

from simulator.parts.hashing import kafka_partition
from simulator.systems.replicated_log.start import names


@lru_cache(maxsize=32)
def by_key(partitions: int, keys: int) -> tuple[int, ...]:
    """The partition of each key, by Kafka's hash."""
    return tuple([kafka_partition(str(key).encode(), partitions) for key in range(keys)])


class Partitioner:
    """The partitioner of one producer. capacity: the number of records per batch."""

    __slots__ = ("_keys", "_law", "_names", "_partitions", "_place", "_turn", "_used", "capacity")

    def __init__(self, options: Any):
        own = options.producers
        self.capacity = max(1, own.batch_bytes // own.record_bytes)
        self._law, self._names, self._partitions = own.partitioner, names(options), options.topics.partitions
        self._keys = by_key(self._partitions, own.keys) if own.partitioner == "keys" else ()
        self._place, self._turn, self._used = -1, -1, 0

    def choose(self, producer: Any, records: int) -> str:
        """Choose one partition for the next `records` records."""
        if self._law == "sticky":
            stranded = producer.leaderless and self._names[self._place] in producer.leaderless and self._available(producer, self._place)
            if self._place < 0 or self._used >= self.capacity or stranded:
                self._place, self._used = producer.below(len(self._names)), 0
                if self._names[self._place] in producer.leaderless and (available := self._available(producer, self._place)):
                    self._place = available[producer.below(len(available))]
            self._used += records
        elif self._law == "round_robin":
            self._turn = self._turn + 1 if self._turn >= 0 else producer.number
            rounds, self._place = divmod(self._turn, len(self._names))
            if producer.leaderless and (available := self._available(producer, self._place)):
                self._place = available[(rounds * self._partitions + self._place % self._partitions) % len(available)]
        else:
            topic = producer.below(len(self._names) // self._partitions)
            self._place = topic * self._partitions + self._keys[producer.below(len(self._keys))]
        return self._names[self._place]

    def _available(self, producer: Any, place: int) -> list[int]:
        """The partitions with a known leader in the topic of the partition at `place`: a record never changes its topic."""
        first = place - place % self._partitions
        return [other for other in range(first, first + self._partitions) if self._names[other] not in producer.leaderless]
