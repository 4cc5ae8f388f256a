"""Estimates service demand from response times, which include queueing.

Requests that arrive at low concurrency hardly queue, so their response times give the shape of the demand distribution. Its scale is
fitted so that a replay of the same arrivals on the current servers reproduces the logged mean response time. If the server count is
unknown, it is fitted so that the replay also slows down with concurrency as the log does. Times are floats in ns.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from math import ceil

import numpy as np
from numpy.typing import NDArray

from simulator.engine.chance import key
from simulator.engine.draws import uniforms_at
from simulator.scenarios.recordings.columns import parts
from simulator.scenarios.recordings.concurrency import Clock, Counts, Times, difference, in_flight, in_flight_by, level, shows_queueing
from simulator.scenarios.recordings.current import MAX_WORKERS
from simulator.scenarios.recordings.pool import Pool
from simulator.scenarios.recordings.queues import STRATEGIES, Floats, draws, reconstructed

REPLAYED = 24_000
"""The maximum number of replayed requests, sampled in BLOCKS blocks across the log."""

BLOCKS = 6
MIN_REQUESTS = 300
"""The minimum number of requests for separating queueing from service time without a known server count."""

GOOD_MISFIT = 1.6
"""A misfit below this is good enough: when the server count is being estimated, no further strategy is tried."""

IMPROVEMENT = 0.8
"""Another strategy is preferred only if it reduces the misfit to this fraction."""

RIVAL_MISFIT = 4.0
"""A strategy remains a possible explanation up to this multiple of the best misfit."""

CLASSES = 40
"""The maximum number of concurrency classes."""

SHUFFLE_BATCH = 1 << 20
"""The number of requests shuffled per pass. A long log takes several passes, to save memory."""

MAX_SERVERS = 1000
FEW_SERVERS = 4
"""With at most this many servers, a request's predecessor on its server is usually known, so its demand can be reconstructed."""

MAX_CONTRADICTIONS = 0.02
"""The fraction of requests that may contradict a deterministic strategy."""

CANDIDATES = 8
DETERMINISTIC = ("least_connections", "round_robin")
_LEVELS = np.concatenate([[0.0, 0.005], np.arange(0.025, 1.0, 0.025), [0.995, 1.0]])
_CLOSE = 0.004


@dataclass(frozen=True)
class Sample:
    """The replayed requests: start time, response time, concurrency on arrival and index in the log. Each server has `workers`."""

    start: Floats
    response: Floats
    concurrency: Counts
    clock: Clock
    indices: NDArray[np.int64]
    workers: int = 1

    def served(self, work: Floats, servers: int, strategy: str) -> Floats:
        """The response times of a replay."""
        if self.workers == 1:
            return STRATEGIES[strategy](self.start, work, servers)
        return Pool.equal(servers, self.workers, strategy).serve(self.start, work).stay

    @property
    def enough(self) -> bool:
        """Whether the sample is large enough to separate queueing from service time without a known server count."""
        return len(self.start) >= MIN_REQUESTS

    @property
    def levels(self) -> Floats:
        """Log-transformed response times."""
        return level(self.response, float(self.response.mean()))

    @cached_property
    def shape(self) -> Floats:
        """The demands up to a common factor, independent of the servers and in shuffled order."""
        work = Shape(self.concurrency, self.response).work(self.concurrency, self.response)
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


def sample(start: Times, response: Times, clock: Clock, workers: int = 1) -> Sample:
    """All requests, or evenly spaced blocks of them with the gaps removed."""
    each = REPLAYED // BLOCKS
    if len(start) > REPLAYED:
        firsts = np.linspace(0, len(start) - each, BLOCKS).astype(int)
        indices = (firsts[:, None] + np.arange(each)).ravel()
    else:
        indices = np.arange(len(start))
    starts, durations = start[indices].astype(float), response[indices].astype(float)
    if len(start) > REPLAYED:
        gaps = starts[each::each] - starts[each - 1 : -1 : each] - durations.max()
        starts = starts - np.repeat(np.concatenate([[0.0], np.cumsum(np.maximum(gaps, 0.0))]), each)
    starts = starts - starts[0]
    return Sample(starts, durations, in_flight(starts, durations), clock, indices, workers)


def fits(log: Sample, servers: int | None = None, strategies: Sequence[str] = tuple(STRATEGIES)) -> list[Fit]:
    """The replays that explain `log`, the best first; none if there is no sign of queueing, so that response time is service time.

    If `servers` is given, the strategy with the most demand is chosen among those that fit about equally well, to avoid underprovisioning.
    Otherwise an equivalent server count is estimated, with the first strategy that fits.
    """
    if servers:
        tried = [found for strategy in strategies if (found := _fit_servers(log, servers, strategy, given=True))]
        # A fine clock would have shown round robin (rotation.py). It remains a rival, because missing lines hide it.
        likely = [found for found in tried if found.strategy != "round_robin" or found.exact or log.clock.tick_ns or log.workers > 1]
        least = min(found.misfit for found in likely or tried)
        chosen = max((found for found in likely or tried if IMPROVEMENT * found.misfit <= least), key=lambda found: found.work.sum())
        return [chosen, *(found for found in tried if found is not chosen and found.misfit <= RIVAL_MISFIT * max(least, 1.0))]
    if not (log.enough and shows_queueing(log.concurrency, log.levels)):
        return []
    best: Fit | None = None
    for strategy in strategies:
        found = _search(log, strategy)
        if found and (best is None or found.misfit < IMPROVEMENT * best.misfit):
            best = found
        if best and best.misfit < GOOD_MISFIT:
            break
    return [best] if best else []


