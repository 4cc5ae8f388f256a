"""Finds the pool and route of logged requests: by the proxy's rules, and by the server or backend that the log names, which wins."""

import json
from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from contextlib import suppress
from functools import cached_property

from simulator.importers.proxies.backtracking import Budget
from simulator.importers.proxies.products import PRODUCTS, Configuration
from simulator.importers.proxies.routing import Choice, Kind, Request, Route
from simulator.importers.proxies.selection import Selection, is_ip_address
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.proxy_origin import ProductKey
from simulator.scenarios.recordings.methods import METHODS
from simulator.scenarios.recordings.placement import Placement, Trail

_LOG_FIELDS = {
    "nginx": "log_format … $host $upstream_addr",
    "haproxy": "log-format … %b/%s",
    "envoy": "%UPSTREAM_CLUSTER%",
    "traefik": "accessLog.format: json",
    "caddy": "log_append upstream_addr {rp.upstream.hostport}",
    "kubernetes": "log-format-upstream: … $host $proxy_upstream_name",
}
_ANY_PORT = ""


class LogRouting:
    """Implements `Routing`. Nothing is computed until a log is read."""

    def __init__(self, product: ProductKey, configuration: Configuration) -> None:
        self._product, self._configuration = product, configuration
        self._budget = Budget()
        self._numbers: dict[Choice, int] = {}
        self._alike: dict[str, dict[int, int]] = {}
        self._settings: dict[tuple[str, int | None], str] = {}

    @property
    def log_fields(self) -> str:
        """What this proxy must log so that every row shows its pool."""
        return _LOG_FIELDS[self._product]

    def has_routes(self, pool: str) -> bool:
        """Whether any route passes requests to this pool."""
        return pool in self._routes

    def number_choice(self, host: str, target: str, method: str) -> int:
        """Equal for requests that the rules treat alike. Without a target, every route is possible."""
        with self._budget.cover_request():
            choice = self._configuration.choose_route(Request(host, target, method)) if target else self._any_route
        return self._numbers.setdefault(choice, len(self._numbers))

    def find_position(self, pool: str, request: Request) -> int | None:
        """The route of a request that is known to have gone to `pool`; None if that is open."""
        return self._settle_position(pool, self._configuration.choose_route(request).routes)

    def find_settings(self, pool: str, position: int | None) -> str:
        """Equal for routes that are simulated alike."""
        position = self._find_alike(pool, position)
        if (pool, position) not in self._settings:
            directives = self._configuration.select(pool, position).directives
            self._settings[pool, position] = json.dumps(PRODUCTS[self._product].derive(directives, 0).options, sort_keys=True)
        return self._settings[pool, position]

    def place(self, trails: Sequence[Trail], wanted: Collection[str]) -> list[Placement]:
        """One for each trail. A pool in `wanted` that has no route may have got any request."""
        choices = list(self._numbers)
        routeless = {pool for pool in wanted if not self.has_routes(pool)}
        allowed = [{route.pool for route in choices[trail.choice].routes} | routeless for trail in trails]
        named = [self._recognise(trail, pools) for trail, pools in zip(trails, allowed, strict=True)]
        likely = [pools or self._list_likely(trail, choices[trail.choice], routeless) for trail, pools in zip(trails, named, strict=True)]
        return [
            Placement(
                {pool: self._settle_position(pool, choices[trail.choice].routes) if pool in wanted else None for pool in sorted(pools)},
                choices[trail.choice].may_answer and not named[index],
                choices[trail.choice].unevaluated,
                is_recognised=bool(named[index]),
                is_overruled=not named[index] <= allowed[index],
            )
            for index, (trail, pools) in enumerate(zip(trails, _narrow_by_others(trails, likely, named), strict=True))
        ]

    def _find_alike(self, pool: str, position: int | None) -> int | None:
        """The first route with the same directives. A selection reads all routes of its pool, so one for each would be quadratic."""
        if pool not in self._alike:
            first: dict[str, int] = {}
            words = (repr([each.words for each in own.directives]) for own in self._configuration.select(pool, None).routes)
            self._alike[pool] = {index: first.setdefault(own, index) for index, own in enumerate(words)}
        return position if position is None else self._alike[pool].get(position, position)

    def _recognise(self, trail: Trail, allowed: set[str]) -> set[str]:
        """The pools that have the logged server or backend. Those that the rules allow are preferred."""
        listing = self._pools_by_address.get(trail.server, set())
        # HAProxy logs backend/server, Traefik service@provider, and NGINX the upstream's name if no server is left.
        names = {trail.backend, trail.backend.removesuffix("@file")} | ({trail.server.partition("/")[0]} if not listing else set())
        named = names & self._ports.keys() or self._match_ending(trail.backend)
        if named and (named & listing or not listing):
            return (named & listing) or named
        if listing & allowed:
            return listing & allowed
        return set() if any(self._may_resolve(pool, trail.server) for pool in allowed) else listing

    def _match_ending(self, backend: str) -> set[str]:
        """The pools with the longest of the `logged_backends` that a backend ends in."""
        endings = (backend[start:] for start, character in enumerate(backend) if character in "-/")
        return next((self._pools_by_ending[ending] for ending in endings if ending in self._pools_by_ending), set())

    def _list_likely(self, trail: Trail, choice: Choice, routeless: set[str]) -> set[str]:
        """The possible pools of requests whose server and backend are not in the configuration."""
        pools = {route.pool for route in drop_side_routes(choice.routes)} | routeless
        everyone = {route.pool for route in choice.routes} | routeless
        resolving = {pool for pool in everyone if self._may_resolve(pool, trail.server)}
        return (resolving & pools) or resolving or pools

    def _may_resolve(self, pool: str, server: str) -> bool:
        """Whether a logged address may be that of a server which the pool has by host name, or discovers."""
        return bool(server) and not self._ports.get(pool, set()).isdisjoint((server.rpartition(":")[2], _ANY_PORT))

    def _settle_position(self, pool: str, routes: Iterable[Route]) -> int | None:
        """Of several routes with the same settings, as of a site's HTTP and HTTPS blocks, the most general stands for all."""
        own = [route for route in routes if route.pool == pool] or self._routes.get(pool, [])
        positions = [route.position for route in sorted(drop_side_routes(own), key=lambda route: route.kind)]
        is_alike = all(self.find_settings(pool, position) == self.find_settings(pool, positions[0]) for position in positions[1:])
        return positions[0] if positions and is_alike else None

    @cached_property
    def _any_route(self) -> Choice:
        return Choice(tuple(self._configuration.list_routes()))

    @cached_property
    def _routes(self) -> dict[str, list[Route]]:
        routes: dict[str, list[Route]] = {}
        for route in self._any_route.routes:
            routes.setdefault(route.pool, []).append(route)
        return routes

    @cached_property
    def _selections(self) -> dict[str, Selection]:
        selections = {}
        for pool in self._configuration.names():
            with suppress(Mistake):  # a pool that cannot be read must not end the import of another
                selections[pool] = self._configuration.select(pool, None)
        return selections

    @cached_property
    def _addresses(self) -> dict[str, list[str]]:
        return {pool: selection.logged_as for pool, selection in self._selections.items()}

    @cached_property
    def _pools_by_ending(self) -> dict[str, set[str]]:
        pools: dict[str, set[str]] = {}
        for pool, selection in self._selections.items():
            for ending in selection.logged_backends:
                pools.setdefault(ending, set()).add(pool)
        return pools

    @cached_property
    def _pools_by_address(self) -> dict[str, set[str]]:
        pools: dict[str, set[str]] = {}
        for pool, addresses in self._addresses.items():
            for address in addresses:
                pools.setdefault(address, set()).add(pool)
        return pools

    @cached_property
    def _ports(self) -> dict[str, set[str]]:
        """For every pool, the ports of its servers that have host names."""
        return {pool: _list_named_ports(self._addresses.get(pool, [])) for pool in self._configuration.names()}


