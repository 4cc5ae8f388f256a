"""Finds the upstreams of an NGINX configuration, and collects the directives that apply to one of them."""

import re
import zlib
from collections.abc import Iterator, Sequence
from itertools import islice
from pathlib import Path

from simulator.engine.words import N_
from simulator.importers.diagram.common import name_list
from simulator.importers.proxies import redaction, routing
from simulator.importers.proxies.nginx import vocabulary
from simulator.importers.proxies.nginx.doubts import find_long_lived, is_likely_host, may_be_misspelt, may_be_upstream
from simulator.importers.proxies.nginx.includes import Includes
from simulator.importers.proxies.nginx.levels import Levels
from simulator.importers.proxies.nginx.locations import Route
from simulator.importers.proxies.nginx.moving import Line, Mover
from simulator.importers.proxies.nginx.outlining import Outliner
from simulator.importers.proxies.nginx.pools import Pools, is_in_stream
from simulator.importers.proxies.nginx.routing import Routing
from simulator.importers.proxies.nginx.servers import DEFAULT_SOCKET, Socket, read_socket
from simulator.importers.proxies.nginx.syntax import Node
from simulator.importers.proxies.nginx.variables import Variables
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.redaction import ADDRESS, NAME, OMITTED
from simulator.importers.proxies.selection import Original, Selection, Words, choose, may_hide_servers
from simulator.importers.proxies.source import syntax_error
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.proxy_origin import MAX_DIRECTIVES, Finding, Scope

_CONTAINERS = ("http", "stream", "server", "location", "if", "limit_except")
_OTHERS_LISTED = 20


