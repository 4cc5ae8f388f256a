"""Builds a scenario from a call graph, and compares its latencies with the traced ones."""

from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import numpy as np

from simulator.engine.clock import MS, S
from simulator.engine.words import N_
from simulator.importers.diagram.bounds import check_diagram
from simulator.importers.diagram.common import (
    ImportedScenario,
    Sentence,
    clients,
    duration_s,
    format_duration,
    localized,
    name_list,
    rounded,
)
from simulator.importers.traces.diagram import Diagram
from simulator.importers.traces.graph import CallGraph
from simulator.importers.traces.names import EndpointKey
from simulator.importers.traces.options import Cores, SamplingRate, cores_by_component, parse_cores, parse_sampling_rate
from simulator.scenarios.document import FORMAT, parse
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.play import prepare

MAX_RATE_PER_S = 10_000_000
REQUESTS_FOR_A_RATE = 10
"""The minimum number of requests from which an arrival rate is estimated."""

QUANTILES = {"p50": 0.5, "p90": 0.9, "p99": 0.99}
_ENDPOINTS_SHOWN, _SENTENCES = 5, Path(__file__).parent / "scenario.json"


class LatencyComparison(NamedTuple):
    """The latency of an entry endpoint in ms, by quantile. Simulated values are None if no request completed."""

    measured: dict[str, float]
    simulated: dict[str, float | None]


class Rate(NamedTuple):
    """The total request rate, either measured or assumed."""

    per_s: float
    measured: bool


def scenario_of_traces(graph: CallGraph, name: str, *, cores: Cores = None, sampling_rate: SamplingRate = None) -> ImportedScenario:
    """The scenario document (for `parse`) of a call graph, titled after `name`. Raises Mistake if no valid diagram can be built."""
    entries = _entries(graph)
    root_requests, rate = sum(graph.endpoints[key].root_requests for key in entries), _rate(graph, entries)
    rate = Rate(rate.per_s / (parse_sampling_rate(sampling_rate) or 1.0), True) if rate.measured else rate
    diagram = Diagram(graph, rate.per_s / root_requests)
    services = [service for service, kind in graph.kinds.items() if kind == "service"]
    given = cores_by_component(parse_cores(cores), services, graph.kinds)
    counts = {name: given[key[0]] for key, (name, _endpoint) in diagram.targets.items() if key[0] in given}
    for part in diagram.components:
        if "cores" in part:
            part |= {"cores": counts[str(part["name"])]} if part["name"] in counts else {"guessed": ["cores"]}
    client_specs = clients([(*diagram.targets[key], graph.endpoints[key].root_requests) for key in entries], rate.per_s)
    called = [(client["name"], request["part"]) for client in client_specs for request in client["asks"]]
    components, links = [*client_specs, *diagram.components], diagram.links(called)
    check_diagram(components, links)
    return {
        "format": FORMAT, "system": "architecture", "title": localized(_SENTENCES, [("title", {"name": name[:100]})]),
        "text": localized(_SENTENCES, _text(graph, diagram, root_requests, rate)), "watch_for": _watch_for(graph, entries),
        "duration_s": duration_s(rate.per_s), "config": {"parts": components, "links": links}}


def calibration(graph: CallGraph, seconds: float | None = None) -> dict[EndpointKey, LatencyComparison]:
    """Compare the measured and simulated latency of each entry endpoint. `seconds` overrides the simulated duration."""
    document = scenario_of_traces(graph, "")
    simulation = prepare(parse(dict(document) | ({"duration_s": seconds} if seconds else {})), keep=False)
    simulation.rush()
    found = {}
    for key, called in zip(_entries(graph), simulation.summary()["requests"], strict=True):
        measured = _quantiles(graph, key)
        found[key] = LatencyComparison(measured, {quantile: called["latency_ms"][quantile] for quantile in measured})
    return found


def _entries(graph: CallGraph) -> list[EndpointKey]:
    """The endpoints with root requests, busiest first."""
    services = [key for key in graph.endpoints if graph.kinds[key[0]] in ("service", "proxy") and graph.endpoints[key].root_requests]
    if not services:
        raise Mistake("file", N_("The traces have no root span: every span has a parent or a FOLLOWS_FROM reference to another span."))
    return sorted(services, key=lambda key: (-graph.endpoints[key].root_requests, key))


def _rate(graph: CallGraph, entries: list[EndpointKey]) -> Rate:
    """The measured request rate. With too few traces, assume a rate that leaves the system idle 90 % of the time, up to 100 per second."""
    root_requests = sum(graph.endpoints[key].root_requests for key in entries)
    if root_requests >= REQUESTS_FOR_A_RATE and graph.duration_ns > 0:
        per_s = (root_requests - 1) / graph.duration_ns * S
        if per_s > MAX_RATE_PER_S:
            sentence = N_("The traces imply more than {most:,} requests per second. Check the timestamp unit.")
            raise Mistake("file", Phrase(sentence, most=MAX_RATE_PER_S), status=413)
        return Rate(max(0.001, per_s), True)
    duration_ns = sum(graph.endpoints[key].root_requests * float(graph.endpoints[key].latency_ns.mean()) for key in entries)
    return Rate(max(0.001, min(100.0, 0.1 * root_requests * S / duration_ns if duration_ns else 100.0)), False)


def _quantiles(graph: CallGraph, key: EndpointKey) -> dict[str, float]:
    latency_ns = graph.endpoints[key].latency_ns
    return {name: float(np.quantile(latency_ns, share)) / MS for name, share in QUANTILES.items()}


def _text(graph: CallGraph, diagram: Diagram, root_requests: int, rate: Rate) -> Iterator[Sentence]:
    """The scenario's description: measurements, assumptions and approximations."""
    yield "measured", {"requests": f"{root_requests:,}", "parts": len(graph.kinds)}
    yield "rate" if rate.measured else "assumed rate", {"rate": f"{rounded(rate.per_s, 3):,.10g}"}
    yield "cores", {}
    if diagram.split:
        yield "again", {"names": name_list(diagram.split)}
    if diagram.loops:
        yield "loops", {"names": name_list(dict.fromkeys(f"{target[0]} {target[1]}" for _source, target in sorted(diagram.loops)))}
    if diagram.standalone_caches:
        yield "alone", {"names": name_list(diagram.standalone_caches)}
    if diagram.added_consumers:
        yield "unread", {"names": name_list(diagram.added_consumers)}


def _watch_for(graph: CallGraph, entries: list[EndpointKey]) -> dict[str, list[str]]:
    """The measured latencies, for comparison with the results, and a suggested experiment."""
    points = []
    for service, name in entries[:_ENDPOINTS_SHOWN]:
        p50, _p90, p99 = (format_duration(time_ms * MS) for time_ms in _quantiles(graph, (service, name)).values())
        template = "latency" if graph.endpoints[service, name].requests > 1 else "one latency"
        points.append(localized(_SENTENCES, [(template, {"name": f"{service} {name}"[:200], "half": p50, "nearly_all": p99})]))
    points.append(localized(_SENTENCES, [("try", {})]))
    return {language: [point[language] for point in points] for language in points[0]}
