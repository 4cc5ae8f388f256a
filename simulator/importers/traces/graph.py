"""The call graph of a traced system: the steps, request count and latency of each endpoint."""

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace

import numpy as np

from simulator.engine.words import N_
from simulator.importers.diagram.kinds import ComponentKind
from simulator.importers.traces.aggregation import steps
from simulator.importers.traces.limits import check_graph
from simulator.importers.traces.names import EndpointKey
from simulator.importers.traces.span import Span
from simulator.importers.traces.steps import Call, Samples, Step, calls_in
from simulator.importers.traces.strays import find_strays
from simulator.importers.traces.trees import take_apart, trees
from simulator.importers.traces.visits import Activity, Visit, Visits
from simulator.scenarios.mistake import Phrase


@dataclass(frozen=True, eq=False)
class Endpoint:
    """An endpoint of a service.

    requests, root_requests: all requests, and those that no other span caused.
    steps: the steps up to the response.
    async_calls: calls that it does not wait for, such as messages.
    latency_ns: the latency of each request, in the same order as the samples of the steps.
    roots: the positions of the root requests in that order, each with its stated sampling probability or 0.
    work: [piece, 2], the start and end of each uninterrupted piece of local work.
    """

    service: str
    name: str
    requests: int
    root_requests: int
    steps: tuple[Step, ...]
    async_calls: tuple[Call, ...]
    latency_ns: Samples
    roots: Mapping[int, float]
    work: Samples


@dataclass(frozen=True, eq=False)
class CallGraph:
    """A call graph.

    endpoints: by (service, name).
    kinds: the kind of each component; any with spans of its own is a service.
    duration_ns: from the start of the first request to the start of the last.
    remarks: caveats for the user.
    starts_ns: the start of each request, in ascending order.
    uninstrumented: the components that appear only in their callers' spans.
    visits: the requests to each endpoint, in the order of its samples.
    strays: the root spans that were left out, because they are not requests.
    """

    endpoints: dict[EndpointKey, Endpoint]
    kinds: dict[str, ComponentKind]
    duration_ns: int
    remarks: tuple[Phrase, ...]
    starts_ns: Samples
    uninstrumented: frozenset[str]
    visits: Mapping[EndpointKey, list[Visit]] = field(repr=False)
    strays: tuple[Span, ...] = field(repr=False)

    def links(self) -> dict[tuple[str, str], int]:
        """The number of calls and messages by (caller, callee), excluding calls within a component."""
        links: Counter[tuple[str, str]] = Counter()
        for endpoint in self.endpoints.values():
            for call in (*calls_in(endpoint.steps), *endpoint.async_calls):
                if call.service != endpoint.service:
                    links[endpoint.service, call.service] += round(endpoint.requests * call.share * call.times)
        return dict(links)


def call_graph(spans: Iterable[Span]) -> CallGraph:
    """Build the graph of all traces in `spans`. Raises Mistake (413) if it is too large for a diagram.

    It includes databases, caches and queues that appear only in their callers' spans.
    """
    every_root = trees(spans)
    strays = find_strays(every_root)
    roots = [root for root in every_root if root not in strays]
    visits = Visits(roots)
    take_apart(every_root)
    check_graph(visits.of)
    endpoints = {key: _endpoint(key, visits.of[key]) for key in sorted(visits.of)}
    services = sorted({service for service, _name in endpoints})
    orphans = sum(bool(root.span.parent) for root in roots)
    sentence = N_("Spans with a missing parent, treated as root spans: {count:,}.")
    return CallGraph(
        endpoints,
        {service: visits.kinds.get(service, "service") for service in services},
        roots[-1].start_ns - roots[0].start_ns if roots else 0,
        (Phrase(sentence, count=orphans),) if orphans else (),
        np.array([root.start_ns for root in roots], np.int64),
        frozenset(visits.kinds),
        visits.of,
        tuple(root.span for root in every_root if root in strays),
    )


def with_visits(graph: CallGraph, visits: Mapping[EndpointKey, list[Visit]]) -> CallGraph:
    """The graph of the same requests with other times."""
    endpoints = {
        key: graph.endpoints[key] if visits[key] == graph.visits.get(key) else _endpoint(key, visits[key]) for key in sorted(visits)
    }
    return replace(graph, endpoints=endpoints, visits=visits)


def _endpoint(key: EndpointKey, visits: list[Visit]) -> Endpoint:
    return Endpoint(
        *key,
        len(visits),
        sum(visit.is_root for visit in visits),
        steps(visits),
        _async_calls(visits),
        np.array([visit.end_ns - visit.start_ns for visit in visits], np.int64),
        {number: visit.sampling for number, visit in enumerate(visits) if visit.is_root},
        np.array([piece[:2] for visit in visits for piece in visit.work], np.int64).reshape(-1, 2),
    )


def _async_calls(visits: list[Visit]) -> tuple[Call, ...]:
    made: dict[EndpointKey, dict[int, list[Activity]]] = {}
    for number, visit in enumerate(visits):
        for call in sorted(visit.async_calls):
            made.setdefault(call.key, {}).setdefault(number, []).append(call)
    return tuple(
        Call(*key, len(calls) / len(visits), sum(map(len, calls.values())) / len(calls), 1, calls) for key, calls in sorted(made.items())
    )