def read_endpoint(name: str) -> Request:
    """What the name of a recording's endpoint shows of its requests: no host and no query. A 1 stands for each ID."""
    method, _, path = name.replace("{id}", "1").rpartition(" ")
    return Request("", path if path.startswith("/") else "", method if method in METHODS else "")


def _list_named_ports(addresses: Sequence[str]) -> set[str]:
    parts = (address.rpartition(":") for address in addresses)
    return {port for host, _, port in parts if port.isdigit() and not is_ip_address(host.strip("[]"))} if addresses else {_ANY_PORT}


def drop_side_routes(routes: Sequence[Route]) -> Sequence[Route]:
    """A route for WebSockets or for failures competes with no ordinary one: such requests are not among a log's rows, or are few."""
    return [route for route in routes if route.kind != Kind.SIDE] or routes


def _narrow_by_others(trails: Sequence[Trail], likely: Sequence[set[str]], named: Sequence[set[str]]) -> Iterable[set[str]]:
    """Other rows may show the pool of an unknown server, and that a pool is logged under another backend's name."""
    served: dict[str, set[str]] = defaultdict(set)
    backends: dict[str, set[str]] = defaultdict(set)
    for trail, pools, recognised in zip(trails, likely, named, strict=True):
        if trail.server and len(pools) == 1:
            served[trail.server] |= pools
        for pool in recognised if trail.backend else ():
            backends[pool].add(trail.backend)
    for trail, pools, recognised in zip(trails, likely, named, strict=True):
        fitting = {pool for pool in pools if not (trail.backend and backends[pool]) or trail.backend in backends[pool]}
        yield recognised or (fitting & served[trail.server]) or fitting
