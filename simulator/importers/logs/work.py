"""Determines the service demand of each request in a log, and its source.

A dedicated column is preferred, then a reconstruction from the server of each request, then the upstream response time. Otherwise
demand is estimated from response times.
"""

from dataclasses import dataclass, field, replace

import numpy as np
from numpy.typing import NDArray

from simulator.engine.clock import MAX_NS
from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.recordings import fit_notes, rotation
from simulator.scenarios.recordings.baseline import latencies_of, misses
from simulator.scenarios.recordings.by_server import fit_by_server
from simulator.scenarios.recordings.calibration import Calibration, Estimated, compared, held_out
from simulator.scenarios.recordings.columns import parts
from simulator.scenarios.recordings.concurrency import Clock, Counts, Times, in_flight, level, shows_queueing
from simulator.scenarios.recordings.current import CurrentSetup
from simulator.scenarios.recordings.demand import Fit, Sample, Shape, fits, replay, rescaled, sample, shuffle, with_more_workers
from simulator.scenarios.recordings.failed import with_substitutes
from simulator.scenarios.recordings.fitted import Explanation, Fitted, Group
from simulator.scenarios.recordings.overlap import covering
from simulator.scenarios.recordings.pool import Pool, family
from simulator.scenarios.recordings.queues import STRATEGIES, Floats
from simulator.scenarios.recordings.requests import Requests
from simulator.scenarios.recordings.transfer import outside_upstream

Selection = slice | NDArray[np.bool_]

MIN_ENDPOINT_REQUESTS = 200
"""The minimum number of requests for an endpoint to get its own estimate of mean demand."""

ERROR_WITH_SERVERS, ERROR_WITHOUT = 0.025, 0.08
"""The measured standard error of the mean demand that is estimated from response times, with and without the number of servers."""

SOURCES = {
    "column": N_("Service times are taken from a dedicated column of the log."),
    "upstream": N_("Service times are taken from the upstream response time, which may include queueing on the upstream servers."),
    "reconstructed": N_(
        "Service times were reconstructed from the server of each request: a request is in service from the moment a "
        "worker is free until it ends."
    ),
    "fitted": N_(
        "The logged response times include queueing. Service times were estimated so that a replay on your current number of "
        "servers reproduces those response times."
    ),
    "quiet": N_(
        "Response times include queueing. Service times were estimated by comparing latencies at low and high concurrency. "
        "Enter your current number of servers to improve the estimate."
    ),
    "response": N_("No sign of queueing was found, so the logged durations are used as service times."),
    "unexplained": N_(
        "Latency rose with concurrency, but no model of queueing fits, as in a lasting overload. The logged durations are used as "
        "service times, which are therefore probably far too long."
    ),
    "few": N_("There are too few requests to separate queueing from service time, so the logged durations are used as service times."),
    "law": N_("The log has no request durations, so service times are sampled from a distribution."),
}
"""The sources of service demand, each with its description."""

_FROM_ORDER = N_(
    "The log does not name the servers, but its order fits round robin over servers with one worker each. Service times were "
    "reconstructed on that assumption."
)
_QUEUED_FACTOR, _RAMP_SHARE, _RAMP_ROWS = 2, 0.25, 8
_STEADY_LEAST, _STEADY_SPREAD = 2, 1.05


@dataclass(frozen=True)
class Work:
    """Service demand per request in ns (None if sampled from a distribution), its key in SOURCES, and the calibration, if any.

    fitted: the setup and the uncertainty. start_ns: the arrivals, if the fit changed them; they are then no longer sorted.
    is_replaced: every failed request has the demand of a successful one.
    is_as_logged: the demand is the time that each request took, including any queueing, so the replay must not queue it again.
    """

    demand_ns: NDArray[np.int64] | None
    source: str
    calibration: Calibration | None = None
    fitted: Fitted | None = None
    notes: list[Phrase] = field(default_factory=list)
    start_ns: NDArray[np.int64] | None = None
    is_replaced: bool = False
    is_as_logged: bool = False

    @property
    def sentence(self) -> Phrase:
        """The description of the source."""
        return describe_source(self.source, self.fitted)


def describe_source(source: str, fitted: Fitted | None) -> Phrase:
    """The description of a key in SOURCES."""
    return Phrase(_FROM_ORDER if source == "reconstructed" and fitted and not fitted.named else SOURCES[source])


