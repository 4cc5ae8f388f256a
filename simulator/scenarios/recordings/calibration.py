"""Calibration: compares a log's response times with those of a replay on the current servers, to rate the model's reliability."""

from collections.abc import Callable
from dataclasses import dataclass

import numpy as np

from simulator.engine.clock import MS
from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.recordings.demand import Fit, Sample
from simulator.scenarios.recordings.queues import Floats

SHARES = (0.01, *(step / 20 for step in range(1, 19)), 0.925, 0.95, 0.975, 0.99, 0.995, 0.999)
"""The quantiles at which the distributions are compared."""

FIGURES = {"p50": 0.5, "p90": 0.9, "p99": 0.99}
GOOD, ROUGH = (0.1, 0.15), (0.3, 0.4)
"""Relative tolerances beyond sampling error: for each statistic, and for the slowdown under load."""

BATCHES = 10
"""The number of batches used to estimate sampling error."""

STRATEGIES = {
    "power_of_two": N_("power of two choices"), "least_connections": N_("least connections"), "round_robin": N_("round robin"),
    "random": N_("random selection")}

_GIVEN = N_("A replay on {servers} servers with {strategy}")
_FOUND = N_("The best fit for the log is {servers} servers with {strategy}. A replay on that setup")
VERDICTS = {
    "good": N_("{replay} matches the logged latencies, including at peak load. The model is reliable."),
    "rough": N_("{replay} roughly matches the logged latencies. Use this model to rank strategies rather than to predict exact latencies."),
    "poor": N_("{replay} does not match the log. Latencies from this model are unreliable."),
    "unhurried": N_("{replay} slows down at peak load, but the logged latencies barely change. Latencies from this model are "
                    "unreliable. If each server handles several requests concurrently, enter the total number of workers as the number "
                    "of servers."),
}


@dataclass(frozen=True)
class Calibration:
    """Logged and replayed response times in ns: quantiles at SHARES, and means. `given` is False if the server count was estimated."""

    servers: int
    strategy: str
    given: bool
    verdict: str
    log: Floats
    replay: Floats
    log_mean: float
    replay_mean: float

    @property
    def trusted(self) -> bool:
        """Whether the model's latencies are usable."""
        return self.verdict in ("good", "rough")

    @property
    def sentence(self) -> Phrase:
        """The verdict."""
        replay = Phrase(_GIVEN if self.given else _FOUND, servers=self.servers, strategy=Phrase(STRATEGIES[self.strategy]))
        return Phrase(VERDICTS[self.verdict], replay=replay)

    def document(self, render: Callable[[str], object]) -> dict[str, object]:
        """The calibration as JSON. `render` converts the sentence."""
        return {
            "servers": self.servers, "strategy": self.strategy, "given": self.given, "verdict": self.verdict, "trusted": self.trusted,
            "sentence": render(self.sentence), "shares": list(SHARES),
            **{name: _distribution(times, mean) for name, times, mean in (
                ("log", self.log, self.log_mean), ("replay", self.replay, self.replay_mean))}}


def compared(log: Sample, replay: Fit, given: bool) -> Calibration:
    """Compare `log` with a replay of it."""
    replay_quantiles, log_quantiles = np.quantile(replay.response, SHARES), np.quantile(log.response, SHARES)
    means = float(replay.response.mean()), float(log.response.mean())
    figures = [means, *((replay_quantiles[SHARES.index(share)], log_quantiles[SHARES.index(share)]) for share in FIGURES.values())]
    tolerances = _sampling_error(log.response)
    error = max(abs(replayed / max(logged, 1.0) - 1) - noise for (replayed, logged), noise in zip(figures, tolerances, strict=True))
    slowdown = replay.steeper * float(log.concurrency.mean())
    return Calibration(replay.servers, replay.strategy, given, _verdict(error, slowdown), log_quantiles, replay_quantiles, means[1],
                       means[0])


def _sampling_error(response: Floats) -> Floats:
    """The relative sampling error between two such logs, for the mean and FIGURES: two standard errors, estimated from batches."""
    batches = np.array([[batch.mean(), *np.quantile(batch, list(FIGURES.values()))]
                        for batch in np.array_split(response, BATCHES) if len(batch)])
    errors = batches.std(axis=0, ddof=1) / len(batches)**0.5 if len(batches) > 1 else np.zeros(1 + len(FIGURES))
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
