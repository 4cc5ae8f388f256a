"""Moves the routes to an address into a new upstream block, so that the server still gets the same requests.

NGINX takes three defaults from the URL of a `proxy_pass`: the Host header, the TLS name and the redirects that it rewrites. Each is
written out where it applies. A selection has these lines in the scope "move": the server block before which the upstream goes, and then
each `*_pass`, with a placeholder for its target, followed by the lines that its route needs.
"""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from simulator.importers.proxies.nginx.locations import Route
from simulator.importers.proxies.nginx.syntax import Node
from simulator.importers.proxies.nginx.vocabulary import PASSES
from simulator.importers.proxies.plan import Edit, Plan
from simulator.importers.proxies.redaction import ADDRESS, OMITTED
from simulator.importers.proxies.selection import Words

NEW_UPSTREAM = "backend_pool"
MAX_LINES = 400

_TARGET = re.compile(
    r"(?P<scheme>https?://|uwsgi://|)(?:unix:[\w./-]+:?|(?P<host>[\w.-]+|\[[0-9a-f:]+\])(?P<port>:[0-9]+)?)(?P<uri>/[\w./~%-]*|)"
)
_PLAIN_LOCATION = re.compile(r"(?:=|\^~)?(/[\w./~%-]*)")
_FROM_TARGET = re.compile(r"\$\{?proxy_(?:host|port)\b", re.I)
_DEFAULT_PORTS = {"http://": ":80", "https://": ":443"}


class Line(NamedTuple):
    """stored: the redacted words. written: the real ones. node: where it is, or for a new line what it follows."""

    node: Node
    stored: Words
    written: Words


