"""One partition of a log as its clients saw it."""

from collections.abc import Iterable
from functools import cached_property
from itertools import chain
from typing import NamedTuple

from simulator.judges.consistency.history import History, Operation
from simulator.judges.delivery.micro_ops import MOVES, is_integer, polled, polls, sent


class Send(NamedTuple):
    """A send of a record. `offset` is None if the producer did not learn it. `step` is its index among the operation's sends."""

    operation: Operation
    record: str
    offset: int | None
    step: int = 0


class Read(NamedTuple):
    """A read of a record. `group` is the consumer group, which should read each record once."""

    operation: Operation
    group: str
    record: str
    offset: int


class Partition:
    """The sends and reads of one partition.

    sends, reads: in invocation order.
    sessions: each client's reads, split wherever its position may have changed.
    start_offset: the offset of the first seek before any read, or None. Earlier records were never meant to be read.
    senders: the sends of each record.
    perhaps_read: records returned to an indeterminate operation, which may have consumed them.
    """

    def __init__(self, name: str):
        self.name = name
        self.sends: list[Send] = []
        self.senders: dict[str, list[Send]] = {}
        self.perhaps_read: dict[str, bool] = {}
        self.reads: list[Read] = []
        self.sessions: list[list[Read]] = []
        self.start_offset: int | None = None
        self._sessions: dict[str, list[Read]] = {}

    def add_send(self, send: Send) -> None:
        """Record a send."""
        self.sends.append(send)
        self.senders.setdefault(send.record, []).append(send)

    def add_reads(self, operation: Operation, records: Iterable[tuple[int, str]], group: str) -> None:
        """Record the reads of a poll."""
        if operation.client not in self._sessions:
            self._sessions[operation.client] = []
            self.sessions.append(self._sessions[operation.client])
        found = [Read(operation, group, record, offset) for offset, record in records]
        self.reads += found
        self._sessions[operation.client].extend(found)

    def end_session(self, client: str) -> None:
        """End a client's session, because its position may have changed."""
        self._sessions.pop(client, None)

    def seek(self, offset: int) -> None:
        """Record a seek as the start offset, unless there have already been reads."""
        if self.start_offset is None and not self.reads:
            self.start_offset = offset

    @cached_property
    def records(self) -> dict[int, dict[str, Operation]]:
        """The records seen at each offset, in offset order, each with the first operation that showed it.

        Cached: use it only after all operations have been added.
        """
        found: dict[int, dict[str, Operation]] = {}
        sends = ((send.offset, send.record, send.operation) for send in self.sends)
        reads = ((read.offset, read.record, read.operation) for read in self.reads)
        for offset, record, operation in chain(sends, reads):
            if offset is not None and operation.outcome == "ok":
                found.setdefault(offset, {}).setdefault(record, operation)
        return dict(sorted(found.items()))


class _Partitions(dict[str, Partition]):
    def __missing__(self, name: str) -> Partition:
        self[name] = Partition(name)
        return self[name]


def partitions(history: History) -> list[Partition]:
    """All partitions that were sent to or read from, sorted by name."""
    found = _Partitions()
    moves: dict[str, str] = {}  # how each client last got its partitions: assign or subscribe
    for operation in history.operations:
        if operation.f in ("assign", "subscribe"):
            moves[operation.client] = operation.f
        if operation.f == "seek" and operation.key is not None and is_integer(operation.value) and operation.value >= 0:
            found[operation.key].seek(operation.value)
        # An indeterminate poll may have advanced the position.
        if operation.f in MOVES or (operation.outcome == "info" and polls(operation)):
            for partition in found.values():
                if operation.key is None or operation.key == partition.name:
                    partition.end_session(operation.client)
        for step, record in enumerate(sent(operation)):
            found[record.partition].add_send(Send(operation, record.record, record.offset, step))
        for response in polled(operation) if operation.outcome == "info" else ():
            found[response.partition].perhaps_read |= {name: True for _offset, name in response.records}
        for response in polled(operation) if operation.outcome == "ok" else ():
            standalone = moves.get(operation.client) == "assign"  # manual assignment: the client is not in a group
            group = operation.value if isinstance(operation.value, str) else operation.client if standalone else ""
            partition = found[response.partition]
            if moves.get(operation.client) == "subscribe":  # a rebalance may have moved the partition in between, without notice
                partition.end_session(operation.client)
            partition.add_reads(operation, response.records, group)
    return [found[name] for name in sorted(found)]
