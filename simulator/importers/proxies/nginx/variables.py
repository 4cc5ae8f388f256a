"""Resolves the variables in the target of a `*_pass`, by the rules of ngx_http_rewrite_module and ngx_http_map_module."""

import re
from collections.abc import Iterable, Sequence
from itertools import islice

from simulator.importers.proxies.methods import METHODS
from simulator.importers.proxies.nginx.syntax import Node

MAX_VALUES, MAX_LENGTH, MAX_SUBSTITUTIONS = 1000, 500, 10

_VARIABLE = re.compile(r"\$\{?(\w+)\}?")
_AUTHORITY = re.compile(r"(?:[\w${}]*+://)?.*?(?=[/?]|\$\{?(?:request_uri|uri|is_args)\b|\Z)", re.S)
TABLES = ("map", "split_clients", "geo")

Values = dict[str, list[str]]


class Variables:
    """A `set` applies only to its own server or location, and a `map` to all of them."""

    def __init__(self, top: list[Node], nodes: Iterable[tuple[Node, tuple[Node, ...]]]) -> None:
        self._top = top
        self._tables: Values = {"request_method": list(METHODS)}
        self._in_server: dict[int, Values] = {}
        self._assigned: dict[int, tuple[Values, Values]] = {}
        for node, blocks in nodes:
            if node.name in TABLES and node.block and len(node.raw) > 1:
                entries = [entry.arguments[0] for entry in node.block if len(entry.raw) == 2 and entry.name != "include"]
                self._tables[read_name(node.arguments[-1])] = list(dict.fromkeys(entries))[:MAX_VALUES]
            elif _is_set(node):
                self._in_server.setdefault(id(_server(blocks)), {}).setdefault(read_name(node.arguments[0]), []).append(node.arguments[1])

    def expanded(self, text: str, blocks: Sequence[Node]) -> list[str]:
        """All that `text` can mean inside `blocks`, up to its path. Variables that the file does not define stay as they are."""
        texts = [cut_path(text[:MAX_LENGTH])]
        for _ in range(MAX_SUBSTITUTIONS):
            filled = list(dict.fromkeys(islice((result for text in texts for result in self._filled(text, blocks)), MAX_VALUES)))
            if filled == texts:
                break
            texts = filled
        return texts

    def _filled(self, text: str, blocks: Sequence[Node]) -> list[str]:
        for variable in islice(_VARIABLE.finditer(text), MAX_SUBSTITUTIONS):
            if values := self._values(variable[1].lower(), blocks):
                return [cut_path(text[: variable.start()] + value + text[variable.end() :])[:MAX_LENGTH] for value in values]
        return [text]

    def _values(self, name: str, blocks: Sequence[Node]) -> list[str]:
        """A nested location does not run the `set` of the outer one. After an internal redirect, any `set` of the server may have run."""
        server = _server(blocks)
        inner = max((index for index, block in enumerate(blocks) if block.name in ("location", "server")), default=0)
        values = self._tables.get(name, [])
        for block in (server, *blocks[inner:]):
            certain, conditional = self._assignments(block)
            values = [*certain.get(name, values), *conditional.get(name, ())][:MAX_VALUES]
        return values or self._in_server.get(id(server), {}).get(name, [])[:MAX_VALUES]

    def _assignments(self, block: Node | None) -> tuple[Values, Values]:
        """The last `set` of each variable in a block, and those in the `if` blocks after it."""
        if id(block) not in self._assigned:
            certain: Values = {}
            conditional: Values = {}
            for node in self._top if block is None else block.block or ():
                if _is_set(node):
                    certain[read_name(node.arguments[0])] = node.arguments[1:]
                    conditional.pop(read_name(node.arguments[0]), None)
                elif node.name == "if" and not any(inner.name.endswith("_pass") for inner in node.block or ()):
                    for inner in filter(_is_set, node.block or ()):
                        conditional.setdefault(read_name(inner.arguments[0]), []).append(inner.arguments[1])
            self._assigned[id(block)] = certain, {name: values[:MAX_VALUES] for name, values in conditional.items()}
        return self._assigned[id(block)]


def cut_path(url: str) -> str:
    """The scheme and the authority, which decide the pool. The path of a Unix socket belongs to the latter."""
    found = _AUTHORITY.match(url)
    return url if found is None or "unix:" in found[0] else found[0]


def read_name(variable: str) -> str:
    """Without its dollar sign."""
    return variable.strip("${}").lower()


def _is_set(node: Node) -> bool:
    return node.name == "set" and len(node.raw) == 3


def _server(blocks: Sequence[Node]) -> Node | None:
    return next((block for block in blocks if block.name == "server"), None)
