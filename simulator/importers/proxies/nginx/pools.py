"""The pools of an NGINX configuration: its `upstream` blocks, the addresses that are passed to directly, and the routes to each."""

import re
from collections.abc import Sequence
from fnmatch import fnmatchcase

from simulator.engine.words import N_
from simulator.importers.proxies.nginx.locations import Route
from simulator.importers.proxies.nginx.syntax import Node
from simulator.importers.proxies.nginx.variables import Variables
from simulator.importers.proxies.nginx.vocabulary import PASSES
from simulator.importers.proxies.routing import check_route_count
from simulator.importers.proxies.source import syntax_error


class Pools:
    """upstreams, routes: by the pool's name. A `stream` upstream with the name of an HTTP one ends in "@stream".

    hostless: the pools whose whole host comes from the request.
    unresolved: the routes whose target has a variable that the file does not define. shared: the IDs of the blocks with several pools.
    """

    def __init__(self, nodes: Sequence[Route], variables: Variables) -> None:
        self.upstreams: dict[str, Route] = {}
        for node, blocks in nodes:
            if node.name == "upstream" and node.block is not None and len(node.raw) > 1:
                self._add_upstream(node, blocks)
        self._by_lower_case = {name.lower(): name for name in self.upstreams}
        passes = [route for route in nodes if route.node.name in PASSES and len(route.node.raw) > 1]
        check_route_count(len(passes))
        self.routes: dict[str, list[Route]] = {}
        self.hostless: list[str] = []
        self.unresolved: list[Route] = []
        self._urls: dict[int, list[str]] = {}
        self._certain: set[int] = set()
        count = 0
        for route in passes:
            self._urls[id(route)] = variables.expanded(route.node.arguments[0], route.blocks)
            count += len(self._urls[id(route)])
            check_route_count(count)
            self._add_route(route)
        by_owner: dict[int, set[str]] = {}
        for name, routes in self.routes.items():
            for route in routes:
                by_owner.setdefault(id(route.owner), set()).add(name)
        self.shared = {owner for owner, names in by_owner.items() if len(names) > 1}

    def find_url(self, route: Route) -> str:
        """The first that its target can be, without the path."""
        return self._urls[id(route)][0]

    def is_certain(self, route: Route) -> bool:
        """Whether all requests of a route go to the same target."""
        return id(route) in self._certain

    def may_name(self, route: Route, upstream: str) -> bool:
        """Whether some value of the variables in a route's target is the name of that upstream."""
        targets = (_authority(url).lower() for url in self._urls[id(route)])
        return any(fnmatchcase(upstream.lower(), re.sub(r"\$\{?\w+\}?", "*", target)) for target in targets)

    def find_pool(self, route: Route, url: str) -> str:
        """The upstream or address that a `*_pass` means with this URL. A variable with a port is looked up only in DNS."""
        target = _authority(url)
        candidates = [f"{target}@stream"] * is_in_stream(route.blocks) + [target, target.partition("$")[0]]
        candidates += [target.rpartition(":")[0]] * ("$" not in route.node.raw[1])
        known = (name if name in self.upstreams else self._by_lower_case.get(name.lower()) for name in candidates)
        return next(filter(None, known), target)

    def _add_upstream(self, node: Node, blocks: tuple[Node, ...]) -> None:
        name = node.arguments[0]
        if (earlier := self.upstreams.get(name)) and is_in_stream(earlier.blocks) == is_in_stream(blocks):
            raise syntax_error(node.label, node.line, N_("an upstream with this name is already defined."))
        if earlier and is_in_stream(earlier.blocks):
            self.upstreams[f"{name}@stream"] = earlier
        self.upstreams[f"{name}@stream" if earlier and is_in_stream(blocks) else name] = Route(node, blocks)

    def _add_route(self, route: Route) -> None:
        urls = self._urls[id(route)]
        targets = set(map(_authority, urls))
        if any("$" in target for target in targets):
            self.unresolved.append(route)
        elif len(targets) == 1:
            self._certain.add(id(route))
        names = dict.fromkeys(filter(None, (self.find_pool(route, url) for url in urls)))
        if "request_method" in route.node.raw[1]:  # a method without an upstream is an error, not a host
            names = {name: None for name in names if name in self.upstreams} or names
        self.hostless += [] if names else route.node.arguments[:1]
        for name in names or route.node.arguments[:1]:
            self.routes.setdefault(name, []).append(route)


def is_in_stream(blocks: tuple[Node, ...]) -> bool:
    """Whether the outermost block is `stream`."""
    return bool(blocks) and blocks[0].name == "stream"


def _authority(target: str) -> str:
    """A URL without scheme, credentials and path."""
    rest = re.sub(r"^(?:[a-z]+|\$scheme)://", "", target, flags=re.I)
    if rest.startswith("unix:"):
        return "unix:" + rest[5:].partition(":")[0]
    return re.split(r"[/?]|\$\{?(?:request_uri|uri|is_args|[0-9])\b", rest)[0].rpartition("@")[2]
