"""What the operations of a History are done to, as they show by themselves."""

from collections.abc import Iterable

from simulator.judges.consistency.history import Operation
from simulator.judges.delivery.deeds import OPERATIONS as OF_LOGS
from simulator.judges.delivery.deeds import of_log

REGISTER, LOCK, SET, COUNTER = "register", "lock", "set", "counter"
QUEUE, UNORDERED_QUEUE, TEXT, LOG = "queue", "unordered-queue", "text", "log"
KINDS = (REGISTER, TEXT, LOCK, SET, COUNTER, QUEUE, UNORDERED_QUEUE, LOG)

OPERATIONS = {
    LOCK: ("acquire", "release"), SET: ("add", "read"), COUNTER: ("add", "read"), TEXT: ("write", "append", "read"),
    QUEUE: ("enqueue", "dequeue", "drain"), UNORDERED_QUEUE: ("enqueue", "dequeue", "drain"),
    LOG: OF_LOGS,
}
"""What can be done to each; a register and a log have judges of their own."""


def recognised(operations: Iterable[Operation]) -> str:
    """One of KINDS; a register where nothing speaks for another."""
    told = [one for one in operations if one.outcome != "fail"]
    names = {one.f: True for one in told}
    if any(of_log(one.f, one.value) for one in told):
        return LOG
    if any(name in names for name in OPERATIONS[QUEUE]):
        return QUEUE
    if any(name in names for name in OPERATIONS[LOCK]):
        return LOCK
    read = [one.result for one in told if one.f == "read" and one.result is not None]
    if "add" in names:
        return COUNTER if read and all(number(value) for value in read) else SET
    written = [one.value for one in told if one.f in ("append", "write")]
    texts = "append" in names and all(isinstance(value, str) for value in (*written, *read))
    return TEXT if texts and (read or "write" in names) else REGISTER


def number(value: object) -> bool:
    """Whether it is a whole number."""
    return isinstance(value, int) and not isinstance(value, bool)
