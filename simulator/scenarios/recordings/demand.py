"""Estimates service demand from response times, which include queueing.

Requests that arrive at low concurrency hardly queue, so their response times give the shape of the demand distribution. Its scale is
fitted so that a replay of the same arrivals on the current servers reproduces the logged mean response time. If the server count is
unknown, it is fitted so that the replay also slows down with concurrency as the log does. Times are floats in ns.
"""

from dataclasses import dataclass
from functools import cached_property

import numpy as np
from numpy.typing import NDArray

from simulator.engine.chance import key
from simulator.engine.draws import uniforms_at
from simulator.scenarios.recordings.columns import parts
from simulator.scenarios.recordings.concurrency import Clock, Counts, Times, difference, level, others, others_by, waits
from simulator.scenarios.recordings.queues import STRATEGIES, Floats, draws, unwound

REPLAYED = 24_000
"""The maximum number of replayed requests, sampled in BLOCKS blocks across the log."""

BLOCKS = 6
TOLD_APART = 300
"""The minimum number of requests for separating queueing from service time without a known server count."""

ALIKE = 1.6
"""A misfit below this is good enough: when the server count is being estimated, no further strategy is tried."""

BETTER = 0.8
"""Another strategy is preferred only if it reduces the misfit to this fraction."""

CLASSES = 40
"""The maximum number of concurrency classes."""

DEALT = 1 << 20
"""The number of requests shuffled per pass. A long log takes several passes, to save memory."""

MOST_SERVERS = 1000
FEW_SERVERS = 4
"""With at most this many servers, a request's predecessor on its server is usually known, so its demand can be reconstructed."""

ODD = 0.02
"""The fraction of requests that may contradict a deterministic strategy."""

CANDIDATES = 8
CERTAIN = ("least_connections", "round_robin")
_LEVELS = np.concatenate([[0.0, 0.005], np.arange(0.025, 1.0, 0.025), [0.995, 1.0]])
_CLOSE = 0.004


@dataclass(frozen=True)
class Sample:
    """The replayed requests: start time, response time, concurrency on arrival and index in the log."""

    start: Floats
    response: Floats
    crowd: Counts
    clock: Clock
    places: NDArray[np.int64]

    @property
    def enough(self) -> bool:
        """Whether the sample is large enough to separate queueing from service time without a known server count."""
        return len(self.start) >= TOLD_APART

    @property
    def levels(self) -> Floats:
        """Log-transformed response times."""
        return level(self.response, float(self.response.mean()))

    @cached_property
    def shape(self) -> Floats:
        """The demands up to a common factor, independent of the servers and in shuffled order."""
        work = Shape(self.crowd, self.response).work(self.crowd, self.response)
        shuffle(work, np.zeros(len(work), np.int8))
        return work


@dataclass(frozen=True)
class Fit:
    """A replay with the log's mean response time: the `work` and `response` of each request.

    misfit, steeper: see concurrency.Difference.
    exact: the log determines the demand of each request, not only the distribution.
    """

    servers: int
    strategy: str
    work: Floats
    response: Floats
    misfit: float
    steeper: float
    exact: bool = False


def sample(start: Times, response: Times, clock: Clock) -> Sample:
    """All requests, or evenly spaced blocks of them with the gaps removed."""
    each = REPLAYED // BLOCKS
    if len(start) > REPLAYED:
        firsts = np.linspace(0, len(start) - each, BLOCKS).astype(int)
        places = (firsts[:, None] + np.arange(each)).ravel()
    else:
        places = np.arange(len(start))
    begun, took = start[places].astype(float), response[places].astype(float)
    if len(start) > REPLAYED:
        gaps = begun[each::each] - begun[each - 1:-1:each] - took.max()
        begun = begun - np.repeat(np.concatenate([[0.0], np.cumsum(np.maximum(gaps, 0.0))]), each)
    begun = begun - begun[0]
    return Sample(begun, took, others(begun, took), clock, places)


def fit(log: Sample, servers: int | None = None) -> Fit | None:
    """The replay that best explains `log`; None if there is no sign of queueing, so that response time is service time.

    If `servers` is given, the strategy with the most demand is chosen among those that fit about equally well, to avoid underprovisioning.
    Otherwise an equivalent server count is estimated, with the first strategy that fits.
    """
    if servers:
        fits = [found for strategy in STRATEGIES if (found := _on(log, servers, strategy, given=True))]
        least = min(found.misfit for found in fits)
        return max((found for found in fits if BETTER * found.misfit <= least), key=lambda found: found.work.sum())
    if not (log.enough and waits(log.crowd, log.levels)):
        return None
    best: Fit | None = None
    for strategy in STRATEGIES:
        found = _search(log, strategy)
        if found and (best is None or found.misfit < BETTER * best.misfit):
            best = found
        if best and best.misfit < ALIKE:
            break
    return best


