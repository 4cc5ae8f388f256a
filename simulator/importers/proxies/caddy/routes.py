"""A handler with the blocks around it, and what they show about its requests."""

import re
from collections import ChainMap
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from simulator.importers.proxies.caddy import vocabulary
from simulator.importers.proxies.caddy.syntax import Node
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.redaction import OMITTED
from simulator.importers.proxies.route_signs import are_side_paths, find_host, is_credential, mentions_upgrade
from simulator.importers.proxies.routing import Kind
from simulator.scenarios.proxy_origin import Finding

_FALLBACKS = ("handle_errors", "handle_response")
_REWRITES = ("handle_path", "uri", "rewrite", "try_files", "forward_auth", "php_fastcgi")
_STREAMS = ("flush_interval", "stream_timeout", "stream_close_delay", "stream_buffer_size")
_MATCHER_READ, _ADDRESSES_READ = 2000, 20
"""Characters of a matcher and addresses of a site. They are limited, because each handler reads them again."""
_PATHS_NAMED = 3
_CLIENTS_HOST = ("{host}", "{hostport}", "{http.request.host}", "{http.request.hostport}")


class Route(NamedTuple):
    """A reverse_proxy or php_fastcgi, and the blocks around it from the site inwards.

    tests: the words of each matcher that its requests must pass, such as `path /api/*`. labels: those matchers in the user's words.
    """

    node: Node
    blocks: tuple[Node, ...]
    tests: tuple[Sequence[str], ...] = ()
    labels: tuple[str, ...] = ()

    @property
    def is_fallback(self) -> bool:
        """Whether it gets only requests that have failed elsewhere."""
        return any(block.name in _FALLBACKS for block in self.blocks)

    @property
    def kind(self) -> Kind:
        """How much traffic it usually carries. A matcher for a host is like a site of its own."""
        tests = [test for test in self.tests if test[0] not in ("host", "not") and list(test) not in (["path"], ["path", "/*"])]
        if self.is_side:
            return Kind.SIDE
        if not tests:
            return Kind.CATCH_ALL
        return Kind.PREFIX if all(test[0] == "path" and any(path.endswith("*") for path in test) for test in tests) else Kind.SPECIFIC

    def name(self, has_sites: bool) -> str:
        """Its matchers from the outside in, such as `/api/*`."""
        labels = [*(block.name for block in self.blocks if block.name in _FALLBACKS), *self.labels]
        is_named = has_sites or self.blocks[0].name.startswith("&(")
        site = self.blocks[0].name.rstrip(",").removeprefix("https://") if is_named else ""
        own = " ".join(labels) or "/*"
        return site + own if own.startswith("/") else f"{site} {own}".strip()

    @property
    def is_side(self) -> bool:
        """Whether it gets none of the site's ordinary requests."""
        return self.is_fallback or self.selects_upgrades or any(test[0] == "path" and are_side_paths(test[1:]) for test in self.tests)

    @property
    def selects_upgrades(self) -> bool:
        """Whether it is for WebSockets."""
        return any(test[0].startswith("header") and mentions_upgrade(test) for test in self.tests)


def list_routes(site: Node) -> Iterator[Route]:
    """The handlers in a block, at any depth."""
    return _walk(Route(site, ()), ChainMap())


def _walk(outer: Route, named: ChainMap[str, Node]) -> Iterator[Route]:
    nodes, blocks = outer.node.block or [], (*outer.blocks, outer.node)
    named = named.new_child({node.name: node for node in nodes if node.name.startswith("@")})
    for node in (node for node in nodes if node.block or node.name in vocabulary.HANDLERS):
        tests = _list_tests(find_matcher(node), named)
        is_paths = len(tests) == 1 and len(tests[0]) <= 1 + _PATHS_NAMED
        label = " ".join(tests[0][1:]) if is_paths else find_matcher(node).strip("*")
        route = Route(node, blocks, (*outer.tests, *tests), (*outer.labels, label) if label else outer.labels)
        if node.name in vocabulary.HANDLERS:
            yield route
        yield from _walk(route, named)


