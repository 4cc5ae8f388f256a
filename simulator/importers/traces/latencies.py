"""Compares the latencies of an imported scenario with the traced ones."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from math import ceil, sqrt

import numpy as np

from simulator.engine.clock import MS
from simulator.importers.diagram.common import rounded, shortened
from simulator.importers.traces.arrays import Times
from simulator.importers.traces.graph import CallGraph
from simulator.importers.traces.names import EndpointKey
from simulator.importers.traces.targets import Target
from simulator.importers.traces.traffic import entries
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.play import Playing, prepare
from simulator.scenarios.trace_calibration import (
    MAX_ALLOWANCE,
    MAX_ENTRIES,
    REQUESTS_FOR_P99,
    Entry,
    Latencies,
    TraceCalibration,
    fingerprint,
)

QUANTILES = {"p50": 0.5, "p90": 0.9, "p99": 0.99}
MAX_EVENTS = 600_000
"""A calibration run is shortened to this size, which takes seconds even before the kernel is compiled."""
_DRAWS, _BLOCK, _TINY_MS = 200, 25, 1e-6


def measured_ms(graph: CallGraph, key: EndpointKey) -> dict[str, float]:
    """The nearest-rank quantiles of an endpoint's root requests. Calls from other services are left out."""
    endpoint = graph.endpoints[key]
    latency_ns = endpoint.latency_ns[list(endpoint.roots)]
    return {name: float(np.quantile(latency_ns, share, method="inverted_cdf")) / MS for name, share in QUANTILES.items()}


def _prepare(document: ScenarioDocument, keep: bool = False) -> Playing:
    events = max(1.0, document.facts.admission.estimate(document.options, document.duration_ns, {}))
    duration_s = max(1e-6, document.duration_s * min(1.0, MAX_EVENTS / events))
    return prepare(document.model_copy(update={"duration_s": duration_s}), keep=keep)


def calibrated(graph: CallGraph, document: ScenarioDocument) -> TraceCalibration:
    """The calibration to store with a scenario in which nothing queues."""
    simulation = _prepare(document)
    simulation.rush()
    simulated = zip(entries(graph), simulation.summary()["requests"], strict=True)
    found = [_entry(graph, key, called["latency_ms"]) for key, called in simulated]
    return _calibration(document, found)


def calibrated_with_queueing(
    graph: CallGraph, document: ScenarioDocument, variants: Iterable[ScenarioDocument], targets: Mapping[EndpointKey, Target]
) -> TraceCalibration:
    """The same for one with limits. Like a server span, a simulated latency starts when the request gets a thread.

    variants: what is run instead of `document`, until every figure matches. Each figure is that of the closest run.
    """
    runs: list[Mapping[str, list[float]]] = []
    found: list[Entry] = []
    for variant in variants:
        runs.append(_server_spans_ms(variant))
        found = [_closest_entry(graph, key, [run[".".join(targets[key])] for run in runs]) for key in entries(graph)]
        if not any(entry.deviates for entry in found):
            break
    return _calibration(document, found)


def _closest_entry(graph: CallGraph, key: EndpointKey, runs_ms: Sequence[list[float]]) -> Entry:
    runs, measured = [np.array(times_ms) for times_ms in runs_ms if times_ms], measured_ms(graph, key)
    if not runs:
        return _entry(graph, key, dict.fromkeys(QUANTILES))
    simulated = {}
    for name, share in QUANTILES.items():
        figures = np.array([np.quantile(times_ms, share, method="inverted_cdf") for times_ms in runs])
        simulated[name] = float(figures[np.abs(figures - measured[name]).argmin()])
    allowance = _sampling_errors(runs[0], graph.endpoints[key].root_requests)
    return _entry(graph, key, simulated).model_copy(update={"allowance": allowance})


def _server_spans_ms(document: ScenarioDocument) -> defaultdict[str, list[float]]:
    """The durations of the clients' successful calls, by endpoint, in the order in which they ended."""
    clients = {f"{part['name']}-0" for part in document.config["parts"] if part["kind"] == "clients"}
    found: defaultdict[str, list[float]] = defaultdict(list)
    for block in _prepare(document, keep=True).columns("calls"):
        columns = (block[name] for name in ("caller", "outcome", "endpoint", "began_ns", "left_ns"))
        for caller, outcome, endpoint, began_ns, left_ns in zip(*columns, strict=True):
            if caller in clients and outcome == "ok":
                found[endpoint].append((left_ns - began_ns) / MS)
    return found


def _sampling_errors(times_ms: Times, traced: int) -> dict[str, float]:
    """Twice the relative standard error of the difference between each figure of `traced` requests and that of all `times_ms`.

    A queue slows down consecutive requests, so the bootstrap draws blocks of them.
    """
    count = min(traced, len(times_ms))
    starts = np.random.default_rng(0).integers(len(times_ms), size=(_DRAWS, ceil(count / _BLOCK), 1))
    drawn = times_ms[(starts + np.arange(_BLOCK)) % len(times_ms)].reshape(_DRAWS, -1)[:, :count]
    scale = 2 * sqrt(count / traced + count / len(times_ms))
    spreads = {name: np.log(np.quantile(drawn, QUANTILES[name], axis=1) + _TINY_MS).std() for name in ("p50", "p99")}
    return {name: round(min(MAX_ALLOWANCE, scale * float(spread)), 3) for name, spread in spreads.items()}


def _entry(graph: CallGraph, key: EndpointKey, simulated: Mapping[str, float | None]) -> Entry:
    count = graph.endpoints[key].root_requests
    measured = _figures(measured_ms(graph, key), count)
    return Entry(name=shortened(" ".join(key)), requests=count, measured=measured, simulated=_figures(simulated, count))


def _calibration(document: ScenarioDocument, found: list[Entry]) -> TraceCalibration:
    """Of more than MAX_ENTRIES endpoints, those that deviate are kept first."""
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
