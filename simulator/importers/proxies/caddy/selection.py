"""Finds a Caddyfile's reverse proxies, and selects what applies to one list of upstreams."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from functools import cached_property
from itertools import islice
from pathlib import Path

from simulator.engine.words import N_
from simulator.importers.diagram.common import name_list
from simulator.importers.proxies import routing
from simulator.importers.proxies.caddy import retry_match, vocabulary
from simulator.importers.proxies.caddy.imports import Imports
from simulator.importers.proxies.caddy.routes import Route, Signs, find_check_host, find_matcher, list_routes, serves_https
from simulator.importers.proxies.caddy.routing import Router
from simulator.importers.proxies.caddy.syntax import Node, Token, parse
from simulator.importers.proxies.caddy.vocabulary import CONTAINERS, HANDLERS, OPEN
from simulator.importers.proxies.go_proxies import add_address
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.redaction import ADDRESS, NAME, OMITTED, write_name
from simulator.importers.proxies.selection import Original, Selection, Words, check_server_count, choose
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.proxy_origin import Finding

MAX_ADDRESSES = 100_000
_LINES_LISTED = 100
"""For one row of the report. Every pool has a report, so listing all lines would take quadratic time."""
_PORT_RANGE = re.compile(r"(.*:)([0-9]{1,5})-([0-9]{1,5})")


class Configuration:
    """A parsed Caddyfile. An upstream is a list of addresses, and is named after its first."""

    def __init__(self, text: str, include_root: Path | None, files: dict[str, bytes]) -> None:
        self._imports = Imports(include_root, files)
        top = self._imports.expanded(parse(text))
        self._global = [node for node in top if node.text == OPEN]
        self._unresolved = [node for node in top if node.name == "import"]
        self._sites = _sites([node for node in top if node.text != OPEN])
        by_addresses: dict[tuple[str, ...], list[Route]] = {}
        total = 0
        self._handlers = [route for site in self._sites for route in list_routes(site)]
        for count, route in enumerate(self._handlers):
            addresses = _identity(route.node)
            total += len(addresses)
            routing.check_route_count(count + 1)
            if total > MAX_ADDRESSES:
                raise Mistake("file", N_("The configuration is too large."), status=413)
            by_addresses.setdefault(addresses, []).append(route)
        self._routes: dict[str, list[Route]] = {}
        self._by_servers: dict[frozenset[str], list[str]] = {}
        for addresses in sorted(by_addresses, key=lambda addresses: len(addresses) > 1):  # a single address has no other name
            name = "+".join(addresses) if addresses[0] in self._routes else addresses[0]
            self._routes[name] = sorted(by_addresses[addresses], key=lambda route: not self._is_reached(route))
            self._by_servers.setdefault(frozenset(addresses), []).append(name)
        self._signs = Signs()
        self._rows: dict[int, list[Finding]] = {}

    def names(self) -> list[str]:
        """The upstreams. Raises Mistake if there is none."""
        if self._routes:
            return list(self._routes)
        if imports := [*self._unresolved, *(node for site in self._sites for node in site.block or () if node.name == "import")]:
            unread = dict.fromkeys(write_name("".join(node.arguments[:1])) for node in imports)
            sentence = N_(
                "This Caddyfile has no reverse_proxy, and these imports were not read: {names}. Use the imported file that has it."
            )
            raise Mistake("file", Phrase(sentence, names=name_list(list(unread), 5)))
        raise Mistake("file", N_("No site in this Caddyfile has a reverse_proxy or php_fastcgi, so there is nothing to simulate."))

    def list_serverless(self) -> dict[str, str]:
        """None: a route that responds by itself names no pool."""
        return {}

    def list_routes(self) -> list[routing.Route]:
        """In the order of the files. A named route that nothing invokes is none."""
        return [self._listed[id(route.node)] for route in self._handlers if self._is_reached(route)]

    def choose_route(self, request: routing.Request) -> routing.Choice:
        """As Caddy would."""
        return self._router.choose_route(request)

    def list_unevaluated(self) -> list[routing.Unevaluated]:
        """The directives and matchers that can leave a choice open."""
        imports = [routing.Unevaluated("import", *node.place) for node in self._unresolved]
        return list(dict.fromkeys([*imports, *self._router.list_unevaluated()]))

    def select(self, wanted: str, position: int | None = None) -> Selection:
        """What applies to one upstream, with the handler at `position`, or else the first that is likely to carry most traffic."""
        name = wanted if wanted in self._routes else choose(self.names(), wanted)
        routes = self._routes[name]
        busiest = min(routes, key=lambda route: (not self._is_reached(route), route.is_fallback, route.kind))
        route = routes[position] if position is not None and position < len(routes) else busiest
        selection = _select_handler(name, route)
        selection.findings += [*self._file_rows, *self._site_rows(route), *self._signs.describe_requests(routes)]
        _add_other_routes(selection, route, routes)
        for other, reason in self._list_others(name):
            selection.findings.append(finding(f"{other.node.name} {OMITTED}", reason, *other.node.place, line=route.node.line))
        return selection

    def _list_others(self, name: str) -> Iterator[tuple[Route, str]]:
        """The handlers of other upstreams, first those that have the same servers in another order."""
        reordered = self._by_servers[frozenset(_identity(self._routes[name][0].node))]
        for route in islice((route for other in reordered if other != name for route in self._routes[other]), _LINES_LISTED):
            yield route, "other_upstream" if route.is_side else "other_route"
        others = (route for other, routes in self._routes.items() if other not in reordered for route in routes)
        yield from ((route, "other_upstream") for route in islice(others, _LINES_LISTED))

    @cached_property
    def _listed(self) -> dict[int, routing.Route]:
        """By the identity of their handler's line."""
        has_sites = sum(not site.name.startswith("&(") for site in self._sites) > 1
        return {
            id(route.node): routing.Route(pool, position, route.name(has_sites), route.kind, *route.node.place)
            for pool, routes in self._routes.items()
            for position, route in enumerate(routes)
        }

    @cached_property
    def _router(self) -> Router:
        return Router(self._sites, [option for node in self._global for option in node.block or ()], self._listed)

    @cached_property
    def _invoking(self) -> dict[str, dict[int, Node]]:
        """For each named route, the blocks around an `invoke` of it."""
        found: dict[str, dict[int, Node]] = {}
        for site in self._sites:
            for name, blocks in _list_invocations((site,)):
                found.setdefault(f"&({name})", {}).update({id(block): block for block in blocks})
        return found

    def _is_reached(self, route: Route) -> bool:
        """An import that was not read may invoke any named route."""
        return not route.blocks[0].name.startswith("&(") or route.blocks[0].name in self._invoking or bool(self._unresolved)

    @cached_property
    def _file_rows(self) -> list[Finding]:
        unresolved = (_row(node, "not_imported") for node in self._unresolved)
        return _abridge([*self._imports.findings.values(), *unresolved, *(row for block in self._global for row in _global_rows(block))])

    def _site_rows(self, route: Route) -> Iterator[Finding]:
        """The directives that a request passes on its way to the handler. A named route is reached from the sites that invoke it."""
        for block in (*route.blocks, *self._invoking.get(route.blocks[0].name, {}).values()):
            if id(block) not in self._rows:
                self._rows[id(block)] = _abridge(_site_row(node) for node in block.block or () if node.name not in HANDLERS)
            yield from self._rows[id(block)]


