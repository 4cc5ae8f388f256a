"""Finds the `server` blocks that a request may reach, by `listen` and `server_name`.

A request does not show its port. It is taken to have come to one on which its host is named. Only if no block that names it has
a route, as when port 80 merely redirects, do the default servers of the other ports count too.
"""

import re
from collections.abc import Sequence
from typing import NamedTuple

from simulator.importers.proxies.nginx.patterns import Pattern, PatternList, list_name_keys
from simulator.importers.proxies.nginx.scopes import Scope, read_words
from simulator.importers.proxies.nginx.syntax import Node
from simulator.importers.proxies.nginx.vocabulary import PASSES


class Socket(NamedTuple):
    """What `listen` names. A Unix socket has no port."""

    address: str
    port: str


DEFAULT_SOCKET = Socket("*", "80")


class Server:
    """A server block, or the top of a file that is included in one. passes: its blocks that have a `*_pass`."""

    def __init__(self, scope: Scope, nodes: list[Node]) -> None:
        self.scope = scope
        self.listens = [node for node in nodes if node.name == "listen" and len(node.raw) > 1]
        self.sockets = [read_socket(node) for node in self.listens] or [DEFAULT_SOCKET]
        self.named_by = [(name, node) for node in nodes if node.name == "server_name" for name in read_words(node)]
        self.name = self.named_by[0][0] if self.named_by else ""
        self.passes = [inner for inner in scope.walk() if "pass" in inner.own]


class Arrival(NamedTuple):
    """A server that a request may reach, and on which sockets. pattern: the name that matched, if it has groups."""

    server: Server
    sockets: list[Socket]
    pattern: Pattern | None = None


class Servers:
    """The HTTP servers, or those of `stream`."""

    def __init__(self, servers: Sequence[Server]) -> None:
        self.servers = servers
        self._by_name: dict[str, list[Server]] = {}
        self.regexes: list[tuple[Server, Node]] = []
        patterns = []
        for server in servers:
            for name, node in server.named_by:
                if name.startswith("~"):
                    patterns.append(Pattern(name[1:], ignores_case=True))
                    self.regexes.append((server, node))
                else:
                    self._by_name.setdefault(name.lower(), []).append(server)
        self.patterns = PatternList(patterns)
        self.defaults = {socket: server for server in reversed(servers) for socket in server.sockets}
        listens = [(server, read_socket(node), set(node.arguments)) for server in servers for node in server.listens]
        self.defaults |= {socket: server for server, socket, words in listens if words & {"default_server", "default"}}
        self.with_tls = {socket for _, socket, words in listens if words & {"ssl", "quic"}}
        self._ports = {socket.port for socket in self.defaults}

    def find(self, host: str, port: str, doubts: list[Node]) -> list[Arrival]:
        """An empty host or port is not known. A port that nothing listens on may be mapped to any."""
        port = port if port in self._ports else ""
        if not host:
            return [Arrival(server, sockets) for server in self.servers if (sockets := _on_port(server.sockets, port))]
        taken: set[Socket] = set()
        arrivals, is_settled = [], False
        for server, pattern, doubt in self._list_named(host):
            if sockets := [socket for socket in _on_port(server.sockets, port) if socket not in taken]:
                arrivals.append(Arrival(server, sockets, pattern))
                doubts += filter(None, [doubt])
                taken.update(() if doubt else sockets)
                is_settled |= bool(server.passes) and not doubt
        others = [] if is_settled else _on_port(list(self.defaults), port)
        return arrivals + [Arrival(self.defaults[socket], [socket]) for socket in others if socket not in taken]

    def _list_named(self, host: str) -> list[tuple[Server, Pattern | None, Node | None]]:
        """In order of precedence, each with its regular expression, and with the directive if that could not be evaluated."""
        named: list[tuple[Server, Pattern | None, Node | None]]
        named = [(server, None, None) for key in list_name_keys(host) for server in self._by_name.get(key, ())]
        for position, is_certain in self.patterns.list_matches(host):
            server, node = self.regexes[position]
            named.append((server, self.patterns.patterns[position], None if is_certain else node))
        return named


def read_servers(top: list[Node]) -> tuple[Servers, Servers]:
    """Those of HTTP and those of `stream`. A snippet has no block around its servers, or none around its locations."""
    http: list[Server] = []
    stream: list[Server] = []
    for level in (None, *(node for node in top if node.name in ("http", "stream"))):
        nodes = top if level is None else level.block or []
        outer = Scope(level, nodes, None)
        if any(node.name == "location" or node.name in PASSES for node in nodes):
            http.append(Server(outer, nodes))
        for node in (node for node in nodes if node.name == "server" and node.block is not None):
            server = Server(Scope(node, node.block or [], outer), node.block or [])
            is_stream = server.scope.passing is not None or (level is not None and level.name == "stream")
            (stream if is_stream else http).append(server)
    return Servers(http), Servers(stream)


def read_socket(listen: Node) -> Socket:
    """The address or the port may be left out."""
    written = "".join(listen.arguments[:1])
    if written.startswith("unix:"):
        return Socket(written, "")
    found = re.fullmatch(r"(?:(.*):)?([0-9]+)", written)
    address, port = (found[1] or "*", found[2]) if found else (written, "80")
    return Socket("*" if address == "0.0.0.0" else address, port)


def _on_port(sockets: list[Socket], port: str) -> list[Socket]:
    return [socket for socket in sockets if socket.port == port] if port else sockets
