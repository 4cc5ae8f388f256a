"""Builds a scenario from a call graph, and compares its latencies with the traced ones."""

from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import numpy as np

from simulator.engine.clock import MS, S
from simulator.engine.words import N_
from simulator.importers.diagram.bounds import check_diagram
from simulator.importers.diagram.common import ImportedScenario, Said, clients, duration_s, listed, rounded, spoken, told
from simulator.importers.traces.diagram import Drawing
from simulator.importers.traces.graph import CallGraph
from simulator.importers.traces.names import Place
from simulator.scenarios.document import FORMAT, parse
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.play import prepare

MAX_RATE_PER_S = 10_000_000
REQUESTS_FOR_A_RATE = 10
"""The minimum number of requests from which an arrival rate is estimated."""

QUANTILES = {"p50": 0.5, "p90": 0.9, "p99": 0.99}
_TOLD, _SENTENCES = 5, Path(__file__).parent / "scenario.json"


class Compared(NamedTuple):
    """The latency of an entry endpoint in ms, by quantile. Simulated values are None if no request completed."""

    measured: dict[str, float]
    simulated: dict[str, float | None]


class Rate(NamedTuple):
    """The total request rate, either measured or assumed."""

    per_s: float
    measured: bool


def scenario_of_traces(graph: CallGraph, name: str) -> ImportedScenario:
    """The scenario document (for `parse`) of a call graph, titled after `name`. Raises Mistake if no valid diagram can be built."""
    entries = _entries(graph)
    began, rate = sum(graph.endpoints[place].began for place in entries), _rate(graph, entries)
    drawing = Drawing(graph, rate.per_s / began)
    senders = clients([(*drawing.at[place], graph.endpoints[place].began) for place in entries], rate.per_s)
    asked = [(sender["name"], ask["part"]) for sender in senders for ask in sender["asks"]]
    parts, links = [*senders, *drawing.parts], drawing.links(asked)
    check_diagram(parts, links)
    return {
        "format": FORMAT, "system": "architecture", "title": told(_SENTENCES, [("title", {"name": name[:100]})]),
        "text": told(_SENTENCES, _text(graph, drawing, began, rate)), "watch_for": _watch_for(graph, entries),
        "duration_s": duration_s(rate.per_s), "config": {"parts": parts, "links": links}}


def calibration(graph: CallGraph, seconds: float | None = None) -> dict[Place, Compared]:
    """Compare the measured and simulated latency of each entry endpoint. `seconds` overrides the simulated duration."""
    document = scenario_of_traces(graph, "")
    playing = prepare(parse(dict(document) | ({"duration_s": seconds} if seconds else {})), keep=False)
    playing.rush()
    found = {}
    for place, asked in zip(_entries(graph), playing.summary()["requests"], strict=True):
        measured = _quantiles(graph, place)
        found[place] = Compared(measured, {quantile: asked["latency_ms"][quantile] for quantile in measured})
    return found


def _entries(graph: CallGraph) -> list[Place]:
    """The endpoints with root requests, busiest first."""
    services = [place for place in graph.endpoints if graph.kinds[place[0]] in ("service", "proxy") and graph.endpoints[place].began]
    if not services:
        raise Mistake("file", N_("The traces have no root span: every span has a parent or follows from another span."))
    return sorted(services, key=lambda place: (-graph.endpoints[place].began, place))


def _rate(graph: CallGraph, entries: list[Place]) -> Rate:
    """The measured request rate. With too few traces, assume a rate that leaves the system idle 90 % of the time, up to 100 per second."""
    began = sum(graph.endpoints[place].began for place in entries)
    if began >= REQUESTS_FOR_A_RATE and graph.lasted_ns > 0:
        per_s = (began - 1) / graph.lasted_ns * S
        if per_s > MAX_RATE_PER_S:
            sentence = N_("The traces imply more than {most:,} requests per second. Check the timestamp unit.")
            raise Mistake("file", Phrase(sentence, most=MAX_RATE_PER_S), status=413)
        return Rate(max(0.001, per_s), True)
    lasted_ns = sum(graph.endpoints[place].began * float(graph.endpoints[place].latency_ns.mean()) for place in entries)
    return Rate(max(0.001, min(100.0, 0.1 * began * S / lasted_ns if lasted_ns else 100.0)), False)


def _quantiles(graph: CallGraph, place: Place) -> dict[str, float]:
    latency_ns = graph.endpoints[place].latency_ns
    return {name: float(np.quantile(latency_ns, share)) / MS for name, share in QUANTILES.items()}


def _text(graph: CallGraph, drawing: Drawing, began: int, rate: Rate) -> Iterator[Said]:
    """The scenario's description: measurements, assumptions and approximations."""
    yield "measured", {"requests": f"{began:,}", "parts": len(graph.kinds)}
    yield "rate" if rate.measured else "assumed rate", {"rate": f"{rounded(rate.per_s, 3):,.10g}"}
    yield "cores", {}
    if drawing.again:
        yield "again", {"names": listed(drawing.again)}
    if drawing.loops:
        yield "loops", {"names": listed(dict.fromkeys(f"{target[0]} {target[1]}" for _source, target in sorted(drawing.loops)))}
    if drawing.alone:
        yield "alone", {"names": listed(drawing.alone)}
    if drawing.unread:
        yield "unread", {"names": listed(drawing.unread)}


def _watch_for(graph: CallGraph, entries: list[Place]) -> dict[str, list[str]]:
    """The measured latencies, for comparison with the results, and a suggested experiment."""
    points = []
    for service, name in entries[:_TOLD]:
        half, _most, nearly_all = (spoken(time_ms * MS) for time_ms in _quantiles(graph, (service, name)).values())
        key = "latency" if graph.endpoints[service, name].requests > 1 else "one latency"
        points.append(told(_SENTENCES, [(key, {"name": f"{service} {name}"[:200], "half": half, "nearly_all": nearly_all})]))
    points.append(told(_SENTENCES, [("try", {})]))
    return {language: [point[language] for point in points] for language in points[0]}
