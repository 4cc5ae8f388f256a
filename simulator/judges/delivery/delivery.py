"""Committed records that no consumer read: lost where a consumer got past them, unseen where it may still read them.

An operation that sends several records is a transaction. If its outcome is indeterminate and one of its records was read, it committed.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from simulator.judges.consistency.history import completion
from simulator.judges.delivery.partition import Partition, Read, Send


class Unread(NamedTuple):
    """A committed record that was never read.

    passed: a read at or after its offset, which proves it lost; None if it is only unseen.
    sibling: for an indeterminate transaction, a read of another of its records, which proves that it committed.
    """

    partition: str
    sending: Send
    passed: Read | None
    sibling: Read | None


def unread(partitions: Sequence[Partition]) -> list[Unread]:
    """Every committed record that was never read, once each."""
    committed = _committed(partitions)
    return [found for partition in partitions for found in _unread(partition, committed)]


def _committed(partitions: Sequence[Partition]) -> dict[int, Read]:
    """Indeterminate operations that must have committed, by id, each with the first completed read of a record that only it sent."""
    found: dict[int, Read] = {}
    for partition in partitions:
        for reading in partition.reads:
            senders = [sending.operation for sending in partition.senders.get(reading.record, ()) if sending.operation.outcome != "fail"]
            if len(senders) == 1 and senders[0].outcome == "info":
                found[senders[0].id] = min(found.get(senders[0].id, reading), reading, key=lambda read: completion(read.operation))
    return found


def _unread(partition: Partition, committed: dict[int, Read]) -> Iterator[Unread]:
    read = {reading.record: reading for reading in partition.reads}
    at_offset = {reading.offset: reading for reading in partition.reads}
    last = at_offset[max(at_offset)] if at_offset else None
    newest_first = [(senders[0], read[record]) for record, senders in reversed(partition.senders.items()) if record in read]
    last_of = {sending.operation.id: (sending, reading) for sending, reading in reversed(newest_first)}
    last_by = {sending.operation.client: (sending, reading) for sending, reading in reversed(newest_first)}
    for record, senders in partition.senders.items():
        if record in read or record in partition.perhaps_read:
            continue
        found = []
        for sending in senders:
            sibling = committed.get(sending.operation.id)
            if sending.operation.outcome != "ok" and sibling is None:
                continue
            passed = None
            if sending.offset is not None:
                behind = last is not None and (partition.start_offset or 0) <= sending.offset < last.offset
                passed = at_offset.get(sending.offset, last if behind else None)
            elif sibling is not None and not partition.start_offset:
                passed = _appended_later(sending, sibling, last_of.get(sending.operation.id), newest_first[0] if newest_first else None)
            elif not partition.start_offset and (later := last_by.get(sending.operation.client)) and _sent_after(later[0], sending):
                passed = later[1]
            found.append(Unread(partition.name, sending, passed, sibling))
        yield from sorted(found, key=lambda candidate: candidate.passed is None)[:1]


def _appended_later(sending: Send, sibling: Read, own: tuple[Send, Read] | None, newest: tuple[Send, Read] | None) -> Read | None:
    """A read of a record that comes after one without an offset: later in its transaction, or sent after the commit had been observed."""
    if own is not None and own[0].step > sending.step:
        return own[1]
    if newest is not None and newest[0].operation.begins > completion(sibling.operation):
        return newest[1]
    return None


def _sent_after(later: Send, sending: Send) -> bool:
    """Compare two sends of one producer. Without an offset, an acknowledgement may precede the append (acks=0), so other producers prove
    nothing.
    """
    return later.step > sending.step if later.operation is sending.operation else later.operation.begins > completion(sending.operation)
