"""What one operation on a log sent and read.

`send` (key: the partition, value: the record, result: its offset or None) and `poll` (key: the partition, value: the group
that reads together or None, result: [[offset, record], ...]), as runs have them; or lists of steps as Jepsen and Maelstrom
write them, ["send", partition, record] answered by ["send", partition, [offset, record]], and ["poll"] answered by
["poll", {partition: [[offset, record], ...]}]. `seek` says from which offset a client goes on; `assign` and `subscribe`
name the partitions of a client anew.
"""

from collections.abc import Iterator
from typing import Any, NamedTuple, TypeGuard

from simulator.judges.consistency.history import Operation, named

MOVES = ("seek", "assign", "subscribe")
"""After these, a client may go on at another place."""
OPERATIONS = ("send", "poll", "txn", *MOVES)


class Sent(NamedTuple):
    """offset: None where nobody was told."""

    partition: str
    record: str
    offset: int | None


class Polled(NamedTuple):
    """The records of one partition in one answer, each with its offset."""

    partition: str
    records: list[tuple[int, str]]


def sent(one: Operation) -> Iterator[Sent]:
    """What it sent, in that order."""
    if one.f == "send" and one.key is not None:
        yield Sent(one.key, named(one.value), one.result if is_offset(one.result) else None)
        return
    answered = _steps(one.result, "send")
    for place, step in enumerate(_steps(one.value, "send")):
        if len(step) < 3:
            continue
        record, offset = step[2], None
        answer = answered[place][2] if place < len(answered) and len(answered[place]) > 2 else None
        if isinstance(answer, list) and len(answer) == 2 and answer[1] == record:
            offset = answer[0] if is_offset(answer[0]) else None
        yield Sent(_partition(step[1]), named(record), offset)


def polled(one: Operation) -> Iterator[Polled]:
    """What it read, in that order."""
    if one.f == "poll" and one.key is not None:
        yield Polled(one.key, _records(one.result))
        return
    for step in _steps(one.result, "poll"):
        if len(step) > 1 and isinstance(step[1], dict):
            for partition, records in step[1].items():
                yield Polled(_partition(partition), _records(records))


def polls(operation: Operation) -> bool:
    """Whether it polls, whatever came of that."""
    return operation.f == "poll" or bool(_steps(operation.value, "poll"))


def steps(one: dict[str, Any], ended: bool) -> list[Any]:
    """An operation of a run, a row of its table, as steps: before it ended well, and after."""
    if one["f"] == "send":
        return [["send", one["key"], [one["result"], one["value"]] if ended else one["value"]]]
    return [["poll", {one["key"]: one["result"] or []}]] if ended else [["poll"]]


def alone(f: str, key: str | None, value: object, result: object, group: object = None) -> tuple[str | None, object, object]:
    """(key, value, result) of an operation on one partition as runs have them; of one with several steps, as it is."""
    asked, answered = _steps(value, f), _steps(result, f)
    if f == "send" and len(asked) == 1 and len(asked[0]) == 3:
        found = next(sent(Operation(0, "", f, None, value, result, 0, None, "ok", 0, None)))
        return found.partition, asked[0][2], found.offset
    if f == "poll" and len(asked) == 1:
        read = answered[0][1] if len(answered) == 1 and len(answered[0]) > 1 else None
        if not read:
            return key, group, None if result is None else []
        if isinstance(read, dict) and len(read) == 1:
            partition, records = next(iter(read.items()))
            return partition, group, records
    return key, value, result


def of_log(f: object, value: object) -> bool:
    """Whether an operation is one on a log, by its name or by its steps."""
    return f in ("send", "poll") or (f == "txn" and isinstance(value, list) and any(
        isinstance(step, list) and step != [] and step[0] in ("send", "poll") for step in value))


def is_offset(value: object) -> TypeGuard[int]:
    """Whether this can be the place of a record."""
    return isinstance(value, int) and not isinstance(value, bool)


def _steps(value: object, kind: str) -> list[list[Any]]:
    return [step for step in value if isinstance(step, list) and step != [] and step[0] == kind] if isinstance(value, list) else []


def _records(value: object) -> list[tuple[int, str]]:
    pairs = value if isinstance(value, list) else ()
    return [(pair[0], named(pair[1])) for pair in pairs if isinstance(pair, list) and len(pair) == 2 and is_offset(pair[0])]


def _partition(name: object) -> str:
    return name if isinstance(name, str) else named(name)
