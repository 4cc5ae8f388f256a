"""The outline of a pool's routes: their blocks, and the retry settings and timeouts at each level.

A scenario stores it as directives, so that a patch can be planned for all routes without the file. The first is `routes N`, with
the position of the simulated route. A block ends with `}`, a `*_pass` has its role, and `include …` is a file that was not read.
"""

from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from simulator.importers.proxies.nginx import vocabulary
from simulator.importers.proxies.nginx.locations import Route
from simulator.importers.proxies.nginx.syntax import MAX_DEPTH, Node
from simulator.importers.proxies.redaction import OMITTED
from simulator.importers.proxies.selection import Words
from simulator.scenarios.proxy_origin import Directive

Value = tuple[str, ...]
"""The arguments of a directive."""

SIMULATED, SAME_POOL, SHARED, OTHER_POOL = "simulated", "same", "shared", "other"
"""The roles of a route. A shared one has its settings in common with another pool, which a variable or an `if` may choose."""
CONDITIONS, TRIES, WITHIN, CONNECT = "*_next_upstream", "*_next_upstream_tries", "*_next_upstream_timeout", "*_connect_timeout"
DEFAULTS: dict[str, Value] = {
    CONDITIONS: ("error", "timeout"),
    TRIES: ("0",),
    WITHIN: ("0",),
    CONNECT: ("60s",),
    "*_read_timeout": ("60s",),
    "*_timeout": ("10m",),
}
MAX_LENGTH = 1000

_LOCATIONS_DRAWN = 200
_END = ["}"]


class Pass(NamedTuple):
    """A route. settings: by key, those that a directive sets. is_known: no block around it includes an unread file."""

    position: int
    module: str
    role: str
    settings: dict[str, Value]
    is_known: bool


@dataclass
class Block:
    """header, settings: positions among the directives, the latter by name. The outermost block has no header."""

    header: int | None = None
    settings: dict[str, int] = field(default_factory=dict)
    passes: list[int] = field(default_factory=list)
    blocks: list["Block"] = field(default_factory=list)
    has_unread: bool = False

    def walk(self) -> Iterator["Block"]:
        """This block and all within it."""
        yield self
        for block in self.blocks:
            yield from block.walk()


def draw_outline(top: list[Node], routes: Sequence[Route], simulated: Route, shared: Container[int], room: int) -> list[tuple[Node, Words]]:
    """The outline's directives, each with its redacted words. Empty if a change to the simulated route concerns no other.

    shared: the IDs of the blocks that pass to several pools. If the outline has more than `room` directives, only the first is returned.
    """
    roles = {id(route.node): SHARED if id(route.owner) in shared else SAME_POOL for route in routes} | {id(simulated.node): SIMULATED}
    outermost = simulated.blocks[0] if simulated.blocks and simulated.blocks[0].name in ("http", "stream") else None
    servers = {id(route.server) for route in routes}
    nodes = [node for node in (outermost.block or [] if outermost else top) if node.name != "server" or id(node) in servers]
    nodes = [_thin_out(node, routes) if node.name == "server" else node for node in nodes]
    own = list(_draw(simulated.owner.block or [], roles)) if simulated.owner else []
    around = [nodes, *(block.block or [] for block in simulated.blocks)]
    has_unread = any(node.name == "include" for level in around for node in level)
    if len(routes) == 1 and not has_unread and not any(words[-1] == OTHER_POOL for _, words in own):
        return []
    position = next(index for index, route in enumerate(routes) if route is simulated)
    outline = [(simulated.node, ["routes", str(position)]), *_draw(nodes, roles)]
    return outline if len(outline) <= min(room, MAX_LENGTH) else outline[:1]


def find_position(directives: Sequence[Directive]) -> int | None:
    """Which of the pool's routes is simulated. None without an outline."""
    words = next((directive.words for directive in directives if directive.scope == "outline"), [""])
    return int(words[-1]) if words[-1].isdecimal() else None


def drop_outline(directives: Sequence[Directive]) -> list[Directive]:
    """The directives that set options. A selection has them ahead of the outline and the move."""
    return [directive for directive in directives if directive.scope not in ("outline", "move")]


def read_blocks(directives: Sequence[Directive]) -> Block:
    """The outermost block of the outline among `directives`."""
    stack = [Block()]
    for position, directive in enumerate(directives):
        name = directive.words[0] if directive.scope == "outline" else ""
        if name in ("server_block", "location") and len(stack) <= MAX_DEPTH:
            stack[-1].blocks.append(Block(position))
            stack.append(stack[-1].blocks[-1])
        elif [name] == _END and len(stack) > 1:
            stack.pop()
        elif name == "include":
            stack[-1].has_unread = True
        elif name in vocabulary.PASSES:
            stack[-1].passes.append(position)
        elif vocabulary.key([name]) in DEFAULTS:
            stack[-1].settings[name] = position
    return stack[0]


def list_passes(directives: Sequence[Directive]) -> list[Pass]:
    """All routes of the outline, with what they inherit."""

    def visit(block: Block, inherited: dict[str, int], is_known: bool) -> Iterator[Pass]:
        settings, is_known = inherited | block.settings, is_known and not block.has_unread
        for position in block.passes:
            module = directives[position].words[0].removesuffix("_pass")
            own = [directives[place].words for name, place in settings.items() if name.startswith(f"{module}_")]
            values = {vocabulary.key(words): tuple(words[1:]) for words in own}
            yield Pass(position, module, directives[position].words[-1], values, is_known)
        for inner in block.blocks:
            yield from visit(inner, settings, is_known)

    return list(visit(read_blocks(directives), {}, True))


def list_settings(directives: Sequence[Directive]) -> list[dict[str, Value]]:
    """The effective settings of each of the pool's routes."""
    defaults = find_defaults(directives)
    return [defaults | route.settings for route in list_passes(directives) if route.role != OTHER_POOL]


def find_defaults(directives: Sequence[Directive]) -> dict[str, Value]:
    """What applies to a route without directives."""
    is_stream = any(directive.words == ["stream"] for directive in directives)
    return DEFAULTS | {CONDITIONS: ("on",)} if is_stream else DEFAULTS


def _thin_out(server: Node, routes: Sequence[Route]) -> Node:
    """In a large server, one location stands for those without a route to this pool, so that no line is written where they inherit it."""
    nodes = server.block or []
    if len(nodes) <= _LOCATIONS_DRAWN:
        return server
    own = {id(block) for route in routes for block in route.blocks}
    others = [node for node in nodes if node.name == "location" and id(node) not in own]
    if len(others) <= _LOCATIONS_DRAWN:
        return server
    passes = [replace(others[0], raw=[name], block=None) for name in sorted({route.node.name for route in routes})]
    kept = [node for node in nodes if node.name != "location" or id(node) in own]
    return replace(server, block=[*kept, replace(others[0], block=passes)])


def _draw(nodes: list[Node], roles: Mapping[int, str]) -> Iterator[tuple[Node, Words]]:
    for node in nodes:
        if node.name in vocabulary.PASSES:
            yield node, [node.name, roles.get(id(node), OTHER_POOL)]
        elif node.name == "include":
            yield node, ["include", OMITTED]
        elif vocabulary.key([node.name]) in DEFAULTS:
            yield node, vocabulary.redacted(node.name, node.arguments)
        elif node.name in ("if", "limit_except"):  # they have the settings of their location
            yield from _draw(node.block or [], roles)
        elif node.name in ("server", "location") and (inner := list(_draw(node.block or [], roles))):
            yield node, vocabulary.redact_header(node.name, node.arguments)
            yield from inner
            yield node, _END