class Configuration:
    """A whole configuration, the output of `nginx -T`, or a snippet of any level."""

    def __init__(self, text: str, include_root: Path | None, files: dict[str, bytes]) -> None:
        self._includes = Includes(text, include_root, files)
        self._top = self._includes.tree()
        nodes = list(_walk(self._top, ()))
        self._variables = Variables(self._top, nodes)
        self._pools = Pools(nodes, self._variables)
        self._upstreams, self._routes = self._pools.upstreams, self._pools.routes
        self._names = dict.fromkeys([*self._upstreams, *self._routes])
        self._routing = Routing(self._top, nodes, self._pools)
        self._levels = Levels(self._top)
        self._outliner = Outliner(self._top, self._pools.shared)
        self._mover = Mover(self._top)
        self._zones: dict[tuple[str, str], Node] = {}
        self._reusing: dict[Socket, Node] = {}
        self._log_formats: list[str] = []
        self._others: dict[str, Finding] = {}
        for node, _ in nodes:
            self._index(node)

    def list_serverless(self) -> dict[str, str]:
        """The targets without a host of their own. A route that responds by itself names no pool."""
        return dict.fromkeys(self._pools.hostless, N_("Its host comes from the request."))

    def list_routes(self) -> list[routing.Route]:
        """All of them, in the order of the files."""
        return self._routing.routes

    def choose_route(self, request: routing.Request) -> routing.Choice:
        """As NGINX would."""
        return self._routing.choose(request)

    def list_unevaluated(self) -> list[routing.Unevaluated]:
        """The rules that can leave a choice open."""
        return self._routing.unevaluated

    def names(self) -> list[str]:
        """The upstream blocks, then the direct targets. A `stream` upstream with the name of an HTTP one ends in "@stream"."""
        if self._names:
            return list(self._names)
        if unread := dict.fromkeys(map(redaction.write_name, self._includes.unread)):
            sentence = N_(
                "The file has no upstream block or proxy_pass, and these includes were not read: {names}. Use the output of "
                "nginx -T, or the file that has the upstream."
            )
            raise Mistake("file", Phrase(sentence, names=name_list(list(unread), 5)))
        raise Mistake("file", N_("The NGINX configuration has no upstream block or proxy_pass."))

    def select(self, name: str, position: int | None = None) -> Selection:
        """The directives of one upstream and of one of its routes: that at `position`, or else the one likely to carry most traffic."""
        name = name if name in self._names else choose(self.names(), name)
        routes, upstream = self._routes.get(name, []), self._upstreams.get(name)
        if position is None or position >= len(routes):
            position = min(range(len(routes)), key=lambda own: self._rank(name, own), default=0)
        route = routes[position] if routes else None
        selection = Selection(name, log_formats=self._log_formats)
        selection.findings += self._includes.list_findings(
            block.label for own in (*routes, upstream) if own for block in (own.node, *own.blocks)
        )
        self._add_process(selection)
        context = route or self._upstreams[name]
        if stream := _stream_block(context):
            _add(selection, "inherited", stream, ["stream"])
        module = route.node.name.removesuffix("_pass") if route else "proxy"
        self._add_route(selection, context, module)
        self._add_unread(selection, context, module)
        if upstream:
            _add_upstream(selection, upstream.node)
            if any(node.name == "keepalive" for node in upstream.node.block or ()):
                self._add_reuse(selection, context, module)
        else:
            _add_direct(selection, context.node, self._pools.find_url(context))
        unresolved = self._pools.unresolved
        naming = [other for other in unresolved[:_OTHERS_LISTED] if self._pools.may_name(other, selection.name)]
        for node, _ in naming if upstream else [other for other in unresolved if other is route]:
            selection.findings.append(finding(f"{node.name} {OMITTED}", "unknown_target", node.label, node.line))
        if route:
            self._add_pass(selection, route, routes)
            self._add_routes(selection, route, routes)
        self._add_doubts(selection, context, routes)
        if not upstream and not may_be_upstream(name, context, self._top):
            _add_move(selection, self._mover.list_lines(routes))
        others = (other for other in self._names if other != name and not (upstream and "$" in other))
        selection.findings += map(self._report_other, islice(others, _OTHERS_LISTED))
        return selection

    def _report_other(self, name: str) -> Finding:
        """The report of every pool has the same few of these."""
        if name not in self._others:
            node = (self._upstreams.get(name) or self._routes[name][0]).node
            self._others[name] = finding(f"{node.name} {OMITTED}", "other_upstream", node.label, node.line)
        return self._others[name]

    def _rank(self, name: str, position: int) -> tuple[bool, int, bool]:
        """Lower for a route that is likely to carry more traffic."""
        route = self._routes[name][position]
        is_exact = route.owner is not None and "".join(route.owner.arguments).startswith("=")
        return not self._pools.is_certain(route), self._routing.find_kind(route, name), is_exact

    def _add_routes(self, selection: Selection, route: Route, routes: list[Route]) -> None:
        for node, words in self._outliner.list_lines(routes, route, MAX_DIRECTIVES - len(selection.directives)):
            _add(selection, "outline", node, words)
        selection.position = next(position for position, other in enumerate(routes) if other is route)
        selection.routes = [self._select_route(other, id(other.owner) in self._pools.shared) for other in routes]

    def _select_route(self, route: Route, is_shared: bool) -> Selection:
        """Only the innermost directive of each name."""
        selection = Selection("", is_fixed=is_shared)
        if stream := _stream_block(route):
            _add(selection, "inherited", stream, ["stream"])
        elif route.owner:
            _add(selection, "route", route.owner, ["location", OMITTED])
        for node in {node.name: node for node, _ in self._settings(route, route.node.name.removesuffix("_pass"))}.values():
            _add(selection, "inherited", node)
            if node.name in ("limit_req", "limit_conn"):
                self._add_zone(selection, node)
        _add(selection, "route", route.node, [route.node.name, OMITTED])
        return selection

    def _add_doubts(self, selection: Selection, context: Route, routes: list[Route]) -> None:
        """context: the simulated route, or the upstream block if it has none."""
        upstream = self._upstreams.get(selection.name)
        if upstream:
            hidden = [node for node in upstream.node.block or () if node.name == "include"]
        else:
            hidden = [context.node] if may_be_upstream(selection.name, context, self._top) else []
        is_host = not upstream and is_likely_host(selection.name, self._pools.find_url(context))
        found = [(node, "taken_for_host" if is_host else "pool_not_read") for node in hidden]
        if not (upstream or hidden) and may_be_misspelt(selection.name) and self._upstreams.keys() - self._routes.keys():
            found.append((context.node, "taken_for_host"))
        found += [(node, "upgrades") for node in find_long_lived(routes, self._levels)]
        if not routes and (self._routes or context.blocks) and not self._pools.unresolved:
            found.append((context.node, "unused_upstream"))
        selection.findings += [finding(f"{node.name} {OMITTED}", reason, node.label, node.line) for node, reason in found]

    def _index(self, node: Node) -> None:
        if node.name in ("limit_req_zone", "limit_conn_zone"):
            self._zones.setdefault((node.name, vocabulary.zone_of(node.arguments)), node)
        elif node.name == "listen" and "reuseport" in map(str.lower, node.arguments):
            self._reusing.setdefault(read_socket(node), node)
        elif node.name == "log_format":
            self._log_formats.append("".join(word for word in node.arguments[1:] if not word.startswith("escape=")))

    def _add_process(self, selection: Selection) -> None:
        for node in self._levels.list_named(None, "events", *vocabulary.PROCESS):
            if node.name == "events":
                _add(selection, "process", node, ["events"])
            for inner in (node.block or []) if node.name == "events" else [node]:
                if inner.name in vocabulary.PROCESS:
                    _add(selection, "process", inner)

    def _settings(self, route: Route, module: str) -> list[tuple[Node, Node | None]]:
        """The relevant directives around a route, each with its block, outermost first."""
        return [(node, block) for block in (None, *route.blocks) for node in self._levels.list_relevant(block, module)]

    def _add_route(self, selection: Selection, route: Route, module: str) -> None:
        server, own = route.server, route.owner
        settings = self._settings(route, module)
        if server:
            _add(selection, "inherited", server, ["server_block"])
            self._add_listen(selection, server)
        if own:
            _add(selection, "route", own, vocabulary.redact_header(own.name, own.arguments))
        innermost = {node.name: (node, block) for node, block in settings}
        for node, block in settings:
            winner, level = innermost[node.name]
            if node.name in ("limit_req", "limit_conn") and block is not level:  # an inner block replaces the whole list
                selection.findings.append(finding(f"{node.name} {OMITTED}", "overridden", node.label, node.line, line=winner.line))
                continue
            _add(selection, "route" if block is own else "inherited", node)
            if node.name in ("limit_req", "limit_conn"):
                self._add_zone(selection, node)

    def _add_unread(self, selection: Selection, route: Route, module: str) -> None:
        for block in (*self._levels.list_named(None, "events"), None, *route.blocks):
            selection.findings += self._levels.list_unread(block, module)

    def _add_reuse(self, selection: Selection, route: Route, module: str) -> None:
        """The innermost block that has a directive decides. One that sets any header inherits none."""
        for key in vocabulary.REUSE:
            found = (self._levels.list_named(block, key.replace("*", module)) for block in (*reversed(route.blocks), None))
            for node in next(filter(None, found), []):
                if key != "*_set_header":
                    _add(selection, "inherited", node)
                elif len(node.raw) == 3 and node.arguments[0].lower() == "connection":
                    values = self._variables.expanded(node.arguments[1], route.blocks)  # the usual map for WebSockets has "close"
                    value = "close" if "close" in values else node.arguments[1]
                    _add(selection, "inherited", node, vocabulary.redacted(node.name, ["Connection", value]))

    def _add_zone(self, selection: Selection, limit: Node) -> None:
        """The definition follows the limit that uses it."""
        if zone := self._zones.get((f"{limit.name}_zone", vocabulary.zone_of(limit.arguments))):
            _add(selection, "inherited", zone)

    def _add_listen(self, selection: Selection, server: Node) -> None:
        """`reuseport` is written once for a socket, in any of the servers that share it."""
        sockets = [read_socket(node) for node in self._levels.list_named(server, "listen")] or [DEFAULT_SOCKET]
        if node := next(filter(None, map(self._reusing.get, sockets)), None):
            _add(selection, "inherited", node, ["listen", ADDRESS, "reuseport"])

    def _add_pass(self, selection: Selection, route: Route, routes: list[Route]) -> None:
        scheme = re.match(r"(?:https?|grpcs?|s?uwsgi)://", self._pools.find_url(route))
        words = [route.node.name, (scheme[0] if scheme else "") + (selection.label if selection.name in self._upstreams else ADDRESS)]
        _add(selection, "route", route.node, words)
        if not self._pools.is_certain(route):
            selection.findings.append(finding(" ".join(words), "variable_target", route.node.label, route.node.line))
        own = self._effective(route)
        for other in (other for other in routes if other is not route):
            reason = "same_route" if self._effective(other) == own else "other_route"
            selection.findings.append(
                finding(f"{other.node.name} {OMITTED}", reason, other.node.label, other.node.line, line=route.node.line)
            )

    def _effective(self, route: Route) -> dict[str, list[str]]:
        settings = self._settings(route, route.node.name.removesuffix("_pass"))
        return {
            node.name: node.raw
            for node, _ in settings
            if vocabulary.IGNORED.get(vocabulary.key([node.name])) in (None, "no_effect", "cache")
        }


