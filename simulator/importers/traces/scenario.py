"""Builds a scenario from a call graph, with or without its calibration."""

from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from simulator.engine.clock import MS, S
from simulator.importers.diagram.bounds import check_diagram
from simulator.importers.diagram.common import (
    ImportedScenario,
    Json,
    Sentence,
    clients,
    duration_s,
    format_duration,
    localized,
    name_list,
    rounded,
)
from simulator.importers.report.entries import condensed
from simulator.importers.traces.as_traced import as_traced
from simulator.importers.traces.components import is_external, is_service
from simulator.importers.traces.diagram import Diagram
from simulator.importers.traces.embedded import find_embedded, fold
from simulator.importers.traces.graph import CallGraph
from simulator.importers.traces.latencies import calibrated, calibrated_with_queueing, measured_ms
from simulator.importers.traces.limit_findings import find_doubts
from simulator.importers.traces.limit_text import limit_text, rejection_text
from simulator.importers.traces.model import model_of
from simulator.importers.traces.names import EndpointKey
from simulator.importers.traces.options import (
    Cores,
    Pools,
    SamplingRate,
    Threads,
    cores_by_component,
    parse_cores,
    parse_pools,
    parse_sampling_rate,
    parse_threads,
    pools_by_link,
)
from simulator.importers.traces.queueing.limits import Given
from simulator.importers.traces.steps import calls_in
from simulator.importers.traces.traffic import Traffic, traffic_of
from simulator.scenarios.document import FORMAT, parse
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.trace_calibration import REQUESTS_FOR_P99, TraceCalibration

REQUESTS_PER_SAMPLE, MAX_REQUESTS = 4, 20_000
"""A run is long enough to replay each sample this often, as far as that number of requests allows."""

_NOTABLE_BURSTS = 1.25
_ENDPOINTS_SHOWN, _SENTENCES = 5, Path(__file__).parent / "scenario.json"


class _Source(NamedTuple):
    """What a scenario is built from. embedded: the databases whose queries have become work of their callers in `graph`."""

    graph: CallGraph
    name: str
    given: Given
    sampling_rate: SamplingRate
    embedded: list[str]


class CalibratedScenario(ImportedScenario, total=False):
    """A scenario document with the JSON of a TraceCalibration."""

    calibration: Json


def calibrated_scenario(
    graph: CallGraph, name: str, *, cores: Cores = None, sampling_rate: SamplingRate = None, threads: Threads = None, pools: Pools = None
) -> CalibratedScenario:
    """The scenario document of a call graph, with a calibration. Raises Mistake if no valid diagram can be built.

    See options.py for the keywords.
    Limits that rest on a slowdown alone are dropped if the traces fit only without them, and the description then says so.
    """
    source = _source(graph, name, cores, threads, pools, sampling_rate)
    document, diagram = _scenario(source, by_slowdown=True)
    found = _calibration(source.graph, document, diagram)
    if found and diagram.model.limits.has_slowdowns and found.judged()[0] == "poor":
        plain, plain_diagram = _scenario(source, by_slowdown=False, rejected=diagram)
        other = _calibration(source.graph, plain, plain_diagram)
        if other and other.judged()[0] in ("good", "few"):
            document, found = plain, other
    if found:
        document["calibration"] = found.model_dump(mode="json", exclude_none=True)
    return document


def _source(graph: CallGraph, name: str, cores: Cores, threads: Threads, pools: Pools, sampling_rate: SamplingRate) -> _Source:
    """An embedded database stays a component if the user gives it a limit."""
    given = _given(graph, cores, threads, pools)
    embedded = find_embedded(graph, kept=[*given.cores, *(link[1] for link in given.pools)])
    return _Source(fold(graph, embedded), name, given, sampling_rate, embedded)