def with_more_workers(log: Sample, single: list[Fit]) -> tuple[Sample, list[Fit]]:
    """The sample and fits with the workers per server that explain `log` best. `single` are the fits with one; they win if close."""
    best = single[0]
    if not log.enough or best.misfit < RIVAL_MISFIT:
        return log, single
    busy = float(log.concurrency.mean()) / best.servers
    counts = sorted({min(ceil(busy * factor), MAX_WORKERS) for factor in (0.6, 0.8, 1.0, 1.25, 1.6, 2.2)} - {0, 1})
    samples = [replace(log, workers=count) for count in counts]
    tried = [(more, fits(more, best.servers, [best.strategy])) for more in samples]
    least = min((found[0].misfit for _more, found in tried), default=best.misfit)
    if not least < best.misfit / 2:
        return log, single
    return next((more, found) for more, found in tried if IMPROVEMENT * found[0].misfit <= least)


class Shape:
    """Maps response times to demands, up to a common factor, by quantile matching within each concurrency class."""

    def __init__(self, concurrency: Counts, response: Floats, work: Floats | None = None):
        """Fit to requests of one kind. `work` is their demand if known; the default is the response times at low concurrency."""
        least = max(200, len(concurrency) // CLASSES)
        counts = np.cumsum(np.bincount(concurrency))
        self._edges = np.unique(np.searchsorted(counts, np.arange(least, counts[-1] - least + 1, least)))
        classes = np.searchsorted(self._edges, concurrency)
        self._spreads = [
            np.quantile(response[classes == number], _LEVELS) for number in range(len(self._edges) + 1) if (classes == number).any()
        ]
        self._work = np.quantile(response[concurrency <= np.quantile(concurrency, 0.2)] if work is None else work, _LEVELS)

    def work(self, concurrency: Counts, response: Times) -> Floats:
        """The demand of each request, assuming no queueing at low concurrency."""
        work = np.empty(len(response))
        for part in parts(len(response)):
            classes = np.minimum(np.searchsorted(self._edges, concurrency[part]), len(self._spreads) - 1)
            for number, spread in enumerate(self._spreads):
                here = classes == number
                work[part][here] = np.interp(response[part][here], spread, self._work)
        return work


def shuffle(work: Floats, kind: Counts) -> None:
    """Shuffle `work` in place and deterministically, within each kind of request.

    A slow request has usually queued for long. If it were also given a large demand, the replay would count both.
    """
    stream, passes = key(0, "order"), -(-len(work) // SHUFFLE_BATCH)
    pass_of = np.empty(len(work), np.uint8)
    counts = np.zeros(int(kind.max()) + 1, np.int64)
    for part in parts(len(work)):
        pass_of[part] = uniforms_at(stream, np.arange(part.start, part.stop)) * passes
        counts += np.bincount(kind[part], minlength=len(counts))
    begins = np.cumsum(counts) - counts
    mixed, ends = np.empty_like(work), begins.copy()  # grouped by kind
    for number in range(passes):
        indices = np.flatnonzero(pass_of == number)
        indices = indices[np.lexsort((uniforms_at(stream, indices), kind[indices]))]
        mixed[_following(ends, kind[indices])] = work[indices]
    for part in parts(len(work)):
        work[part][np.argsort(kind[part], kind="stable")] = mixed[_following(begins, kind[part])]


def _following(ends: NDArray[np.int64], kind: Counts) -> NDArray[np.int64]:
    """Allocate output positions for requests, grouped by kind, from the cursors in `ends`, and advance the cursors."""
    counts = np.bincount(kind, minlength=len(ends))
    indices: NDArray[np.int64] = np.arange(len(kind)) + np.repeat(ends - np.cumsum(counts) + counts, counts)
    ends += counts
    return indices


def replay(log: Sample, work: Floats, servers: int, strategy: str) -> Fit:
    """Replay the requests in `log` with the given demands."""
    return _compared(log, work, log.served(work, servers, strategy), servers, strategy)


def rescaled(log: Sample, work: Floats, before: Fit) -> Fit:
    """Scale `work`, the demand of the whole log, in place so that the replay matches the logged mean again. Returns that replay."""
    part = work[log.indices]
    scaled, response = _scaled(log, part, before.servers, before.strategy)
    work *= scaled.sum() / max(part.sum(), 1.0)
    return _compared(log, scaled, response, before.servers, before.strategy)


def _fit_servers(log: Sample, servers: int, strategy: str, given: bool = False) -> Fit | None:
    """The Fit for a server count; None if the log contradicts the strategy.

    If the count is `given`, a contradiction is tolerated: the log may have lost the request order or broken ties differently.
    """
    shape, reconstructs = log.shape, log.workers == 1 and (strategy in DETERMINISTIC or servers <= FEW_SERVERS)
    if reconstructs:
        shape, contradictions = reconstructed(log.start, log.response, servers, strategy)
        if strategy in DETERMINISTIC and contradictions > MAX_CONTRADICTIONS:
            if not given:
                return None
            shape, reconstructs = log.shape, False
    work, response = _scaled(log, shape, servers, strategy)
    return _compared(log, work, response, servers, strategy, reconstructs)


def _compared(log: Sample, work: Floats, response: Floats, servers: int, strategy: str, reconstructs: bool = False) -> Fit:
    """Compare a replay with the log, as the log's clock would record it."""
    shown = response
    # Reconstructed demand reproduces the log's responses trivially, and with a coarse clock it is biased by busy periods. After shuffling,
    # it slows down like the log only if it is right.
    if reconstructs or log.clock.tick_ns > float(log.response.mean()):
        shown = log.served(work[np.argsort(draws("order", len(work)))], servers, strategy)
    concurrency, levels = in_flight_by(log.clock, log.start, shown), level(shown, float(log.response.mean()))
    return Fit(
        servers,
        strategy,
        work,
        response,
        *difference(log.concurrency, log.levels, concurrency, levels),
        exact=reconstructs and (strategy in DETERMINISTIC or servers == 1),
    )


def _scaled(log: Sample, shape: Floats, servers: int, strategy: str) -> tuple[Floats, Floats]:
    """Scale `shape` so that the replay matches the logged mean. Returns the demands and the replay's response times."""
    target, mean_shape = float(log.response.mean()), max(float(shape.mean()), 1e-9)
    most = target / mean_shape
    capacity = servers * log.workers * float(log.start[-1]) / len(log.start) / mean_shape
    factor, low, high = 1.0 if shape is not log.shape else min(most, 0.8 * capacity or most), 0.0, most
    for _ in range(12):
        response = log.served(factor * shape, servers, strategy)
        mean = float(response.mean())
        if abs(mean / target - 1) < _CLOSE or high - low < 1e-4 * most:
            break
        low, high = (factor, high) if mean < target else (low, factor)
        waiting = (1 - factor * mean_shape / mean) / factor  # the queueing fraction grows roughly in proportion to demand
        factor = 1 / (mean_shape / target + waiting)
        factor = factor if low < factor < high else (low + high) / 2
    return factor * shape, response


def _search(log: Sample, strategy: str) -> Fit | None:
    """The Fit for the server count at which the replay slows down as the log does."""
    if strategy in DETERMINISTIC and log.workers == 1 and not log.clock.tick_ns:
        numbers = _round_robin_counts(log) if strategy == "round_robin" else _least_connections_counts(log)
        exact = [fit for number in numbers if (fit := _fit_servers(log, number, strategy))]
        if exact:
            return min(exact, key=lambda fit: fit.misfit)
    busy = float(log.response.sum()) / float(log.start[-1]) / log.workers
    found: dict[int, Fit | None] = {}

    def steep(servers: int) -> float:
        if servers not in found:
            found[servers] = _fit_servers(log, servers, strategy, given=True)
        fit = found[servers]
        return fit.steeper if fit else 1.0

    low, high = max(1, int(busy / 12)), min(MAX_SERVERS, int(max(8 * busy, 2 * log.concurrency.max())) + 1)
    while high > 1.4 * low + 1:  # fewer servers give a steeper slowdown
        middle = round((low * high) ** 0.5)
        low, high = (middle, high) if steep(middle) > 0 else (low, middle)
    near = np.unique(np.clip(np.geomspace(low / 1.3, high * 1.3, 6).round().astype(int), 1, MAX_SERVERS))
    rises = np.array([steep(int(count)) for count in near])
    if len(near) > 3:  # single replays are noisy, so fit a curve through several
        rises = np.polyval(np.polyfit(np.log(near), rises, 2), np.log(near))
    best = int(near[np.argmin(np.abs(rises))])
    if np.all(np.diff(rises) < 0):
        best = round(float(np.exp(np.interp(0.0, rises[::-1], np.log(near)[::-1]))))
    steep(best)
    return found[best]


def _round_robin_counts(log: Sample) -> list[int]:
    """The round-robin period: the smallest n for which requests almost never end before the request n positions earlier."""
    end = log.start + log.response
    for servers in range(1, min(MAX_SERVERS, len(end) // 20)):
        if np.mean(end[servers:] < end[:-servers]) <= MAX_CONTRADICTIONS / 10:
            return [servers]
    return []


def _least_connections_counts(log: Sample) -> list[int]:
    """The server counts that are consistent with the log under least connections."""
    found = []
    for servers in range(1, min(MAX_SERVERS, int(log.concurrency.max()) + 2)):
        if all(
            reconstructed(log.start[:first], log.response[:first], servers, "least_connections")[1] <= 2 * MAX_CONTRADICTIONS
            for first in (500, 3000)
        ):
            found.append(servers)
    return found[:CANDIDATES]
