"""Extracts the sends and polls of an operation on a log.

Runs use `send` (key: partition, value: record, result: offset or None) and `poll` (key: partition, value: consumer group or None, result:
[[offset, record], ...]).

Jepsen and Maelstrom use lists of micro-operations: ["send", partition, record] completes as ["send", partition, [offset, record]], and
["poll"] as ["poll", {partition: [[offset, record], ...]}].

`seek` sets a client's offset; `assign` and `subscribe` replace its partitions.
"""

from collections.abc import Iterator
from typing import NamedTuple, TypeGuard

from simulator.judges.consistency.history import Operation, named

MOVES = ("seek", "assign", "subscribe")
"""Operations after which a client may continue at another offset."""
OPERATIONS = ("send", "poll", "txn", *MOVES)


class Sent(NamedTuple):
    """A sent record. `offset` is None if the producer did not learn it."""

    partition: str
    record: str
    offset: int | None


class Polled(NamedTuple):
    """The (offset, record) pairs of one partition in one poll response."""

    partition: str
    records: list[tuple[int, str]]


def sent(operation: Operation) -> Iterator[Sent]:
    """The records that an operation sent, in order."""
    if operation.f == "send" and operation.key is not None:
        yield Sent(operation.key, named(operation.value), operation.result if is_integer(operation.result) else None)
        return
    completed = _steps(operation.result, "send")
    for index, step in enumerate(_steps(operation.value, "send")):
        if len(step) < 3:
            continue
        record, offset = step[2], None
        response = completed[index][2] if index < len(completed) and len(completed[index]) > 2 else None
        if isinstance(response, list) and len(response) == 2 and response[1] == record:
            offset = response[0] if is_integer(response[0]) else None
        yield Sent(_partition(step[1]), named(record), offset)


def polled(operation: Operation) -> Iterator[Polled]:
    """The records that an operation read, in order."""
    if operation.f == "poll" and operation.key is not None:
        yield Polled(operation.key, _records(operation.result))
        return
    for step in _steps(operation.result, "poll"):
        if len(step) > 1 and isinstance(step[1], dict):
            for partition, records in step[1].items():
                yield Polled(_partition(partition), _records(records))


def polls(operation: Operation) -> bool:
    """Whether the operation polls, whatever its outcome."""
    return operation.f == "poll" or bool(_steps(operation.value, "poll"))


def steps(row: dict[str, object], ended: bool) -> list[object]:
    """Convert a row of a run's operation table to micro-operations, as invoked or, if `ended`, as completed."""
    if row["f"] == "send":
        return [["send", row["key"], [row["result"], row["value"]] if ended else row["value"]]]
    return [["poll", {row["key"]: row["result"] or []}]] if ended else [["poll"]]


def flattened(f: str, key: str | None, value: object, result: object, group: object = None) -> tuple[str | None, object, object]:
    """Convert a single-partition operation to the (key, value, result) of a run. Others are unchanged."""
    invoked, completed = _steps(value, f), _steps(result, f)
    if f == "send" and len(invoked) == 1 and len(invoked[0]) == 3:
        found = next(sent(Operation(0, "", f, None, value, result, 0, None, "ok", 0, None)))
        return found.partition, invoked[0][2], found.offset
    if f == "poll" and len(invoked) == 1:
        read = completed[0][1] if len(completed) == 1 and len(completed[0]) > 1 else None
        if not read:
            return key, group, None if result is None else []
        if isinstance(read, dict) and len(read) == 1:
            partition, records = next(iter(read.items()))
            return partition, group, records
    return key, value, result


def of_log(f: object, value: object) -> bool:
    """Whether an operation is on a log, by its name or its micro-operations."""
    return f in ("send", "poll") or (
        f == "txn"
        and isinstance(value, list)
        and any(isinstance(step, list) and step != [] and step[0] in ("send", "poll") for step in value)
    )


def is_integer(value: object) -> TypeGuard[int]:
    """Whether `value` is an integer, and no boolean."""
    return isinstance(value, int) and not isinstance(value, bool)


def _steps(value: object, kind: str) -> list[list[object]]:
    return [step for step in value if isinstance(step, list) and step != [] and step[0] == kind] if isinstance(value, list) else []


def _records(value: object) -> list[tuple[int, str]]:
    pairs = value if isinstance(value, list) else ()
    return [(pair[0], named(pair[1])) for pair in pairs if isinstance(pair, list) and len(pair) == 2 and is_integer(pair[0])]


def _partition(name: object) -> str:
    return name if isinstance(name, str) else named(name)
