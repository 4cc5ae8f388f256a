"""Finds out, over many requests, which calls of an endpoint come one after another and which side by side."""

from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple, TypeAlias

from simulator.importers.traces.names import Place
from simulator.importers.traces.visits import Doing, Visit

ARRANGED = 100
"""So many different things that an endpoint does are compared, those done most; the others come last, one after another."""

_PATTERNS = 1000
_BY_CHANCE = 20
"""An overlap of less than this part of the shorter one is none."""


class Beside(NamedTuple):
    """Series that run side by side."""

    branches: tuple["Series", ...]


Series: TypeAlias = tuple[Place | Beside, ...]
"""One after another."""

Pair: TypeAlias = tuple[Place, Place]


class Relations(NamedTuple):
    """beside: for each place those that run side by side with it. follows: how often the second of a pair began when the first ended."""

    beside: dict[Place, set[Place]]
    follows: Counter[Pair]


def arranged(visits: Sequence[Visit]) -> Series:
    """All calls of an endpoint, and such work as goes on beside them or beside other work."""
    done = [sorted([*visit.calls, *visit.work]) for visit in visits]
    counts = Counter(one.place for doings in done for one in doings)
    compared = {place for place, _count in sorted(counts.items(), key=lambda one: (not one[0][0], -one[1], one[0]))[:ARRANGED]}
    known = [[one for one in doings if one.place in compared] for doings in done]
    beside = _beside(known)
    places = [place for place in counts if place[0] or place in beside]
    order = _in_order([place for place in places if place in compared], done)
    late = sorted(place for place in places if place not in compared)
    return (*_series(order, Relations(beside, _follows(known))), *late)


def _beside(done: Iterable[list[Doing]]) -> dict[Place, set[Place]]:
    """For each place those that mostly run side by side with it when both are there."""
    met: Counter[Pair] = Counter()
    there: dict[Place, set[int]] = {}
    for number, doings in enumerate(done):
        for place in {one.place for one in doings}:
            there.setdefault(place, set()).add(number)
        met.update(_overlaps(doings))
    beside: dict[Place, set[Place]] = {}
    for (one, other), count in met.items():
        if 2 * count >= len(there[one] & there[other]):
            beside.setdefault(one, set()).add(other)
            beside.setdefault(other, set()).add(one)
    return beside


def _overlaps(doings: list[Doing]) -> set[Pair]:
    """The pairs that overlap in one visit, work on several threads with itself; `doings` are in order of their start."""
    pairs: set[Pair] = set()
    open_: dict[Place, Doing] = {}
    for one in doings:
        for place, other in list(open_.items()):
            if other.end_ns <= one.start_ns:
                del open_[place]
            elif place != one.place or not place[0]:  # calls of one endpoint side by side are told by Call.at_once
                shorter = min(one.end_ns - one.start_ns, other.end_ns - other.start_ns)
                if (min(one.end_ns, other.end_ns) - one.start_ns) * _BY_CHANCE > shorter:
                    pairs.add((min(place, one.place), max(place, one.place)))
        if one.place not in open_ or open_[one.place].end_ns < one.end_ns:
            open_[one.place] = one
    return pairs


def _follows(done: Iterable[list[Doing]]) -> Counter[Pair]:
    """A thread's work ends when its call begins, to the nanosecond: so one can tell which thread a call belongs to."""
    follows: Counter[Pair] = Counter()
    for doings in done:
        ended: dict[int, set[Place]] = {}
        for one in doings:
            ended.setdefault(one.end_ns, set()).add(one.place)
        follows.update((before, one.place) for one in doings for before in ended.get(one.start_ns, ()))
    return follows


def _in_order(places: list[Place], done: Iterable[list[Doing]]) -> list[Place]:
    """The places as they mostly begin, one before another."""
    wanted = set(places)
    patterns = Counter(tuple(dict.fromkeys(one.place for one in doings if one.place in wanted)) for doings in done)
    before: Counter[Pair] = Counter()
    for pattern, count in sorted(patterns.items(), key=lambda one: (-one[1], one[0]))[:_PATTERNS]:
        for at, place in enumerate(pattern):
            for after in pattern[at + 1:]:
                before[place, after] += count
    first = {place: sum(before[other, place] > before[place, other] for other in places) for place in places}
    order = []
    while first:
        place = min(first, key=lambda one: (first[one], one))  # in a circle of majorities whoever has the fewest before it
        order.append(place)
        del first[place]
        for other in first:
            first[other] -= before[place, other] > before[other, place]
    return order


def _series(order: list[Place], known: Relations) -> Series:
    """`order`, with what overlaps taken together."""
    return tuple(_step(group, known) for group in _groups(order, lambda one, other: other in known.beside.get(one, ())))


def _step(group: list[Place], known: Relations) -> Place | Beside:
    if len(group) == 1:
        return group[0]
    branches = _groups(group, lambda one, other: other not in known.beside[one])
    if len(branches) == 1:
        branches = _tracks(group, known)
    return Beside(tuple(_series(branch, known) for branch in branches))


def _groups(places: list[Place], tied: Callable[[Place, Place], bool]) -> list[list[Place]]:
    """`places` parted so that no two groups are tied, each group and all of them in the given order."""
    left, groups = list(places), []
    while left:
        reached, edge = {left[0]}, [left[0]]
        while edge:
            one = edge.pop()
            new = [other for other in left if other not in reached and tied(one, other)]
            reached.update(new)
            edge += new
        groups.append([place for place in left if place in reached])
        left = [place for place in left if place not in reached]
    return groups


def _tracks(places: list[Place], known: Relations) -> list[list[Place]]:
    """`places` on as few tracks as it takes in this order, each on that of its thread, for those that overlap one another in a chain."""
    tracks: list[list[Place]] = []
    for place in places:
        free = [track for track in tracks if known.beside[place].isdisjoint(track)]
        if not free:
            tracks.append([place])
            continue
        max(free, key=lambda track: sum(known.follows[one, place] for one in track)).append(place)
    return tracks
