"""Derives the steps of an endpoint from its visits."""

from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Sequence
from itertools import accumulate

import numpy as np

from simulator.importers.traces.arrangement import ParallelGroup, Series, arranged
from simulator.importers.traces.names import EndpointKey
from simulator.importers.traces.steps import Call, Parallel, Samples, Step, Wait, Work
from simulator.importers.traces.timing import covered_ns
from simulator.importers.traces.visits import Activity, Visit, held_service

_MIN_PAUSE_SHARE = 0.01
"""Pauses shorter than this fraction of the mean latency are ignored."""

_MAX_NS = 1 << 62


_Occurrences = list[Activity]
"""The activities with one key in one visit, earliest first."""


def steps(visits: Sequence[Visit]) -> tuple[Step, ...]:
    """The steps that the endpoint performs for a request, as observed in `visits`."""
    return _Steps(visits).all()


class _Steps:
    def __init__(self, visits: Sequence[Visit]):
        self.visits = visits
        per_visit = [sorted(visit.calls + visit.work) for visit in visits]
        self.series = arranged(per_visit)
        self.occurrences_by_key: dict[EndpointKey, dict[int, _Occurrences]] = {key: {} for step in self.series for key in _keys(step)}
        self.sequential_work: dict[int, tuple[list[int], list[int]]] = {}  # by visit: the end of each piece, and their running total
        self.min_pause_ns = _MIN_PAUSE_SHARE * sum(visit.end_ns - visit.start_ns for visit in visits) / len(visits)
        for number, activities in enumerate(per_visit):
            for activity in activities:
                if activity.key in self.occurrences_by_key:
                    self.occurrences_by_key[activity.key].setdefault(number, []).append(activity)

    def all(self) -> tuple[Step, ...]:
        """The steps of the series, with the work before, between and after them."""
        found: list[Step] = []
        for step, before in zip((*self.series, None), self.self_times(), strict=True):
            found += [Work(before)] if before.any() else []
            found += [self.step(step)] if step else []
        return tuple(found)

    def self_times(self) -> list[Samples]:
        """The self time before each step of the series and after the last, excluding work that runs in parallel with anything."""
        times = [[0] * len(self.visits) for _key in range(len(self.series) + 1)]
        starts: list[list[tuple[int, int]]] = [[] for _visit in self.visits]
        for at, step in enumerate(self.series):
            for number, start in self.starts(step).items():
                if not starts[number] or start > starts[number][-1][0]:  # only such a step can be the first to start after a given time
                    starts[number].append((start, at))
        for number, visit in enumerate(self.visits):
            for activity in visit.work:
                if activity.key not in self.occurrences_by_key:
                    after = bisect_left(starts[number], (activity.end_ns, 0))
                    at = starts[number][after][1] if after < len(starts[number]) else len(self.series)
                    times[at][number] += activity.end_ns - activity.start_ns
        return [np.array([min(_MAX_NS, time_ns) for time_ns in before], np.int64) for before in times]

    def starts(self, step: EndpointKey | ParallelGroup) -> dict[int, int]:
        """The start time of the step in each visit that has it."""
        starts: dict[int, int] = {}
        for key in _keys(step):
            for number, occurrences in self.occurrences_by_key[key].items():
                starts[number] = min(occurrences[0].start_ns, starts.get(number, occurrences[0].start_ns))
        return starts

    def step(self, step: EndpointKey | ParallelGroup) -> Step:
        """Aggregate a step over all visits."""
        if isinstance(step, ParallelGroup):
            starts = self.starts(step)
            return Parallel(tuple(self.branch(branch, starts) for branch in step.branches))
        return self.call(step) if step[0] else self.work(step)

    def branch(self, series: Series, starts: dict[int, int]) -> tuple[Step, ...]:
        """The steps of one parallel branch, with its pauses. All branches begin at `starts`."""
        at, found = dict(starts), list[Step]()
        for step in series:
            pauses = np.zeros(len(self.visits), np.int64)
            for number, start in self.starts(step).items():
                pauses[number] = max(0, start - at[number] - self.sequential_work_ns(number, at[number], start))
            if pauses.mean() > self.min_pause_ns:
                found.append(Wait(pauses))
            found.append(self.step(step))
            for key in _keys(step):
                for number, occurrences in self.occurrences_by_key[key].items():
                    at[number] = max(at[number], *(activity.end_ns for activity in occurrences))
        return tuple(found)

    def sequential_work_ns(self, number: int, start_ns: int, end_ns: int) -> int:
        """The work of a visit within an interval that is a step of its own, and so must not count again as a branch's pause."""
        if number not in self.sequential_work:
            pieces = sorted(activity[:2] for activity in self.visits[number].work if activity.key not in self.occurrences_by_key)
            self.sequential_work[number] = [end for _start, end in pieces], [0, *accumulate(end - start for start, end in pieces)]
        ends, totals = self.sequential_work[number]
        return max(0, totals[bisect_right(ends, end_ns)] - totals[bisect_right(ends, start_ns)])

    def work(self, key: EndpointKey) -> Work:
        """Work that runs in parallel with another activity, or in a transaction."""
        elapsed = np.zeros(len(self.visits), np.int64)
        for number, occurrences in self.occurrences_by_key[key].items():
            elapsed[number] = covered_ns(activity[:2] for activity in occurrences)
        return Work(elapsed, held_service(key))

    def concurrency(self, key: EndpointKey) -> int:
        """The mean peak concurrency of an activity, over the visits that have it."""
        per_visit = self.occurrences_by_key[key].values()
        return round(sum(map(_peak_concurrency, per_visit)) / len(per_visit))

    def call(self, key: EndpointKey) -> Call:
        """Aggregate the calls to one endpoint."""
        made = self.occurrences_by_key[key]
        per_visit = made.values()
        times = sum(map(len, per_visit)) / len(per_visit)
        return Call(*key, len(per_visit) / len(self.visits), times, self.concurrency(key), made)


def _keys(step: EndpointKey | ParallelGroup) -> Iterable[EndpointKey]:
    if isinstance(step, ParallelGroup):
        return [key for branch in step.branches for inner in branch for key in _keys(inner)]
    return [step]


def _peak_concurrency(activities: list[Activity]) -> int:
    """The peak concurrency. The last 5 % of each activity is ignored, because clocks are coarse."""
    if len(activities) == 1:
        return 1
    starts = [activity.start_ns for activity in activities]
    ends = sorted(activity.end_ns - (activity.end_ns - activity.start_ns) // 20 for activity in activities)
    peak = ended = 0
    for begun, start in enumerate(starts, 1):
        while ended < begun - 1 and ends[ended] <= start:
            ended += 1
        peak = max(peak, begun - ended)
    return peak
