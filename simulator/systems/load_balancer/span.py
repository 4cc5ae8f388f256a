"""Metrics for the part of a run after a Mark, including requests that were sent before it."""

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from simulator.parts.load.histogram import Histogram
from simulator.systems.load_balancer.judgement import Judged, verdict
from simulator.systems.load_balancer.layout import OK, TOTAL
from simulator.systems.load_balancer.summary import latency


@dataclass(frozen=True, slots=True)
class Mark:
    """A snapshot of the outcome counters and the latency histogram."""

    at_ns: int
    outcomes: NDArray[np.int64]
    latencies: NDArray[np.int64]


def mark(run: Judged) -> Mark:
    """Take a snapshot of a running load balancer."""
    return Mark(run.now_ns, run.state.outcomes[TOTAL].copy(), run.state.histogram.copy())


def since(run: Judged, before: Mark) -> dict[str, object]:
    """The summary of the time since `before`. The run must have no warm-up, whose requests are missing from the histogram."""
    assert run.warm_ns == 0, "the run must have no warm-up"
    counts = run.state.outcomes[TOTAL] - before.outcomes
    stable = verdict(run, before.at_ns).stable
    histogram = Histogram(run.state.histogram - before.latencies, 0, run.state.cells["latency_max"].item())
    return {
        "ok": int(counts[OK]),
        "failed": int(counts[OK + 1 :].sum()),
        "in_system": run.state.cells["in_system"].item(),
        "stable": stable,
        "latency_ms": latency(histogram, stable),
    }
