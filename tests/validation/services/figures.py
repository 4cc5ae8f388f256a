"""Reduces requests, real or simulated, to the figures and the verdict of a case."""

import math
from collections.abc import Sequence
from dataclasses import dataclass
from statistics import median_low

import numpy as np

from tests.validation.services.cases import Case, System
from tests.validation.services.store import Request

MEETS, MISSES, RECOVERS, NEVER = "meets SLO", "misses SLO", "recovers", "never recovers"
POSITIVE = (MEETS, RECOVERS)
SLO_ERRORS = 0.01
WINDOW_S, DEGRADED_SHARE = 5, 0.05


@dataclass(frozen=True)
class Figures:
    """Percentiles are of successful requests, and only steady cases have them. They are infinite if the queue grows without bound."""

    goodput_per_s: float
    errors: float
    verdict: str
    p50_ms: float | None = None
    p99_ms: float | None = None
    recovery_s: float | None = None


def slo_verdict(system: System, p99_ms: float, errors: float) -> str:
    return MEETS if p99_ms <= system.slo_ms and errors <= SLO_ERRORS else MISSES


def figures(system: System, case: Case, runs: Sequence[Sequence[Request]]) -> Figures:
    """Of the requests of all runs together. After a slowdown, the median run gives the verdict."""
    latencies = [request.latency_ms for run in runs for request in run if request.latency_ms is not None]
    goodput_per_s, errors = len(latencies) / len(runs) / case.seconds, 1 - len(latencies) / sum(map(len, runs))
    if case.slowdown_end_s is not None:
        recovery_s = median_low(_recovery_s(system, case, run) for run in runs)
        return Figures(goodput_per_s, errors, NEVER if math.isinf(recovery_s) else RECOVERS, recovery_s=recovery_s)
    p50_ms, p99_ms = map(float, np.percentile(latencies, [50, 99])) if latencies else (math.inf, math.inf)
    return Figures(goodput_per_s, errors, slo_verdict(system, p99_ms, errors), *((p50_ms, p99_ms) if case.is_steady else ()))


def _recovery_s(system: System, case: Case, run: Sequence[Request]) -> float:
    """From the end of the slowdown to the end of the last window in which too many requests failed or were too slow."""
    start_s, end_s = case.slowdown_end_s, system.length_s(case)
    for until_s in range(end_s, start_s, -WINDOW_S):
        window = [request.latency_ms for request in run if until_s - WINDOW_S <= request.sent_ms / 1000 < until_s]
        if sum(latency_ms is None or latency_ms > system.slo_ms for latency_ms in window) > DEGRADED_SHARE * len(window):
            return math.inf if until_s == end_s else until_s - start_s
    return 0
