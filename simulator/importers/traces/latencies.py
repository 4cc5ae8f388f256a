"""Compares the latencies of an imported scenario with the traced ones."""

from collections.abc import Mapping
from typing import NamedTuple

import numpy as np

from simulator.engine.clock import MS
from simulator.importers.diagram.common import rounded, shortened
from simulator.importers.traces.graph import CallGraph
from simulator.importers.traces.names import EndpointKey
from simulator.importers.traces.traffic import entries
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.play import prepare
from simulator.scenarios.trace_calibration import MAX_ENTRIES, REQUESTS_FOR_P99, Entry, Latencies, TraceCalibration, fingerprint

QUANTILES = {"p50": 0.5, "p90": 0.9, "p99": 0.99}
MAX_EVENTS = 600_000
"""A calibration run is shortened to this size, which takes seconds even before the kernel is compiled."""


class LatencyComparison(NamedTuple):
    """The latency of an entry endpoint in ms, by quantile. Simulated values are None if no request completed."""

    measured: dict[str, float]
    simulated: dict[str, float | None]


def measured_ms(graph: CallGraph, key: EndpointKey) -> dict[str, float]:
    """The nearest-rank quantiles of an endpoint's root requests. Calls from other services are left out."""
    endpoint = graph.endpoints[key]
    latency_ns = endpoint.latency_ns[list(endpoint.roots)]
    return {name: float(np.quantile(latency_ns, share, method="inverted_cdf")) / MS for name, share in QUANTILES.items()}


def compared(graph: CallGraph, document: ScenarioDocument, seconds: float | None = None) -> dict[EndpointKey, LatencyComparison]:
    """Run the scenario of `graph` for `seconds`, or for its own duration as far as MAX_EVENTS allows."""
    events = max(1.0, document.facts.estimate(document.options, document.duration_ns, {}))
    duration_s = seconds or max(1e-6, document.duration_s * min(1.0, MAX_EVENTS / events))
    simulation = prepare(document.model_copy(update={"duration_s": duration_s}), keep=False)
    simulation.rush()
    return {
        key: LatencyComparison(measured_ms(graph, key), {quantile: called["latency_ms"][quantile] for quantile in QUANTILES})
        for key, called in zip(entries(graph), simulation.summary()["requests"], strict=True)
    }


def calibrated(graph: CallGraph, document: ScenarioDocument) -> TraceCalibration:
    """The calibration to store with the scenario. Of more than MAX_ENTRIES endpoints, those that deviate are kept first."""
    found = [
        Entry(
            name=shortened(" ".join(key)),
            requests=(count := graph.endpoints[key].root_requests),
            measured=_figures(measured, count),
            simulated=_figures(simulated, count),
        )
        for key, (measured, simulated) in compared(graph, document).items()
    ]
    kept = sorted(sorted(range(len(found)), key=lambda number: not found[number].deviates)[:MAX_ENTRIES])
    return TraceCalibration(
        diagram=fingerprint(document.config),
        requests=sum(entry.requests for entry in found),
        entries=[found[number] for number in kept],
        limits_examined=True,
    )


def _figures(quantiles: Mapping[str, float | None], requests: int) -> Latencies:
    p50, p99 = quantiles["p50"], quantiles["p99"] if requests >= REQUESTS_FOR_P99 else None
    return Latencies(p50_ms=p50 and rounded(p50, 4), p99_ms=p99 and rounded(p99, 4))
