"""Where a lock was acquired, or released, too often: a span of time in which there are too few operations of the other kind.

Where many wait, each of them may have had the lock in the meantime, and such a span is long. Then it is told who had it at
one moment, as their own releases say.
"""

from collections.abc import Sequence

from simulator.engine.words import N_
from simulator.judges.consistency.history import Operation
from simulator.judges.consistency.objects.answer import Answer
from simulator.judges.consistency.specification import Step

BOTH = N_("{client} acquired the lock while {other} held it.")
FEW = 4


def held_by_two(operations: Sequence[Operation], number: int) -> Answer | None:
    """Who held the lock when the operation `number` had acquired it: whoever had acquired it before, and had not begun to release it."""
    last = next(one for one in operations if one.id == number)
    if last.f != "acquire" or last.ends is None:
        return None
    holders: dict[str, Operation] = {}
    for one in sorted(operations, key=lambda one: one.begins):
        if one.f == "release" and one.begins < last.ends:
            holders.pop(one.client, None)
        elif one.f == "acquire" and one.ends is not None and one.ends < last.ends and one.client != last.client:
            holders[one.client] = one
    if not holders:
        return None
    other = max(holders.values(), key=lambda one: one.ends or 0)
    return Answer(conflict=(other.id, last.id), template=BOTH, values={"client": last.client, "other": other.client})


def crowded(steps: list[Step], last: Step) -> list[Step]:
    """The fewest operations like `last`, up to its end, that would need more of the others between them than there can have been.

    All that were needed by then where it does not show like this.
    """
    end = last.ends or 0
    alike = [step for step in steps if step.needed and step.kind == last.kind and (step.ends or 0) <= end]
    alike.sort(key=lambda step: -step.begins)
    others = sorted(float("inf") if step.ends is None else step.ends for step in steps if step.kind != last.kind and step.begins < end)
    between = 0
    for count, step in enumerate(alike, 1):
        while others and others[-1] > step.begins:
            others.pop()
            between += 1
        if count == between + 2:
            return sorted(alike[:count], key=lambda step: step.begins)
    return alike[::-1] if len(alike) > between else [step for step in steps if step.needed]
