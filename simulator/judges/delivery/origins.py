"""Finds reads of records that were never sent, or whose transaction had not begun or not committed."""

from collections.abc import Iterator, Sequence

from simulator.judges.consistency.history import Operation
from simulator.judges.delivery.partition import Partition, Read


def premature(partition: Partition) -> Iterator[tuple[str, Read, Operation | None]]:
    """Yield (anomaly, read, sending operation) for each read that no earlier send explains."""
    for reading in partition.reads:
        senders, ends = partition.senders.get(reading.record), reading.operation.ends
        if not senders:
            yield "thin-air-read", reading, None
        elif ends is not None and ends < senders[0].operation.begins:
            yield "future-read", reading, senders[0].operation
        elif all(sending.operation is reading.operation for sending in senders):
            yield "precommitted-read", reading, reading.operation


def read_cycle(partitions: Sequence[Partition]) -> list[tuple[str, Read]]:
    """A cycle of transactions that each read a record of the next (G1c), as (partition, read) pairs; empty if there is none."""
    sources: dict[int, dict[int, tuple[str, Read]]] = {}
    readers: dict[int, dict[int, None]] = {}
    for partition in partitions:
        for reading in partition.reads:
            senders = partition.senders.get(reading.record, ())
            if len(senders) == 1 and senders[0].operation is not reading.operation:
                sources.setdefault(reading.operation.id, {}).setdefault(senders[0].operation.id, (partition.name, reading))
                readers.setdefault(senders[0].operation.id, {})[reading.operation.id] = None
    explained = [sender for sender in readers if sender not in sources]
    for sender in explained:  # a topological sort: what remains is on a cycle, or depends on one
        for reader in readers.get(sender, ()):
            del sources[reader][sender]
            if not sources[reader]:
                del sources[reader]
                explained.append(reader)
    if not sources:
        return []
    path: dict[int, tuple[str, Read]] = {}
    at = next(iter(sources))
    while at not in path:
        following, path[at] = next(iter(sources[at].items()))
        at = following
    return list(path.values())[list(path).index(at) :]
