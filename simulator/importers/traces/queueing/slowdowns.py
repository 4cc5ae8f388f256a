"""Detects a queue inside a span: spans that start while many others are in progress take longer, and by as much as a model predicts.

A model, FIFO service or processor sharing on some number of servers, gives each span's waiting from the starts and ends of all. How many
were in progress at a span's start does not depend on its own work. So the model is right if, between crowded and other starts, the
duration differs by just as much as the predicted waiting. A slow spell crowds spans too, so they must also slow down after many arrivals.
"""

from collections.abc import Iterable
from math import log, sqrt
from typing import NamedTuple

import numpy as np

from simulator.importers.traces.arrays import Times
from simulator.importers.traces.queueing.overlap import Counts, Mask, Overlap, kinds_of

_MIN_SPANS, _MIN_SHARE, _MIN_DEVIATIONS, _MIN_SLOWDOWN = 30, 0.04, 5.0, 0.15
_MIN_RANK_SHIFT = 0.1
"""A few stalls can raise the mean of crowded spans, but not their ranks."""
_BLOCK = 100
"""Spans are compared within blocks of this many, because a period in which all are slow is crowded too."""
_FIFO_FIT, _SHARING_FIT, _MAX_ON_ONE_CORE = 1.25, 1.45, 2.5
"""The tolerated ratio of observed to predicted slowdown. A single core may also serve processes that are not traced."""
_MAX_OVERTAKING = 0.02
_MIN_UNSLOWED = 10


class Slowdown(NamedTuple):
    """A limit, and the waiting for it in each span. is_shared: processor sharing, not FIFO."""

    limit: int
    waits: Times
    is_shared: bool


class Durations:
    """The durations of spans, each compared with others of its kind and time."""

    def __init__(self, spans: Overlap, kinds: Counts):
        self.spans, self._kinds = spans, kinds
        self._blocks = np.argsort(np.argsort(spans.starts, kind="stable"), kind="stable") // _BLOCK
        self._residuals, self._ranks = self._centred(spans.ends - spans.starts), np.zeros(len(kinds))
        for members in kinds_of(kinds):
            _values, positions, counts = np.unique((spans.ends - spans.starts)[members], return_inverse=True, return_counts=True)
            self._ranks[members] = (np.cumsum(counts) - counts / 2)[positions] / len(members)

    def _centred(self, values: Times) -> Times:
        for groups in (self._kinds, self._blocks):
            values = values - (np.bincount(groups, values) / np.maximum(1, np.bincount(groups)))[groups]
        return values

    def slowdown(self, limit: int, among: Counts | None = None, deviations: float = _MIN_DEVIATIONS) -> float:
        """How much longer spans take that start with `limit` others in progress; 0 unless that is significant and material."""
        chosen = slice(None) if among is None else among
        crowded, residuals = (self.spans.others >= limit)[chosen], self._residuals[chosen]
        if min(crowded.sum(), (~crowded).sum()) < _MIN_SPANS or _difference(self._ranks[chosen], crowded) < _MIN_RANK_SHIFT:
            return 0.0
        found, usual = _difference(residuals, crowded), float((self.spans.ends - self.spans.starts)[chosen].mean())
        return found if found > max(deviations * _error(residuals, crowded), _MIN_SLOWDOWN * usual) else 0.0

    def fit(self, limit: int, waits: Times) -> float:
        """The observed slowdown as a multiple of the predicted one."""
        return self.slowdown(limit) / max(1.0, _difference(self._centred(waits), self.spans.others >= limit))

    def excess_ns(self, crowded: Mask) -> float:
        """The total time by which these spans are longer than the others; 0 unless that is significant."""
        if min(crowded.sum(), (~crowded).sum()) < _MIN_SPANS:
            return 0.0
        found = _difference(self._residuals, crowded)
        return found * int(crowded.sum()) if found > _MIN_DEVIATIONS * _error(self._residuals, crowded) else 0.0

    def rules_out(self, limit: int, cpu_share: float) -> bool:
        """Whether crowded spans are clearly too fast for `limit` shared cores. Two compete only while both are in their `cpu_share`."""
        crowded = self.spans.others >= max(limit, int(np.median(self.spans.others)))
        if min(crowded.sum(), (~crowded).sum()) < _MIN_UNSLOWED:
            return False
        predicted = _difference(self._centred(sharing_waits(self.spans, limit)), crowded)
        return _difference(self._residuals, crowded) + 2 * _error(self._residuals, crowded) < cpu_share**2 * predicted

    def follows_arrivals(self, waits: Times) -> bool:
        """Whether the spans after a burst of arrivals slow down by at least half of what `waits` predicts."""
        starts, ordered = self.spans.starts, np.sort(self.spans.starts)
        recent = self._centred((np.searchsorted(ordered, starts) - np.searchsorted(ordered, starts - 2 * self.spans.mean_ns)).astype(float))
        return bool(recent @ self._residuals >= 0.5 * (recent @ self._centred(waits)) > 0)

    def is_level_below(self, limit: int, waits: Times) -> bool:
        """Whether spans that find a free server are no slower than predicted. A gradual slowdown has another cause."""
        free = self.spans.others < limit
        rest, busier = (self._residuals - self._centred(waits))[free], self.spans.others[free] >= (limit + 1) // 2
        if min(busier.sum(), (~busier).sum()) < _MIN_SPANS:
            return True
        return _difference(rest, busier) <= max(3 * _error(rest, busier), 0.03 * self.spans.mean_ns)

    def limits(self) -> list[int]:
        """The limits that would often be reached, and at which spans slow down."""
        reached = int((self.spans.observed_above() >= max(_MIN_SPANS, _MIN_SHARE * len(self._kinds))).sum()) - 1
        tried = range(1, reached + 1) if reached <= 64 else np.unique(np.geomspace(1, reached, 100).round().astype(int)).tolist()
        return [limit for limit in tried if self.slowdown(limit)]

    def slowed_kinds(self) -> set[int]:
        """The kinds that slow down when others are in progress."""
        levels = {1, max(1, int(np.quantile(self.spans.others, 0.7))), max(1, int(np.quantile(self.spans.others, 0.9)))}
        groups = [members for members in kinds_of(self._kinds) if any(self.slowdown(level, members, 3.0) for level in levels)]
        return {int(self._kinds[members[0]]) for members in groups}


