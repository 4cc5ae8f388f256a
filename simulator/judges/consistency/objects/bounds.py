"""What a counter can have been at most and at least, as Jepsen's checker `counter` has it.

Certain is what had been added before the read began; possible is what began before its end. A read within these bounds may
still be impossible; one outside is.
"""

from bisect import bisect_left
from collections.abc import Iterable, Sequence
from itertools import accumulate

from simulator.engine.words import N_
from simulator.judges.consistency.history import Operation
from simulator.judges.consistency.objects.answer import Answer

OUTSIDE = N_("A read returned {value}, outside the possible range of {least} to {most}.")


class Sums:
    """How much had been added by some moment."""

    def __init__(self, added: Iterable[tuple[int, int]]):
        listed = sorted(added)
        self.moments = [moment for moment, _value in listed]
        self.sums = [0, *accumulate(value for _moment, value in listed)]

    def before(self, moment: int) -> int:
        """All that was added before `moment`."""
        return self.sums[bisect_left(self.moments, moment)]


def outside(operations: Sequence[Operation], initial: int) -> Answer | None:
    """A read that is out of bounds, with the fewest adds that show it."""
    adds = [one for one in operations if one.f == "add"]
    ended = {up: Sums((one.ends, one.value) for one in adds if one.ends is not None and (one.value > 0) == up) for up in (True, False)}
    begun = {up: Sums((one.begins, one.value) for one in adds if (one.value > 0) == up) for up in (True, False)}
    for one in operations:
        if one.f != "read" or one.outcome != "ok" or one.ends is None:
            continue
        least = initial + ended[True].before(one.begins) + begun[False].before(one.ends)
        most = initial + begun[True].before(one.ends) + ended[False].before(one.begins)
        if not least <= one.result <= most:
            shown = _needed(one, adds, one.result < least, initial + begun[one.result > most].before(one.ends) - one.result)
            return Answer(conflict=(*shown, one.id), template=OUTSIDE, values={"value": one.result, "least": least, "most": most})
    return None


def _needed(read: Operation, adds: list[Operation], low: bool, rest: int) -> list[int]:
    """The largest of the certain adds, until what is read cannot be reached. rest: by how much the others alone can miss it."""
    certain = [one for one in adds if one.ends is not None and one.ends < read.begins and (one.value > 0) == low]
    shown = []
    for one in sorted(certain, key=lambda one: abs(one.value), reverse=True):
        if rest > 0 if low else rest < 0:
            break
        shown.append(one.id)
        rest += one.value
    return shown