def _given(graph: CallGraph, cores: Cores, threads: Threads, pools: Pools) -> Given:
    services = [service for service in graph.kinds if service not in graph.uninstrumented]
    others = [service for service, kind in graph.kinds.items() if service in graph.uninstrumented and kind != "queue"]
    calls = [(key[0], call.service) for key, endpoint in graph.endpoints.items() for call in calls_in(endpoint.steps)]
    links = [link for link in dict.fromkeys(calls) if link[0] != link[1] and graph.kinds[link[1]] != "queue"]
    return Given(
        cores_by_component(parse_cores(cores), services, others),
        cores_by_component(parse_threads(threads), services, [other for other in others if is_service(graph, other)], "threads"),
        pools_by_link(parse_pools(pools), links, [other for other in others if graph.kinds[other] == "store"]),
    )


def _calibration(graph: CallGraph, document: ImportedScenario, diagram: Diagram) -> TraceCalibration | None:
    """None if the document exceeds a limit, which whoever parses it next reports."""
    try:
        parsed = parse(dict(document))
    except Mistake:
        return None
    if not (diagram.model.limits.has_any() or diagram.model.limits.blocked_ns):
        return calibrated(graph, parsed)
    client_specs = _clients(diagram)[0]
    configs = ({**document["config"], "parts": [*client_specs, *parts]} for parts in as_traced(diagram))
    return calibrated_with_queueing(graph, parsed, (parse({**document, "config": config}) for config in configs), diagram.targets.of)


def _scenario(source: _Source, by_slowdown: bool, rejected: Diagram | None = None) -> tuple[CalibratedScenario, Diagram]:
    """rejected: the diagram that this one replaces."""
    graph, name, given, sampling_rate, _embedded = source
    traffic = traffic_of(graph, parse_sampling_rate(sampling_rate))
    model = model_of(graph, traffic, given, by_slowdown)
    if traffic.source == "unknown" and model.limits.proves_complete:
        traffic = traffic._replace(source="complete")
    diagram = Diagram(graph, traffic, given.cores, model)
    client_specs, called = _clients(diagram)
    components, links = [*client_specs, *diagram.components], diagram.links(called)
    check_diagram(components, links)
    document: CalibratedScenario = {
        "format": FORMAT,
        "system": "architecture",
        "title": localized(_SENTENCES, [("title", {"name": name[:100]})]),
        "text": localized(_SENTENCES, _text(source, diagram, rejected)),
        "watch_for": _watch_for(graph, list(traffic.rates)),
        "duration_s": _duration_s(graph, diagram, traffic),
        "config": {"parts": components, "links": links},
    }
    if doubts := condensed(find_doubts(diagram, rejected)):
        document["import_report"] = [entry.model_dump(mode="json") for entry in doubts]
    return document, diagram


def _clients(diagram: Diagram) -> tuple[list[Json], list[tuple[str, str]]]:
    """The client components, and their links."""
    traffic, keys = diagram.traffic, diagram.caches.keys
    guessed = ["arrivals"] * (traffic.is_guessed or diagram.model.limits.traced_share < 1)
    known: Json = {"guessed": guessed, "assumed": "component"}
    if diagram.caches.patterns:
        known |= {"things": keys.size, "skew": keys.skew, "guessed": guessed + ["things"] * keys.is_guessed}
    specs = clients([(*diagram.targets.of[key], rate) for key, rate in traffic.rates.items()], traffic.per_s)
    blocks = ({"first_sample": first, "samples": count} for first, count in diagram.replay.blocks.values())
    found: list[Json] = [{**spec, "asks": [{**ask, **next(blocks)} for ask in spec["asks"]], **known} for spec in specs]
    return found, [(spec["name"], ask["part"]) for spec in specs for ask in spec["asks"]]


