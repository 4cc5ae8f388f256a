"""The routes that a log's requests take within their pool, and a request class for each route and method."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

import numpy as np

from simulator.importers.proxies.log_routing import LogRouting, read_endpoint
from simulator.importers.proxies.redaction import write_name
from simulator.importers.proxies.setup import ProxySetup
from simulator.scenarios.proxy_origin import ProxyOrigin
from simulator.scenarios.recordings.columns import Column
from simulator.scenarios.recordings.kinds import RequestKind
from simulator.scenarios.recordings.recording import Recording
from simulator.systems.load_balancer.config.workload import CLASSES_AT_MOST, RequestClass

_REST = RequestClass.model_validate({})
"""Gets the requests that no other class has."""


class LoggedRoutes(NamedTuple):
    """positions: of the simulated routes, the busiest first; empty if the pool has only one, or the log shows none.

    A class's `route` is an index into them.
    """

    positions: list[int]
    classes: list[RequestClass]


def drop_routes(log: Recording) -> Recording:
    """For a configuration with other routes than those that the log was split by."""
    return replace(log, kind=None, kinds=())


def check_routes(log: Recording, origin: ProxyOrigin | None, setup: ProxySetup) -> Recording:
    """A stored log, with its routes only if the scenario that it was imported with shows that `setup` still has them."""
    names = [write_name(route.name or setup.upstream) for route in setup.list_routes()]
    if origin is None or origin.names is None or (origin.product, origin.names.pool) != (setup.product, write_name(setup.upstream)):
        return drop_routes(log)
    stored = {route.positions[0]: name for route, name in zip(origin.routes, origin.names.routes, strict=False)}
    is_same = all(names[position : position + 1] == [name] for position, name in stored.items()) if stored else len(names) < 2
    return log if is_same else drop_routes(log)


def follow_log(setup: ProxySetup, classes: Sequence[RequestClass], log: Recording) -> LoggedRoutes:
    """classes: those of the scenario, all on the main route.

    They stay if the user has made them, or if the log shows only one route and method.
    """
    routes = _RouteFinder(setup, log)
    classes = list(classes)
    if _are_imported(classes):
        classes = _list_by_kind(log) if len(log.kinds) > 1 else _list_by_endpoint(classes, log, routes)
    kinds = [routes.find_kind(request_class) for request_class in classes]
    taken = {routes.main, *(kind.position for kind in kinds if kind)}
    positions = [position for position, _ in routes.requests.most_common() if position in taken]
    has_labels = len(positions) > 1 or len(log.kinds) > 1
    for index, kind in enumerate(kinds):
        if kind and has_labels:
            classes[index] = classes[index].model_copy(update={"route": positions.index(kind.position), "method": kind.method})
    return LoggedRoutes([position for position in positions if position is not None] if routes.is_known else [], classes)


class _RouteFinder:
    """requests: by position. main: the busiest. A request whose route is not known counts for the most general one.

    is_known: the pool has several routes, and the log shows some request's.
    """

    def __init__(self, setup: ProxySetup, log: Recording) -> None:
        self._log, self._pool = log, setup.upstream
        self._routing = LogRouting(setup.product, setup.configuration)
        self._count, self._general = len(setup.list_routes()), setup.selection.position or 0
        self.is_known = False
        self._kinds = [self._settle(*kind) for kind in log.kinds]
        self.endpoints = [self._route_endpoint(name) for name in log.endpoints]
        self.requests = _count(log.kind, self._kinds) or _count(log.endpoint, self.endpoints) or Counter([self._settle(None, "").position])
        self.main = self.requests.most_common(1)[0][0]

    def find_kind(self, request_class: RequestClass) -> RequestKind | None:
        """The route and method of a class that gets its requests from the log."""
        place = self._log.place_of(request_class.endpoint) if request_class.endpoint else -1
        if request_class.kind is not None and request_class.kind < len(self._kinds):
            return self._kinds[request_class.kind]
        if place < 0:
            return None
        if self._log.kind is None:
            return self.endpoints[place]
        return self._kinds[int(np.bincount(self._log.kind[self._log.endpoint == place], minlength=1).argmax())]

    def _route_endpoint(self, name: str) -> RequestKind:
        request = read_endpoint(name)
        is_routed = self._count > 1 and self._log.kind is None and request.target
        return self._settle(self._routing.find_position(self._pool, request) if is_routed else None, request.method)

    def _settle(self, position: int | None, method: str) -> RequestKind:
        is_known = position is not None and position < self._count
        self.is_known |= is_known and self._count > 1
        return RequestKind(position if is_known else self._general, method)


def _count(column: Column | None, kinds: Sequence[RequestKind]) -> Counter[int | None]:
    """The requests by position. `column` has indices into `kinds`."""
    requests: Counter[int | None] = Counter()
    for number, kind in enumerate(kinds if column is not None else ()):
        requests[kind.position] += int(np.count_nonzero(column == number))
    return requests


def _are_imported(classes: Sequence[RequestClass]) -> bool:
    """Whether the classes only divide the log's requests, as an import makes them."""
    is_plain = all((request_class.demand, request_class.priority, request_class.group) == (1, 0, None) for request_class in classes)
    return is_plain and sum(not request_class.is_recorded() for request_class in classes) <= 1


def _list_by_kind(log: Recording) -> list[RequestClass]:
    """A log has no more kinds than there can be classes, unless it was made by hand."""
    count = len(log.kinds) if len(log.kinds) <= CLASSES_AT_MOST else CLASSES_AT_MOST - 1
    return [RequestClass.model_validate({"kind": number}) for number in range(count)] + [_REST] * (count < len(log.kinds))


def _list_by_endpoint(classes: Sequence[RequestClass], log: Recording, routes: _RouteFinder) -> list[RequestClass]:
    """The classes of the busiest endpoints, and of those further ones that do not take the main route."""
    if any(request_class.kind is not None for request_class in classes):  # they are another log's
        classes = []
    named = [request_class for request_class in classes if request_class.endpoint]
    places = {log.place_of(str(request_class.endpoint)) for request_class in named}
    apart = [
        RequestClass.model_validate({"endpoint": name})
        for place, (name, kind) in enumerate(zip(log.endpoints, routes.endpoints, strict=True))
        if log.kind is None and "/" in name and kind.position != routes.main and place not in places
    ]
    if not apart:
        return list(classes)
    rest = [request_class for request_class in classes if not request_class.endpoint] or [_REST]
    return [*named, *apart][: CLASSES_AT_MOST - 1] + rest