def server_hash(address: str) -> str:
    """The checksum of a server from which `hash ... consistent` computes its points (ngx_http_upstream_hash_module.c)."""
    with_port = re.fullmatch(r"(.*):([0-9]*)", address)
    host, port = (address[5:], "") if address.lower().startswith("unix:") else with_port.groups() if with_port else (address, "")
    return format(zlib.crc32(f"{host}\0{port}".encode()), "08x")


def _walk(nodes: list[Node], blocks: tuple[Node, ...]) -> Iterator[Route]:
    for node in nodes:
        yield Route(node, blocks)
        if node.block and node.name in _CONTAINERS:
            yield from _walk(node.block, (*blocks, node))


def _stream_block(route: Route) -> Node | None:
    """The `stream` block. In a file that is included there, it is the server: only a stream server has a `proxy_pass` of its own."""
    if is_in_stream(route.blocks):
        return route.blocks[0]
    is_snippet = [block.name for block in route.blocks] == ["server"] and route.node.name == "proxy_pass"
    return route.blocks[0] if is_snippet and "://" not in route.node.raw[1] else None


def _add(selection: Selection, scope: Scope, node: Node, words: Words | None = None) -> None:
    selection.add(
        scope, words or vocabulary.redacted(node.name, node.arguments), (node.label, node.line), Original(node.raw, node.text, node.path)
    )


