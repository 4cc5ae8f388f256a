"""Explains lock violations by an interval with too many acquires for its releases, or the reverse.

Under high contention any waiter may have held the lock, which makes that interval long. The explanation then names two simultaneous
holders, judged by their own releases.
"""

from collections.abc import Sequence

from simulator.engine.words import N_
from simulator.judges.consistency.history import Operation
from simulator.judges.consistency.objects.result import Result
from simulator.judges.consistency.specification import Step

BOTH = N_("{client} acquired the lock while {other} held it.")
FEW = 4


def held_by_two(operations: Sequence[Operation], number: int) -> Result | None:
    """Find a client that held the lock when operation `number` acquired it: one that had acquired it and not invoked a release."""
    last = next(operation for operation in operations if operation.id == number)
    if last.f != "acquire" or last.ends is None:
        return None
    holders: dict[str, Operation] = {}
    for operation in sorted(operations, key=lambda candidate: candidate.begins):
        if operation.f == "release" and operation.begins < last.ends:
            holders.pop(operation.client, None)
        elif operation.f == "acquire" and operation.ends is not None and operation.ends < last.ends and operation.client != last.client:
            holders[operation.client] = operation
    if not holders:
        return None
    other = max(holders.values(), key=lambda holder: holder.ends or 0)
    return Result(conflict=(other.id, last.id), template=BOTH, values={"client": last.client, "other": other.client})


def unbalanced(steps: list[Step], last: Step) -> list[Step]:
    """The fewest operations like `last`, up to its completion, that need more opposite operations between them than are available.

    Falls back to all required operations up to that point.
    """
    end = last.ends or 0
    same_kind = [step for step in steps if step.needed and step.kind == last.kind and (step.ends or 0) <= end]
    same_kind.sort(key=lambda step: -step.begins)
    others = sorted(float("inf") if step.ends is None else step.ends for step in steps if step.kind != last.kind and step.begins < end)
    between = 0
    for count, step in enumerate(same_kind, 1):
        while others and others[-1] > step.begins:
            others.pop()
            between += 1
        if count == between + 2:
            return sorted(same_kind[:count], key=lambda step: step.begins)
    return same_kind[::-1] if len(same_kind) > between else [step for step in steps if step.needed]
