"""Lists the routes of an NGINX configuration, and chooses the one for a request."""

import re
from collections.abc import Iterator, Sequence
from functools import cached_property
from urllib.parse import unquote

from simulator.importers.proxies import routing
from simulator.importers.proxies.matching import split_host
from simulator.importers.proxies.nginx.expressions import VARIABLE, Definitions, Evaluator, State, Values
from simulator.importers.proxies.nginx.locations import Route, classify
from simulator.importers.proxies.nginx.patterns import as_bytes
from simulator.importers.proxies.nginx.phases import Journey, list_fallbacks
from simulator.importers.proxies.nginx.pools import Pools
from simulator.importers.proxies.nginx.scopes import Scope
from simulator.importers.proxies.nginx.servers import Arrival, Server, read_servers
from simulator.importers.proxies.nginx.syntax import Node
from simulator.importers.proxies.nginx.unevaluated import list_open_rules
from simulator.importers.proxies.nginx.variables import cut_path
from simulator.importers.proxies.nginx.vocabulary import PASSES
from simulator.importers.proxies.routing import Choice, Kind, Request, Unevaluated

_ANY_PATH = "/~/~"
_ABSOLUTE = re.compile(r"[a-z]+://([^/?]*)(.*)", re.I | re.S)
_INVALID_ESCAPE = re.compile(r"%(?![0-9a-fA-F]{2})|%00")


