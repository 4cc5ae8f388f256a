"""What the file shows about a pool beyond its settings: whether its definition was read, and whether connections may stay open."""

import re
from collections.abc import Iterator, Sequence

from simulator.importers.proxies.nginx import vocabulary
from simulator.importers.proxies.nginx.locations import Route
from simulator.importers.proxies.nginx.syntax import Node

_HOST_ONLY = re.compile(r"(?![0-9.]+$|localhost$)[^:\[]+", re.I)
"""What can be the name of an upstream: NGINX refuses a port after it."""


def may_be_upstream(target: str, route: Route, top: list[Node]) -> bool:
    """Whether a target that has no `upstream` block here may have one in a file that was not read."""
    if not _HOST_ONLY.fullmatch(target):
        return False
    is_whole = bool(route.blocks) and route.blocks[0].name in ("http", "stream")
    if not is_whole and "." not in target:
        return True
    level = route.blocks[0].block or [] if is_whole else top if route.server else []
    return any(node.name == "include" for node in level)


def find_long_lived(routes: Sequence[Route], top: list[Node]) -> Iterator[Node]:
    """The directives that show that a route may hold a connection without work."""
    settings: dict[int, dict[str, list[Node]]] = {}
    for route in routes:
        effective: dict[str, list[Node]] = {}
        for block in (None, *route.blocks):
            if id(block) not in settings:
                settings[id(block)] = _index(top if block is None else block.block or [])
            effective |= settings[id(block)]
        module = route.node.name.removesuffix("_pass")
        if module == "grpc" or (route.owner is not None and route.owner is route.server):
            yield route.node
        for name in ("set_header", "buffering", "request_buffering"):
            yield from effective.get(f"{module}_{name}", ())


def _index(nodes: list[Node]) -> dict[str, list[Node]]:
    """By name, the directives that keep connections open. An empty list still overrides, as any header does all inherited ones."""
    found: dict[str, list[Node]] = {}
    for node in nodes:
        if vocabulary.key([node.name]) in ("*_set_header", "*_buffering", "*_request_buffering"):
            found.setdefault(node.name, []).extend([node] if _keeps_open(node) else [])
    return found


def _keeps_open(node: Node) -> bool:
    words = [word.lower() for word in node.arguments]
    return words == ["off"] or (words[:1] == ["upgrade"] and any(words[1:]))
