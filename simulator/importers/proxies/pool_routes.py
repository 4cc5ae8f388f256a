"""Which routes of a pool a scenario simulates, and what it keeps of them."""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple, Protocol

from simulator.importers.proxies import routing
from simulator.importers.proxies.reasons import drop_single_route, finding
from simulator.importers.proxies.redaction import write_name
from simulator.importers.proxies.report import condensed
from simulator.importers.proxies.route_settings import RouteReader, Settings, drop_servers
from simulator.importers.proxies.routing import Kind
from simulator.importers.proxies.selection import Selection
from simulator.scenarios.proxy_origin import MAX_WORD, Directive, Finding, Names, ProductKey, ProxyOrigin, StoredRoute
from simulator.systems.load_balancer.config import Route
from simulator.systems.load_balancer.config.workload import RequestClass

MAX_ASSUMED = 8
"""More classes of example traffic would each have too few requests for a verdict."""
MAIN_WEIGHT = 2
"""Without a log, the main route gets this many times the requests of all others together."""

Groups = Sequence[Sequence[int]]
"""For each simulated route, the main one first, the positions of the pool's routes that it stands for."""


class Pool(Protocol):
    """What is needed of a ProxySetup, which itself reports on its routes."""

    @property
    def product(self) -> ProductKey:
        """The proxy."""

    @property
    def selection(self) -> Selection:
        """What applies to the main route."""

    @property
    def upstream(self) -> str:
        """The pool's name."""

    def list_routes(self) -> list[routing.Route]:
        """Those of the pool, by position."""


class SimulatedRoutes(NamedTuple):
    """options: all but the main route. names, stored: with the main route first. findings: on all other routes of the pool."""

    options: list[Route]
    names: list[str]
    stored: list[StoredRoute]
    findings: list[Finding]


def read_routes(setup: Pool, groups: Groups, clients: int = 0) -> SimulatedRoutes:
    """`setup` has the main route selected. Without groups, that stands for all. Raises Mistake."""
    routes = _index_routes(setup)
    if not groups:
        names = [_name(setup, [route]) for route in routes.values() if route.position == setup.selection.position]
        return SimulatedRoutes([], names, [], [])
    reader = RouteReader(setup.product, setup.selection.directives, clients)
    settings = {position: reader.read(setup.selection.get_route(position).directives) for position in routes}
    return SimulatedRoutes(
        [settings[group[0]].route for group in groups[1:]],
        [_name(setup, [routes[position] for position in group]) for group in groups],
        [StoredRoute(positions=list(groups[0])), *(_store(setup, group) for group in groups[1:])],
        list(_report(setup, routes, settings, groups)),
    )


def record_routes(origin: ProxyOrigin, setup: Pool, routes: SimulatedRoutes) -> ProxyOrigin:
    """`origin` with what a scenario keeps of these routes."""
    report = condensed([*drop_single_route(origin.report), *routes.findings]) if routes.stored else origin.report
    servers = setup.selection.server_names if len(setup.selection.server_names) == origin.servers else []
    names = Names(pool=write_name(setup.upstream), servers=servers, routes=routes.names)
    return origin.model_copy(update={"report": report, "routes": routes.stored, "names": names})


def assume_groups(setup: Pool, findings: list[Finding]) -> Groups:
    """Without a log, every ordinary route gets requests, and those with equal settings share a class. Empty if there is only one."""
    selection, routes = setup.selection, _index_routes(setup)
    main = selection.position
    if not selection.routes or main not in routes:
        return []
    reader = RouteReader(setup.product, selection.directives)
    ordinary = [route for route in routes.values() if route.kind != Kind.SIDE or route.position == main]
    by_settings: dict[tuple[str, bool], list[int]] = {}
    for route in sorted(ordinary, key=lambda route: (route.position != main, route.kind, route.position)):
        own = selection.routes[route.position]
        by_settings.setdefault((repr(reader.read(own.directives).route), own.is_fixed), []).append(route.position)
    if len({settings for settings, _ in by_settings}) == 1:
        return []
    first, *others = by_settings.values()
    groups = [first, *sorted(others, key=lambda group: (routes[group[0]].kind, -len(group), group[0]))]
    findings.append(finding("routes", "assumed_routes"))
    if left_out := sum(map(len, groups[MAX_ASSUMED:])):
        findings.append(finding("routes", "routes_left_out", count=left_out, most=MAX_ASSUMED))
    return groups[:MAX_ASSUMED]


def assume_classes(count: int) -> list[RequestClass]:
    """One for each of so many routes."""
    shares = [MAIN_WEIGHT * (count - 1), *[1] * (count - 1)]
    return [RequestClass.model_validate({"share": share, "route": number}) for number, share in enumerate(shares)]


def _index_routes(setup: Pool) -> dict[int, routing.Route]:
    return {route.position: route for route in setup.list_routes()}


def _name(setup: Pool, routes: Sequence[routing.Route]) -> str:
    """A name is stored, so it has no words that would need translating."""
    more = f" (+{len(routes) - 1})" if routes[1:] else ""
    return write_name(routes[0].name or setup.upstream, MAX_WORD - len(more)) + more


def _store(setup: Pool, group: Sequence[int]) -> StoredRoute:
    """A directive that repeats, such as that of each header, is kept once."""
    route = setup.selection.get_route(group[0])
    distinct: dict[tuple[str, ...], Directive] = {}
    for directive in reversed(drop_servers(setup.product, route.directives)):
        distinct.setdefault((directive.scope, *directive.words), directive)
    directives = setup.selection.places.relocate(list(reversed(distinct.values())))
    return StoredRoute(positions=list(group), directives=directives, is_fixed=route.is_fixed)


def _report(setup: Pool, routes: Mapping[int, routing.Route], settings: Mapping[int, Settings], groups: Groups) -> Iterator[Finding]:
    simulated, main = {position for group in groups for position in group}, groups[0][0]
    for route in routes.values():
        if route.position not in simulated:
            yield finding("route", "idle_route", route.file, route.line)
        elif settings[route.position].others != settings[main].others:
            reason = "fixed_route" if setup.selection.get_route(route.position).is_fixed else "mixed_route"
            yield finding("route", reason, route.file, route.line, line=routes[main].line)
        elif route.position != main:
            yield finding("route", "own_route", route.file, route.line)
