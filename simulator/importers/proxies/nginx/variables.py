"""Resolves the variables in the target of a `*_pass`, by the rules of ngx_http_rewrite_module and ngx_http_map_module."""

import re
from collections.abc import Iterable, Sequence
from itertools import islice

from simulator.importers.proxies.nginx.syntax import Node

MAX_VALUES, MAX_LENGTH, MAX_SUBSTITUTIONS = 20, 500, 10

_VARIABLE = re.compile(r"\$\{?(\w+)\}?")
_TABLES = ("map", "split_clients", "geo")

Values = dict[str, list[str]]


class Variables:
    """A `set` applies only to its own server or location, and a `map` to all of them."""

    def __init__(self, top: list[Node], nodes: Iterable[tuple[Node, tuple[Node, ...]]]) -> None:
        self._top = top
        self._tables: Values = {}
        self._in_server: dict[int, Values] = {}
        self._assigned: dict[int, tuple[Values, Values]] = {}
        for node, blocks in nodes:
            if node.name in _TABLES and node.block and len(node.raw) > 1:
                entries = [entry.arguments[0] for entry in node.block if len(entry.raw) == 2 and entry.name != "include"]
                self._tables[_name(node.arguments[-1])] = list(dict.fromkeys(entries))[:MAX_VALUES]
            elif _is_set(node):
                self._in_server.setdefault(id(_server(blocks)), {}).setdefault(_name(node.arguments[0]), []).append(node.arguments[1])

    def expanded(self, text: str, blocks: Sequence[Node]) -> list[str]:
        """All that `text` can mean inside `blocks`. Variables that the file does not define stay as they are."""
        texts = [text[:MAX_LENGTH]]
        for _ in range(MAX_SUBSTITUTIONS):
            filled = list(dict.fromkeys(islice((result for text in texts for result in self._filled(text, blocks)), MAX_VALUES)))
            if filled == texts:
                break
            texts = filled
        return texts

    def _filled(self, text: str, blocks: Sequence[Node]) -> list[str]:
        for variable in islice(_VARIABLE.finditer(text), MAX_SUBSTITUTIONS):
            if values := self._values(variable[1].lower(), blocks):
                return [(text[: variable.start()] + value + text[variable.end() :])[:MAX_LENGTH] for value in values]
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
                    certain[_name(node.arguments[0])] = node.arguments[1:]
                    conditional.pop(_name(node.arguments[0]), None)
                elif node.name == "if" and not any(inner.name.endswith("_pass") for inner in node.block or ()):
                    for inner in filter(_is_set, node.block or ()):
                        conditional.setdefault(_name(inner.arguments[0]), []).append(inner.arguments[1])
            self._assigned[id(block)] = certain, {name: values[:MAX_VALUES] for name, values in conditional.items()}
        return self._assigned[id(block)]


def _is_set(node: Node) -> bool:
    return node.name == "set" and len(node.raw) == 3


def _name(variable: str) -> str:
    return variable.strip("${}").lower()


def _server(blocks: Sequence[Node]) -> Node | None:
    return next((block for block in blocks if block.name == "server"), None)