class Routing:
    """top: the directives outside of any block. nodes: all directives."""

    def __init__(self, top: list[Node], nodes: Sequence[Route], pools: Pools) -> None:
        self._find_pool = pools.find_pool
        self._http, self._stream = read_servers(top)
        self._definitions = Definitions(route.node for route in nodes)
        self._passes = {_find_block(route): route for found in pools.routes.values() for route in found}
        self._routes: dict[int, dict[str, routing.Route]] = {block: {} for block in self._passes}
        for pool, found in pools.routes.items():
            for position, route in enumerate(found):
                self._routes[_find_block(route)][pool] = routing.Route(
                    pool, position, "", classify(route), route.node.label, route.node.line
                )
        servers = [server for group in (self._http, self._stream) for server in group.servers if server.passes]
        has_sites = len(set(map(_name_site, servers))) > 1
        for server in servers:
            self._describe_routes(server, _name_site(server) if has_sites or server.scope.passing else "")
        blocks = dict.fromkeys(_find_block(route) for route in nodes if route.node.name in PASSES)
        self.routes = [described for block in blocks for described in self._routes.get(block, {}).values()]

    def choose(self, request: Request) -> Choice:
        """A request without a target may be a connection of `stream`."""
        if absolute := _ABSOLUTE.fullmatch(request.target):
            request = request._replace(host=absolute[1], target="/" + absolute[2].removeprefix("/"))
        host, port = split_host(request.host)
        doubts: list[Node] = []
        arrivals = self._http.find(host.removesuffix("."), port, doubts)
        journeys = [journey for arrival in arrivals for journey in self._follow(arrival, request, doubts)]
        if not request.target or not self._http.servers:
            journeys += [self._connect(arrival.server, doubts) for arrival in self._stream.find("", port, doubts)]
        if host and len(passing := {id(arrival.server): arrival.server for arrival in arrivals if arrival.server.passes}) > 1:
            doubts += [node for server in passing.values() for node in server.listens[:1]]
        return self._combine(journeys, doubts)

    def find_kind(self, route: Route, pool: str) -> Kind:
        """That of one of a pool's routes."""
        return self._routes[_find_block(route)][pool].kind

    @cached_property
    def unevaluated(self) -> list[Unevaluated]:
        """The rules that can leave a choice open."""
        return sorted(_name_rules(list_open_rules((self._http, self._stream), self._definitions)), key=lambda rule: (rule.file, rule.line))

    def _follow(self, arrival: Arrival, request: Request, doubts: list[Node], is_plain: bool = False) -> Iterator[Journey]:
        """The path is parsed before the Host header, so the socket's default server decides about double slashes."""
        server, (path, _, query) = arrival.server, as_bytes(request.target).partition("#")[0].partition("?")
        deciding = [self._http.defaults[socket] for socket in arrival.sockets] if "//" in unquote(path) else [server]
        for merges in {"merge_slashes" not in own.scope.settings or bool(own.scope.read_switch("merge_slashes")) for own in deciding}:
            journey = Journey(server, Evaluator(self._definitions, doubts, is_plain))
            uri = normalize_path(path, merges)
            if not server.passes or (request.target and not uri):
                journey.may_answer = True
            elif not request.target:
                journey.go_anywhere(None)
            else:
                state = State(server.scope, uri, self._list_variables(arrival, request, query))
                if arrival.pattern:
                    state.capture(arrival.pattern, split_host(request.host)[0].removesuffix("."))
                journey.start(state)
            yield journey

    def _list_variables(self, arrival: Arrival, request: Request, query: str) -> dict[str, Values]:
        has_tls = dict.fromkeys(socket in self._http.with_tls for socket in arrival.sockets)
        is_known = arrival.server.scope.node is not None
        return {
            "host": (split_host(request.host)[0].removesuffix("."),) if request.host else None,
            "http_host": (request.host,) if request.host else None,
            "request_method": (request.method,) if request.method else None,
            "request_uri": (as_bytes(request.target),),
            "args": (query,),
            "server_name": (arrival.server.name.lower().removeprefix("."),) if is_known else None,
            "server_port": tuple(dict.fromkeys(socket.port for socket in arrival.sockets)) if is_known else None,
            "scheme": tuple("https" if own else "http" for own in has_tls) if is_known else None,
            "https": tuple("on" * own for own in has_tls) if is_known else None,
        }

    def _connect(self, server: Server, doubts: list[Node]) -> Journey:
        journey = Journey(server, Evaluator(self._definitions, doubts, is_plain=False))
        journey.passes += [(scope, None) for scope in server.passes]
        return journey

    def _combine(self, journeys: Sequence[Journey], doubts: list[Node]) -> Choice:
        routes: dict[routing.Route, None] = {}
        may_answer = any(journey.may_answer for journey in journeys)
        for scope, targets in (passed for journey in journeys for passed in journey.passes):
            found = self._resolve(scope, targets)
            routes.update(dict.fromkeys(filter(None, found)))
            doubts += [scope.own["pass"][0].node] * (len(found) > 1)
            may_answer |= None in found
        choice = Choice(tuple(routes), may_answer or not routes)
        return choice if choice.is_decided else choice._replace(unevaluated=tuple(_name_rules(doubts)))

    def _resolve(self, scope: Scope, targets: Values) -> list[routing.Route | None]:
        """The routes that a `*_pass` has with these targets. None stands for a target without a host, which is an error."""
        routes, route = self._routes[id(scope.node)], self._passes[id(scope.node)]
        if targets is None or "$" not in route.node.raw[1]:
            return list(routes.values())
        unresolved = None
        found: dict[routing.Route | None, None] = {}
        for pool in (self._find_pool(route, target) for target in targets):
            if not pool or pool in routes:
                found[routes.get(pool)] = None
            elif unresolved is None:
                unresolved = [own for name, own in routes.items() if "$" in name] or list(routes.values())
        return list(found | dict.fromkeys(unresolved or ()))

    def _describe_routes(self, server: Server, site: str) -> None:
        """The catch-all routes are those of a request without headers for a path that nothing names."""
        host = server.name.lstrip("*.") if not server.name.startswith("~") else ""
        usual = set()
        if not server.scope.passing:
            arrival = Arrival(server, [socket for socket in server.sockets if socket in self._http.with_tls] or server.sockets)
            usual = set(self._combine(list(self._follow(arrival, Request(host, _ANY_PATH), [], is_plain=True)), []).routes)
        fallbacks = {rule.words[-1] for scope in server.scope.walk() for rule in list_fallbacks(scope)}
        for scope in server.passes:
            route, routes = self._passes[id(scope.node)], self._routes[id(scope.node)]
            path = " ".join(route.owner.arguments) if route.owner else ""
            name, shares = f"{site}{' ' * (not path.startswith('/'))}{path}".strip(), self._list_shares(route, scope)
            for pool, own in routes.items():
                kind = Kind.SIDE if path.startswith("@") and path not in fallbacks else own.kind
                kind = Kind.CATCH_ALL if own in usual else max(kind, Kind.PREFIX if usual else Kind.CATCH_ALL)
                routes[pool] = own._replace(name=name or "/", kind=kind, share=shares.get(pool, 1.0))

    def _list_shares(self, route: Route, scope: Scope) -> dict[str, float]:
        """By pool, if `split_clients` chooses among them."""
        target = cut_path(scope.own["pass"][0].words[0])
        shares: dict[str, float] = {}
        found = VARIABLE.search(target.removeprefix("$scheme"))
        if found is None:
            return shares
        table = self._definitions.tables.get(found[found.lastindex or 0].lower())
        for value, share in table.shares if table else ():
            pool = self._find_pool(route, target.replace(found[0], value))
            shares[pool] = shares.get(pool, 0) + share
        return shares


def normalize_path(path: str, merges_slashes: bool) -> str:
    """As ngx_http_parse_complex_uri does. Empty for one that NGINX rejects."""
    if not path.startswith("/") or _INVALID_ESCAPE.search(path):
        return ""
    *folders, last = unquote(path, "latin-1").split("/")[1:]
    kept: list[str] = []
    for segment in (*folders, *[last] * (last in (".", ".."))):
        if segment == ".." and not kept:
            return ""
        if segment == "..":
            kept.pop()
        elif segment != "." and (segment or not merges_slashes):
            kept.append(segment)
    return "/".join(["", *kept, "" if last in (".", "..") else last])


def _find_block(route: Route) -> int:
    """The ID of the block around a `*_pass`. The directive itself may be in a file that many blocks include."""
    return id(route.blocks[-1] if route.blocks else None)


def _name_site(server: Server) -> str:
    is_named = server.name not in ("", "_") and not server.scope.passing
    return server.named_by[0][1].arguments[0] if is_named else f":{server.sockets[0].port}"


def _name_rules(nodes: list[Node]) -> list[Unevaluated]:
    return list(dict.fromkeys(Unevaluated(node.name, node.label, node.line) for node in nodes))
