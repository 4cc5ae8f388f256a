"""Fits a log that names the server of each request: the servers, their workers and speeds, the strategy, and every service time."""

from dataclasses import dataclass, replace

import numpy as np
from numpy.typing import NDArray

from simulator.engine.clock import MAX_NS, MS
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.recordings import fit_notes, server_traits
from simulator.scenarios.recordings.calibration import Calibration, Estimated, held_out
from simulator.scenarios.recordings.columns import Column, parts
from simulator.scenarios.recordings.current import MAX_WORKERS, CurrentSetup
from simulator.scenarios.recordings.demand import MAX_SERVERS
from simulator.scenarios.recordings.fitted import Explanation, Fitted, Origin
from simulator.scenarios.recordings.overlap import Overlap
from simulator.scenarios.recordings.pool import Pool, family, is_hashing
from simulator.scenarios.recordings.queues import STRATEGIES, Floats
from simulator.scenarios.recordings.requests import Requests
from simulator.scenarios.recordings.transfer import transfer_times
from simulator.scenarios.recordings.visits import MAX_DRIFT, Indices, Visits, ranked
from simulator.scenarios.recordings.windows import Window, Windows
from simulator.scenarios.recordings.workers import STEPS, Workers, dependence, found_in_flight, infer

MIN_REQUESTS, MIN_PER_SERVER = 100, 10
MIN_STEPS, MAX_STEPS, STEP_BUDGET = 10, 250, 3_000_000
"""Sampler steps per request, and for all requests together."""

MAX_SIZES = 4
"""Workers are inferred separately for at most this many levels of request rate."""

OVERESTIMATED_FROM = 4
"""With a coarse clock and unequal weights, this many workers or more can be one too many."""

SCALES = (0.99, 1.06)
"""The range of the correction for sampled times, which ignore that a load-aware strategy avoids busy servers."""

MAX_DISTURBED = 0.002
"""The fraction of requests that may have failed, been retried or had no server in an undisturbed log."""

_FROM_LOG: Origin = "log"


@dataclass(frozen=True)
class ServerFit:
    """The work of each request in the order of the log, and its arrival if that was sampled. `queues`: the servers had queues."""

    demand_ns: NDArray[np.int64]
    start_ns: NDArray[np.int64] | None
    queues: bool
    fitted: Fitted
    calibration: Calibration
    notes: list[Phrase]