def work_of(log: Requests, servers: int | None = None, current: CurrentSetup | None = None) -> Work:
    """The service demand of the requests in `log`. `servers` is the current number of servers, and `current` the rest of the setup."""
    current = replace(current or CurrentSetup(), servers=servers or (current.servers if current else None))
    timed = _known(log.duration_ns, log.failed)
    if log.demand_ns is not None and _known(log.demand_ns):
        demand = _not_negative(log.demand_ns)
        return Work(demand, "column", _check(log, demand, current) if timed and current.servers else None, _as_given(current))
    if timed and (found := _by_server(log, current) or _by_rotation(log, current)):
        return found
    if timed and current.servers is None and len(log.servers) > 1 and current.workers:
        current = replace(current, servers=len(log.servers))
    if log.upstream_ns is not None and _known(log.upstream_ns, log.failed):
        work = _from_upstream(log, _not_negative(log.upstream_ns), current, timed)
    else:
        work = _estimated(log, current) if timed else Work(None, "law", fitted=_as_given(current))
    return _with_capacity(_with_substitutes(work, log), log, current)


def _with_substitutes(work: Work, log: Requests) -> Work:
    if work.demand_ns is None or log.failed is None or not log.failed.any():
        return work
    donors = ~log.failed if work.source == "upstream" or log.duration_ns is None else ~log.failed & (log.duration_ns >= 0)
    return replace(work, demand_ns=with_substitutes(work.demand_ns, log, donors), is_replaced=True)


def _with_capacity(work: Work, log: Requests, current: CurrentSetup) -> Work:
    """`work` with a setup that covers the overlap of its requests, if they are replayed as logged."""
    if not work.is_as_logged:
        return work
    assert work.fitted is not None and work.demand_ns is not None, "there are durations"
    fitted = covering(work.fitted, log.start_ns, work.demand_ns, current)
    return replace(work, fitted=fitted, notes=[*work.notes, *fit_notes.of_overlap(fitted)])


def _known(column: NDArray[np.int64] | None, failed: NDArray[np.bool_] | None = None) -> bool:
    return column is not None and bool(np.any(column > 0, where=True if failed is None else ~failed))


def _not_negative(column: NDArray[np.int64]) -> NDArray[np.int64]:
    return column if column.min() >= 0 else np.maximum(column, 0)


def _as_given(current: CurrentSetup) -> Fitted | None:
    """The setup as far as the user gave it; None if they gave neither workers nor strategy."""
    return _given(current) if current.workers or current.strategy else None


def _given(current: CurrentSetup) -> Fitted:
    return Fitted(
        groups=(Group(count=current.servers or 0, workers=current.workers or 1),),
        strategy=current.strategy,
        servers_from="given" if current.servers else "guessed",
        workers_from="given" if current.workers else "guessed",
        strategy_from="given" if current.strategy else "guessed",
    )


def _by_server(log: Requests, current: CurrentSetup, named: bool = True) -> Work | None:
    found = fit_by_server(log, current, named)
    if found is None:
        return None
    if named and found.fitted.servers == 1 and current.servers != 1 and (current.servers or not found.calibration.trusted):
        return None  # a single address often stands for several servers, as a Kubernetes Service does
    source = "fitted" if current.servers and not named else "reconstructed"
    if not found.queues:
        source = "upstream" if _known(log.upstream_ns) else "response"
    return Work(found.demand_ns, source, found.calibration, found.fitted, found.notes, found.start_ns)


def _by_rotation(log: Requests, current: CurrentSetup) -> Work | None:
    """The fit of a log with a fine clock whose order reveals the server of each request."""
    assert log.duration_ns is not None, "there are durations"
    if log.reading.tick_ns or log.duration_ns.min() < 0 or len(set(current.weights)) > 1:
        return None
    if (current.workers or 1) > 1:  # with several workers, requests with equal timestamps cannot be put back in order
        return None
    observed = _sample(log, slice(None), current)
    servers = rotation.period(observed, current.servers) or rotation.period(observed, None)
    if servers is None or (current.servers and servers > current.servers and servers % current.servers == 0):
        return None  # a multiple of the given count is a trace of several workers
    server, names = rotation.assigned(log.start_ns, log.duration_ns, servers), [str(number) for number in range(servers)]
    found = _by_server(replace(log, server=server, servers=names, attempts=None), current, named=False)
    return found if found and found.calibration and found.calibration.usable else None


