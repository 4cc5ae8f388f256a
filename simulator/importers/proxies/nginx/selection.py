"""Finds the upstreams of an NGINX configuration, and collects the directives that apply to one of them."""

import re
import zlib
from collections.abc import Iterator, Mapping, Sequence
from math import inf
from pathlib import Path

from simulator.engine.words import N_
from simulator.importers.proxies import redaction, routing
from simulator.importers.proxies.nginx import vocabulary
from simulator.importers.proxies.nginx.doubts import find_long_lived, may_be_upstream
from simulator.importers.proxies.nginx.includes import Includes
from simulator.importers.proxies.nginx.locations import Locations, Route
from simulator.importers.proxies.nginx.moving import Line, Mover
from simulator.importers.proxies.nginx.outline import draw_outline
from simulator.importers.proxies.nginx.routing import Routing
from simulator.importers.proxies.nginx.syntax import Node
from simulator.importers.proxies.nginx.unread import unread
from simulator.importers.proxies.nginx.variables import Variables
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.redaction import ADDRESS, NAME, OMITTED
from simulator.importers.proxies.selection import Original, Selection, Words, choose, may_hide_servers
from simulator.importers.proxies.source import syntax_error
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.proxy_origin import MAX_DIRECTIVES, Scope

MAX_ROUTES = 5000

_CONTAINERS = ("http", "stream", "server", "location", "if", "limit_except")
_ROUTES_COMPARED = 50