def _site_row(node: Node) -> Finding:
    name = vocabulary.name_of(node.name)
    if name == vocabulary.VARIABLE:  # not in IN_SITE, since a site's address may be one too
        return _row(node, "variable_line")
    is_failover = name == "handle_errors" and any(list_routes(node))
    return _row(node, "not_modelled" if is_failover else vocabulary.IN_SITE.get(name, "unknown"))


def _abridge(rows: Iterable[Finding]) -> list[Finding]:
    counts = Counter[tuple[str, str]]()
    kept = []
    for row in rows:
        counts[row.directive, row.reason] += 1
        if counts[row.directive, row.reason] <= _LINES_LISTED:
            kept.append(row)
    return kept


def _select_handler(name: str, route: Route) -> Selection:
    selection = Selection(name, NAME, is_https=serves_https(route))
    _add_handler(selection, route.node)
    selection.host = find_check_host(route, selection.addresses)
    if vocabulary.is_fastcgi(selection.directives):  # a check would ask for a script of that name
        selection.findings.append(_row(route.node, "unknown_check"))
    elif selection.host:
        selection.findings.append(finding("Host", "names_host"))
    return selection


def _add_other_routes(selection: Selection, route: Route, routes: list[Route]) -> None:
    """A side route with other settings has them on purpose."""
    settings = _settings(route.node)
    for position, other in enumerate(routes):
        is_same = _settings(other.node) == settings
        selection.routes.append(_select_handler(selection.name, other))
        selection.routes[-1].is_fixed = other.is_side and not is_same
        if other is route:
            selection.position = position
            continue
        reason = "same_route" if is_same else "side_route" if other.is_side else "other_route"
        selection.findings.append(finding(f"{other.node.name} {OMITTED}", reason, *other.node.place, line=route.node.line))


def _sites(top: list[Node]) -> list[Node]:
    """A file with a single site needs no braces around it. A pasted fragment has no address either."""
    loose = [node for node in top if node.name != "import"]
    if not any(map(_belongs_inside_a_site, loose)):
        return [node for node in loose if node.block is not None]
    named_routes = [node for node in loose if node.name.startswith("&(")]
    body = [node for node in top if not node.name.startswith("&(")]
    # What precedes the first block or directive is the site's address.
    start = next(index for index, node in enumerate(body) if node.block is not None or _has_directive_name(node))
    site = Node(tuple(token for node in body[:start] for token in node.tokens), "", 1, "", "", body[start:])
    return [*named_routes, site]


def _belongs_inside_a_site(node: Node) -> bool:
    if node.name in (*HANDLERS, *CONTAINERS):
        return True
    # A host may be called like a directive, but then it has a block and no arguments.
    may_be_host = node.block is not None and not node.arguments
    return _has_directive_name(node) and not may_be_host