def _from_upstream(log: Requests, demand: NDArray[np.int64], current: CurrentSetup, timed: bool) -> Work:
    """The upstream time as demand, unless much of it is queueing."""
    calibration = _check(log, demand, current) if timed and current.servers else None
    estimated = _estimated(log, current) if timed and (calibration or _includes_queueing(log, demand, current)) else None
    if estimated and not (calibration and calibration.trusted) and estimated.calibration and estimated.calibration.usable:
        return estimated
    fitted = _given(current).model_copy(update={"work_error": ERROR_WITH_SERVERS})
    if estimated and estimated.calibration and estimated.demand_ns is not None:
        share = round(float(estimated.demand_ns.mean() / demand.mean()), 4)
        fitted = fitted.model_copy(update={"explanations": (Explanation(differs="queueing", work=share),) * (share < 1)})
    if (current.servers and current.workers) or (timed and _is_queued_before_upstream(log, demand, current, calibration)):
        fitted = fitted.model_copy(update={"verdict": calibration and calibration.verdict})
        return Work(demand, "upstream", calibration, fitted, fit_notes.of_estimate(fitted))
    fitted = fitted.model_copy(update=_outside_upstream(log, demand, current) if timed else {})
    notes = [*fit_notes.of_rivals(fitted), *fit_notes.of_transfer(fitted)]
    return Work(demand, "upstream", None, fitted, notes, is_as_logged=True)


def _is_queued_before_upstream(log: Requests, upstream: NDArray[np.int64], current: CurrentSetup, calibration: Calibration | None) -> bool:
    """Whether the rest of each duration is a wait for a worker, which a replay has to reproduce with a queue."""
    assert log.duration_ns is not None, "there are durations"
    if _is_confirmed(_sample(log, _timed_rows(log), current), calibration):
        return True
    return _includes_queueing(log, (log.duration_ns - upstream).clip(0), current)


def _is_confirmed(observed: Sample, calibration: Calibration | None) -> bool:
    """In a short log, the sampling error that a calibration tolerates is too large to confirm a guess."""
    return observed.enough and calibration is not None and calibration.trusted


def _outside_upstream(log: Requests, upstream: NDArray[np.int64], current: CurrentSetup) -> dict[str, object]:
    timed_rows = _timed_rows(log)
    observed = _sample(log, timed_rows, current)
    return outside_upstream(observed.response, upstream[timed_rows][observed.indices].astype(float))


def _includes_queueing(log: Requests, part_ns: NDArray[np.int64], current: CurrentSetup) -> bool:
    timed_rows = _timed_rows(log)
    observed = _sample(log, timed_rows, current)
    times = part_ns[timed_rows][observed.indices].astype(float)
    return observed.enough and bool(times.any()) and shows_queueing(observed.concurrency, level(times, float(times.mean())))


def _strategies(current: CurrentSetup) -> tuple[str, ...]:
    return (family(current.strategy),) if current.strategy else tuple(STRATEGIES)


def _check(log: Requests, demand: NDArray[np.int64], current: CurrentSetup) -> Calibration:
    """Compare the log with a replay of the known demand on the current servers, with the strategy that comes closest."""
    timed_rows = _timed_rows(log)
    observed = _sample(log, timed_rows, current)
    work = demand[timed_rows][observed.indices].astype(float)
    replays = [replay(observed, work, current.servers or 1, strategy) for strategy in _strategies(current)]
    return compared(observed, min(replays, key=lambda found: abs(found.response.mean() - observed.response.mean())), given=True)


def _timed_rows(log: Requests) -> Selection:
    """Select the requests that have a logged duration and did not fail."""
    assert log.duration_ns is not None, "there are durations"
    if log.failed is not None and log.failed.any():
        succeeded: NDArray[np.bool_] = (log.duration_ns >= 0) & ~log.failed
        return succeeded
    return slice(None) if log.duration_ns.min() >= 0 else log.duration_ns >= 0  # a slice avoids copies


def _sample(log: Requests, timed_rows: Selection, current: CurrentSetup) -> Sample:
    assert log.duration_ns is not None, "there are durations"
    clock = Clock(log.reading.tick_ns, log.reading.time_is == "end")
    return sample(log.start_ns[timed_rows], log.duration_ns[timed_rows], clock, current.workers or 1)


