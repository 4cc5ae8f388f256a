"""Tells the pieces of a service's self time that compete for cores from those that only wait, such as for an untraced call."""

from collections import defaultdict
from collections.abc import Hashable, Sequence

from simulator.importers.traces.queueing.holds import Axis, Hold, kinds
from simulator.importers.traces.queueing.instances import Grouping
from simulator.importers.traces.queueing.slowdowns import Durations

_HEAVY = 0.25
"""A kind of piece is heavy if its median takes this share of the piece that is typically in progress."""
_MIN_PIECES = 30


def heavy_kinds(work: Sequence[Hold]) -> list[list[Hold]]:
    """The pieces of each kind that is long and frequent enough to show queueing."""
    by_kind: defaultdict[Hashable, list[Hold]] = defaultdict(list)
    for piece in work:
        by_kind[piece.kind].append(piece)
    groups = [pieces for pieces in by_kind.values() if len(pieces) >= _MIN_PIECES]
    medians = [sorted(piece.end_ns - piece.start_ns for piece in pieces)[len(pieces) // 2] for pieces in groups]
    totals = [median * len(pieces) for median, pieces in zip(medians, groups, strict=True)]
    typical = sum(total * median for total, median in zip(totals, medians, strict=True)) / max(1, sum(totals))
    return [pieces for pieces, median in zip(groups, medians, strict=True) if median >= _HEAVY * typical]


def serial_work(work: Sequence[Hold], grouping: Grouping) -> tuple[list[Hold], set[Hashable]]:
    """The heavy pieces that a process never runs twice at once, as on an event loop, and the heavy kinds that it does."""
    serial, overlapping = list[Hold](), set[Hashable]()
    rest = list(work)
    for _round in range(2):  # long waits may make the real work look light
        for pieces in heavy_kinds(rest):
            overlap = Axis(pieces, grouping).overlap
            if overlap.observed_above()[1] <= 0.15 * overlap.expected_above()[1] + 1:
                serial += pieces
            else:
                overlapping.add(pieces[0].kind)
        if serial:
            break
        rest = [piece for piece in rest if piece.kind not in overlapping]
    return serial, overlapping


def idle_kinds(work: Sequence[Hold], grouping: Grouping | None) -> set[Hashable]:
    """The heavy kinds that keep their speed when pieces overlap, provided that some other kind does not."""
    heavy = [piece for pieces in heavy_kinds(work) for piece in pieces]
    if not heavy:
        return set()
    numbers = kinds(heavy)
    slowed = Durations(Axis(heavy, grouping).overlap, numbers).slowed_kinds()
    frequent = {number for number in set(numbers.tolist()) if (numbers == number).sum() >= 10 * _MIN_PIECES}
    return {piece.kind for piece, number in zip(heavy, numbers.tolist(), strict=True) if slowed and number in frequent - slowed}
