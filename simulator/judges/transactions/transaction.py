"""Transactions: atomic groups of reads and writes on registers or append-only lists."""

import json
from collections.abc import Iterable
from dataclasses import dataclass
from typing import NamedTuple

from simulator.judges.consistency.history import History, Operation

READ, WRITE, APPEND = "r", "w", "append"
KINDS = {"r": READ, "read": READ, "w": WRITE, "write": WRITE, "append": APPEND}

Name = int | str
"""A canonical name: equal exactly for equal JSON values."""


class Step(NamedTuple):
    """A micro-operation. `f` is READ, WRITE or APPEND, and `value` is the value read, written or appended."""

    f: str
    key: str
    value: object


@dataclass(frozen=True, slots=True)
class Transaction:
    """A transaction, with the ID of its Operation.

    outcome: "ok" (committed), "fail" (aborted) or "info" (may commit at any later time, or never).
    steps: only the writes unless the outcome is "ok", because the reads are then unknown.
    begins, ends: positions in the sequence of invocations and completions. `ends` is None if unknown.
    """

    id: int
    client: str
    outcome: str
    steps: tuple[Step, ...]
    begins: int
    ends: int | None

    def precedes(self, other: "Transaction") -> bool:
        """Whether it completed before `other` began."""
        return self.ends is not None and self.ends < other.begins


def named(value: object) -> Name:
    """The canonical name of a value, with a fast path for integers."""
    return value if type(value) is int else json.dumps(value, sort_keys=True, ensure_ascii=False)


def key_of(key: object) -> str:
    """The display form of a key."""
    return str(key) if isinstance(key, str) or type(key) is int else json.dumps(key, ensure_ascii=False)


def transactions(history: History) -> tuple[list[Transaction], list[str]]:
    """The transactions of a history, and the unsupported operation types in it."""
    unsupported: dict[str, bool] = {}
    found = [_transaction(operation, unsupported) for operation in history.operations]
    return found, list(unsupported)


def _transaction(operation: Operation, unsupported: dict[str, bool]) -> Transaction:
    ok = operation.outcome == "ok"
    known = ok and isinstance(operation.result, list)
    if operation.f == "txn":
        elements = operation.result if known else operation.value
        steps = _steps(elements if isinstance(elements, list) else [], unsupported)
    elif operation.f in KINDS:
        value = operation.result if KINDS[operation.f] == READ else operation.value
        steps, known = [Step(KINDS[operation.f], operation.key or "", value)], ok
    else:
        steps = []
        unsupported[operation.f] = True
    return Transaction(
        operation.id,
        operation.client,
        operation.outcome,
        tuple(step for step in steps if known or step.f != READ),
        operation.begins,
        operation.ends,
    )


def _steps(elements: Iterable[object], unsupported: dict[str, bool]) -> list[Step]:
    steps = []
    for step in elements:
        if isinstance(step, list) and len(step) == 3 and isinstance(step[0], str) and step[0] in KINDS:
            steps.append(Step(KINDS[step[0]], key_of(step[1]), step[2]))
        else:
            unsupported[json.dumps(step, ensure_ascii=False)[:60]] = True
    return steps