class Configuration:
    """A whole configuration, the output of `nginx -T`, or a snippet of any level."""

    def __init__(self, text: str, include_root: Path | None, files: dict[str, bytes]) -> None:
        self._includes = Includes(text, include_root, files)
        self._top = self._includes.tree()
        self._locations = Locations(self._top)
        self._mover = Mover(self._top)
        self._upstreams: dict[str, Route] = {}
        self._zones: dict[tuple[str, str], Node] = {}
        self._routes: dict[str, list[Route]] = {}
        self._nodes = list(_walk(self._top, ()))
        self._relevant: dict[int, list[Node]] = {}
        for node, blocks in self._nodes:
            self._index(node, blocks)
        self._by_lower_case = {name.lower(): name for name in self._upstreams}
        routes = [route for route in self._nodes if route.node.name in vocabulary.PASSES and len(route.node.raw) > 1]
        if len(routes) > MAX_ROUTES:
            sentence = N_("The configuration has more than {most:,} proxy_pass directives. Use the file of one site.")
            raise Mistake("file", Phrase(sentence, most=MAX_ROUTES), status=413)
        self._variables = Variables(self._top, self._nodes)
        self._urls = {id(route): self._variables.expanded(route.node.arguments[0], route.blocks) for route in routes}
        self._unresolved = [route for route in routes if any("$" in _authority(url) for url in self._urls[id(route)])]
        for route in routes:
            for target in self._targets(route):
                self._routes.setdefault(target, []).append(route)
        self._routing = Routing(self._locations, self._routes, routes)

    def list_routes(self) -> list[routing.Route]:
        """All of them, in the order of the files."""
        return self._routing.routes

    def choose_route(self, request: routing.Request) -> routing.Choice:
        """As NGINX would."""
        return self._routing.choose(request)

    def list_unevaluated(self) -> list[routing.Unevaluated]:
        """The rules that can leave a choice open."""
        return []

    def names(self) -> list[str]:
        """The upstream blocks, then the direct targets. A `stream` upstream with the name of an HTTP one ends in "@stream"."""
        names = list(dict.fromkeys([*self._upstreams, *self._routes]))
        if names:
            return names
        if any(found.reason == "not_included" for found in self._includes.findings.values()):
            raise Mistake(
                "file",
                N_(
                    "The file has no upstream block or proxy_pass, and its includes were not read. Use the output of "
                    "nginx -T, or the file that has the upstream."
                ),
            )
        raise Mistake("file", N_("The NGINX configuration has no upstream block or proxy_pass."))

    def select(self, wanted: str | None, position: int | None = None) -> Selection:
        """The directives of one upstream and of one of its routes: that at `position`, or else the one likely to carry most traffic."""
        name = choose(self.names(), wanted, self._list_likely())
        selection = Selection(name, findings=list(self._includes.findings.values()))
        selection.log_formats = [
            "".join(word for word in node.arguments[1:] if not word.startswith("escape="))
            for node, _ in self._nodes
            if node.name == "log_format"
        ]
        routes, upstream = self._routes.get(name, []), self._upstreams.get(name)
        route = routes[position] if position is not None and position < len(routes) else min(routes, key=self._rank, default=None)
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
            _add_direct(selection, context.node, self._urls[id(context)][0])
        for node, _ in self._unresolved if upstream else [other for other in self._unresolved if other is route]:
            selection.findings.append(finding(f"{node.name} {OMITTED}", "unknown_target", node.label, node.line))
        if route:
            self._add_pass(selection, route, routes)
            self._add_routes(selection, route, routes)
        self._add_doubts(selection, context, routes)
        if not upstream and not may_be_upstream(name, context, self._top):
            _add_move(selection, self._mover.list_lines(routes))
        for other, (node, _) in ({target: found[0] for target, found in self._routes.items()} | self._upstreams).items():
            if other != name and not (upstream and "$" in other):
                selection.findings.append(finding(f"{node.name} {OMITTED}", "other_upstream", node.label, node.line))
                servers = [server.arguments[0] for server in node.block or () if server.name == "server" and server.arguments]
                selection.others_logged_as += [_with_port(address, 80) for address in (servers if node.block else [other])]
        return selection

    def find_busiest(self, wanted: str | None, requests: Mapping[str, int]) -> int | None:
        """The position of the route that gets most of the requests, which are counted by path. None if no route gets any.

        Raises Mistake if the user named no upstream, and most requests pass to another.
        """
        name = choose(self.names(), wanted, self._list_likely())
        routes = self._routes.get(name, [])
        if not wanted:
            everywhere = [route for found in self._routes.values() for route in found]
            counted = zip(everywhere, self._locations.count_requests(everywhere, requests), strict=True)
            own = {id(route.owner) for route in routes}
            by_location = {id(route.owner): count for route, count in counted}
            if 2 * sum(count for owner, count in by_location.items() if owner in own) < sum(by_location.values()):
                choose(self.names(), None)
        counts = self._locations.count_requests(routes, requests)
        most = max(counts, default=0)
        busiest = [position for position, count in enumerate(counts) if count == most > 0]
        return min(busiest, key=lambda position: self._rank(routes[position]), default=None)

    def _list_likely(self) -> list[str]:
        """The upstream blocks, unless an address has a route that is as likely to carry the traffic as any of theirs."""
        kinds = {name: min(map(self._locations.classify, routes)) for name, routes in self._routes.items()}
        of_blocks = min((kind for name, kind in kinds.items() if name in self._upstreams), default=inf)
        has_rival = any(kind <= of_blocks for name, kind in kinds.items() if name not in self._upstreams and "$" not in name)
        return [] if has_rival else list(self._upstreams)

    def _rank(self, route: Route) -> tuple[bool, int, bool]:
        """Lower for a route that is likely to carry more traffic."""
        is_conditional = bool(route.blocks) and route.blocks[-1] is not route.owner
        return not self._is_certain(route), self._locations.classify(route), is_conditional

    def _add_routes(self, selection: Selection, route: Route, routes: list[Route]) -> None:
        shared = {id(other.owner) for name, found in self._routes.items() if name != selection.name for other in found}
        for node, words in draw_outline(self._top, routes, route, shared, MAX_DIRECTIVES - len(selection.directives)):
            _add(selection, "outline", node, words)
        selection.position = next(position for position, other in enumerate(routes) if other is route)
        selection.routes = [self._select_route(other, id(other.owner) in shared) for other in routes]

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
        found = [(node, "pool_not_read") for node in hidden]
        found += [(node, "upgrades") for node in find_long_lived(routes, self._top)]
        if not routes and (self._routes or context.blocks) and not self._unresolved:
            found.append((context.node, "unused_upstream"))
        selection.findings += [finding(f"{node.name} {OMITTED}", reason, node.label, node.line) for node, reason in found]

    def _index(self, node: Node, blocks: tuple[Node, ...]) -> None:
        arguments = node.arguments if node.name == "upstream" else []
        if node.name == "upstream" and node.block is not None and arguments:
            name = arguments[0]
            if (earlier := self._upstreams.get(name)) and _in_stream(earlier.blocks) == _in_stream(blocks):
                raise syntax_error(node.label, node.line, N_("an upstream with this name is already defined."))
            if earlier and _in_stream(earlier.blocks):
                self._upstreams[f"{name}@stream"] = earlier
            self._upstreams[f"{name}@stream" if earlier and _in_stream(blocks) else name] = Route(node, blocks)
        elif node.name in ("limit_req_zone", "limit_conn_zone"):
            self._zones.setdefault((node.name, vocabulary.zone_of(node.arguments)), node)

    def _targets(self, route: Route) -> list[str]:
        """The upstreams or addresses that a `*_pass` can mean. A variable with a port is looked up in DNS, not among the upstreams."""
        names = []
        for target in filter(None, map(_authority, self._urls[id(route)])):
            candidates = [f"{target}@stream"] * _in_stream(route.blocks) + [target, target.partition("$")[0]]
            candidates += [target.rpartition(":")[0]] * ("$" not in route.node.arguments[0])
            known = (name if name in self._upstreams else self._by_lower_case.get(name.lower()) for name in candidates)
            names.append(next(filter(None, known), target))
        return list(dict.fromkeys(names)) or [route.node.arguments[0]]

    def _is_certain(self, route: Route) -> bool:
        """Whether all requests of a route go to the same target."""
        targets = set(map(_authority, self._urls[id(route)]))
        return len(targets) == 1 and "$" not in targets.pop()

    def _add_process(self, selection: Selection) -> None:
        for node in self._top:
            if node.name == "events":
                _add(selection, "process", node, ["events"])
            for inner in (node.block or []) if node.name == "events" else [node]:
                if inner.name in vocabulary.PROCESS:
                    _add(selection, "process", inner)

    def _settings(self, route: Route, module: str) -> list[tuple[Node, Node | None]]:
        """The relevant directives around a route, each with its block, outermost first."""
        found = []
        for block in (None, *route.blocks):
            if id(block) not in self._relevant:
                nodes = self._top if block is None else block.block or []
                self._relevant[id(block)] = [node for node in nodes if _is_relevant(node)]
            found += [(node, block) for node in self._relevant[id(block)] if _applies(node, module)]
        return found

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

    def _levels(self, route: Route, module: str) -> list[list[Node]]:
        """The directives of each block around a route, outermost first, without those of other `*_pass` modules."""
        levels = [self._top, *(block.block or [] for block in route.blocks)]
        return [[node for node in nodes if _applies(node, module)] for nodes in levels]

    def _add_unread(self, selection: Selection, route: Route, module: str) -> None:
        events = [node.block or [] for node in self._top if node.name == "events"]
        for nodes in (*events, *self._levels(route, module)):
            selection.findings += filter(None, (unread(node) for node in nodes if not _is_relevant(node)))

    def _add_reuse(self, selection: Selection, route: Route, module: str) -> None:
        """The innermost block that has a directive decides. One that sets any header inherits none."""
        levels = self._levels(route, module)
        for key in vocabulary.REUSE:
            found = ([node for node in nodes if vocabulary.key([node.name]) == key] for nodes in reversed(levels))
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
        sockets = {_socket(node) for node in server.block or () if node.name == "listen"} or {"80"}
        for node, _ in self._nodes:
            if node.name == "listen" and "reuseport" in map(str.lower, node.arguments) and _socket(node) in sockets:
                _add(selection, "inherited", node, ["listen", ADDRESS, "reuseport"])
                return

    def _add_pass(self, selection: Selection, route: Route, routes: list[Route]) -> None:
        scheme = re.match(r"(?:https?|grpcs?|s?uwsgi)://", self._urls[id(route)][0])
        words = [route.node.name, (scheme[0] if scheme else "") + (selection.label if selection.name in self._upstreams else ADDRESS)]
        _add(selection, "route", route.node, words)
        if not self._is_certain(route):
            selection.findings.append(finding(" ".join(words), "variable_target", route.node.label, route.node.line))
        own = self._effective(route)
        for position, other in enumerate(other for other in routes if other is not route):
            reason = "same_route" if position < _ROUTES_COMPARED and self._effective(other) == own else "other_route"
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


