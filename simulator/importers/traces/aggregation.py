"""Derives the steps of an endpoint from its visits."""

from bisect import bisect_left
from collections.abc import Iterable, Sequence
from typing import NamedTuple

import numpy as np

from simulator.importers.traces.arrangement import Beside, Series, arranged
from simulator.importers.traces.names import Place
from simulator.importers.traces.steps import Call, Samples, Step, Together, Wait, Work
from simulator.importers.traces.visits import Doing, Visit

_WORTH_TELLING = 0.01
"""Pauses shorter than this fraction of the mean latency are ignored."""

_MOST_NS = 1 << 62


class _Done(NamedTuple):
    """The activities with one key in one visit, earliest first."""

    doings: list[Doing]
    end_ns: int


def steps(visits: Sequence[Visit]) -> tuple[Step, ...]:
    """The steps that the endpoint performs for a request, as observed in `visits`."""
    return _Steps(visits).all()


class _Steps:
    def __init__(self, visits: Sequence[Visit]):
        self.visits = visits
        self.series = arranged(visits)
        self.of: dict[Place, dict[int, _Done]] = {place: {} for step in self.series for place in _places(step)}
        self.worth_ns = _WORTH_TELLING * sum(visit.end_ns - visit.start_ns for visit in visits) / len(visits)
        for number, visit in enumerate(visits):
            by_place: dict[Place, list[Doing]] = {}
            for doing in sorted([*visit.calls, *visit.work]):
                by_place.setdefault(doing.place, []).append(doing)
            for place, doings in by_place.items():
                if place in self.of:
                    self.of[place][number] = _Done(doings, max(activity.end_ns for activity in doings))

    def all(self) -> tuple[Step, ...]:
        """The steps of the series, with the work before, between and after them."""
        found: list[Step] = []
        for step, before in zip((*self.series, None), self.own_work(), strict=True):
            found += [Work(before)] if before.any() else []
            found += [self.step(step)] if step else []
        return tuple(found)

    def own_work(self) -> list[Samples]:
        """The self time before each step of the series and after the last, excluding work that runs in parallel with anything."""
        own = [np.zeros(len(self.visits), np.int64) for _place in range(len(self.series) + 1)]
        starts: list[list[tuple[int, int]]] = [[] for _visit in self.visits]
        for at, step in enumerate(self.series):
            for number, start in self.starts(step).items():
                if not starts[number] or start > starts[number][-1][0]:  # only such a step can be the first to start after a given time
                    starts[number].append((start, at))
        for number, visit in enumerate(self.visits):
            for doing in visit.work:
                if doing.place not in self.of:
                    after = bisect_left(starts[number], (doing.end_ns, 0))
                    at = starts[number][after][1] if after < len(starts[number]) else len(self.series)
                    own[at][number] = min(_MOST_NS, int(own[at][number]) + doing.end_ns - doing.start_ns)
        return own

    def starts(self, step: Place | Beside) -> dict[int, int]:
        """The start time of the step in each visit that has it."""
        starts: dict[int, int] = {}
        for place in _places(step):
            for number, done in self.of[place].items():
                starts[number] = min(done.doings[0].start_ns, starts.get(number, done.doings[0].start_ns))
        return starts

    def step(self, step: Place | Beside) -> Step:
        """Aggregate a step over all visits."""
        if isinstance(step, Beside):
            starts = self.starts(step)
            return Together(tuple(self.branch(branch, starts) for branch in step.branches))
        return self.call(step) if step[0] else self.work(step)

    def branch(self, series: Series, starts: dict[int, int]) -> tuple[Step, ...]:
        """The steps of one parallel branch, with its pauses. All branches begin at `starts`."""
        at, found = dict(starts), list[Step]()
        for step in series:
            pauses = np.zeros(len(self.visits), np.int64)
            for number, start in self.starts(step).items():
                pauses[number] = max(0, start - at[number])
            if pauses.mean() > self.worth_ns:
                found.append(Wait(pauses))
            found.append(self.step(step))
            for place in _places(step):
                for number, done in self.of[place].items():
                    at[number] = max(at[number], done.end_ns)
        return tuple(found)

    def work(self, place: Place) -> Work:
        """Work that runs in parallel with another activity."""
        samples = np.zeros(len(self.visits), np.int64)
        for number, done in self.of[place].items():
            samples[number] = min(_MOST_NS, sum(activity.end_ns - activity.start_ns for activity in done.doings))
        return Work(samples, self.at_once(place))

    def at_once(self, place: Place) -> int:
        """The mean peak concurrency of an activity, over the visits that have it."""
        made = self.of[place].values()
        return round(sum(_at_once(done.doings) for done in made) / len(made))

    def call(self, place: Place) -> Call:
        """Aggregate the calls to one endpoint."""
        made = [done.doings for done in self.of[place].values()]
        network = [min(_MOST_NS, activity.network_ns) for doings in made for activity in doings if activity.network_ns >= 0]
        times = sum(map(len, made)) / len(made)
        return Call(*place, len(made) / len(self.visits), times, self.at_once(place), np.array(network, np.int64))


def _places(step: Place | Beside) -> Iterable[Place]:
    if isinstance(step, Beside):
        return [place for branch in step.branches for inner in branch for place in _places(inner)]
    return [step]


def _at_once(doings: list[Doing]) -> int:
    """The peak concurrency. The last 5 % of each activity is ignored, because clocks are coarse."""
    starts = [activity.start_ns for activity in doings]
    ends = sorted(activity.end_ns - (activity.end_ns - activity.start_ns) // 20 for activity in doings)
    most = ended = 0
    for begun, start in enumerate(starts, 1):
        while ended < begun - 1 and ends[ended] <= start:
            ended += 1
        most = max(most, begun - ended)
    return most