class Mover:
    """top: the directives outside of any block."""

    def __init__(self, top: list[Node]) -> None:
        self._top = top
        self._levels: dict[int, dict[str, list[Node]]] = {}
        self._reads_target = any(_FROM_TARGET.search(node.text) for node in _walk(top) if node.name != "log_format")

    def list_lines(self, routes: Sequence[Route]) -> list[Line]:
        """For all routes to an address. Empty unless it is certain that each of them would pass on the same requests."""
        server = routes[0].server
        kinds = {(route.node.name, route.node.arguments[0].rpartition("://")[0]) for route in routes}
        if server is None or len(kinds) > 1 or len(routes) > MAX_LINES:
            return []
        by_place: dict[tuple[str, int, str], list[Line]] = {}
        for route in routes:
            lines = self._list_route(route)
            known = by_place.setdefault((route.node.path, route.node.line, route.node.text), lines)  # routes may include one file
            is_repeated = known is not lines and not route.node.path
            if not lines or is_repeated or [line.written for line in known] != [line.written for line in lines]:
                return []
        found = [Line(server, ["server_block"], server.raw), *(line for lines in by_place.values() for line in lines)]
        return found if len(found) <= MAX_LINES else []

    def _list_route(self, route: Route) -> list[Line]:
        node = route.node
        target = _TARGET.fullmatch(node.arguments[0])
        if target is None or node.name == "grpc_pass":  # its :authority cannot be set
            return []
        kept = self._list_kept(route, target) if node.name == "proxy_pass" else []
        if kept is None:
            return []
        stored = [node.name, target["scheme"] + ADDRESS]
        return [Line(node, stored, [node.name, stored[1] + target["uri"]]), *(Line(node, *line) for line in kept)]

    def _list_kept(self, route: Route, target: re.Match[str]) -> list[tuple[Words, Words]] | None:
        """The stored and the written words of the lines that keep the defaults. None if those cannot be kept."""
        if self._reads_target or self._find(route, "include") or not self._is_alone(route):
            return None
        if self._is_on(route, "proxy_cache") and not self._find(route, "proxy_cache_key"):  # the cache would start empty
            return None
        host, lines = target["host"] or "localhost", list[tuple[Words, Words]]()
        is_tls = target["scheme"] == "https://" or self._is_on(route, "proxy_ssl")
        if is_tls and not self._find(route, "proxy_ssl_name"):
            lines.append((["proxy_ssl_name", ADDRESS], ["proxy_ssl_name", host]))
        if not target["scheme"]:  # a stream
            return lines
        port = "" if target["port"] in (None, _DEFAULT_PORTS.get(target["scheme"])) else target["port"]
        redirects = self._keep_redirects(route, target)
        return None if redirects is None else [*self._keep_host(route, host + port), *lines, *redirects]

    def _keep_host(self, route: Route, host: str) -> Iterator[tuple[Words, Words]]:
        """A location that sets any header inherits none, so the inherited ones are repeated."""
        headers = self._find(route, "proxy_set_header")
        if any("".join(header.arguments[:1]).lower() == "host" for header in headers):
            return
        if "proxy_set_header" not in self._index(route.owner):
            yield from ((["proxy_set_header", OMITTED], header.raw) for header in headers)
        yield ["proxy_set_header", "Host", ADDRESS], ["proxy_set_header", "Host", host]

    def _keep_redirects(self, route: Route, target: re.Match[str]) -> list[tuple[Words, Words]] | None:
        """As `proxy_redirect default` (ngx_http_proxy_module.c). No server redirects to a socket's path."""
        rules = self._find(route, "proxy_redirect")
        if rules or not target["host"]:
            return None if any(rule.arguments == ["default"] for rule in rules) else []
        if not target["uri"]:
            return [(["proxy_redirect", OMITTED], ["proxy_redirect", f"{target[0]}/", "/"])]
        location = _PLAIN_LOCATION.fullmatch("".join(route.owner.arguments) if route.owner else "")
        return [(["proxy_redirect", OMITTED], ["proxy_redirect", target[0], location[1]])] if location else None

    def _is_alone(self, route: Route) -> bool:
        """Whether no other route would inherit the new lines, or hand down its own."""
        outermost = next((block for block in route.blocks if block.name == "location"), None)
        others = (node for node in _walk(outermost.block or []) if node.name in PASSES and node is not route.node) if outermost else ()
        return bool(route.blocks) and route.blocks[-1] is route.owner and not any(others)

    def _is_on(self, route: Route, name: str) -> bool:
        return any(node.arguments != ["off"] for node in self._find(route, name))

    def _find(self, route: Route, name: str) -> list[Node]:
        """The directives of the innermost block that has any of this name."""
        levels = (self._index(block) for block in (*reversed(route.blocks), None))
        return next((level[name] for level in levels if name in level), [])

    def _index(self, block: Node | None) -> dict[str, list[Node]]:
        if id(block) not in self._levels:
            level = self._levels[id(block)] = {}
            for node in self._top if block is None else block.block or []:
                level.setdefault(node.name, []).append(node)
        return self._levels[id(block)]


def plan_move(plan: Plan) -> bool:
    """Add the upstream block. False if the routes cannot move."""
    steps = [step for step in plan.steps if step.directive.scope == "move"]
    for step in steps:
        step.change = lambda _: []  # they are used up
    if steps:
        plan.add("pool", ["upstream", plan.choose_name(NEW_UPSTREAM)])
    return bool(steps)


def list_move_edits(plan: Plan) -> list[Edit]:
    """The new block with all of the pool's directives, and the change of each route. Empty if no move is planned."""
    steps = [step for step in plan.steps if step.directive.scope == "move" and step.is_changed]
    if not steps:
        return []
    name, (server, *lines) = plan.choose_name(NEW_UPSTREAM), steps
    pool = [words for step in plan.steps if step.directive.scope == "pool" for words in step.result if words[0] != "upstream"]
    body = [f"\t{' '.join(words)};" for words in sorted(pool, key=lambda words: words[0] == "server")]
    block = "\n".join([f"upstream {name} {{", *body, "}"])
    edits = [Edit(server.original.file, server.directive.line, add=block, before=server.original.text)]
    for step in lines:
        text = " ".join(step.original.words) + ";"
        if step.directive.words[0] in PASSES:
            edits.append(Edit(step.original.file, step.directive.line, step.original.text, text.replace(ADDRESS, name)))
        else:
            edits[-1] = edits[-1]._replace(add=f"{edits[-1].add}\n{text}")
    return edits


def _walk(nodes: list[Node]) -> Iterator[Node]:
    for node in nodes:
        yield node
        yield from _walk(node.block or [])
