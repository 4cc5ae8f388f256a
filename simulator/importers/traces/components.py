"""Orders the endpoints of services, callers first, and finds the recursive calls that a diagram cannot express."""

from collections.abc import Iterator

from simulator.importers.traces.graph import CallGraph
from simulator.importers.traces.names import EndpointKey
from simulator.importers.traces.steps import calls_in

RecursiveCall = tuple[EndpointKey, EndpointKey]
"""A call that would make an endpoint depend on itself. A message counts as a call of its consumer: such a loop might never end."""


def is_service(graph: CallGraph, service: str) -> bool:
    """Whether the component is defined by steps, unlike databases, caches and queues."""
    return graph.kinds[service] in ("service", "proxy")


def is_external(graph: CallGraph, service: str) -> bool:
    """Whether the component is a service without spans of its own, such as a third-party API."""
    return service in graph.uninstrumented and is_service(graph, service)


def consumers(graph: CallGraph, key: EndpointKey) -> list[EndpointKey]:
    """The service endpoints that consume the messages sent to `key`; none unless that is an endpoint of a broker."""
    deliveries = graph.endpoints[key].async_calls if graph.kinds[key[0]] == "queue" else ()
    return [(call.service, call.endpoint) for call in deliveries if is_service(graph, call.service)]


def callers_first(graph: CallGraph) -> tuple[list[EndpointKey], set[RecursiveCall]]:
    """All service endpoints in topological order, and the back edges that were ignored."""
    order: list[EndpointKey] = []
    loops: set[RecursiveCall] = set()
    done: dict[EndpointKey, bool] = {}
    for first in sorted(graph.endpoints, key=lambda key: (-graph.endpoints[key].root_requests, key)):
        path = [] if first in done or not is_service(graph, first[0]) else [(first, _callees(graph, first))]
        done.setdefault(first, False)
        while path:
            key, remaining = path[-1]
            callee = next(remaining, None)
            if callee is None:
                done[key] = True
                order.append(key)
                path.pop()
            elif callee not in done:
                done[callee] = False
                path.append((callee, _callees(graph, callee)))
            elif not done[callee]:
                loops.add((key, callee))
    return order[::-1], loops


def _callees(graph: CallGraph, key: EndpointKey) -> Iterator[EndpointKey]:
    endpoint = graph.endpoints[key]
    for call in (*calls_in(endpoint.steps), *endpoint.async_calls):
        callee = call.service, call.endpoint
        yield from [callee] if is_service(graph, call.service) else consumers(graph, callee)