class Shape:
    """Maps response times to demands, up to a common factor, by quantile matching within each concurrency class."""

    def __init__(self, crowd: Counts, response: Floats, work: Floats | None = None):
        """Fit to requests of one kind. `work` is their demand if known; the default is the response times at low concurrency."""
        least = max(200, len(crowd) // CLASSES)
        counts = np.cumsum(np.bincount(crowd))
        self._edges = np.unique(np.searchsorted(counts, np.arange(least, counts[-1] - least + 1, least)))
        classes = np.searchsorted(self._edges, crowd)
        self._spreads = [np.quantile(response[classes == number], _LEVELS) for number in range(len(self._edges) + 1) if (classes == number).any()]
        self._work = np.quantile(response[crowd <= np.quantile(crowd, 0.2)] if work is None else work, _LEVELS)

    def work(self, crowd: Counts, response: Times) -> Floats:
        """The demand of each request, assuming no queueing at low concurrency."""
        work = np.empty(len(response))
        for part in parts(len(response)):
            classes = np.minimum(np.searchsorted(self._edges, crowd[part]), len(self._spreads) - 1)
            for number, spread in enumerate(self._spreads):
                here = classes == number
                work[part][here] = np.interp(response[part][here], spread, self._work)
        return work


def shuffle(work: Floats, kind: Counts) -> None:
    """Shuffle `work` in place and deterministically, within each kind of request.

    A slow request has usually queued for long. If it were also given a large demand, the replay would count both.
    """
    stream, goes = key(0, "order"), -(-len(work) // DEALT)
    go = np.empty(len(work), np.uint8)
    counts = np.zeros(int(kind.max()) + 1, np.int64)
    for part in parts(len(work)):
        go[part] = uniforms_at(stream, np.arange(part.start, part.stop)) * goes
        counts += np.bincount(kind[part], minlength=len(counts))
    begins = np.cumsum(counts) - counts
    mixed, ends = np.empty_like(work), begins.copy()  # grouped by kind
    for number in range(goes):
        places = np.flatnonzero(go == number)
        places = places[np.lexsort((uniforms_at(stream, places), kind[places]))]
        mixed[_following(ends, kind[places])] = work[places]
    for part in parts(len(work)):
        work[part][np.argsort(kind[part], kind="stable")] = mixed[_following(begins, kind[part])]


def _following(ends: NDArray[np.int64], kind: Counts) -> NDArray[np.int64]:
    """Allocate output positions for requests, grouped by kind, from the cursors in `ends`, and advance the cursors."""
    counts = np.bincount(kind, minlength=len(ends))
    places: NDArray[np.int64] = np.arange(len(kind)) + np.repeat(ends - np.cumsum(counts) + counts, counts)
    ends += counts
    return places


def play(log: Sample, work: Floats, servers: int, strategy: str) -> Fit:
    """Replay the requests in `log` with the given demands."""
    return _seen(log, work, STRATEGIES[strategy](log.start, work, servers), servers, strategy)


def rescaled(log: Sample, work: Floats, before: Fit) -> Fit:
    """Scale `work`, the demand of the whole log, in place so that the replay matches the logged mean again. Returns that replay."""
    part = work[log.places]
    scaled, response = _scaled(log, part, before.servers, before.strategy)
    work *= scaled.sum() / max(part.sum(), 1.0)
    return _seen(log, scaled, response, before.servers, before.strategy)


def _on(log: Sample, servers: int, strategy: str, given: bool = False) -> Fit | None:
    """The Fit for a server count; None if the log contradicts the strategy.

    If the count is `given`, a contradiction is tolerated: the log may have lost the request order or broken ties differently.
    """
    shape, unwinds = log.shape, strategy in CERTAIN or servers <= FEW_SERVERS
    if unwinds:
        shape, odd = unwound(log.start, log.response, servers, strategy)
        if strategy in CERTAIN and odd > ODD:
            if not given or (strategy == "round_robin" and not log.clock.tick_ns):
                return None
            shape, unwinds = log.shape, False
    work, response = _scaled(log, shape, servers, strategy)
    return _seen(log, work, response, servers, strategy, unwinds)


def _seen(log: Sample, work: Floats, response: Floats, servers: int, strategy: str, unwinds: bool = False) -> Fit:
    """Compare a replay with the log, as the log's clock would record it."""
    shown = response
    # Reconstructed demand reproduces the log's responses trivially, and with a coarse clock it is biased by busy periods. After shuffling,
    # it slows down like the log only if it is right.
    if unwinds or log.clock.tick_ns > float(log.response.mean()):
        shown = STRATEGIES[strategy](log.start, work[np.argsort(draws("order", len(work)))], servers)
    crowd, levels = others_by(log.clock, log.start, shown), level(shown, float(log.response.mean()))
    return Fit(servers, strategy, work, response, *difference(log.crowd, log.levels, crowd, levels),
               exact=unwinds and (strategy in CERTAIN or servers == 1))


def _scaled(log: Sample, shape: Floats, servers: int, strategy: str) -> tuple[Floats, Floats]:
    """Scale `shape` so that the replay matches the logged mean. Returns the demands and the replay's response times."""
    wanted, whole = float(log.response.mean()), max(float(shape.mean()), 1e-9)
    most = wanted / whole
    capacity = servers * float(log.start[-1]) / len(log.start) / whole
    factor, low, high = 1.0 if shape is not log.shape else min(most, 0.8 * capacity or most), 0.0, most
    for _ in range(12):
        response = STRATEGIES[strategy](log.start, factor * shape, servers)
        mean = float(response.mean())
        if abs(mean / wanted - 1) < _CLOSE or high - low < 1e-4 * most:
            break
        low, high = (factor, high) if mean < wanted else (low, factor)
        waiting = (1 - factor * whole / mean) / factor  # the queueing fraction grows roughly in proportion to demand
        factor = 1 / (whole / wanted + waiting)
        factor = factor if low < factor < high else (low + high) / 2
    return factor * shape, response


def _search(log: Sample, strategy: str) -> Fit | None:
    """The Fit for the server count at which the replay slows down as the log does."""
    if strategy in CERTAIN:
        numbers = _turns(log) if strategy == "round_robin" else _queues(log)
        fits = [fit for number in numbers if (fit := _on(log, number, strategy))]
        return min(fits, key=lambda fit: fit.misfit, default=None)
    busy = float(log.response.sum()) / float(log.start[-1])
    found: dict[int, Fit | None] = {}

    def steep(servers: int) -> float:
        if servers not in found:
            found[servers] = _on(log, servers, strategy)
        fit = found[servers]
        return fit.steeper if fit else 1.0

    low, high = max(1, int(busy / 12)), min(MOST_SERVERS, int(max(8 * busy, 2 * log.crowd.max())) + 1)
    while high > 1.4 * low + 1:  # fewer servers give a steeper slowdown
        middle = round((low * high) ** 0.5)
        low, high = (middle, high) if steep(middle) > 0 else (low, middle)
    near = np.unique(np.clip(np.geomspace(low / 1.3, high * 1.3, 6).round().astype(int), 1, MOST_SERVERS))
    rises = np.array([steep(int(count)) for count in near])
    if len(near) > 3:  # single replays are noisy, so fit a curve through several
        rises = np.polyval(np.polyfit(np.log(near), rises, 2), np.log(near))
    best = int(near[np.argmin(np.abs(rises))])
    if np.all(np.diff(rises) < 0):
        best = round(float(np.exp(np.interp(0.0, rises[::-1], np.log(near)[::-1]))))
    steep(best)
    return found[best]


def _turns(log: Sample) -> list[int]:
    """The round-robin period: the smallest n for which requests almost never end before the request n positions earlier."""
    end = log.start + log.response
    for servers in range(1, min(MOST_SERVERS, len(end) // 20)):
        if np.mean(end[servers:] < end[:-servers]) <= ODD / 10:
            return [servers]
    return []


def _queues(log: Sample) -> list[int]:
    """The server counts that are consistent with the log under least connections."""
    found = []
    for servers in range(1, min(MOST_SERVERS, int(log.crowd.max()) + 2)):
        if all(unwound(log.start[:first], log.response[:first], servers, "least_connections")[1] <= 2 * ODD for first in (500, 3000)):
            found.append(servers)
    return found[:CANDIDATES]