def _applies(node: Node, module: str) -> bool:
    return node.name.startswith(f"{module}_") or not vocabulary.key([node.name]).startswith("*")


def _is_relevant(node: Node) -> bool:
    """An error page matters only if it hands the request to another location."""
    return vocabulary.key([node.name]) in vocabulary.ROUTE and (node.name != "error_page" or node.raw[-1].startswith("@"))


def _in_stream(blocks: tuple[Node, ...]) -> bool:
    return bool(blocks) and blocks[0].name == "stream"


def _stream_block(route: Route) -> Node | None:
    """The `stream` block. In a file that is included there, it is the server: only a stream server has a `proxy_pass` of its own."""
    if _in_stream(route.blocks):
        return route.blocks[0]
    is_snippet = [block.name for block in route.blocks] == ["server"] and route.node.name == "proxy_pass"
    return route.blocks[0] if is_snippet and "://" not in route.node.raw[1] else None


def _socket(listen: Node) -> str:
    return re.sub(r"^(?:\*|0\.0\.0\.0):", "", "".join(listen.arguments[:1]))


def _authority(target: str) -> str:
    """A URL without scheme, credentials and path."""
    rest = re.sub(r"^(?:[a-z]+|\$scheme)://", "", target, flags=re.I)
    if rest.startswith("unix:"):
        return "unix:" + rest[5:].partition(":")[0]
    return re.split(r"[/?]|\$\{?(?:request_uri|uri|is_args|[0-9])\b", rest)[0].rpartition("@")[2]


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
