"""Lists the routes of an NGINX configuration, and chooses the one for a request."""

from collections.abc import Mapping, Sequence

from simulator.importers.proxies import routing
from simulator.importers.proxies.nginx.locations import Locations, Route
from simulator.importers.proxies.nginx.syntax import Node
from simulator.importers.proxies.routing import Choice, Kind, Request

_KINDS = (Kind.CATCH_ALL, Kind.PREFIX, Kind.SPECIFIC, Kind.SPECIFIC, Kind.SPECIFIC, Kind.SIDE)


class Routing:
    """by_pool: the `*_pass` directives of each pool. passes: all of them, in the order of the files."""

    def __init__(self, locations: Locations, by_pool: Mapping[str, Sequence[Route]], passes: Sequence[Route]) -> None:
        self._locations = locations
        self._servers = list({id(route.server): route.server for route in passes}.values())
        by_node: dict[int, list[routing.Route]] = {}
        self._by_owner: dict[int, list[routing.Route]] = {}
        for pool, found in by_pool.items():
            for position, route in enumerate(found):
                host = "".join(_list_names(route.server)[:1]) if len(self._servers) > 1 else ""
                path = " ".join(route.owner.arguments) if route.owner else ""
                kind = _KINDS[locations.classify(route)]
                described = routing.Route(pool, position, host + path, kind, route.node.label, route.node.line)
                by_node.setdefault(id(route.node), []).append(described)
                self._by_owner.setdefault(id(route.owner), []).append(described)
        self.routes = [described for route in passes for described in by_node[id(route.node)]]

    def choose(self, request: Request) -> Choice:
        """By the server's name and the location."""
        servers = [server for server in self._servers if request.host in _list_names(server)] or self._servers
        handlers = [self._locations._find_handler(server, request.target.partition("?")[0]) for server in servers]
        found = [self._by_owner.get(id(handler), []) for handler in handlers]
        return Choice(tuple(route for routes in found for route in routes), not all(found))


def _list_names(server: Node | None) -> list[str]:
    return [name for node in (server.block or [] if server else []) if node.name == "server_name" for name in node.arguments]