def _estimated(log: Requests, current: CurrentSetup) -> Work:
    assert log.duration_ns is not None, "there are durations"
    timed_rows = _timed_rows(log)
    observed = _sample(log, timed_rows, current)
    candidates = fits(observed, current.servers, _strategies(current))
    if current.servers and not current.workers:
        observed, candidates = with_more_workers(observed, candidates)
    start, response = log.start_ns[timed_rows], log.duration_ns[timed_rows]
    if not candidates or len(start) < 2:
        return _as_logged(response, timed_rows, observed, current)
    found = candidates[0]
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
    calibration = held_out(
        Estimated(observed.start, observed.response, found.work, scaled=True),
        Pool.equal(found.servers, observed.workers, found.strategy),
        current.servers is not None,
        found.steeper * float(observed.concurrency.mean()),
    )
    if not ((current.servers and current.workers) or _supports_queues(observed, found, calibration)):
        return _as_logged(response, timed_rows, observed, current)
    if observed.workers > (current.workers or 1) and calibration.trusted:  # one of many guesses fits easily
        calibration = replace(calibration, verdict="rough", unconfirmed=True)
    fitted = _described(observed, candidates, current, calibration)
    return Work(
        _filled(_as_integers(work), timed_rows),
        "fitted" if current.servers else "quiet",
        calibration,
        fitted,
        fit_notes.of_estimate(fitted),
    )


def _supports_queues(observed: Sample, found: Fit, calibration: Calibration) -> bool:
    """Whether a guessed capacity at which requests queue may stay: the log gives evidence of queues, and the fit is not far off."""
    has_evidence = _rises_with_concurrency(observed) or _is_confirmed(observed, calibration)
    is_far_off = misses(latencies_of(found.response), latencies_of(observed.response)) and not (calibration.given and calibration.usable)
    return has_evidence and not is_far_off


def _rises_with_concurrency(observed: Sample) -> bool:
    return observed.enough and shows_queueing(observed.concurrency, observed.levels)


def _as_logged(response: NDArray[np.int64], timed_rows: Selection, observed: Sample, current: CurrentSetup) -> Work:
    work_ns = response if response.max() <= MAX_NS else np.minimum(response, MAX_NS)
    fitted = _given(current).model_copy(update={"work_error": ERROR_WITH_SERVERS})
    source = _unfitted_source(observed)
    notes = _steady_load(observed) if source == "response" else []
    return Work(_filled(work_ns, timed_rows), source, fitted=fitted, notes=notes, is_as_logged=True)


def _unfitted_source(observed: Sample) -> str:
    """The test for queueing looks within short batches, so it misses a queue that only grows or drains."""
    if not observed.enough:
        return "few"
    if _rises_with_concurrency(observed):
        return "unexplained"
    low, high = np.quantile(observed.concurrency, (0.25, 0.75))
    quiet, busy = (np.median(observed.response[rows]) for rows in (observed.concurrency <= low, observed.concurrency >= high))
    ramp = observed.response[observed.concurrency <= low * _RAMP_SHARE]  # a load test with fixed threads is quiet only at its start
    was_faster = len(ramp) >= _RAMP_ROWS and busy > 2 * _QUEUED_FACTOR * np.median(ramp)
    return "unexplained" if (high > low and busy > _QUEUED_FACTOR * quiet) or (high > 0 and was_faster) else "response"


def _steady_load(observed: Sample) -> list[Phrase]:
    """Queueing shows only where the concurrency varies, and in a load test with fixed threads it does not."""
    low, high = np.quantile(observed.concurrency, (0.25, 0.75))
    sentence = N_(
        "About {count:,} requests were in flight most of the time, so the log cannot show queueing, and the service times may be far "
        "too long. Enter your current servers and workers."
    )
    return [Phrase(sentence, count=round(high) + 1)] if low >= _STEADY_LEAST and high <= _STEADY_SPREAD * low else []


def _described(observed: Sample, candidates: list[Fit], current: CurrentSetup, calibration: Calibration) -> Fitted:
    """The best of `candidates`, with the others as its rivals."""
    best, total = candidates[0], max(float(candidates[0].work.sum()), 1.0)
    rivals = [
        Explanation(differs="strategy", strategy=found.strategy, work=round(float(found.work.sum()) / total, 4)) for found in candidates[1:]
    ]
    if observed.workers > (current.workers or 1):
        rivals += [Explanation(differs="workers", workers=factor, work=work) for factor, work in ((0.8, 0.95), (2.0, 1.05))]
    elif not current.workers and best.strategy != "least_connections":  # workers that share a queue behave like least connections
        pooled = fits(observed, best.servers, ("least_connections",))[0]
        rivals.append(Explanation(differs="workers", work=round(float(pooled.work.sum()) / total, 4)))
    return _given(current).model_copy(
        update={
            "groups": (Group(count=best.servers, workers=observed.workers),),
            "strategy": current.strategy or best.strategy,
            "work_error": ERROR_WITH_SERVERS if current.servers else ERROR_WITHOUT,
            "unsure": 1.0,
            "explanations": tuple(rivals),
            "verdict": calibration.verdict,
        }
    )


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
