"""Makes the steps of an endpoint out of its visits."""

from bisect import bisect_left
from collections.abc import Iterable, Sequence
from typing import NamedTuple

import numpy as np

from simulator.importers.traces.arrangement import Beside, Series, arranged
from simulator.importers.traces.names import Place
from simulator.importers.traces.steps import Call, Samples, Step, Together, Wait, Work
from simulator.importers.traces.visits import Doing, Visit

_WORTH_TELLING = 0.01
"""A pause of less than this part of the answer's time is none."""

_MOST_NS = 1 << 62


class _Done(NamedTuple):
    """What was done at one place in one visit, the earliest first."""

    doings: list[Doing]
    end_ns: int


def steps(visits: Sequence[Visit]) -> tuple[Step, ...]:
    """What the endpoint does for a request, as it was done in `visits`."""
    return _Steps(visits).all()


class _Steps:
    def __init__(self, visits: Sequence[Visit]):
        self.visits = visits
        self.series = arranged(visits)
        self.of: dict[Place, dict[int, _Done]] = {place: {} for one in self.series for place in _places(one)}
        self.worth_ns = _WORTH_TELLING * sum(visit.end_ns - visit.start_ns for visit in visits) / len(visits)
        for number, visit in enumerate(visits):
            by_place: dict[Place, list[Doing]] = {}
            for doing in sorted([*visit.calls, *visit.work]):
                by_place.setdefault(doing.place, []).append(doing)
            for place, doings in by_place.items():
                if place in self.of:
                    self.of[place][number] = _Done(doings, max(one.end_ns for one in doings))

    def all(self) -> tuple[Step, ...]:
        """Work before, between and after the steps of the series."""
        found: list[Step] = []
        for step, before in zip((*self.series, None), self.own_work(), strict=True):
            found += [Work(before)] if before.any() else []
            found += [self.step(step)] if step else []
        return tuple(found)

    def own_work(self) -> list[Samples]:
        """For each step of the series the work before it, and that after the last: whatever else the service did, with nothing beside."""
        own = [np.zeros(len(self.visits), np.int64) for _place in range(len(self.series) + 1)]
        starts: list[list[tuple[int, int]]] = [[] for _visit in self.visits]
        for at, step in enumerate(self.series):
            for number, start in self.starts(step).items():
                if not starts[number] or start > starts[number][-1][0]:  # only such a step can be the first to begin after some time
                    starts[number].append((start, at))
        for number, visit in enumerate(self.visits):
            for doing in visit.work:
                if doing.place not in self.of:
                    after = bisect_left(starts[number], (doing.end_ns, 0))
                    at = starts[number][after][1] if after < len(starts[number]) else len(self.series)
                    own[at][number] = min(_MOST_NS, int(own[at][number]) + doing.end_ns - doing.start_ns)
        return own

    def starts(self, step: Place | Beside) -> dict[int, int]:
        """When the step began, in each visit in which it was done."""
        starts: dict[int, int] = {}
        for place in _places(step):
            for number, done in self.of[place].items():
                starts[number] = min(done.doings[0].start_ns, starts.get(number, done.doings[0].start_ns))
        return starts

    def step(self, step: Place | Beside) -> Step:
        """What the step was over all visits."""
        if isinstance(step, Beside):
            starts = self.starts(step)
            return Together(tuple(self.branch(branch, starts) for branch in step.branches))
        return self.call(step) if step[0] else self.work(step)

    def branch(self, series: Series, starts: dict[int, int]) -> tuple[Step, ...]:
        """One of several branches, all of which begin at `starts`, with its pauses."""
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
        """Work that goes on beside something else."""
        samples = np.zeros(len(self.visits), np.int64)
        for number, done in self.of[place].items():
            samples[number] = min(_MOST_NS, sum(one.end_ns - one.start_ns for one in done.doings))
        return Work(samples, self.at_once(place))

    def at_once(self, place: Place) -> int:
        """How many of what was done there were side by side, where it was done."""
        made = self.of[place].values()
        return round(sum(_at_once(done.doings) for done in made) / len(made))

    def call(self, place: Place) -> Call:
        """The calls of one endpoint."""
        made = [done.doings for done in self.of[place].values()]
        network = [min(_MOST_NS, one.network_ns) for doings in made for one in doings if one.network_ns >= 0]
        times = sum(map(len, made)) / len(made)
        return Call(*place, len(made) / len(self.visits), times, self.at_once(place), np.array(network, np.int64))


def _places(step: Place | Beside) -> Iterable[Place]:
    if isinstance(step, Beside):
        return [place for branch in step.branches for inner in branch for place in _places(inner)]
    return [step]


def _at_once(doings: list[Doing]) -> int:
    """How many were under way at the same time, at the most. The last twentieth of each does not count: clocks are coarse."""
    starts = [one.start_ns for one in doings]
    ends = sorted(one.end_ns - (one.end_ns - one.start_ns) // 20 for one in doings)
    most = ended = 0
    for begun, start in enumerate(starts, 1):
        while ended < begun - 1 and ends[ended] <= start:
            ended += 1
        most = max(most, begun - ended)
    return most
