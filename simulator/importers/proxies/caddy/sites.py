"""Finds the site blocks that a request may reach. Source: serversFromPairings in caddyconfig/httpcaddyfile/httptype.go."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from simulator.importers.proxies.caddy.matchers import Matcher, State, match_hosts, match_paths
from simulator.importers.proxies.caddy.ordering import sort_like_go
from simulator.importers.proxies.caddy.syntax import Node
from simulator.importers.proxies.matching import RuleIndex, Truth, all_of, any_of, list_by_port, split_host


class _Address(NamedTuple):
    host: str
    path: str


class _Site:
    """A site block with those of its addresses that share a port."""

    def __init__(self, node: Node, addresses: Sequence[_Address]) -> None:
        self.node = node
        self.hosts = match_hosts([address.host for address in addresses], node) if all(each.host for each in addresses) else Matcher()
        self.is_wildcard = any("*" in address.host or not address.host for address in addresses)
        self.host_length = max(len(address.host.replace("*", "")) for address in addresses)
        self.path_length = len(max((address.path for address in addresses), key=lambda path: len(path.replace("*", ""))))
        self._pairs = [
            (match_hosts(hosts, node) if hosts else Matcher(), match_paths([path], node) if path else Matcher())
            for path, hosts in _pair_hosts(addresses).items()
        ]

    def test(self, state: State) -> Truth:
        return any_of(all_of(matcher.test(state) for matcher in pair) for pair in self._pairs)

    def precedes(self, other: "_Site") -> bool:
        if not self.host_length or not other.host_length:
            return bool(self.host_length)
        return (self.is_wildcard, -self.host_length, -self.path_length) < (other.is_wildcard, -other.host_length, -other.path_length)


class _Listener:
    def __init__(self, sites: Sequence[_Site]) -> None:
        self._sites = sort_like_go(sites, _Site.precedes)
        self._index = RuleIndex((site.hosts.hosts, ()) for site in self._sites)

    def find(self, state: State) -> Iterator[_Site]:
        for site in (self._sites[position] for position in self._index.find(state.host, "")):
            truth = site.test(state)
            if truth is not False:
                yield site
            if truth:
                return


class Sites:
    """`variable` are those with an address from the environment, whose default may not be the name that is used."""

    def __init__(self, sites: Sequence[Node], options: Sequence[Node]) -> None:
        self.variable = [site for site in sites if not site.tokens or any(token.is_default or "{" in token.value for token in site.tokens)]
        ports = {"http_port": "80", "https_port": "443"} | {node.name: node.arguments[0] for node in options if node.arguments}
        by_socket: dict[tuple[str, ...], list[_Site]] = {}
        for site in sites:
            interfaces = [word for node in site.block or () if node.name == "bind" for word in node.arguments]
            for port, addresses in _group_addresses(site, ports).items():
                by_socket.setdefault((port, *interfaces), []).append(_Site(site, addresses))
        self._listeners: dict[str, list[_Listener]] = {}
        public = {ports["http_port"]: "80", ports["https_port"]: "443"}
        for (port, *_), listening in by_socket.items():
            self._listeners.setdefault(public.get(port, port), []).append(_Listener(listening))

    def find(self, host: str, state: State) -> list[Node]:
        """One for each listener that the request may have come to. host: with its port."""
        found: list[_Site] = []
        for listeners in list_by_port(self._listeners, host):
            found = found or [site for listener in listeners for site in listener.find(state)]
        is_named = bool(host) and any(not site.is_wildcard for site in found)
        return list({id(node): node for node in (*(site.node for site in found), *(() if is_named else self.variable))}.values())


def _pair_hosts(addresses: Sequence[_Address]) -> dict[str, list[str]]:
    """By path. Caddy drops the hosts after an address without one, and then a pair that is empty, although it would match everything."""
    by_path: dict[str, list[str]] = {}
    has_catch_all = False
    for host, path in addresses:
        hosts = by_path.setdefault(path, [])
        if host and not has_catch_all:
            hosts.append(host)
        elif not has_catch_all:
            hosts.clear()
            has_catch_all = True
    return {path: hosts for path, hosts in by_path.items() if path or hosts} or {"": []}


def _group_addresses(site: Node, ports: dict[str, str]) -> dict[str, list[_Address]]:
    by_port: dict[str, list[_Address]] = {}
    for written in (word for token in site.tokens for word in token.value.split(",") if word and "{" not in word):
        scheme, _, rest = written.rpartition("://")
        authority, slash, path = rest.partition("/")
        host, port = split_host(authority)
        port = port or ports["http_port" if scheme.lower() == "http" else "https_port"]
        by_port.setdefault(port, []).append(_Address(host, slash + path))
    return by_port