def fit_by_server(log: Requests, current: CurrentSetup, named: bool = True) -> ServerFit | None:
    """None if too few requests have a server, or if the order of events cannot be recovered.

    `named`: the servers were logged. Otherwise they come from rotation.py, and have one worker each.
    """
    if log.server is None or log.duration_ns is None:
        return None
    windows = Windows(log)
    if len(windows.rows) < max(MIN_REQUESTS, len(log.start_ns) // 10) or not windows.is_usable():
        return None
    window = windows.busiest()
    members = np.flatnonzero(server_traits.in_service(window.visits, len(log.servers)))
    if len(members) > min(MAX_SERVERS, len(window.rows) // MIN_PER_SERVER) or not window.visits.stay.any():
        return None
    return _Fitter(log, current, windows, window, _in_configured_order(members, log, current, window), named).result()


def _in_configured_order(members: Indices, log: Requests, current: CurrentSetup, window: Window) -> Indices:
    """By address. If the log has other names, as it does for host names, the busiest servers are taken to have the largest weights."""
    places = {address: place for place, address in enumerate(current.addresses)}
    if all(log.servers[member] in places for member in members):
        return members[np.argsort([places[log.servers[member]] for member in members])]
    if len(current.weights) != len(members):
        return members
    weights, requests = np.array(current.weights), np.bincount(window.visits.server, minlength=len(log.servers))[members]
    assigned = np.sort(weights)[ranked(np.argsort(requests, kind="stable"))]
    return members[np.argsort(assigned, kind="stable")][ranked(np.argsort(weights, kind="stable"))]


class _Fitter:
    """Infers the setup from the busiest window, and then reconstructs the whole log. Arrays have a value for each name in the log."""

    def __init__(self, log: Requests, current: CurrentSetup, windows: Windows, window: Window, members: Indices, named: bool):
        self._log, self._current, self._windows, self._window, self._members = log, current, windows, window, members
        self._count, self._named = len(log.servers), named
        self._rotating = window.visits.drift() < MAX_DRIFT and (
            current.strategy is None or family(current.strategy) == "round_robin" or window.visits.rotation() is not None
        )
        self._rates = server_traits.shares(window.visits, self._count)
        self._notes: list[Phrase] = []
        self._steps = int(np.clip(STEP_BUDGET // len(windows.rows), MIN_STEPS, MAX_STEPS))
        self._limit = self._connection_limit()
        self._inferred = self._infer_workers()
        self._workers, self._workers_from = self._choose_workers()
        self._queues = self._workers_from != "guessed"
        if self._queues and not self._limit:  # a limited connection is occupied during the round trip too
            windows.deduct_transit()
            self._window = window = windows.busiest()
        self._visits, work = self._reconstructed(window, self._steps)
        self._speeds = (
            np.ones(self._count) if is_hashing(current.strategy) else server_traits.speeds(window.visits.server, work, self._count)
        )
        self._work = work * self._speeds[window.visits.server]

    def _allows(self, workers: int) -> bool:
        """Whether the log is consistent with this number of workers on every server."""
        return all(found.allows(workers) for _servers, found in self._inferred)

    def result(self) -> ServerFit:
        """The fit of the whole log."""
        disturbed, named = self._disturbed(), self._named
        pool, strategy_from = self._pool(disturbed)
        window, order = self._window, np.argsort(self._visits.start - self._window.lead, kind="stable")
        transit = self._windows.transit_ns / 2
        outside = window.duration - window.lead - window.visits.stay
        overhead = float(np.median(outside)) + transit
        arrivals = (self._visits.start - window.lead)[order]
        response = (window.lead - transit + window.visits.stay + overhead)[order]
        scale = 1.0 if disturbed else self._scale(pool, arrivals, self._work[order], response - overhead)
        demand, start = self._whole_log(scale)
        pool = pool if self._queues else self._covering(pool, demand)
        estimated = Estimated(arrivals, response, scale * self._work[order], scale != 1.0, overhead)
        slowdown = -dependence(self._visits, self._work, np.ones(len(order), bool), int(pool.workers.max()))
        calibration = held_out(estimated, pool, True, slowdown)
        unsure, current, names = self._unsure(), self._current, [self._log.servers[member] for member in self._members]
        strategy = current.strategy if strategy_from == "given" else None
        total = current.servers if current.servers == int(pool.workers.sum()) != len(pool.workers) else None
        weights = self._configured_weights() if is_hashing(strategy) else pool.weights  # popular keys are not weights
        fitted = Fitted(
            groups=server_traits.groups(replace(pool, weights=weights)),
            strategy=strategy or pool.strategy,
            servers_from="log",
            workers_from=self._workers_from,
            strategy_from=strategy_from,
            named=named,
            total_workers=total,
            overhead_ms=round(overhead / MS, 3),
            unsure=unsure,
            work_error=self._work_error(pool, unsure, disturbed, named),
            explanations=self._explanations(),
            verdict=calibration.verdict,
            disturbed=disturbed,
            coarse=window.ticks is not None,
            max_connections=self._limit,
            foreign=current.foreign(names) if named else 0,
            transfer_ms=transfer_times(response, (outside - np.median(outside)).clip(0)[order]),
        )
        if fitted.foreign:
            self._notes.append(Phrase(fit_notes.FOREIGN_SERVERS, count=fitted.foreign))
        elif current.addresses and not set(names) <= set(current.addresses) and (np.ptp(pool.speeds) or np.ptp(pool.workers)):
            self._notes.append(Phrase(fit_notes.PAIRED_BY_ORDER))
        if current.servers not in (None, fitted.servers, total):
            self._notes.append(Phrase(fit_notes.OTHER_COUNT, logged=fitted.servers, given=current.servers))
        notes = self._notes + fit_notes.of_servers(fitted, self._queues, current.strategy is not None)
        return ServerFit(demand, start, self._queues, fitted, calibration, notes)

    def _infer_workers(self) -> list[tuple[NDArray[np.bool_], Workers]]:
        """For each level of request rate, its servers and their workers; the level with the most requests first."""
        requests = np.bincount(self._window.visits.server, minlength=self._count)
        sizes = sorted((self._rates == rate for rate in np.unique(self._rates)), key=lambda servers: -int(requests[servers].sum()))
        if len(sizes) > MAX_SIZES or requests[sizes[-1]].sum() < MIN_REQUESTS:
            sizes = [np.ones(self._count, bool)]
        workers = np.full(self._count, MAX_WORKERS)
        found: list[tuple[NDArray[np.bool_], Workers]] = []
        for servers in sizes:
            inferred = infer(self._window, servers, workers, self._rotating)
            if found and inferred.allows(found[0][1].best):
                inferred = replace(inferred, best=found[0][1].best)
            workers[servers] = inferred.best
            found.append((servers, inferred))
        return found

    def _choose_workers(self) -> tuple[Indices, Origin]:
        current, usual, servers = self._current, self._inferred[0][1], len(self._members)
        if current.workers:
            if not self._allows(current.workers):
                self._notes.append(Phrase(fit_notes.OTHER_WORKERS, given=current.workers, logged=usual.best))
            return np.full(self._count, current.workers), "given"
        if not self._named:
            return np.ones(self._count, np.int64), _FROM_LOG
        each, rest = divmod(current.servers or 0, servers)
        if each > 1 and not rest and not current.addresses and usual.allows(each):  # the user counted the workers of all servers
            return np.full(self._count, each), "given"
        workers = np.ones(self._count, np.int64)
        for chosen, found in self._inferred:
            workers[chosen] = min(found.best, self._limit or found.best)
        return workers, "log" if self._limit or any(found.queues for _servers, found in self._inferred) else "guessed"

    def _covering(self, pool: Pool, demand: NDArray[np.int64]) -> Pool:
        """`pool` with enough workers that no request queues, as none did in the log."""
        workers = Overlap(self._log.start_ns, demand).workers(pool, self._current.strategy)
        return replace(pool, workers=np.maximum(pool.workers, workers))

    def _reconstructed(self, window: Window, steps: int, seed: int = 0) -> tuple[Visits, Floats]:
        """The visits and the time that each spent in service."""
        if not self._queues:
            return window.visits, window.visits.stay
        visits = window.resolved(self._workers, self._rotating, steps, seed)
        return visits, visits.work(self._workers).clip(0)

    def _pool(self, disturbed: bool) -> tuple[Pool, Origin]:
        """The servers with the given strategy, unless the log contradicts it. Faults and limits disturb every strategy's pattern."""
        members, weights = self._members, self._configured_weights()
        given, rates = self._current.strategy and family(self._current.strategy), self._rates[members] / self._rates[members].min()
        aware = Pool(self._workers[members], self._speeds[members], weights, "least_connections", self._limit)
        near = self._limit or np.allclose(weights / weights.sum(), rates / rates.sum(), rtol=0.1)
        fixed = replace(aware, weights=weights if near else rates)
        pools = [replace(aware if name in server_traits.LOAD_AWARE else fixed, strategy=name) for name in STRATEGIES]
        named = next((pool for pool in pools if pool.strategy == given), None)
        in_turn = replace(fixed, strategy="round_robin")
        if named and (len(members) == 1 or disturbed or self._limit or (self._rotating and given == "round_robin")):
            return named, "given"
        if len(members) == 1 or (self._rotating and given != "least_connections"):
            best, origin = in_turn, _FROM_LOG
        else:
            capacity = aware.speeds * aware.workers
            pools += [
                replace(pool, weights=capacity / capacity.min())
                for pool in pools
                if pool.strategy in server_traits.LOAD_AWARE and np.ptp(capacity) and not (named and np.ptp(weights))
            ]
            scores = [
                server_traits.misfit(self._visits, self._window.lead, self._work, pool, self._window.ticks is not None) for pool in pools
            ]
            if named:
                score, place = min((scores[at], at) for at, pool in enumerate(pools) if pool.strategy == given)
                if score < 2 * min(scores) + 2:
                    return pools[place], "given"
            best, origin = (in_turn, _FROM_LOG) if self._rotating else (pools[int(np.argmin(scores))], "guessed")
        self._notes += [fit_notes.other_strategy(best.strategy)] * bool(given)
        return best, origin

    def _connection_limit(self) -> int | None:
        """The requests that a server had when the proxy released a queued one to it, plus that one; None if hardly any was queued."""
        if self._log.queued_ns is None:
            return None
        queued = self._log.queued_ns[self._window.rows] > 2 * MS
        return int(np.median(found_in_flight(self._window.visits)[queued])) + 1 if queued.mean() > 0.01 else None

    def _configured_weights(self) -> Floats:
        """The weights of the configuration if it has the servers of the log; otherwise equal weights."""
        names = [self._log.servers[member] for member in self._members]
        by_address = dict(zip(self._current.addresses, self._current.weights, strict=False))
        # A log may have resolved addresses where the configuration has host names. Then only the order can pair them.
        has_same_names = all(name in by_address for name in names)
        weights = [by_address[name] for name in names] if has_same_names else list(self._current.weights)
        if len(weights) == len(names) and 0 < min(weights) < max(weights):
            return np.array(weights, float)
        return np.ones(len(names))

    def _disturbed(self) -> bool:
        """Whether requests failed, were retried or had no server. Adds a note if so."""
        log, served = self._log, self._windows.served
        retried = 0 if log.attempts is None else int(np.count_nonzero(served & (log.attempts > 1)))
        others = len(served) - len(self._windows.rows)
        if retried + others:
            self._notes.append(Phrase(fit_notes.UNSERVED, unserved=others, retried=retried))
        return retried + others > MAX_DISTURBED * len(served) or server_traits.has_outage(self._window.visits, self._members)

    def _scale(self, pool: Pool, start: Floats, work: Floats, response: Floats) -> float:
        """The factor within SCALES at which a replay has the logged mean latency; 1 where the service times need no correction."""
        if self._window.ticks is None or not self._queues or pool.strategy not in server_traits.LOAD_AWARE:
            return 1.0
        means = [np.mean([np.log(pool.serve(start, scale * work, seed).stay.mean()) for seed in (0, 1)]) for scale in SCALES]
        return float(np.interp(np.log(response.mean()), means, SCALES))

    def _unsure(self) -> float:
        """The variance between two reconstructions, as a fraction of the variance between requests."""
        if self._window.ticks is None or not self._queues:
            return 0.0
        other = self._reconstructed(self._window, min(self._steps, 2 * STEPS), seed=1)[1] * self._speeds[self._visits.server]
        return round(min(float(np.var(other - self._work) / max(2 * float(np.var(self._work)), 1.0)), 1.0), 3)

    def _work_error(self, pool: Pool, unsure: float, disturbed: bool, named: bool) -> float:
        """The measured error for this kind of log, plus that of rounding to milliseconds, which includes the proxy's overhead."""
        error = 0.004 + (0.006 + 0.05 * unsure) * (self._window.ticks is not None) + 0.02 * disturbed + 0.008 * (not named)
        error += 0.008 * bool(np.ptp(pool.speeds)) + 0.012 * bool(self._limit)
        error += 0.01 * (self._window.ticks is not None and pool.strategy in server_traits.LOAD_AWARE)
        rounded = not np.any(self._window.duration % MS)
        return round(min(float(np.hypot(error, 0.5 * MS * rounded / max(float(self._work.mean()), 1.0))), 0.3), 4)

    def _explanations(self) -> tuple[Explanation, ...]:
        """The ends of the plausible range of workers, unless they were given."""
        usual, found = self._inferred[0][1], []
        if self._workers_from == "given" or self._limit or not self._named:
            return ()
        factors = {usual.low / usual.best, (usual.high if usual.queues else min(4 * usual.best, MAX_WORKERS)) / usual.best}
        if len(self._inferred) > 1 and self._window.ticks is not None and (most := int(self._workers.max())) >= OVERESTIMATED_FROM:
            factors.add((most - 1) / most)
        for factor in sorted(factors - {1.0}):
            workers = np.maximum(np.rint(self._workers * factor), 1).astype(np.int64)
            work = self._window.resolved(workers, self._rotating, STEPS).work(workers).clip(0) * self._speeds[self._visits.server]
            found.append(Explanation(differs="workers", workers=factor, work=round(float(work.sum() / self._work.sum()), 4)))
        return tuple(found)

    def _whole_log(self, scale: float) -> tuple[NDArray[np.int64], NDArray[np.int64] | None]:
        """The work of every request, and the arrivals if they were sampled."""
        log = self._log
        demand = np.zeros(len(log.start_ns), np.int64)
        start = log.start_ns.copy() if self._window.ticks is not None and self._queues else None
        for window, inner in self._windows.all():
            is_known = np.array_equal(window.rows, self._window.rows)
            visits, work = (self._visits, self._work) if is_known else self._reconstructed(window, self._steps)
            work = scale * (work if is_known else work * self._speeds[visits.server])
            rows = window.rows[inner]
            demand[rows] = _in_microseconds(work[inner].clip(0, MAX_NS)) if self._queues else work[inner].clip(0, MAX_NS)
            if start is not None:
                start[rows] = window.origin + _in_microseconds((visits.start - window.lead)[inner])
        self._fill(demand)
        return demand, start

    def _fill(self, demand: NDArray[np.int64]) -> None:
        """A failed or retried request gets the work of a served one. One that the proxy answered itself gets none."""
        log, served, donors = self._log, self._windows.served, self._windows.rows
        assert log.server is not None
        for part in parts(len(demand)):
            failed = ~served[part] & ((log.server[part] >= 0) | (log.status is not None and log.status[part] >= 500))
            rows = part.start + np.flatnonzero(failed if log.attempts is None else failed | (log.attempts[part] > 1))
            demand[rows] = demand[donors[rows * len(donors) // len(demand) * 7919 % len(donors)]]


def _in_microseconds(times: Floats) -> Column:
    """Times in ns, rounded to whole microseconds so that they can be stored compactly."""
    return np.rint(times / 1000).astype(np.int64) * 1000
