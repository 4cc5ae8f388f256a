"""Compares the highest load that distviz predicts from an application's traces with the measured one."""

import lzma
import math
import tempfile
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import pairwise
from pathlib import Path

import numpy as np

import distviz
from tests.validation.applications import store
from tests.validation.applications.definitions import Application
from tests.validation.applications.store import Run

TOLERANCE = 0.2
SIMULATED_REQUESTS = 10_000


@dataclass(frozen=True)
class Prediction:
    """The highest load in requests/s, with its range, and the verdicts of runs at the measured loads.

    too_optimistic: those that meet the SLO although no real run did. confident: those of them without a note on a guess or a limit.
    """

    low: float
    as_drawn: float
    high: float
    calibration: str
    too_optimistic: int
    confident: int

    def contains(self, real_per_s: float) -> bool:
        return self.low <= real_per_s <= self.high

    def is_close(self, real_per_s: float) -> bool:
        return abs(self.as_drawn / real_per_s - 1) <= TOLERANCE


@dataclass(frozen=True)
class Result:
    """For the traces of one load: `plain` without options, and `informed` with the true workers and cores."""

    plain: Prediction
    informed: Prediction


def pooled_p99_ms(runs: Sequence[Run]) -> float:
    return float(np.quantile(np.concatenate([run.latencies_ms for run in runs]), 0.99, method="inverted_cdf"))


def find_highest_load(rounds: Sequence[Sequence[Run]], slo_ms: float) -> float:
    """Interpolates log p99 between the first load that misses the SLO and the one before it. Beyond the measured loads, it is their end."""
    points = [(runs[0].rate_per_s, pooled_p99_ms(runs)) for runs in zip(*rounds, strict=True)]
    if points[0][1] > slo_ms:
        return points[0][0]
    for (lower, met_ms), (higher, p99_ms) in pairwise(points):
        if p99_ms > slo_ms:
            return lower + (higher - lower) * math.log(slo_ms / met_ms) / math.log(p99_ms / met_ms)
    return points[-1][0]


def evaluate(application: Application, load: str) -> Result:
    """`load` is a key of TRACED_LOADS."""
    return Result(predict(application, load), predict(application, load, threads=application.threads, cores=application.cores))


def predict(application: Application, load: str, **limits: object) -> Prediction:
    """`limits` are as for `distviz.read_traces`."""
    with tempfile.TemporaryDirectory() as scratch:
        file = Path(scratch) / "traces.jsonl"
        file.write_bytes(lzma.decompress(store.traces_file(application.name, load).read_bytes()))
        scenario = distviz.read_traces(file, sampling_rate=1, **limits)
    objective = f"p99 <= {application.slo_ms} ms, at most 1 % errors"
    answer = distviz.ask(scenario, "capacity", objective=objective, jobs=1)
    by_load = zip(*store.load_rounds(application.name), strict=True)
    missed = [runs[0].rate_per_s for runs in by_load if all(pooled_p99_ms([run]) > application.slo_ms for run in runs)]
    summaries = [_simulate(scenario, rate_per_s, objective) for rate_per_s in missed]
    wrong = [summary for summary in summaries if summary["objective"]["met"]]
    confident = sum("objective" not in summary.get("guess_note_on", ()) for summary in wrong)
    ends = answer.pessimistic.value, answer.as_drawn.value, answer.optimistic.value
    return Prediction(*ends, answer.calibration["verdict"], len(wrong), confident)


def _simulate(scenario: distviz.Scenario, rate_per_s: float, objective: str) -> dict:
    options = {"parts.0.arrivals.rate_per_s": rate_per_s, "duration_s": math.ceil(SIMULATED_REQUESTS / rate_per_s)}
    return distviz.simulate(scenario, options, objective=objective).summary