def _has_directive_name(node: Node) -> bool:
    return vocabulary.name_of(node.name) in (*HANDLERS, *vocabulary.IN_SITE)


def _list_invocations(blocks: tuple[Node, ...]) -> Iterator[tuple[str, tuple[Node, ...]]]:
    """The name after each `invoke` within the last of the blocks, and the blocks around it."""
    for node in blocks[-1].block or ():
        if node.name == "invoke" and node.arguments:
            yield node.arguments[-1], blocks
        yield from _list_invocations((*blocks, node)) if node.block else ()


def _addresses(node: Node) -> list[Token]:
    """Those on the line of a handler or of a `to`. A port range is one server for each port."""
    found: list[Token] = []
    for token in node.tokens[1 + bool(node.name != "to" and find_matcher(node)) :]:
        if ports := _PORT_RANGE.fullmatch(token.value[:500]):
            check_server_count(len(found) + int(ports[3]) - int(ports[2]) + 1)
            found += [Token(f"{ports[1]}{port}", f"{ports[1]}{port}", token.is_default) for port in range(int(ports[2]), int(ports[3]) + 1)]
        else:
            found.append(token)
        check_server_count(len(found))
    return found


def _identity(handler: Node) -> tuple[str, ...]:
    """The addresses, or what stands for them if they are looked up."""
    block = handler.block or []
    if dynamic := next((node for node in block if node.name == "dynamic"), None):
        names = [word for node in dynamic.block or () if node.name in ("name", "a", "srv") for word in node.arguments[:1]]
        parts = [word for node in dynamic.block or () if node.name in ("port", "service", "proto") for word in node.arguments[:1]]
        return (*([*dynamic.arguments[1:], *names] or ["dynamic"]), *parts)
    addresses: list[str] = []
    for node in (handler, *(node for node in block if node.name == "to")):
        addresses += [token.value for token in _addresses(node)]
        check_server_count(len(addresses))
    return tuple(addresses) or (f"{handler.name}:{handler.line}",)


def _settings(handler: Node) -> list[list[str]]:
    """The subdirectives that can change the results."""
    return sorted(
        _redacted(node)
        for node in _subdirectives(handler)
        if node.name not in ("to", "transport") and vocabulary.IN_HANDLER.get(vocabulary.name_of(node.name)) != "minor"
    )


def _redacted(node: Node) -> list[str]:
    return retry_match.redacted(node) if node.name == retry_match.NAME else vocabulary.redacted(node.name, node.arguments)


def _subdirectives(handler: Node) -> Iterator[Node]:
    for node in handler.block or ():
        yield node
        if node.name in ("transport", "lb_policy"):
            yield from node.block or ()


def _add_handler(selection: Selection, handler: Node) -> None:
    has_matcher = bool(find_matcher(handler))
    _add(selection, handler, [handler.name, *[OMITTED] * has_matcher], [token.raw for token in handler.tokens[: 1 + has_matcher]])
    is_dynamic = any(node.name == "dynamic" for node in handler.block or ())
    for node in (handler, *_subdirectives(handler)):
        if node is not handler and node.name != "to":
            _add(selection, node, _redacted(node), [token.raw for token in node.tokens])
            continue
        if node.name == "to" and not node.arguments:
            selection.findings.append(finding("to", "unreadable", *node.place))
        for token in _addresses(node):
            if is_dynamic:
                selection.findings.append(finding(f"to {ADDRESS}", "static_fallback", *node.place))
                continue
            add_address(selection, token.value, "to", node.place)
            selection.add("pool", ["to", ADDRESS], node.place, Original(["to", token.raw], node.text, node.path))
            if token.is_default:
                selection.findings.append(finding(f"to {ADDRESS}", "variable_default", *node.place))


def _add(selection: Selection, node: Node, words: Words, raw: Words) -> None:
    """The scope of a snippet's lines is "inherited"."""
    opens = [OPEN] * (node.block is not None and node.name in (*HANDLERS, "transport", "lb_policy"))
    is_whole = node.name == retry_match.NAME and node.block is not None  # it is replaced together with its block
    original = Original([*raw, *opens], node.whole_text if is_whole else node.text, node.path)
    selection.add("inherited" if node.is_imported else "pool", [*words, *opens], node.place, original)
    if OMITTED not in words and node.name not in HANDLERS and any(token.is_default for token in node.tokens):
        selection.findings.append(finding(" ".join(words), "variable_default", *node.place))


def _global_rows(block: Node) -> Iterator[Finding]:
    for node in block.block or ():
        if node.name in ("servers", "timeouts"):
            yield from _global_rows(node)
        else:
            yield _row(node, vocabulary.GLOBAL.get(vocabulary.name_of(node.name), "unknown"))


def _row(node: Node, reason: str) -> Finding:
    return finding(vocabulary.name_of(node.name) + f" {OMITTED}" * bool(node.arguments or node.block), reason, *node.place)
