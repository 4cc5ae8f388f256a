"""Infers from many requests which calls of an endpoint are sequential and which are parallel."""

from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple, TypeAlias

from simulator.importers.traces.names import EndpointKey
from simulator.importers.traces.visits import Activity, held_service

MAX_COMPARED = 100
"""Only this many of an endpoint's most frequent activities are compared. The others come last, sequentially."""

_PATTERNS = 1000
_OVERLAP_DIVISOR = 20
"""An overlap of less than 1/20 of the shorter activity is ignored."""


class ParallelGroup(NamedTuple):
    """Series that run in parallel."""

    branches: tuple["Series", ...]


Series: TypeAlias = tuple[EndpointKey | ParallelGroup, ...]
"""Sequential steps."""

Pair: TypeAlias = tuple[EndpointKey, EndpointKey]


class Relations(NamedTuple):
    """parallel: for each key, the keys that overlap it. follows: how often the second of a pair started exactly when the first ended."""

    parallel: dict[EndpointKey, set[EndpointKey]]
    follows: Counter[Pair]


def arranged(per_visit: Sequence[list[Activity]]) -> Series:
    """Arrange all calls of an endpoint, the work in its transactions, and the work that overlaps calls or other work.

    per_visit: the sorted calls and work of each visit.
    """
    counts = Counter(activity.key for activities in per_visit for activity in activities)
    compared = {key for key, _count in sorted(counts.items(), key=lambda item: (not item[0][0], -item[1], item[0]))[:MAX_COMPARED]}
    known = [[activity for activity in activities if activity.key in compared] for activities in per_visit]
    parallel = _parallel_keys(known)
    keys = [key for key in counts if key[0] or key in parallel or held_service(key)]
    order = _in_order([key for key in keys if key in compared], per_visit)
    late = sorted(key for key in keys if key not in compared)
    return (*_series(order, Relations(parallel, _follows(known if parallel else []))), *late)


def _parallel_keys(per_visit: Sequence[list[Activity]]) -> dict[EndpointKey, set[EndpointKey]]:
    """For each key, the keys that overlap it in at least half of the visits that have both."""
    overlaps = Counter(pair for activities in per_visit for pair in _overlaps(activities))
    if not overlaps:
        return {}
    visits_with: dict[EndpointKey, set[int]] = {}
    for number, activities in enumerate(per_visit):
        for key in {activity.key for activity in activities}:
            visits_with.setdefault(key, set()).add(number)
    parallel: dict[EndpointKey, set[EndpointKey]] = {}
    for (first, other), count in overlaps.items():
        if 2 * count >= len(visits_with[first] & visits_with[other]):
            parallel.setdefault(first, set()).add(other)
            parallel.setdefault(other, set()).add(first)
    return parallel


def _overlaps(activities: list[Activity]) -> set[Pair]:
    """The pairs that overlap in one visit; multithreaded work overlaps itself. `activities` must be sorted by start time."""
    pairs: set[Pair] = set()
    open_: dict[EndpointKey, Activity] = {}
    for activity in activities:
        for key, other in list(open_.items()):
            if other.end_ns <= activity.start_ns:
                del open_[key]
            elif key != activity.key or not key[0]:  # Call.concurrency covers parallel calls to one endpoint
                shorter = min(activity.end_ns - activity.start_ns, other.end_ns - other.start_ns)
                if (min(activity.end_ns, other.end_ns) - activity.start_ns) * _OVERLAP_DIVISOR > shorter:
                    pairs.add((min(key, activity.key), max(key, activity.key)))
        if activity.key not in open_ or open_[activity.key].end_ns < activity.end_ns:
            open_[activity.key] = activity
    return pairs


def _follows(per_visit: Iterable[list[Activity]]) -> Counter[Pair]:
    """Count exact successions. A thread's work ends in the nanosecond in which its call starts, which identifies the call's thread."""
    follows: Counter[Pair] = Counter()
    for activities in per_visit:
        ended: dict[int, set[EndpointKey]] = {}
        for activity in activities:
            ended.setdefault(activity.end_ns, set()).add(activity.key)
        follows.update((before, activity.key) for activity in activities for before in ended.get(activity.start_ns, ()))
    return follows


def _in_order(keys: list[EndpointKey], per_visit: Iterable[list[Activity]]) -> list[EndpointKey]:
    """Sort the keys by their majority start order."""
    included = set(keys)
    patterns = Counter(tuple({activity.key: None for activity in activities if activity.key in included}) for activities in per_visit)
    before: Counter[Pair] = Counter()
    for pattern, count in sorted(patterns.items(), key=lambda item: (-item[1], item[0]))[:_PATTERNS]:
        for at, key in enumerate(pattern):
            for after in pattern[at + 1 :]:
                before[key, after] += count
    first = {key: sum(before[other, key] > before[key, other] for other in keys) for key in keys}
    order = []
    while first:
        key = min(first, key=lambda candidate: (first[candidate], candidate))  # fewest predecessors first, which also breaks cycles
        order.append(key)
        del first[key]
        for other in first:
            first[other] -= before[key, other] > before[other, key]
    return order


def _series(order: list[EndpointKey], known: Relations) -> Series:
    """`order` with overlapping keys grouped."""
    return tuple(_step(group, known) for group in _groups(order, lambda first, other: other in known.parallel.get(first, ())))


def _step(group: list[EndpointKey], known: Relations) -> EndpointKey | ParallelGroup:
    if len(group) == 1:
        return group[0]
    branches = _groups(group, lambda first, other: other not in known.parallel[first])
    if len(branches) == 1:
        branches = _tracks(group, known)
    return ParallelGroup(tuple(_series(branch, known) for branch in branches))


def _groups(keys: list[EndpointKey], tied: Callable[[EndpointKey, EndpointKey], bool]) -> list[list[EndpointKey]]:
    """The connected components of `keys` under `tied`, preserving order within and between components."""
    remaining, groups = list(keys), []
    while remaining:
        reached, frontier = {remaining[0]}, [remaining[0]]
        while frontier:
            current = frontier.pop()
            new = [other for other in remaining if other not in reached and tied(current, other)]
            reached.update(new)
            frontier += new
        groups.append([key for key in remaining if key in reached])
        remaining = [key for key in remaining if key not in reached]
    return groups


def _tracks(keys: list[EndpointKey], known: Relations) -> list[list[EndpointKey]]:
    """Assign keys that overlap in a chain to sequential tracks, greedily and in order, preferring the track of the same thread."""
    tracks: list[list[EndpointKey]] = []
    for key in keys:
        free = [track for track in tracks if known.parallel[key].isdisjoint(track)]
        if not free:
            tracks.append([key])
            continue
        max(free, key=lambda track: sum(known.follows[earlier, key] for earlier in track)).append(key)
    return tracks
