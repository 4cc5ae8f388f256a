"""Aliases of operation names, and their canonical forms."""

ALIASES = {
    "r": "read",
    "get": "read",
    "w": "write",
    "put": "write",
    "set": "write",
    "compare-and-set": "cas",
    "compare_and_set": "cas",
    "compareAndSet": "cas",
    "compare-and-swap": "cas",
    "compare_and_swap": "cas",
    "lock": "acquire",
    "unlock": "release",
    "broadcast": "add",
    "inc": "add",
    "incr": "add",
    "increment": "add",
    "dec": "add",
    "decr": "add",
    "decrement": "add",
}
STEPS = {"inc": 1, "incr": 1, "increment": 1, "dec": -1, "decr": -1, "decrement": -1}
"""The sign of each counter operation, which is also its default amount."""

ANSWERED = ("read", "propose", "dequeue", "drain")
"""Operations that return a value."""
ACKNOWLEDGED = ("write", "cas", "casfail", "append", "add", "enqueue", "acquire", "release", "seek", "assign", "subscribe")
"""Operations that return only an acknowledgement."""


def canonical(f: str, value: object) -> tuple[str, object]:
    """The canonical (f, value). Unknown operations are unchanged."""
    step = STEPS.get(f)
    if step is not None and (value is None or type(value) is int):
        value = step if value is None else step * value
    return ALIASES.get(f, f), value
