"""Says which part stands for which endpoints: parts of a drawing must not ask each other in a circle, and services do."""

from collections.abc import Iterator

from simulator.importers.diagram.bounds import check_components
from simulator.importers.traces.graph import CallGraph
from simulator.importers.traces.names import Place
from simulator.importers.traces.steps import calls_in

ENDPOINTS_AT_MOST = 50
Loop = tuple[Place, Place]
"""A call by which an endpoint would wait for itself."""


def cast(graph: CallGraph) -> tuple[list[list[Place]], set[Loop]]:
    """The endpoints of each part that is a service, callers first, and the calls that no drawing can have.

    A service is one part. It is several where it is asked again by those whom it asks, or has very many endpoints.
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
    """Whether it works by steps: stores, caches and queues do not."""
    return graph.kinds[service] in ("service", "proxy")


def awaited(graph: CallGraph, place: Place) -> Iterator[Place]:
    """The endpoints of services that `place` asks and waits for."""
    calls = dict.fromkeys((call.service, call.endpoint) for call in calls_in(graph.endpoints[place].steps))
    return (callee for callee in calls if is_service(graph, callee[0]))


def _callees_first(graph: CallGraph) -> tuple[list[Place], set[Loop]]:
    """All endpoints of services, each behind those that it asks, but for calls that lead back to who waits."""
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
    """`parts`, and all that are asked because of them."""
    reached, ahead = set(parts), list(parts)
    while ahead:
        new = asked[ahead.pop()] - reached
        reached |= new
        ahead += new
    return reached
