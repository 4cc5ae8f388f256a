"""Checks a log's history against five delivery guarantees. Anomalies are named as in Jepsen's Kafka tests.

one_log: inconsistent-offsets (two records at one offset), aborted-read (a rejected record was read), and those of origins.py.
at_least_once: lost-write (a committed record was overwritten, shares its offset with another, or was skipped by all consumers).
at_most_once: duplicate (one record at two offsets), read-twice (by one consumer group).
exactly_once: any violation of the previous two.
in_order: nonmonotonic-poll, poll-skip (a consumer moved backwards or skipped a record), nonmonotonic-send (records were reordered).

A record after the last one read is unseen, not lost, because it may still be read. So is one before the offset at which reading began.
"""

from bisect import bisect_right
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import pairwise
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.judges.consistency.history import History, Operation
from simulator.judges.consistency.verdict import NO, UNKNOWN, YES, Verdict
from simulator.judges.delivery.delivery import Unread, unread
from simulator.judges.delivery.origins import premature, read_cycle
from simulator.judges.delivery.partition import Partition, Read, Send, partitions

TITLES = {
    "exactly_once": N_("Exactly once"),
    "at_least_once": N_("At least once"),
    "at_most_once": N_("At most once"),
    "in_order": N_("Ordering"),
    "one_log": N_("Consistent log"),
}
GUARANTEES = tuple(TITLES)
SATISFIED = {
    "exactly_once": N_("No acknowledged record was lost, and no record was read twice."),
    "at_least_once": N_("No acknowledged record was skipped."),
    "at_most_once": N_("No record was read twice."),
    "in_order": N_("No consumer moved backwards or skipped a record, and records appear in the order they were sent."),
    "one_log": N_("All clients saw the same record at each offset, and no client read a record that was rejected or never sent."),
}
UNSEEN = {
    "exactly_once": N_("No record was skipped or read twice. Unseen records (committed, but never read): {unseen:,}."),
    "at_least_once": N_("No record was skipped. Unseen records (committed, but never read): {unseen:,}."),
}
VIOLATIONS = {
    "lost-write": N_("{partition}: record {record} was acknowledged at offset {offset} and never read, but {client} read offset {last}."),
    "duplicate": N_("{partition}: record {record} appears at offset {first} and again at {second}."),
    "read-twice": N_("{partition}: record {record} was read by {first} and again by {second}."),
    "inconsistent-offsets": N_("{partition}: at offset {offset}, {first} saw record {one} and {second} saw {other}."),
    "aborted-read": N_("{partition}: record {record} was rejected, but {client} read it at offset {offset}."),
    "thin-air-read": N_("{partition}: {client} read record {record} at offset {offset}, but it was never sent to this partition."),
    "future-read": N_("{partition}: {client} read record {record} at offset {offset} before it was sent."),
    "precommitted-read": N_("{partition}: {client} read record {record} at offset {offset} inside the transaction that sent it."),
    "G1c": N_(
        "{partition}: {client} read record {record} in a cycle of {count} transactions, each of which read a record written by the next."
    ),
    "nonmonotonic-poll": N_("{partition}: {client} read offset {first} and then {second}."),
    "poll-skip": N_("{partition}: {client} read offset {first} and then {second}, skipping {between}."),
    "nonmonotonic-send": N_("{partition}: record {one} was sent before {other} but appears after it (at offset {second}, versus {first})."),
}
OVERWRITTEN = N_(
    "{partition}: record {record} was acknowledged at offset {offset} but never read; {client} read record {other} at that offset instead."
)
TORN = N_(
    "{partition}: torn transaction. Record {other} was read, so the transaction committed, but record {record} from the same "
    "transaction was never read, although {client} read offset {last}."
)
OVERTAKEN = N_("{partition}: record {record} was acknowledged and never read, but {client} read record {other}, which was sent after it.")
COLLIDED = N_("{partition}: records {record} and {other} were both acknowledged at offset {offset} and never read, so one of them is lost.")
UNREAD = N_("Undecided: no completed poll returned a record.")


class Violation(NamedTuple):
    """A violation of a guarantee.

    name: a key of VIOLATIONS.
    conflict: the operations that prove it, the faulty one first.
    template: its description, if that differs from the one in VIOLATIONS.
    """

    name: str
    conflict: Sequence[Operation]
    values: Mapping[str, object]
    template: str = ""


