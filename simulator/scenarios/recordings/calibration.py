"""Calibration: compares a log's response times with those of a replay on the current servers, to rate the model's reliability."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from itertools import pairwise

import numpy as np

from simulator.engine.clock import MS
from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.recordings.demand import Fit, Sample
from simulator.scenarios.recordings.pool import Pool
from simulator.scenarios.recordings.queues import Floats, draws
from simulator.scenarios.recordings.visits import Indices

SHARES = (0.01, *(step / 20 for step in range(1, 19)), 0.925, 0.95, 0.975, 0.99, 0.995, 0.999)
"""The quantiles at which the distributions are compared."""

FIGURES = {"p50": 0.5, "p90": 0.9, "p99": 0.99}
GOOD, ROUGH = (0.1, 0.15), (0.3, 0.4)
"""Relative tolerances beyond sampling error: for each statistic, and for the slowdown under load."""

BATCHES = 10
"""The number of batches used to estimate sampling error."""

STRATEGIES = {
    "power_of_two": N_("power of two choices"),
    "least_connections": N_("least connections"),
    "round_robin": N_("round robin"),
    "random": N_("random selection"),
}

MAX_ALLOWANCE = 0.5
DRAWS = 6
"""The number of replays with held-out service times."""

_GIVEN = N_("A replay on {servers} servers with {strategy}")
_FOUND = N_("The best fit for the log is {servers} servers with {strategy}. A replay on that setup")
_WITH_WORKERS = N_("A replay on {servers} servers of {workers} workers with {strategy}")
_ONE_SERVER = N_("A replay on one server")
_ONE_WITH_WORKERS = N_("A replay on one server of {workers} workers")
_ONE_FOUND = N_("The best fit for the log is one server. A replay on that setup")
VERDICTS = {
    "good": N_(
        "{replay} matches latencies that it was not fitted to: {errors}. This checks the current setup only; each prediction "
        "has its own interval."
    ),
    "rough": N_(
        "{replay} only roughly matches latencies that it was not fitted to: {errors}. Use this model to rank strategies, not to "
        "predict latencies."
    ),
    "poor": N_("{replay} does not match the log: {errors}. Latencies from this model are unreliable."),
    "unhurried": N_(
        "{replay} slows down at peak load, but the logged latencies barely change. Latencies from this model are "
        "unreliable. If each server handles several requests concurrently, enter the number of workers per server."
    ),
}
_ERRORS = N_("p50 is off by {p50} % and p99 by {p99} %, of which sampling error can explain {p50_allowed} % and {p99_allowed} %")
_MORE_ERRORS = N_("{errors}, but the mean is off by {mean} % and p90 by {p90} %")
_UNCONFIRMED = N_(
    "{replay} matches latencies that it was not fitted to: {errors}. That does not confirm the setup, because other numbers "
    "of workers may match as well. Use this model to rank strategies, not to predict latencies."
)
_OTHER_SLOWDOWN = N_(
    "{replay} has about the logged latencies ({errors}), but they depend on the load in another way than in the log. "
    "Check the number of workers per server before you rely on this model."
)

STORED_ONLY = (
    N_("{replay} matches the logged latencies, including at peak load. The model is reliable."),
    N_("{replay} roughly matches the logged latencies. Use this model to rank strategies rather than to predict exact latencies."),
    N_("{replay} does not match the log. Latencies from this model are unreliable."),
    N_(
        "{replay} slows down at peak load, but the logged latencies barely change. Latencies from this model are "
        "unreliable. If each server handles several requests concurrently, enter the total number of workers as the number "
        "of servers."
    ),
)
"""Verdicts that released versions stored. Listing them keeps their translations in the catalogue."""


@dataclass(frozen=True)
class Calibration:
    """Logged and replayed response times in ns: quantiles at SHARES, and means. `given` is False if the server count was estimated.

    allowance: the relative sampling error that is tolerated for the mean and each of FIGURES.
    unconfirmed: the verdict was lowered because the workers are the best of many guesses.
    mixed: the servers have different numbers of workers, and `workers` is their median.
    """

    servers: int
    strategy: str
    given: bool
    verdict: str
    log: Floats
    replay: Floats
    log_mean: float
    replay_mean: float
    allowance: tuple[float, ...] = (0.0,) * (1 + len(FIGURES))
    workers: int = 1
    unconfirmed: bool = False
    mixed: bool = False

    @property
    def trusted(self) -> bool:
        """Whether the model reproduces the current setup. Whether a prediction can be trusted is decided for each one."""
        return self.verdict == "good"

    @property
    def usable(self) -> bool:
        """Whether the model is at least good enough to rank strategies."""
        return self.verdict in ("good", "rough")

    @property
    def sentence(self) -> Phrase:
        """The verdict."""
        names, template = ("mean", *FIGURES), VERDICTS[self.verdict]
        percents = {name: f"{100 * error:.0f}" for name, error in zip(names, self.errors, strict=True)}
        allowed = {f"{name}_allowed": f"{100 * error:.0f}" for name, error in zip(names, self.allowance, strict=True)}
        beyond = {name for name, excess in zip(names, self.errors - self.allowance, strict=True) if excess > GOOD[0]}
        errors = Phrase(_ERRORS, **percents, **allowed)
        if beyond and beyond.isdisjoint(("p50", "p99")):
            errors = Phrase(_MORE_ERRORS, errors=errors, **percents)
        if not beyond and self.verdict in ("rough", "poor"):
            template = _UNCONFIRMED if self.unconfirmed else _OTHER_SLOWDOWN
        return Phrase(template, replay=self._replay(), errors=errors)

    @property
    def errors(self) -> Floats:
        """The relative difference between replay and log, for the mean and each of FIGURES."""
        places = [SHARES.index(share) for share in FIGURES.values()]
        replayed, logged = np.array([self.replay_mean, *self.replay[places]]), np.array([self.log_mean, *self.log[places]])
        errors: Floats = np.abs(replayed / np.maximum(logged, 1.0) - 1)
        return errors

    def _replay(self) -> Phrase:
        several, single = (
            (_WITH_WORKERS, _ONE_WITH_WORKERS)
            if self.workers > 1 and not self.mixed
            else (_GIVEN, _ONE_SERVER)
            if self.given
            else (_FOUND, _ONE_FOUND)
        )
        return Phrase(
            several if self.servers > 1 else single, servers=self.servers, workers=self.workers, strategy=Phrase(STRATEGIES[self.strategy])
        )

    def document(self, render: Callable[[str], object]) -> dict[str, object]:
        """The calibration as JSON. `render` converts the sentence."""
        return {
            "servers": self.servers,
            "strategy": self.strategy,
            "given": self.given,
            "verdict": self.verdict,
            "trusted": self.trusted,
            "sentence": render(self.sentence),
            "shares": list(SHARES),
            "workers": self.workers,
            "tolerance": GOOD[0],
            "allowance": dict(zip(("mean", *FIGURES), self.allowance, strict=True)),
            **{
                name: _distribution(times, mean)
                for name, times, mean in (("log", self.log, self.log_mean), ("replay", self.replay, self.replay_mean))
            },
        }


def compared(log: Sample, replay: Fit, given: bool) -> Calibration:
    """Compare `log` with a replay whose service times were logged, not fitted."""
    unrated = Calibration(
        replay.servers,
        replay.strategy,
        given,
        "",
        np.quantile(log.response, SHARES),
        np.quantile(replay.response, SHARES),
        float(log.response.mean()),
        float(replay.response.mean()),
        tuple(_sampling_error(log.response).tolist()),
        log.workers,
    )
    return _rated(unrated, replay.steeper * float(log.concurrency.mean()))


@dataclass(frozen=True)
class Estimated:
    """Logged requests in order of arrival, with their estimated service times.

    scaled: the service times were scaled so that a replay has the logged mean. overhead_ns: what a replay adds to each request.
    """

    start: Floats
    response: Floats
    work: Floats
    scaled: bool
    overhead_ns: float = 0.0


def held_out(log: Estimated, pool: Pool, given: bool, slowdown: float) -> Calibration:
    """Cross-validate the fit: each block of the log is replayed with the service times of its neighbour.

    A request's own service time would reproduce its latency whether the model is right or not. `slowdown`: see `_verdict`.
    """
    count = len(log.start)
    edges = np.linspace(0, count, min(BATCHES, count // 2 * 2) + 1).astype(int)
    blocks = [np.arange(first, last) for first, last in pairwise(edges)]
    work = log.work * _fold_scales(log, pool, blocks) if log.scaled else log.work
    replays = []
    for seed in range(DRAWS):
        mixed = [block[np.argsort(draws(f"held out/{seed}/{number}", len(block)))] for number, block in enumerate(blocks)]
        borrowed = np.concatenate([np.resize(mixed[number ^ 1], len(block)) for number, block in enumerate(blocks)])
        response = pool.serve(log.start, work[borrowed], seed).stay + log.overhead_ns
        replays.append([response.mean(), *np.quantile(response, SHARES)])
    middle = np.median(replays, axis=0)
    spread = np.log(np.maximum(replays, 1.0)).std(axis=0, ddof=1)[[0, *(1 + SHARES.index(share) for share in FIGURES.values())]]
    allowance = np.minimum(2.5 * spread, MAX_ALLOWANCE)
    return _rated(
        Calibration(
            len(pool.workers),
            pool.strategy,
            given,
            "",
            np.quantile(log.response, SHARES),
            middle[1:],
            float(log.response.mean()),
            float(middle[0]),
            tuple(allowance.tolist()),
            int(np.median(pool.workers)),
            mixed=bool(np.ptp(pool.workers)),
        ),
        slowdown,
    )


def _fold_scales(log: Estimated, pool: Pool, blocks: list[Indices]) -> Floats:
    """Factors that refit the scale of the service times on the even and on the odd blocks alone, to first order."""
    response, scales = pool.serve(log.start, log.work).stay + log.overhead_ns, np.ones(len(log.work))
    for fold in (np.concatenate(blocks[0::2]), np.concatenate(blocks[1::2])):
        logged, replayed, work = (max(float(times[fold].mean()), 1.0) for times in (log.response, response, log.work))
        scales[fold] = (logged / replayed) ** min(work / replayed, 1.0) ** 1.5
    return scales


def _rated(calibration: Calibration, slowdown: float) -> Calibration:
    return replace(calibration, verdict=_verdict(float(np.max(calibration.errors - calibration.allowance)), slowdown))


def _sampling_error(response: Floats) -> Floats:
    """The relative sampling error between two such logs, for the mean and FIGURES: two standard errors, estimated from batches."""
    batches = np.array(
        [[batch.mean(), *np.quantile(batch, list(FIGURES.values()))] for batch in np.array_split(response, BATCHES) if len(batch)]
    )
    errors = batches.std(axis=0, ddof=1) / len(batches) ** 0.5 if len(batches) > 1 else np.zeros(1 + len(FIGURES))
    noise: Floats = 2 * 2**0.5 * errors / np.maximum(batches.mean(axis=0), 1.0)
    return noise


def _verdict(error: float, slowdown: float) -> str:
    """Rate the fit. `error` is the largest relative difference, and `slowdown` the replay's excess slowdown at mean concurrency."""
    for verdict, (max_error, max_slowdown) in (("good", GOOD), ("rough", ROUGH)):
        if error <= max_error and abs(slowdown) <= max_slowdown:
            return verdict
    return "unhurried" if slowdown > GOOD[1] and error <= ROUGH[0] else "poor"


def _distribution(times: Floats, mean: float) -> dict[str, object]:
    figures = {f"{name}_ms": float(times[SHARES.index(share)]) / MS for name, share in FIGURES.items()}
    return {"mean_ms": mean / MS, **figures, "ms": [float(f"{time / MS:.4g}") for time in times]}