def _list_tests(matcher: str, named: Mapping[str, Node]) -> list[Sequence[str]]:
    """Several `path` lines of a matcher are alternatives, so they become one test."""
    if matcher not in named:
        return [["path", matcher]] if matcher.startswith("/") else [["path"], [matcher]] if matcher.startswith("@") else []
    definition = named[matcher]
    if len(definition.whole_text or definition.text) > _MATCHER_READ:
        return [["path"], [matcher]]
    lines = [definition.arguments] if definition.arguments else [[inner.name, *inner.arguments] for inner in definition.block or ()]
    paths = [path for words in lines if words[0] == "path" for path in words[1:]]
    return [["path", *paths], *(words for words in lines if words[0] != "path")]


def find_matcher(node: Node) -> str:
    """The matcher token of a directive; empty if it has none."""
    first = "".join(node.arguments[:1])
    return first if first == "*" or first.startswith(("/", "@")) else ""


def find_check_host(route: Route, servers: Sequence[str]) -> str:
    """The Host that the servers get, if the file names it. Since Caddy 2.11, HTTPS servers get their own address, as checks do."""
    written = [node.arguments[1] for node in route.node.block or () if _sets_host(node)]
    if written and written[-1] not in _CLIENTS_HOST:
        return find_host(written[-1:])
    if not written and any(server.startswith("https://") for server in servers):
        return ""
    matched = [name for test in route.tests if test[0] == "host" for name in test[1:]]
    return find_host([*matched, *(address.rpartition("://")[2].partition("/")[0] for address in _list_site_addresses(route))])


def serves_https(route: Route) -> bool:
    """Whether clients use HTTPS, as they do by default for a site with a name."""
    return any(not re.match(r"http://|:(?!443$)|.*:80$|&\(", address) for address in _list_site_addresses(route))


class Signs:
    """Finds whether the handlers for a pool rewrite requests, or keep them open. A block that many pools share is read once."""

    def __init__(self) -> None:
        self._by_block: dict[int, tuple[list[Node], list[Node]]] = {}

    def describe_requests(self, routes: Sequence[Route]) -> Iterator[Finding]:
        """One line is reported for each."""
        blocks = {id(block): block for route in routes if not route.is_fallback for block in (*route.blocks, route.node)}
        inner = [self._read(block) for block in blocks.values()]
        signs = {
            "rewrites_path": [*filter(_changes_request, blocks.values()), *(node for changes, _ in inner for node in changes)],
            "upgrades": [*(route.node for route in routes if route.selects_upgrades), *(node for _, streams in inner for node in streams)],
        }
        for reason, nodes in signs.items():
            yield from (finding(f"{vocabulary.name_of(node.name)} {OMITTED}", reason, *node.place) for node in nodes[:1])

    def _read(self, block: Node) -> tuple[list[Node], list[Node]]:
        if id(block) not in self._by_block:
            lines = [line for line in block.block or () if line.name not in ("handle_path", "php_fastcgi")]
            self._by_block[id(block)] = list(filter(_changes_request, lines))[:1], list(filter(_shows_streams, lines))[:1]
        return self._by_block[id(block)]


def _list_site_addresses(route: Route) -> list[str]:
    """The default of a variable may not be the name that is used."""
    tokens = [token for token in route.blocks[0].tokens[:_ADDRESSES_READ] if not token.is_default]
    return [address for token in tokens for address in token.value.split(",", _ADDRESSES_READ) if address]


def _sets_host(node: Node) -> bool:
    return node.name == "header_up" and len(node.arguments) == 2 and node.arguments[0].lower() == "host"


def _changes_request(node: Node) -> bool:
    sets_credential = node.name in ("header_up", "request_header") and any(map(is_credential, node.arguments[:-1]))
    return node.name in _REWRITES or sets_credential


def _shows_streams(node: Node) -> bool:
    return node.name in _STREAMS or (node.name == "header_up" and mentions_upgrade(node.arguments))