def judge(history: History, guarantees: Sequence[str] = GUARANTEES, tolerated: Callable[[Violation], bool] | None = None) -> list[Verdict]:
    """A Verdict for each of `guarantees`, with the number of unseen records in `more`.

    tolerated: selects violations of at_most_once, in_order and one_log that do not count.
    """
    found = partitions(history)
    missing = unread(found)
    violations = {
        guarantee: [
            (partition.name, violation)
            for partition in found
            for violation in search(partition)
            if tolerated is None or not tolerated(violation)
        ]
        for guarantee, search in SEARCHES.items()
    }
    violations["one_log"] += _circular(found)
    violations["at_least_once"] = [(record.partition, _lost(record, record.passed)) for record in missing if record.passed is not None]
    violations["at_least_once"] += _collided(missing)
    violations["exactly_once"] = violations["at_least_once"] + violations["at_most_once"]
    read, unseen = any(partition.reads for partition in found), sum(record.passed is None for record in missing)
    return [
        _verdict(guarantee, violations[guarantee], len(history.operations), read, unseen)
        for guarantee in GUARANTEES
        if guarantee in guarantees
    ]


def as_queue(history: History) -> Verdict:
    """Check whether the log behaved as a queue: all guarantees hold, so each record was read once and in order."""
    found = judge(history)
    return replace(next((verdict for verdict in found if verdict.verdict == NO), found[0]), model="linearizable")


def lost(history: History) -> dict[int, list[int]]:
    """The committed records that all consumers skipped: {ID of the send: IDs of the operations that prove the loss}."""
    return {
        record.sending.operation.id: [operation.id for operation in _lost(record, record.passed).conflict]
        for record in unread(partitions(history))
        if record.passed is not None
    }


def affected_sends(history: History) -> dict[str, list[int]]:
    """The ids of the operations that sent a record which is "lost", "duplicated" (at two offsets) or "unseen"."""
    found = partitions(history)
    missing = unread(found)
    sends = {
        "lost": [record.sending for record in missing if record.passed is not None],
        "duplicated": [
            sending
            for partition in found
            for violation in _repeated(partition)
            if violation.name == "duplicate"
            for sending in partition.senders.get(str(violation.values["record"]), ())
        ],
        "unseen": [record.sending for record in missing if record.passed is None],
    }
    return {kind: sorted({sending.operation.id: True for sending in group}) for kind, group in sends.items()}


def _verdict(guarantee: str, violations: list[tuple[str, Violation]], steps: int, read: bool, unseen: int) -> Verdict:
    if not violations and not read:
        return Verdict(guarantee, UNKNOWN, UNREAD, more={"unseen": unseen})
    if not violations and unseen and guarantee in UNSEEN:
        return Verdict(guarantee, YES, UNSEEN[guarantee], {"unseen": unseen}, steps=steps, more={"unseen": unseen})
    if not violations:
        return Verdict(guarantee, YES, SATISFIED[guarantee], steps=steps, more={"unseen": unseen})
    partition, first = violations[0]
    conflict = tuple(sorted(dict.fromkeys(operation.id for operation in first.conflict)))
    same = sum(violation.name == first.name for _partition, violation in violations)
    return Verdict(
        guarantee,
        NO,
        first.template or VIOLATIONS[first.name],
        {"partition": partition, **first.values},
        key=partition,
        conflict=conflict,
        steps=steps,
        more={"anomaly": first.name, "count": same, "unseen": unseen},
    )


def _lost(record: Unread, passed: Read) -> Violation:
    """The violation for a committed record that was never read although its offset or a later one was."""
    sending, sibling = record.sending, record.sibling
    values = {"record": sending.record, "client": passed.operation.client, "last": passed.offset}
    if sibling is not None:
        return Violation("lost-write", (sending.operation, sibling.operation, passed.operation), values | {"other": sibling.record}, TORN)
    if sending.offset is None:
        return Violation("lost-write", (sending.operation, passed.operation), values | {"other": passed.record}, OVERTAKEN)
    values["offset"] = sending.offset
    if passed.offset == sending.offset:
        return Violation("lost-write", (sending.operation, passed.operation), values | {"other": passed.record}, OVERWRITTEN)
    return Violation("lost-write", (sending.operation, passed.operation), values)


def _collided(missing: Sequence[Unread]) -> Iterator[tuple[str, Violation]]:
    """Unseen records that were acknowledged at the offset of another: the log holds at most one of them there."""
    first: dict[tuple[str, int], Send] = {}
    for record in missing:
        sending = record.sending
        if record.passed is None and sending.offset is not None:
            earlier = first.setdefault((record.partition, sending.offset), sending)
            if earlier is not sending:
                values = {"record": earlier.record, "other": sending.record, "offset": sending.offset}
                yield record.partition, Violation("lost-write", (earlier.operation, sending.operation), values, COLLIDED)


def _circular(found: Sequence[Partition]) -> list[tuple[str, Violation]]:
    cycle = read_cycle(found)
    if not cycle:
        return []
    partition, first = cycle[0]
    values = {"client": first.operation.client, "record": first.record, "count": len(cycle)}
    return [(partition, Violation("G1c", [reading.operation for _partition, reading in cycle], values))]


