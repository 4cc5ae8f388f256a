"""Finds the location that handles a request, by the rules of ngx_http_core_find_location (src/http/ngx_http_core_module.c)."""

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from functools import lru_cache
from typing import NamedTuple

from pydantic_core import SchemaError, SchemaValidator, core_schema

from simulator.importers.proxies.nginx.syntax import Node
from simulator.importers.proxies.nginx.vocabulary import PASSES

CATCH_ALL, PREFIX, REGEX, NAMED, EXACT, SERVICE = range(6)
"""Kinds of location, by how much traffic they usually carry."""

_ANY_PATH = "/~/~"
_MAX_REDIRECTS = 10
_MODIFIER = re.compile(r"(=|\^~|~\*|~|)(.*)", re.S)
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


class Locations:
    """The locations of all servers. `top` has the directives outside of any block."""

    def __init__(self, top: list[Node]) -> None:
        self._top = top
        self._catch_alls: dict[int, Node | None] = {}

    def classify(self, route: Route) -> int:
        """The kind of a route's location."""
        location, server = route.owner, route.server
        if id(server) not in self._catch_alls:
            self._catch_alls[id(server)] = self._find_handler(server, _ANY_PATH)
        if location is None or location is server or location is self._catch_alls[id(server)]:
            return CATCH_ALL
        modifier, pattern = _split(location)
        if _SERVICE.search(pattern) or any(node.name == "internal" for node in location.block or ()):
            return SERVICE
        return NAMED if pattern.startswith("@") else {"=": EXACT, "~": REGEX, "~*": REGEX}.get(modifier, PREFIX)

    def count_requests(self, routes: Sequence[Route], requests: Mapping[str, int]) -> list[int]:
        """How many of the requests, which are counted by path, each route gets.

        A log's paths do not name their server. Of those that would pass most of them on, it is the one whose locations fit them best.
        """
        servers = {id(route.server): route.server for route in routes}
        handled = [self._count_by_handler(server, requests) for server in servers.values()]
        owners = {id(route.owner) for route in routes}
        totals = [sum(count for handler, count in counts.items() if handler in owners) for counts in handled]
        busiest = max(totals, default=0)
        likely = [counts for counts, total in zip(handled, totals, strict=True) if 2 * total >= busiest]
        counts = max(likely, key=len, default=Counter[int]())
        return [counts[id(route.owner)] for route in routes]

    def _count_by_handler(self, server: Node | None, requests: Mapping[str, int]) -> Counter[int]:
        counts = Counter[int]()
        for path, count in requests.items():
            if handler := self._find_handler(server, path):
                counts[id(handler)] += count
        return counts

    def _find_handler(self, server: Node | None, path: str) -> Node | None:
        """A location without a `*_pass` hands the request to the last argument of its `try_files`."""
        nodes = self._top if server is None else server.block or []
        location = None
        for _ in range(_MAX_REDIRECTS):
            location, _is_final = _find_location(nodes, path)
            inner = nodes if location is None else location.block or []
            fallback = next((node.arguments[-1] for node in inner if node.name == "try_files" and node.arguments), "")
            if not fallback.startswith(("/", "@")) or any(node.name in PASSES for node in inner):
                break
            path = re.split(r"[?$]", fallback)[0]
        return location


def _find_location(nodes: list[Node], path: str) -> tuple[Node | None, bool]:
    """The location, and whether it ends the search, as an exact match or a regular expression does."""
    locations = [(node, *_split(node)) for node in nodes if node.name == "location"]
    for node, modifier, pattern in locations:
        if pattern == path and (modifier == "=" or path.startswith("@")):
            return node, True
    if path.startswith("@"):
        return None, True
    found = None
    prefixes = [(node, modifier, pattern) for node, modifier, pattern in locations if modifier in ("", "^~") and path.startswith(pattern)]
    if prefixes:
        longest, modifier, _pattern = max(prefixes, key=lambda prefix: len(prefix[2]))
        nested, is_final = _find_location(longest.block or [], path)
        found = nested or longest
        if is_final or modifier == "^~":
            return found, is_final
    for node, modifier, pattern in locations:
        if modifier in ("~", "~*") and _matches("(?i)" * (modifier == "~*") + pattern, path):
            return _find_location(node.block or [], path)[0] or node, True
    return found, False


def _split(location: Node) -> tuple[str, str]:
    """The modifier and the pattern. The space between them is optional."""
    found = _MODIFIER.fullmatch("".join(location.arguments))
    assert found, "both parts may be empty"
    return found[1], found[2]


def _matches(pattern: str, path: str) -> bool:
    validator = _compile(pattern)
    return validator is not None and validator.isinstance_python(path)


@lru_cache(maxsize=256)
def _compile(pattern: str) -> SchemaValidator | None:
    """Unlike `re`, this engine takes linear time whatever is uploaded. None for what it lacks, such as lookaheads."""
    try:
        return SchemaValidator(core_schema.str_schema(pattern=pattern, regex_engine="rust-regex"))
    except SchemaError:
        return None
