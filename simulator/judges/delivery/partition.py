"""One partition of a log as its clients saw it."""

from collections.abc import Iterable
from functools import cached_property
from itertools import chain
from typing import NamedTuple

from simulator.judges.consistency.history import History, Operation
from simulator.judges.delivery.micro_ops import MOVES, is_offset, polled, polls, sent


class Sending(NamedTuple):
    """A send of a record. `offset` is None if the producer did not learn it. `step` is its index among the operation's sends."""

    operation: Operation
    record: str
    offset: int | None
    step: int = 0


class Reading(NamedTuple):
    """A read of a record. `group` is the consumer group, which should read each record once."""

    operation: Operation
    group: str
    record: str
    offset: int


class Partition:
    """The sends and reads of one partition.

    sends, reads: in invocation order.
    sessions: each client's reads, split wherever its position may have changed.
    start_offset: the offset to which the first consumer seeked, or None. Earlier records were never meant to be read.
    senders: the sends of each record.
    perhaps_read: records returned to an indeterminate operation, which may have consumed them.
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
        """Record a send."""
        self.sendings.append(sending)
        self.senders.setdefault(sending.record, []).append(sending)

    def read(self, operation: Operation, records: Iterable[tuple[int, str]], group: str) -> None:
        """Record the reads of a poll."""
        if operation.client not in self._reading:
            self._reading[operation.client] = []
            self.stretches.append(self._reading[operation.client])
        found = [Reading(operation, group, record, offset) for offset, record in records]
        self.readings += found
        self._reading[operation.client].extend(found)

    def moved(self, client: str) -> None:
        """End a client's session, because its position may have changed."""
        self._reading.pop(client, None)

    def begins(self, offset: int) -> None:
        """Record a seek as the start offset, unless there have already been reads."""
        if self.began is None and not self.readings:
            self.began = offset

    @cached_property
    def records(self) -> dict[int, dict[str, Operation]]:
        """The records seen at each offset, in offset order, each with the first operation that showed it.

        Cached: use it only after all operations have been added.
        """
        found: dict[int, dict[str, Operation]] = {}
        sent = ((sending.offset, sending.record, sending.operation) for sending in self.sendings)
        read = ((reading.offset, reading.record, reading.operation) for reading in self.readings)
        for offset, record, operation in chain(sent, read):
            if offset is not None and operation.outcome == "ok":
                found.setdefault(offset, {}).setdefault(record, operation)
        return dict(sorted(found.items()))


def partitions(history: History) -> list[Partition]:
    """All partitions that were sent to or read from, sorted by name."""
    found: dict[str, Partition] = {}
    moves: dict[str, str] = {}  # how each client last got its partitions: assign or subscribe
    for operation in history.operations:
        if operation.f in ("assign", "subscribe"):
            moves[operation.client] = operation.f
        if operation.f == "seek" and operation.key is not None and is_offset(operation.value) and operation.value >= 0:
            found.setdefault(operation.key, Partition(operation.key)).begins(operation.value)
        if operation.f in MOVES or (operation.outcome == "info" and polls(operation)):  # an indeterminate poll may have advanced the position
            for partition in found.values():
                if operation.key is None or operation.key == partition.name:
                    partition.moved(operation.client)
        for step, record in enumerate(sent(operation)):
            found.setdefault(record.partition, Partition(record.partition)).send(Sending(operation, record.record, record.offset, step))
        for answer in polled(operation) if operation.outcome == "info" else ():
            partition = found.setdefault(answer.partition, Partition(answer.partition))
            partition.perhaps_read |= {name: True for _offset, name in answer.records}
        for answer in polled(operation) if operation.outcome == "ok" else ():
            alone = moves.get(operation.client) == "assign"  # manual assignment: the client is not in a group
            group = operation.value if isinstance(operation.value, str) else operation.client if alone else ""
            partition = found.setdefault(answer.partition, Partition(answer.partition))
            if moves.get(operation.client) == "subscribe":  # a rebalance may have moved the partition in between, without notice
                partition.moved(operation.client)
            partition.read(operation, answer.records, group)
    return [found[name] for name in sorted(found)]
