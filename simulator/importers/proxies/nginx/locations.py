"""A directive with the blocks around it, and how much traffic its location usually carries."""

import re
from typing import NamedTuple

from simulator.importers.proxies.nginx.scopes import split_location
from simulator.importers.proxies.nginx.syntax import Node
from simulator.importers.proxies.route_signs import are_side_paths
from simulator.importers.proxies.routing import Kind

_SERVICE = re.compile(r"\.well-known|/_*(?:health(?:z|_?check)?|ready|readyz|livez|ping|status|metrics)\W*$")


class Route(NamedTuple):
    """A `*_pass` directive and the blocks around it, outermost first."""

    node: Node
    blocks: tuple[Node, ...]

    @property
    def server(self) -> Node | None:
        """None in a file that is included within a server block."""
        return next((block for block in self.blocks if block.name == "server"), None)

    @property
    def owner(self) -> Node | None:
        """The block with the route's own settings: its location, or the server of a stream."""
        return next((block for block in reversed(self.blocks) if block.name in ("location", "server")), None)


def classify(route: Route) -> Kind:
    """By its location alone. Where requests are handed on, the router knows better."""
    location = route.owner
    if location is None or location.name == "server":
        return Kind.CATCH_ALL
    modifier, path = split_location(location)
    if _SERVICE.search(path[-100:]) or are_side_paths([path]) or any(node.name == "internal" for node in location.block or ()):
        return Kind.SIDE
    if modifier not in ("", "^~") or path.startswith("@") or route.blocks[-1] is not location:
        return Kind.SPECIFIC
    return Kind.CATCH_ALL if path == "/" else Kind.PREFIX
