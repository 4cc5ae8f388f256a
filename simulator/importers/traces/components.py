"""Assigns endpoints to components. Real services may call each other in cycles, but the components of a diagram must not."""

from collections.abc import Iterator

from simulator.importers.diagram.bounds import check_components
from simulator.importers.traces.graph import CallGraph
from simulator.importers.traces.names import EndpointKey
from simulator.importers.traces.steps import calls_in

MAX_ENDPOINTS = 50
RecursiveCall = tuple[EndpointKey, EndpointKey]
"""A call that would make an endpoint wait for itself."""


def assign_components(graph: CallGraph) -> tuple[list[list[EndpointKey]], set[RecursiveCall]]:
    """The endpoints of each service component, callers first, and the recursive calls that a diagram cannot express.

    A service is normally one component. It is split if its callees call it back or if it has too many endpoints.
    """
    order, loops = _callees_first(graph)
    components: list[list[EndpointKey]] = []
    callees: list[set[int]] = []
    component_of: dict[EndpointKey, int] = {}
    for key in order:
        direct = {component_of[callee] for callee in sync_callees(graph, key) if (key, callee) not in loops}
        downstream = _reached(direct, callees)
        index = next((number for number, component in enumerate(components)
                      if component[0][0] == key[0] and number not in downstream and len(component) < MAX_ENDPOINTS), len(components))
        if index == len(components):
            components.append([])
            callees.append(set())
            check_components(len(components))
        components[index].append(key)
        callees[index] |= direct
        component_of[key] = index
    return [sorted(component, key=lambda key: (-graph.endpoints[key].requests, key)) for component in reversed(components)], loops


def is_service(graph: CallGraph, service: str) -> bool:
    """Whether the component is defined by steps, unlike databases, caches and queues."""
    return graph.kinds[service] in ("service", "proxy")


def sync_callees(graph: CallGraph, key: EndpointKey) -> Iterator[EndpointKey]:
    """The service endpoints that `key` calls synchronously."""
    calls = dict.fromkeys((call.service, call.endpoint) for call in calls_in(graph.endpoints[key].steps))
    return (callee for callee in calls if is_service(graph, callee[0]))


def _callees_first(graph: CallGraph) -> tuple[list[EndpointKey], set[RecursiveCall]]:
    """All service endpoints, callees first, and the back edges that were ignored."""
    order: list[EndpointKey] = []
    loops: set[RecursiveCall] = set()
    done: dict[EndpointKey, bool] = {}
    for first in sorted(graph.endpoints, key=lambda key: (-graph.endpoints[key].root_requests, key)):
        path = [] if first in done or not is_service(graph, first[0]) else [(first, sync_callees(graph, first))]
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
                path.append((callee, sync_callees(graph, callee)))
            elif not done[callee]:
                loops.add((key, callee))
    return order, loops


def _reached(components: set[int], callees: list[set[int]]) -> set[int]:
    """`components` and everything that they call, transitively."""
    reached, pending = set(components), list(components)
    while pending:
        new = callees[pending.pop()] - reached
        reached |= new
        pending += new
    return reached
