"""Writes the outline of each pool of a file, in time that depends on the pool's own routes."""

from collections.abc import Container, Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import islice

from simulator.importers.proxies.nginx import vocabulary
from simulator.importers.proxies.nginx.locations import Route
from simulator.importers.proxies.nginx.outline import DEFAULTS, END, OTHER_POOL, SAME_POOL, SHARED, SIMULATED, list_passes
from simulator.importers.proxies.nginx.syntax import Node
from simulator.importers.proxies.redaction import OMITTED
from simulator.importers.proxies.selection import Words
from simulator.scenarios.proxy_origin import Directive

MAX_LENGTH = 1000

Line = tuple[Node, Words]
"""A directive with its redacted words."""
_Obstacle = tuple[str, ...]
"""A reason not to write a line above a location: the module and key of a setting that it would inherit, or else an unread file."""


class Outliner:
    """shared: the IDs of the blocks that pass to several pools."""

    def __init__(self, top: list[Node], shared: Container[int]) -> None:
        self._top, self._shared = top, shared
        self._levels: dict[int, _Level] = {}

    def list_lines(self, routes: Sequence[Route], simulated: Route, room: int) -> list[Line]:
        """Empty if a change to the simulated route concerns no other. Of more than `room` lines, only the first is returned."""
        roles = {id(route.node): SHARED if id(route.owner) in self._shared else SAME_POOL for route in routes}
        roles[id(simulated.node)] = SIMULATED
        outermost = simulated.blocks[0] if simulated.blocks and simulated.blocks[0].name in ("http", "stream") else None
        has_unread = any(self._get_level(block).has_unread for block in (outermost, *simulated.blocks))
        inner = _outline(simulated.owner.block or [], roles) if simulated.owner else ()
        if len(routes) == 1 and not has_unread and not any(words[-1] == OTHER_POOL for _, words in inner):
            return []
        position = next(index for index, route in enumerate(routes) if route is simulated)
        own = {id(block) for route in routes for block in route.blocks}
        lines = [(simulated.node, ["routes", str(position)]), *self._outline_level(outermost, own, roles)]
        return lines if len(lines) <= min(room, MAX_LENGTH) else lines[:1]

    def _outline_level(self, block: Node | None, own: set[int], roles: Mapping[int, str]) -> Iterator[Line]:
        for node in self._get_level(block).choose(own):
            if node.name == "server":
                yield from _enclose(node, list(self._outline_level(node, own, roles)))
            else:
                yield from _outline([node], roles)

    def _get_level(self, block: Node | None) -> "_Level":
        if id(block) not in self._levels:
            self._levels[id(block)] = _Level(self._top if block is None else block.block or [])
        return self._levels[id(block)]


class _Level:
    """The content of a block that many pools may share. A pool's outline has the first foreign location with each obstacle."""

    def __init__(self, nodes: list[Node]) -> None:
        self.has_unread = any(node.name == "include" for node in nodes)
        self._nodes = nodes
        self._positions = {id(node): position for position, node in enumerate(nodes)}
        self._common: list[int] = []
        self._by_obstacle: dict[_Obstacle, list[int]] = {}
        names = {words[0] for _, words in _outline([node for node in nodes if node.name not in ("server", "location")], {})}
        is_route = not names.isdisjoint(vocabulary.PASSES)  # then it gets lines anyway, and each location must undo them
        for position, node in enumerate(nodes):
            if node.name == "location" and not is_route:
                for obstacle in _list_obstacles(tuple(words[0] for _, words in _outline([node], {}))):
                    self._by_obstacle.setdefault(obstacle, []).append(position)
            elif node.name != "server" and any(_outline([node], {})):
                self._common.append(position)

    def choose(self, own: set[int]) -> list[Node]:
        """The nodes in the outline of a pool. own: the IDs of the blocks around its routes."""
        chosen = {*self._common, *(self._positions[block] for block in self._positions.keys() & own)}
        for positions in self._by_obstacle.values():
            foreign = (position for position in positions if id(self._nodes[position]) not in own)
            chosen.update(islice(foreign, 1))
        return [self._nodes[position] for position in sorted(chosen)]


@lru_cache(maxsize=256)
def _list_obstacles(names: tuple[str, ...]) -> frozenset[_Obstacle]:
    """names: those of the lines in a location's outline. A file has few such shapes."""
    routes = list_passes([Directive(scope="outline", words=[name]) for name in names])
    inherited = [(route.module, key) for route in routes for key in DEFAULTS if key not in route.settings]
    return frozenset([*inherited, *[("include",)] * ("include" in names)])


def _outline(nodes: list[Node], roles: Mapping[int, str]) -> Iterator[Line]:
    for node in nodes:
        if node.name in vocabulary.PASSES:
            yield node, [node.name, roles.get(id(node), OTHER_POOL)]
        elif node.name == "include":
            yield node, ["include", OMITTED]
        elif vocabulary.key([node.name]) in DEFAULTS:
            yield node, vocabulary.redacted(node.name, node.arguments)
        elif node.name in ("if", "limit_except"):  # they have the settings of their location
            yield from _outline(node.block or [], roles)
        elif node.name in ("server", "location"):
            yield from _enclose(node, list(_outline(node.block or [], roles)))


def _enclose(block: Node, lines: list[Line]) -> list[Line]:
    return [(block, vocabulary.redact_header(block.name, block.arguments)), *lines, (block, END)] if lines else []