def _repeated(partition: Partition) -> Iterator[Violation]:
    """Find records that appear at two offsets or that one group read twice."""
    offsets: dict[str, tuple[int, Operation]] = {}
    for offset, records in partition.records.items():
        for record, operation in records.items():
            first, shown = offsets.setdefault(record, (offset, operation))
            if first != offset:
                yield Violation("duplicate", (shown, operation), {"record": record, "first": first, "second": offset})
    before: dict[tuple[str, int, str], Read] = {}
    for reading in partition.reads:
        earlier = before.setdefault((reading.group, reading.offset, reading.record), reading)
        if earlier is not reading:
            values = {"record": reading.record, "first": earlier.operation.client, "second": reading.operation.client}
            yield Violation("read-twice", (earlier.operation, reading.operation), values)


def _inconsistent(partition: Partition) -> Iterator[Violation]:
    """Find two records at one offset, and reads of records that were rejected or not yet sent."""
    for offset, records in partition.records.items():
        if len(records) > 1:
            (record, shown), (other, other_shown) = list(records.items())[:2]
            values = {"offset": offset, "first": shown.client, "one": record, "second": other_shown.client, "other": other}
            yield Violation("inconsistent-offsets", (shown, other_shown), values)
    rejected = _rejected(partition)
    for read in partition.reads:
        if read.record in rejected:
            values = {"record": read.record, "client": read.operation.client, "offset": read.offset}
            yield Violation("aborted-read", (rejected[read.record], read.operation), values)
    for name, read, sender in premature(partition):
        values = {"record": read.record, "client": read.operation.client, "offset": read.offset}
        yield Violation(name, (read.operation, sender or read.operation), values)


def _rejected(partition: Partition) -> dict[str, Operation]:
    """The records whose every send failed."""
    taken = {sending.record: True for sending in partition.sends if sending.operation.outcome != "fail"}
    return {sending.record: sending.operation for sending in partition.sends if sending.record not in taken}


def _disordered(partition: Partition) -> Iterator[Violation]:
    """Find consumers that moved backwards or skipped a record, and records that are not in send order."""
    yield from _read_in_disorder(partition)
    yield from _sent_in_disorder(partition)


def _read_in_disorder(partition: Partition) -> Iterator[Violation]:
    rejected = _rejected(partition)
    present = [
        (offset, next(iter(records.values())))
        for offset, records in partition.records.items()
        if any(record not in rejected for record in records)
    ]
    offsets = [offset for offset, _operation in present]
    for session in partition.sessions:
        for before, after in pairwise(session):
            values = {"client": after.operation.client, "first": before.offset, "second": after.offset}
            if after.offset <= before.offset:
                yield Violation("nonmonotonic-poll", (before.operation, after.operation), values)
                continue
            index = bisect_right(offsets, before.offset)
            if index < len(present) and present[index][0] < after.offset:
                between, shown = present[index]
                yield Violation("poll-skip", (before.operation, shown, after.operation), values | {"between": between})


def _sent_in_disorder(partition: Partition) -> Iterator[Violation]:
    """Check send order: for one producer, program order; across producers, real-time order.

    An indeterminate send may take effect at any later time, so only later records of its own transaction must come after it.
    """
    of_operation: dict[int, Send] = {}
    latest: Send | None = None
    of_client: dict[str, Send] = {}
    for send in sorted(_placed(partition), key=lambda placed: (placed.offset or 0, placed.operation.begins, placed.step)):
        previous, ends = of_client.get(send.operation.client), send.operation.ends
        sibling = of_operation.setdefault(send.operation.id, send)
        if sibling.step > send.step:
            yield _overtaken(send, sibling)
        elif previous is not None and ends is not None and previous.operation.begins > send.operation.begins:
            yield _overtaken(send, previous)
        elif latest is not None and ends is not None and ends < latest.operation.begins:
            yield _overtaken(send, latest)
        if send.step > sibling.step:
            of_operation[send.operation.id] = send
        if previous is None or send.operation.begins > previous.operation.begins:
            of_client[send.operation.client] = send
        if latest is None or send.operation.begins > latest.operation.begins:
            latest = send


def _overtaken(sending: Send, other: Send) -> Violation:
    values = {"one": sending.record, "other": other.record, "first": other.offset, "second": sending.offset}
    return Violation("nonmonotonic-send", (sending.operation, other.operation), values)


def _placed(partition: Partition) -> list[Send]:
    """One send per record, with the offset at which it was first read or, if it never was, the acknowledged offset."""
    offsets = {
        sending.record: sending.offset
        for sending in reversed(partition.sends)
        if sending.offset is not None and sending.operation.outcome == "ok"
    }
    offsets |= {reading.record: reading.offset for reading in reversed(partition.reads)}
    first = {sending.record: sending for sending in reversed(partition.sends) if sending.operation.outcome != "fail"}
    return [send._replace(offset=offsets[record]) for record, send in first.items() if record in offsets]


SEARCHES: dict[str, Callable[[Partition], Iterator[Violation]]] = {
    "at_most_once": _repeated,
    "in_order": _disordered,
    "one_log": _inconsistent,
}