def _difference(values: Times, crowded: Mask) -> float:
    return float(values[crowded].mean() - values[~crowded].mean())


def _error(values: Times, crowded: Mask) -> float:
    """The standard error of `_difference`."""
    return sqrt(sum(float(part.var()) / len(part) for part in (values[crowded], values[~crowded])))


def fifo_waits(spans: Overlap, limit: int) -> Times | None:
    """The waits if `limit` servers take the spans in order. None if spans end before they could have been served."""
    order = np.argsort(spans.starts, kind="stable")
    served = spans.starts.copy()
    served[order[limit:]] = np.maximum(served[order[limit:]], np.sort(spans.ends)[:-limit])
    if (served >= spans.ends)[served > spans.starts].sum() > _MAX_OVERTAKING * (served > spans.starts).sum():
        return None
    waits: Times = np.minimum(served, spans.ends) - spans.starts
    return waits


def sharing_waits(spans: Overlap, limit: int) -> Times:
    """The time that each span loses if all in progress share `limit` cores equally."""
    events = np.concatenate([spans.starts, spans.ends])
    order = np.argsort(events, kind="stable")
    levels = np.cumsum(np.where(order < len(spans.starts), 1, -1))[:-1]
    lost = np.empty(len(events))
    lost[order] = np.append(0.0, np.cumsum(np.diff(events[order]) * (1 - limit / np.maximum(limit, levels))))
    waits: Times = lost[len(spans.starts) :] - lost[: len(spans.starts)]
    return waits


def fifo(durations: Durations, limits: Iterable[int]) -> Slowdown | None:
    """The one of `limits` with which FIFO service explains the durations."""
    found = [Slowdown(limit, waits, False) for limit in limits if (waits := fifo_waits(durations.spans, limit)) is not None]
    return _best(durations, found, _FIFO_FIT)


def sharing(durations: Durations, limits: Iterable[int]) -> Slowdown | None:
    """The same for processor sharing."""
    return _best(durations, [Slowdown(limit, sharing_waits(durations.spans, limit), True) for limit in limits], _SHARING_FIT)


def _best(durations: Durations, models: list[Slowdown], tolerance: float) -> Slowdown | None:
    models = [model for model in models if durations.follows_arrivals(model.waits) and durations.is_level_below(model.limit, model.waits)]
    fits = [(durations.fit(model.limit, model.waits), model) for model in models]
    good = [(fit, model) for fit, model in fits if 1 / tolerance <= fit <= (_MAX_ON_ONE_CORE if model[::2] == (1, True) else tolerance)]
    return min(good, key=lambda pair: abs(log(pair[0])))[1] if good else None
