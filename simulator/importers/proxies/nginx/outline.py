"""The outline of a pool's routes: their blocks, and the retry settings and timeouts at each level.

A scenario stores it as directives, so that a patch can be planned for all routes without the file. The first is `routes N`, with
the position of the simulated route. A block ends with `}`, a `*_pass` has its role, and `include …` is a file that was not read.
outlining.py writes it, with only so many locations of other pools that it shows where a line would reach one.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from simulator.importers.proxies.nginx import vocabulary
from simulator.importers.proxies.nginx.syntax import MAX_DEPTH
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
END = ["}"]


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
        elif [name] == END and len(stack) > 1:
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
