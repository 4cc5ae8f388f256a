"""Metrics for the part of a run after a Mark, including requests that were sent before it."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

import numpy as np
from numpy.typing import NDArray

from simulator.parts.load.histogram import Histogram
from simulator.systems.load_balancer import sample_rows
from simulator.systems.load_balancer.judgement import verdict
from simulator.systems.load_balancer.layout import OK, TOTAL
from simulator.systems.load_balancer.summary import latency

if TYPE_CHECKING:
    from simulator.systems.load_balancer.simulation import LoadBalancer


@dataclass(frozen=True, slots=True)
class Mark:
    """A snapshot of the outcome counters and the latency histogram."""

    at_ns: int
    outcomes: NDArray[np.int64]
    latencies: NDArray[np.int64]


def open_and_failed_at(run: "LoadBalancer", times: Sequence[int]) -> list[tuple[int, int]]:
    """Advance through these ascending times in one kernel call, with the samples in between. Does nothing if Python has to intervene."""
    if not run.undisturbed or run.objective or run.now_ns < run.warm_ns or times[-1] >= run.cut.duration_ns:
        return []
    sampled = range(run.recorder.next_ns, times[-1] + 1, run.cut.sample_ns)
    stops = sorted({*times, *sampled})
    rows = sample_rows.advance_through(run, stops)
    run.recorder.take_rows(sampled, rows[np.searchsorted(stops, sampled)])
    totals = rows[np.searchsorted(stops, times), : sample_rows.FIRST_SERVER]
    return [(row[sample_rows.OPEN], row[sample_rows.FAILED]) for row in totals.tolist()]


def mark(run: "LoadBalancer") -> Mark:
    """Take a snapshot of a running load balancer."""
    return Mark(run.now_ns, run.state.outcomes[TOTAL].copy(), run.state.histogram.copy())


def since(run: "LoadBalancer", before: Mark) -> dict[str, object]:
    """The summary of the time since `before`. The run must have no warm-up, whose requests are missing from the histogram."""
    assert run.warm_ns == 0, "the run must have no warm-up"
    counts = run.state.outcomes[TOTAL] - before.outcomes
    stable = verdict(run, before.at_ns).stable
    histogram = Histogram(run.state.histogram - before.latencies, 0, int(run.cells["latency_max"]))
    return {
        "ok": int(counts[OK]),
        "failed": int(counts[OK + 1 :].sum()),
        "in_system": int(run.cells["in_system"]),
        "stable": stable,
        "latency_ms": latency(histogram, stable),
    }
