"""One partition of a log as its clients saw it."""

from collections.abc import Iterable
from functools import cached_property
from itertools import chain
from typing import NamedTuple

from simulator.judges.consistency.history import History, Operation
from simulator.judges.delivery.deeds import MOVES, is_offset, polled, polls, sent


class Sending(NamedTuple):
    """A record that somebody sent; offset None where nobody was told. step: its place among the sends of its operation."""

    operation: Operation
    record: str
    offset: int | None
    step: int = 0


class Reading(NamedTuple):
    """A record that somebody read. group: those who read together, each record once."""

    operation: Operation
    group: str
    record: str
    offset: int


class Partition:
    """sendings and readings in the order in which their operations began; stretches: the readings of each client, from move to move.

    began: the offset at which the first reader was told to begin; None where nobody was told. What stands before it was never to be read.
    senders: the sendings of each record. perhaps_read: records returned to an indeterminate operation, which may have consumed them.
    """

    def __init__(self, name: str):
        self.name = name
        self.sendings: list[Sending] = []
        self.senders: dict[str, list[Sending]] = {}
        self.perhaps_read: dict[str, bool] = {}
        self.readings: list[Reading] = []
        self.stretches: list[list[Reading]] = []
        self.began: int | None = None
        self._reading: dict[str, list[Reading]] = {}

    def send(self, sending: Sending) -> None:
        """A client sent this record."""
        self.sendings.append(sending)
        self.senders.setdefault(sending.record, []).append(sending)

    def read(self, one: Operation, records: Iterable[tuple[int, str]], group: str) -> None:
        """A client got these records."""
        if one.client not in self._reading:
            self._reading[one.client] = []
            self.stretches.append(self._reading[one.client])
        found = [Reading(one, group, record, offset) for offset, record in records]
        self.readings += found
        self._reading[one.client].extend(found)

    def moved(self, client: str) -> None:
        """A client goes on elsewhere."""
        self._reading.pop(client, None)

    def begins(self, offset: int) -> None:
        """A client is to read from there; what others have read before says more."""
        if self.began is None and not self.readings:
            self.began = offset

    @cached_property
    def records(self) -> dict[int, dict[str, Operation]]:
        """Of each offset, the records that were seen there, each with the operation that showed it first; in order of offsets.

        Asked for once everything is gathered.
        """
        found: dict[int, dict[str, Operation]] = {}
        sent = ((one.offset, one.record, one.operation) for one in self.sendings)
        read = ((one.offset, one.record, one.operation) for one in self.readings)
        for offset, record, operation in chain(sent, read):
            if offset is not None and operation.outcome == "ok":
                found.setdefault(offset, {}).setdefault(record, operation)
        return dict(sorted(found.items()))


def partitions(history: History) -> list[Partition]:
    """All that clients sent to or read from, by name."""
    found: dict[str, Partition] = {}
    moves: dict[str, str] = {}  # how each client last got its partitions: assign or subscribe
    for one in history.operations:
        if one.f in ("assign", "subscribe"):
            moves[one.client] = one.f
        if one.f == "seek" and one.key is not None and is_offset(one.value) and one.value >= 0:
            found.setdefault(one.key, Partition(one.key)).begins(one.value)
        if one.f in MOVES or (one.outcome == "info" and polls(one)):  # an indeterminate poll may have advanced the position
            for partition in found.values():
                if one.key is None or one.key == partition.name:
                    partition.moved(one.client)
        for step, record in enumerate(sent(one)):
            found.setdefault(record.partition, Partition(record.partition)).send(Sending(one, record.record, record.offset, step))
        for answer in polled(one) if one.outcome == "info" else ():
            partition = found.setdefault(answer.partition, Partition(answer.partition))
            partition.perhaps_read |= {name: True for _offset, name in answer.records}
        for answer in polled(one) if one.outcome == "ok" else ():
            alone = moves.get(one.client) == "assign"  # it chose its partitions itself: nobody shares the work with it
            group = one.value if isinstance(one.value, str) else one.client if alone else ""
            partition = found.setdefault(answer.partition, Partition(answer.partition))
            if moves.get(one.client) == "subscribe":  # a group may have given the partition to others in between, without a word
                partition.moved(one.client)
            partition.read(one, answer.records, group)
    return [found[name] for name in sorted(found)]
