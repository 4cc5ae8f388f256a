"""Detects the object type of a history from its operations."""

from collections.abc import Iterable

from simulator.judges.consistency.history import Operation
from simulator.judges.delivery.micro_ops import OPERATIONS as OF_LOGS
from simulator.judges.delivery.micro_ops import is_integer, of_log

REGISTER = "register"
LOCK = "lock"
SET = "set"
COUNTER = "counter"
QUEUE = "queue"
UNORDERED_QUEUE = "unordered-queue"
TEXT = "text"
LOG = "log"
KINDS = (REGISTER, TEXT, LOCK, SET, COUNTER, QUEUE, UNORDERED_QUEUE, LOG)

OPERATIONS = {
    LOCK: ("acquire", "release"),
    SET: ("add", "read"),
    COUNTER: ("add", "read"),
    TEXT: ("write", "append", "read"),
    QUEUE: ("enqueue", "dequeue", "drain"),
    UNORDERED_QUEUE: ("enqueue", "dequeue", "drain"),
    LOG: OF_LOGS,
}
"""The operations of each object type. Registers and logs have their own checkers."""


def recognised(operations: Iterable[Operation]) -> str:
    """The object type, one of KINDS; a register by default."""
    relevant = [operation for operation in operations if operation.outcome != "fail"]
    names = {operation.f: True for operation in relevant}
    if any(of_log(operation.f, operation.value) for operation in relevant):
        return LOG
    if any(name in names for name in OPERATIONS[QUEUE]):
        return QUEUE
    if any(name in names for name in OPERATIONS[LOCK]):
        return LOCK
    read = [operation.result for operation in relevant if operation.f == "read" and operation.result is not None]
    if "add" in names:
        return COUNTER if read and all(is_integer(value) for value in read) else SET
    written = [operation.value for operation in relevant if operation.f in ("append", "write")]
    texts = "append" in names and all(isinstance(value, str) for value in (*written, *read))
    return TEXT if texts and (read or "write" in names) else REGISTER