def _duration_s(graph: CallGraph, diagram: Diagram, traffic: Traffic) -> float:
    """Long enough to replay every sample several times, and for the requests that are still open at the end to be few."""
    replayed_s = max(REQUESTS_PER_SAMPLE * count / traffic.rates[key] for key, (_first, count) in diagram.replay.blocks.items())
    slowest_s = max(measured_ms(graph, key)["p99"] for key in traffic.rates) * MS / S
    wanted_s = max(min(replayed_s, MAX_REQUESTS / traffic.per_s), min(30 * slowest_s, 5 * MAX_REQUESTS / traffic.per_s))
    return max(duration_s(traffic.per_s), min(86_400.0, rounded(wanted_s, 2)))


def _text(source: _Source, diagram: Diagram, rejected: Diagram | None) -> Iterator[Sentence]:
    """The scenario's description: measurements, assumptions and approximations."""
    graph, given, traffic = source.graph, source.given.cores, diagram.traffic
    requests = sum(graph.endpoints[key].root_requests for key in traffic.rates)
    yield "measured", {"requests": f"{requests:,}", "parts": len(graph.kinds)}
    yield f"{traffic.source} rate", {"rate": f"{rounded(traffic.per_s, 3):,.10g}", "share": f"{rounded(100 * traffic.sampling_rate, 3):g}"}
    yield from _gap_text(traffic)
    yield from rejection_text(rejected, diagram) if rejected else ()
    yield from limit_text(diagram)
    targets, replay, limits = diagram.targets, diagram.replay, diagram.model.limits
    external = [
        name for service, name in targets.components.items() if is_external(graph, service) and service not in (*given, *limits.threads)
    ]
    brokers = [broker for broker, _consumer in targets.queues]
    named = {
        "given cores": [f"{targets.components[service]} ({count:,})" for service, count in given.items()],
        "single core": [f"{targets.components[service]} ({limits.cores[service].total:,})" for service in limits.single_core],
        "embedded": source.embedded,
        "waiting": diagram.waiting,
        "external": external,
        "guessed cores": [
            name for service, name in targets.components.items() if service not in (*given, *limits.cores) and name not in external
        ],
        "clipped": sorted(replay.clipped),
        "loops": [" ".join(target) for _source, target in sorted(replay.loops)],
        "subscriptions": [broker for broker in brokers if brokers.count(broker) > 1],
        "unread": [name for service, name in targets.components.items() if graph.kinds[service] == "queue"],
    }
    yield from ((key, {"names": name_list(dict.fromkeys(names))}) for key, names in named.items() if names)
    if any(endpoint.async_calls for key, endpoint in graph.endpoints.items() if is_service(graph, key[0])):
        yield "async", {}
    yield "errors", {}


def _gap_text(traffic: Traffic) -> Iterator[Sentence]:
    """The gaps that were left out of the request rate, and a warning if pauses that were kept take much of the time."""
    gaps = traffic.gaps
    if gaps.excluded:
        yield "gaps", {"count": f"{gaps.excluded:,}", "time": format_duration(gaps.excluded_ns)}
    if gaps.burst_factor >= _NOTABLE_BURSTS:
        yield (
            "bursts",
            {"share": f"{min(99, round(100 * gaps.pause_share))}", "rate": f"{rounded(traffic.per_s * gaps.burst_factor, 3):,.10g}"},
        )


def _watch_for(graph: CallGraph, entries: list[EndpointKey]) -> dict[str, list[str]]:
    """The measured latencies, for comparison with the results, and a suggested experiment."""
    points = []
    for key in entries[:_ENDPOINTS_SHOWN]:
        p50, _p90, p99 = (format_duration(time_ms * MS) for time_ms in measured_ms(graph, key).values())
        requests = graph.endpoints[key].root_requests
        template = "latency" if requests >= REQUESTS_FOR_P99 else "few latencies" if requests > 1 else "one latency"
        points.append(localized(_SENTENCES, [(template, {"name": " ".join(key)[:200], "p50": p50, "p99": p99, "requests": requests})]))
    points.append(localized(_SENTENCES, [("try", {})]))
    return {language: [point[language] for point in points] for language in points[0]}
