"""What the file shows about a pool beyond its settings: whether its definition was read, and whether connections may stay open."""

import re
from collections.abc import Iterator, Sequence

from simulator.importers.proxies.nginx.levels import Levels
from simulator.importers.proxies.nginx.locations import Route
from simulator.importers.proxies.nginx.syntax import Node

_HOST_ONLY = re.compile(r"(?![0-9.]+$|localhost$)[^:\[]+", re.I)
"""What can be the name of an upstream: NGINX refuses a port after it."""
_PUBLIC_DOMAIN = re.compile(r"\.(?:com|net|org|edu|gov|info|biz|cloud|xyz|io|ai|co|eu|us|uk|de|fr|nl|ch|it|es|ru|cn|jp|in|br|ca|au)$", re.I)


def may_be_upstream(target: str, route: Route, top: list[Node]) -> bool:
    """Whether a target that has no `upstream` block here may have one in a file that was not read."""
    if not _HOST_ONLY.fullmatch(target):
        return False
    is_whole = bool(route.blocks) and route.blocks[0].name in ("http", "stream")
    if not is_whole and "." not in target:
        return True
    level = route.blocks[0].block or [] if is_whole else top if route.server else []
    return any(node.name == "include" for node in level)


def is_likely_host(target: str, url: str) -> bool:
    """Upstreams are seldom named like a public domain, or with a dot if they are reached over TLS."""
    return bool(_PUBLIC_DOMAIN.search(target)) or ("." in target and url.lower().startswith(("https://", "grpcs://")))


def may_be_misspelt(target: str) -> bool:
    """Whether a target without an `upstream` block looks like the name of one."""
    return bool(_HOST_ONLY.fullmatch(target)) and not re.search("[.$]", target)


def find_long_lived(routes: Sequence[Route], levels: Levels) -> Iterator[Node]:
    """The directives that show that a route may hold a connection without work. A block with any header inherits none."""
    for route in routes:
        module = route.node.name.removesuffix("_pass")
        if module == "grpc" or (route.owner is not None and route.owner is route.server):
            yield route.node
        for name in ("set_header", "buffering", "request_buffering"):
            found = (levels.list_named(block, f"{module}_{name}") for block in (*reversed(route.blocks), None))
            yield from filter(_keeps_open, next(filter(None, found), ()))


def _keeps_open(node: Node) -> bool:
    words = [word.lower() for word in node.arguments]
    return words == ["off"] or (words[:1] == ["upgrade"] and any(words[1:]))
