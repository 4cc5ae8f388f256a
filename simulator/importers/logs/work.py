"""Determines the service demand of each request in a log, and its source.

A dedicated column is preferred, then the upstream response time. Otherwise demand is estimated from response times.
"""

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from simulator.engine.clock import MAX_NS
from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.recordings.calibration import Calibration, compared
from simulator.scenarios.recordings.columns import parts
from simulator.scenarios.recordings.concurrency import Clock, Counts, Times, in_flight
from simulator.scenarios.recordings.demand import Fit, Sample, Shape, fit, replay, rescaled, sample, shuffle
from simulator.scenarios.recordings.queues import Floats
from simulator.scenarios.recordings.requests import Requests

Selection = slice | NDArray[np.bool_]

MIN_ENDPOINT_REQUESTS = 200
"""The minimum number of requests for an endpoint to get its own estimate of mean demand."""

SOURCES = {
    "column": N_("Service times are taken from a dedicated column of the log."),
    "upstream": N_("Service times are taken from the upstream response time, which may include queueing on the upstream servers."),
    "fitted": N_("The logged response times include queueing. Service times were estimated so that a replay on your current number of "
                 "servers reproduces those response times."),
    "quiet": N_("Response times include queueing. Service times were estimated by comparing latencies at low and high concurrency. "
                "Enter your current number of servers to improve the estimate."),
    "response": N_("Latency did not rise with concurrency, so the logged durations are used as service times."),
    "few": N_("There are too few requests to separate queueing from service time, so the logged durations are used as service times."),
    "law": N_("The log has no request durations, so service times are sampled from a distribution."),
}
"""The sources of service demand, each with its description."""


@dataclass(frozen=True)
class Work:
    """Service demand per request in ns (None if sampled from a distribution), its key in SOURCES, and the calibration, if any."""

    demand_ns: NDArray[np.int64] | None
    source: str
    calibration: Calibration | None = None

    @property
    def sentence(self) -> Phrase:
        """The description of the source."""
        return Phrase(SOURCES[self.source])


def work_of(log: Requests, servers: int | None = None) -> Work:
    """The service demand of the requests in `log`. `servers` is the current number of servers, if known."""
    name = next((name for name in ("demand", "upstream") if _known(getattr(log, f"{name}_ns"))), None)
    timed = _known(log.duration_ns)
    if name:
        logged = getattr(log, f"{name}_ns")
        demand = logged if logged.min() >= 0 else np.maximum(logged, 0)
        calibration = _check(log, demand, servers) if timed and servers else None
        if name == "upstream" and calibration and not calibration.trusted:  # much of the upstream time is queueing
            fitted = _estimated(log, servers)
            if fitted.calibration and fitted.calibration.trusted:
                return fitted
        return Work(demand, "column" if name == "demand" else name, calibration)
    if not timed:
        return Work(None, "law")
    return _estimated(log, servers)


def _known(column: NDArray[np.int64] | None) -> bool:
    return column is not None and bool(np.any(column > 0))


def _check(log: Requests, demand: NDArray[np.int64], servers: int) -> Calibration:
    """Compare the log with a replay of the known demand on the current servers."""
    timed_rows = _timed_rows(log)
    observed = _sample(log, timed_rows)
    return compared(observed, replay(observed, demand[timed_rows][observed.indices].astype(float), servers, "power_of_two"), given=True)


def _timed_rows(log: Requests) -> Selection:
    """Select the requests that have a logged duration."""
    assert log.duration_ns is not None, "there are durations"
    return slice(None) if log.duration_ns.min() >= 0 else log.duration_ns >= 0  # a slice avoids copies


def _sample(log: Requests, timed_rows: Selection) -> Sample:
    assert log.duration_ns is not None, "there are durations"
    return sample(log.start_ns[timed_rows], log.duration_ns[timed_rows], Clock(log.reading.tick_ns, log.reading.time_is == "end"))


def _estimated(log: Requests, servers: int | None) -> Work:
    assert log.duration_ns is not None, "there are durations"
    timed_rows = _timed_rows(log)
    observed = _sample(log, timed_rows)
    found = fit(observed, servers)
    start, response = log.start_ns[timed_rows], log.duration_ns[timed_rows]
    if found is None:
        work_ns = response if response.max() <= MAX_NS else np.minimum(response, MAX_NS)
        return Work(_filled(work_ns, timed_rows), "response" if observed.enough else "few")
    work = found.work.copy()
    if len(start) > len(observed.start) or (log.endpoint is not None and not found.exact):
        concurrency = observed.concurrency if len(start) == len(observed.start) else in_flight(start, response)
        work = Shape(observed.concurrency, observed.response, work).work(concurrency, response)
        if not found.exact:
            kind = np.zeros(len(start), np.int8) if log.endpoint is None else log.endpoint[timed_rows]
            shuffle(work, kind)
            factors = _by_endpoint(kind, response, work, concurrency, _queueing_delay(observed, found))
            for part in parts(len(work)):
                work[part] *= factors[kind[part]]
            found = rescaled(observed, work, found)
    return Work(_filled(_as_integers(work), timed_rows), "fitted" if servers else "quiet",
                compared(observed, found, given=servers is not None))


def _queueing_delay(observed: Sample, found: Fit) -> tuple[Floats, Floats]:
    """Mean queueing delay by concurrency. It is the same for all endpoints, because they share the queues."""
    sums = np.bincount(observed.concurrency, observed.response - found.work)
    counts = np.bincount(observed.concurrency)
    known = np.flatnonzero(counts)
    return known.astype(float), sums[known] / counts[known]


def _by_endpoint(kind: Counts, response: Times, work: Floats, concurrency: Counts, waiting: tuple[Floats, Floats]) -> Floats:
    """For each endpoint, the factor that makes its mean demand equal its mean response time minus queueing delay."""
    kinds = np.arange(int(kind.max()) + 1)
    counts, sums = np.zeros(len(kinds), np.int64), np.zeros((3, len(kinds)))
    for part in parts(len(kind)):
        counts += np.bincount(kind[part], minlength=len(kinds))
        here = np.concatenate((kinds, kind[part]))  # running sums first, so that rounding is the same as in a single pass
        for total, column in zip(sums, (response[part], work[part], np.interp(concurrency[part], *waiting)), strict=True):
            total[:] = np.bincount(here, np.concatenate((total, column)))
    response_sum, work_sum, waiting_sum = sums
    target = np.clip(response_sum - waiting_sum, 0.05 * response_sum, response_sum)
    return np.where(counts >= MIN_ENDPOINT_REQUESTS, target / np.maximum(work_sum, 1.0), 1.0)


def _as_integers(work: Floats) -> NDArray[np.int64]:
    """Round to integer nanoseconds in place. This overwrites `work`."""
    integers = work.view(np.int64)
    for part in parts(len(work)):
        integers[part] = np.clip(np.rint(work[part]), 0, MAX_NS).astype(np.int64)
    return integers


def _filled(work: NDArray[np.int64], timed_rows: Selection) -> NDArray[np.int64]:
    """The demand of all requests. A request without a duration gets that of its predecessor."""
    if isinstance(timed_rows, slice):
        return work
    last = np.cumsum(timed_rows, dtype=np.int32) - 1
    return work[np.maximum(last, 0)]
