"""Assigns endpoints to components. Real services may call each other in cycles, but the components of a diagram must not."""

from collections.abc import Iterator

from simulator.importers.diagram.bounds import check_components
from simulator.importers.traces.graph import CallGraph
from simulator.importers.traces.names import Place
from simulator.importers.traces.steps import calls_in

ENDPOINTS_AT_MOST = 50
Loop = tuple[Place, Place]
"""A call that would make an endpoint wait for itself."""


def cast(graph: CallGraph) -> tuple[list[list[Place]], set[Loop]]:
    """The endpoints of each service component, callers first, and the recursive calls that a diagram cannot express.

    A service is normally one component. It is split if its callees call it back or if it has too many endpoints.
    """
    order, loops = _callees_first(graph)
    parts: list[list[Place]] = []
    asked: list[set[int]] = []
    of: dict[Place, int] = {}
    for place in order:
        direct = {of[callee] for callee in awaited(graph, place) if (place, callee) not in loops}
        below = _reached(direct, asked)
        mine = next((number for number, part in enumerate(parts)
                     if part[0][0] == place[0] and number not in below and len(part) < ENDPOINTS_AT_MOST), len(parts))
        if mine == len(parts):
            parts.append([])
            asked.append(set())
            check_components(len(parts))
        parts[mine].append(place)
        asked[mine] |= direct
        of[place] = mine
    return [sorted(part, key=lambda place: (-graph.endpoints[place].requests, place)) for part in reversed(parts)], loops


def is_service(graph: CallGraph, service: str) -> bool:
    """Whether the component is defined by steps, unlike databases, caches and queues."""
    return graph.kinds[service] in ("service", "proxy")


def awaited(graph: CallGraph, place: Place) -> Iterator[Place]:
    """The service endpoints that `key` calls synchronously."""
    calls = dict.fromkeys((call.service, call.endpoint) for call in calls_in(graph.endpoints[place].steps))
    return (callee for callee in calls if is_service(graph, callee[0]))


def _callees_first(graph: CallGraph) -> tuple[list[Place], set[Loop]]:
    """All service endpoints, callees first, and the back edges that were ignored."""
    order: list[Place] = []
    loops: set[Loop] = set()
    done: dict[Place, bool] = {}
    for first in sorted(graph.endpoints, key=lambda place: (-graph.endpoints[place].began, place)):
        path = [] if first in done or not is_service(graph, first[0]) else [(first, awaited(graph, first))]
        done.setdefault(first, False)
        while path:
            place, left = path[-1]
            callee = next(left, None)
            if callee is None:
                done[place] = True
                order.append(place)
                path.pop()
            elif callee not in done:
                done[callee] = False
                path.append((callee, awaited(graph, callee)))
            elif not done[callee]:
                loops.add((place, callee))
    return order, loops


def _reached(parts: set[int], asked: list[set[int]]) -> set[int]:
    """`components` and everything that they call, transitively."""
    reached, ahead = set(parts), list(parts)
    while ahead:
        new = asked[ahead.pop()] - reached
        reached |= new
        ahead += new
    return reached
