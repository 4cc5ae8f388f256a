"""Lower and upper bounds for counter reads, as in Jepsen's `counter` checker.

An add that completed before the read was invoked is certain; one invoked before the read completed is possible. A read outside the bounds
is a violation, but a read within them may be one too.
"""

from bisect import bisect_left
from collections.abc import Iterable, Sequence
from itertools import accumulate

from simulator.engine.words import N_
from simulator.judges.consistency.history import Operation
from simulator.judges.consistency.objects.result import Result

OUTSIDE = N_("A read returned {value}, outside the possible range of {least} to {most}.")


class Sums:
    """Prefix sums of increments over time."""

    def __init__(self, added: Iterable[tuple[int, int]]):
        listed = sorted(added)
        self.moments = [moment for moment, _value in listed]
        self.sums = [0, *accumulate(value for _moment, value in listed)]

    def before(self, moment: int) -> int:
        """The total added before `moment`."""
        return self.sums[bisect_left(self.moments, moment)]


def outside(operations: Sequence[Operation], initial: int) -> Result | None:
    """Find a read that is out of bounds, with the fewest adds that prove it."""
    adds = [operation for operation in operations if operation.f == "add"]
    ended = {up: Sums((add.ends, add.value) for add in adds if add.ends is not None and (add.value > 0) == up) for up in (True, False)}
    begun = {up: Sums((add.begins, add.value) for add in adds if (add.value > 0) == up) for up in (True, False)}
    for operation in operations:
        if operation.f != "read" or operation.outcome != "ok" or operation.ends is None:
            continue
        least = initial + ended[True].before(operation.begins) + begun[False].before(operation.ends)
        most = initial + begun[True].before(operation.ends) + ended[False].before(operation.begins)
        if not least <= operation.result <= most:
            shown = _needed(
                operation,
                adds,
                operation.result < least,
                initial + begun[operation.result > most].before(operation.ends) - operation.result,
            )
            return Result(
                conflict=(*shown, operation.id), template=OUTSIDE, values={"value": operation.result, "least": least, "most": most}
            )
    return None


def _needed(read: Operation, adds: list[Operation], low: bool, rest: int) -> list[int]:
    """The largest certain adds that together make the read's value unreachable. `rest` is the margin without any of them."""
    certain = [add for add in adds if add.ends is not None and add.ends < read.begins and (add.value > 0) == low]
    shown = []
    for add in sorted(certain, key=lambda candidate: abs(candidate.value), reverse=True):
        if rest > 0 if low else rest < 0:
            break
        shown.append(add.id)
        rest += add.value
    return shown
