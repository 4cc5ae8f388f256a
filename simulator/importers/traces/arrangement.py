"""Infers from many requests which calls of an endpoint are sequential and which are parallel."""

from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple, TypeAlias

from simulator.importers.traces.names import Place
from simulator.importers.traces.visits import Doing, Visit

ARRANGED = 100
"""Only this many of an endpoint's most frequent activities are compared. The others come last, sequentially."""

_PATTERNS = 1000
_BY_CHANCE = 20
"""An overlap of less than 1/20 of the shorter activity is ignored."""


class Beside(NamedTuple):
    """Series that run in parallel."""

    branches: tuple["Series", ...]


Series: TypeAlias = tuple[Place | Beside, ...]
"""Sequential steps."""

Pair: TypeAlias = tuple[Place, Place]


class Relations(NamedTuple):
    """parallel: for each key, the keys that overlap it. follows: how often the second of a pair started exactly when the first ended."""

    beside: dict[Place, set[Place]]
    follows: Counter[Pair]


def arranged(visits: Sequence[Visit]) -> Series:
    """Arrange all calls of an endpoint, and the work that overlaps them or other work."""
    done = [sorted([*visit.calls, *visit.work]) for visit in visits]
    counts = Counter(activity.place for doings in done for activity in doings)
    compared = {place for place, _count in sorted(counts.items(), key=lambda item: (not item[0][0], -item[1], item[0]))[:ARRANGED]}
    known = [[activity for activity in doings if activity.place in compared] for doings in done]
    beside = _beside(known)
    places = [place for place in counts if place[0] or place in beside]
    order = _in_order([place for place in places if place in compared], done)
    late = sorted(place for place in places if place not in compared)
    return (*_series(order, Relations(beside, _follows(known))), *late)


def _beside(done: Iterable[list[Doing]]) -> dict[Place, set[Place]]:
    """For each key, the keys that overlap it in at least half of the visits that have both."""
    met: Counter[Pair] = Counter()
    there: dict[Place, set[int]] = {}
    for number, doings in enumerate(done):
        for place in {activity.place for activity in doings}:
            there.setdefault(place, set()).add(number)
        met.update(_overlaps(doings))
    beside: dict[Place, set[Place]] = {}
    for (first, other), count in met.items():
        if 2 * count >= len(there[first] & there[other]):
            beside.setdefault(first, set()).add(other)
            beside.setdefault(other, set()).add(first)
    return beside


def _overlaps(doings: list[Doing]) -> set[Pair]:
    """The pairs that overlap in one visit; multithreaded work overlaps itself. `activities` must be sorted by start time."""
    pairs: set[Pair] = set()
    open_: dict[Place, Doing] = {}
    for activity in doings:
        for place, other in list(open_.items()):
            if other.end_ns <= activity.start_ns:
                del open_[place]
            elif place != activity.place or not place[0]:  # Call.concurrency covers parallel calls to one endpoint
                shorter = min(activity.end_ns - activity.start_ns, other.end_ns - other.start_ns)
                if (min(activity.end_ns, other.end_ns) - activity.start_ns) * _BY_CHANCE > shorter:
                    pairs.add((min(place, activity.place), max(place, activity.place)))
        if activity.place not in open_ or open_[activity.place].end_ns < activity.end_ns:
            open_[activity.place] = activity
    return pairs


def _follows(done: Iterable[list[Doing]]) -> Counter[Pair]:
    """Count exact successions. A thread's work ends in the nanosecond in which its call starts, which identifies the call's thread."""
    follows: Counter[Pair] = Counter()
    for doings in done:
        ended: dict[int, set[Place]] = {}
        for activity in doings:
            ended.setdefault(activity.end_ns, set()).add(activity.place)
        follows.update((before, activity.place) for activity in doings for before in ended.get(activity.start_ns, ()))
    return follows


def _in_order(places: list[Place], done: Iterable[list[Doing]]) -> list[Place]:
    """Sort the keys by their majority start order."""
    wanted = set(places)
    patterns = Counter(tuple(dict.fromkeys(activity.place for activity in doings if activity.place in wanted)) for doings in done)
    before: Counter[Pair] = Counter()
    for pattern, count in sorted(patterns.items(), key=lambda item: (-item[1], item[0]))[:_PATTERNS]:
        for at, place in enumerate(pattern):
            for after in pattern[at + 1:]:
                before[place, after] += count
    first = {place: sum(before[other, place] > before[place, other] for other in places) for place in places}
    order = []
    while first:
        place = min(first, key=lambda candidate: (first[candidate], candidate))  # fewest predecessors first, which also breaks cycles
        order.append(place)
        del first[place]
        for other in first:
            first[other] -= before[place, other] > before[other, place]
    return order


def _series(order: list[Place], known: Relations) -> Series:
    """`order` with overlapping keys grouped."""
    return tuple(_step(group, known) for group in _groups(order, lambda first, other: other in known.beside.get(first, ())))


def _step(group: list[Place], known: Relations) -> Place | Beside:
    if len(group) == 1:
        return group[0]
    branches = _groups(group, lambda first, other: other not in known.beside[first])
    if len(branches) == 1:
        branches = _tracks(group, known)
    return Beside(tuple(_series(branch, known) for branch in branches))


def _groups(places: list[Place], tied: Callable[[Place, Place], bool]) -> list[list[Place]]:
    """The connected components of `keys` under `tied`, preserving order within and between components."""
    left, groups = list(places), []
    while left:
        reached, edge = {left[0]}, [left[0]]
        while edge:
            current = edge.pop()
            new = [other for other in left if other not in reached and tied(current, other)]
            reached.update(new)
            edge += new
        groups.append([place for place in left if place in reached])
        left = [place for place in left if place not in reached]
    return groups


def _tracks(places: list[Place], known: Relations) -> list[list[Place]]:
    """Assign keys that overlap in a chain to sequential tracks, greedily and in order, preferring the track of the same thread."""
    tracks: list[list[Place]] = []
    for place in places:
        free = [track for track in tracks if known.beside[place].isdisjoint(track)]
        if not free:
            tracks.append([place])
            continue
        max(free, key=lambda track: sum(known.follows[earlier, place] for earlier in track)).append(place)
    return tracks