def _add_upstream(selection: Selection, upstream: Node) -> None:
    nodes = [node for node in upstream.block or () if node.name != "include"]
    servers = [node for node in nodes if node.name == "server"]
    for node in servers:
        if len(node.raw) < 2 or "server" in node.raw[1:]:
            raise syntax_error(node.label, node.line, N_("a server needs one address and a semicolon."))
        _add_address(selection, node, node.arguments[0], 80)
    selection.label = redaction.identifier(upstream.arguments[0], selection.addresses)
    _add(selection, "pool", upstream, ["upstream", selection.label])
    for node in nodes:
        _add(selection, "pool", node)


def _add_direct(selection: Selection, node: Node, url: str) -> None:
    """A `*_pass` to an address has an implicit upstream with one server."""
    selection.label = NAME
    port = 443 if re.match("(?:https|grpcs)://", url) else 80
    _add_address(selection, node, selection.name, port)
    selection.add("pool", ["server", ADDRESS], (node.label, node.line), Original(["server", selection.logged_as[0]], "", node.path))


def _add_move(selection: Selection, lines: Sequence[Line]) -> None:
    for node, stored, written in lines if len(selection.directives) + len(lines) <= MAX_DIRECTIVES else ():
        selection.add("move", stored, (node.label, node.line), Original(written, node.text, node.path))


def _with_port(address: str, default_port: int) -> str:
    is_complete = address.startswith("unix:") or re.search(r":[0-9$]", address.rpartition("]")[2])
    return address if is_complete else f"{address}:{default_port}"


def _add_address(selection: Selection, node: Node, address: str, default_port: int) -> None:
    selection.add_server(address, _with_port(address, default_port))
    host = selection.logged_as[-1].rpartition(":")[0].strip("[]")
    if not address.startswith("unix:") and may_hide_servers(host):
        selection.findings.append(finding(f"server {ADDRESS}", "host_name", node.label, node.line))
