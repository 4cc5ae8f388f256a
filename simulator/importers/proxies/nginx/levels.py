"""The directives of each block, indexed once, since hundreds of pools may share a block."""

from itertools import islice

from simulator.importers.proxies.nginx import vocabulary
from simulator.importers.proxies.nginx.syntax import Node
from simulator.importers.proxies.nginx.unread import unread
from simulator.scenarios.proxy_origin import MAX_FINDINGS, Finding

_ALIKE_LISTED = 20


class Levels:
    """A block of None stands for the top of the file. Directives of other `*_pass` modules than `module` are left out."""

    def __init__(self, top: list[Node]) -> None:
        self._top = top
        self._by_name: dict[int, dict[str, list[tuple[int, Node]]]] = {}
        self._relevant: dict[tuple[int, str], list[Node]] = {}
        self._unread: dict[tuple[int, str], list[Finding]] = {}

    def list_named(self, block: Node | None, *names: str) -> list[Node]:
        """Those with one of these names, in order."""
        if id(block) not in self._by_name:
            index = self._by_name[id(block)] = {}
            for position, node in enumerate(self._list(block)):
                index.setdefault(node.name, []).append((position, node))
        return [node for _, node in sorted(entry for name in names for entry in self._by_name[id(block)].get(name, ()))]

    def list_relevant(self, block: Node | None, module: str) -> list[Node]:
        """Those that a route inherits and that concern balancing."""
        if (id(block), module) not in self._relevant:
            self._relevant[id(block), module] = [node for node in self._list(block) if _is_relevant(node) and _applies(node, module)]
        return self._relevant[id(block), module]

    def list_unread(self, block: Node | None, module: str) -> list[Finding]:
        """The report's rows for the others. Of a long run of one directive, the first stand for all."""
        if (id(block), module) not in self._unread:
            by_directive: dict[str, list[Finding]] = {}
            for found in filter(None, (unread(node) for node in self._list(block) if _applies(node, module) and not _is_relevant(node))):
                by_directive.setdefault(found.directive, []).append(found)
            kept = (found for alike in by_directive.values() for found in alike[:_ALIKE_LISTED])
            self._unread[id(block), module] = list(islice(kept, 2 * MAX_FINDINGS))
        return self._unread[id(block), module]

    def _list(self, block: Node | None) -> list[Node]:
        return self._top if block is None else block.block or []


def _applies(node: Node, module: str) -> bool:
    return node.name.startswith(f"{module}_") or not vocabulary.key([node.name]).startswith("*")


def _is_relevant(node: Node) -> bool:
    """An error page matters only if it hands the request to another location."""
    return vocabulary.key([node.name]) in vocabulary.ROUTE and (node.name != "error_page" or node.raw[-1].startswith("@"))
