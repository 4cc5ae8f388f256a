"""Finds the route that Envoy chooses: by listener, filter chain, virtual host and the first route that matches."""

import posixpath
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Generic, NamedTuple, TypeVar

from simulator.importers.proxies.envoy.matchers import Match, is_on
from simulator.importers.proxies.envoy.resources import Resources, list_entries
from simulator.importers.proxies.envoy.routes import Route as Entry
from simulator.importers.proxies.envoy.unread import filter_name, is_harmless
from simulator.importers.proxies.matching import RuleIndex, list_by_port, split_host
from simulator.importers.proxies.routing import Choice, Request, Route, Unevaluated
from simulator.importers.proxies.tree import Value

T = TypeVar("T")
_AFTER_SERVER_NAME = {"server_names", "transport_protocol", "application_protocols"}
_SLASHES = re.compile("//+")


class _Domains(Generic[T]):
    """An exact name goes first, then the longest with a star in front, then the longest with a star at the end, then `*`."""

    def __init__(self, entries: Iterable[tuple[Sequence[str], T]]) -> None:
        self.all: list[T] = []
        self._by_domain: dict[str, list[T]] = {}
        for domains, entry in entries:
            self.all.append(entry)
            for domain in dict.fromkeys(map(str.lower, domains)):
                self._by_domain.setdefault(domain, []).append(entry)
        self._lengths = sorted({len(domain) - 1 for domain in self._by_domain if "*" in domain} - {0}, reverse=True)

    def find(self, host: str) -> list[T]:
        if not host:
            return self.all
        lengths = [length for length in self._lengths if length < len(host)]
        domains = (host, *(f"*{host[-length:]}" for length in lengths), *(f"{host[:length]}*" for length in lengths), "*")
        return next((self._by_domain[domain] for domain in domains if domain in self._by_domain), [])


class _Rule(NamedTuple):
    """choice: where a request goes if it matches."""

    match: Match
    choice: Choice
    unevaluated: tuple[Unevaluated, ...]


class _Host(NamedTuple):
    """before: what may happen to any request before the rules are tried."""

    rules: list[_Rule]
    rule_index: RuleIndex
    before: Choice


class _Entrance(NamedTuple):
    """A connection manager with its route configuration, or a TCP proxy."""

    network_filter: Value
    table: Value
    hosts: _Domains[_Host] | None
    before: Choice


class Router:
    """routes: by the identity of their entry. locate: the file and the line of a value's line number."""

    def __init__(self, resources: Resources, routes: Mapping[int, Sequence[Route]], locate: Callable[[int], tuple[str, int]]) -> None:
        self._resources, self._routes, self._locate = resources, routes, locate
        self.unevaluated: list[Unevaluated] = []
        tables = {id(table): table for table, _ in resources.tables}
        hosts = {identity: self._read_table(table) for identity, table in tables.items()}
        entrances = [_Entrance(manager, table, hosts[id(table)], self._read_manager(manager, table)) for table, manager in resources.tables]
        self._http = self._group_by_port(entrances)
        self._tcp = self._group_by_port([_Entrance(tcp.entry, Value(), None, self._read_action(tcp)) for tcp in resources.tcp_proxies])
        self._all = {port: [*self._http.get(port, ()), *self._tcp.get(port, ())] for port in self._http | self._tcp}

    def choose_route(self, request: Request) -> Choice:
        """Only a connection manager logs a path. So a request that has one goes to a TCP proxy only if its port says so."""
        on_port, *anywhere = list_by_port(self._all, request.host)
        with_http = list_by_port(self._http, "")[-1:] if request.target and self._http and anywhere else []
        name = split_host(request.host)[0]
        found: list[tuple[_Entrance, Choice]] = []
        for listeners in (on_port, *(with_http or anywhere)):
            entrances = [] if found else [entrance for listener in listeners for entrance in listener.find(name)]
            found += [(entrance, choice) for entrance in entrances if (choice := _enter(entrance, request))]
        choice = _unite(choice for _, choice in found) if found else Choice(may_answer=True)
        if len(found) > 1 and not choice.is_decided:
            listeners_lines = (self._resources.find_chain(entrance.network_filter).chain.line for entrance, _ in found)
            return _unite(
                [choice, Choice(unevaluated=tuple(Unevaluated("filter_chains", *self._locate(line)) for line in listeners_lines))]
            )
        return choice

    def _mark(self, name: str, value: Value) -> Unevaluated:
        self.unevaluated.append(Unevaluated(name, *self._locate(value.line)))
        return self.unevaluated[-1]

    def _may_answer(self, fields: Iterable[tuple[str, Value]]) -> Choice:
        unevaluated = tuple(self._mark(name, value) for name, value in fields)
        return Choice((), bool(unevaluated), unevaluated)

    def _group_by_port(self, entrances: Sequence[_Entrance]) -> dict[str, list[_Domains[_Entrance]]]:
        """The TLS server name is taken to be the Host header."""
        by_listener: dict[int, list[_Entrance]] = {}
        for entrance in entrances:
            by_listener.setdefault(id(self._resources.find_chain(entrance.network_filter).listener), []).append(entrance)
        by_port: dict[str, list[_Domains[_Entrance]]] = {}
        for own in by_listener.values():
            chains = [self._resources.find_chain(entrance.network_filter) for entrance in own]
            matches = [chain.at("filter_chain_match") for _, chain in chains]
            for match in (match for match in matches if match.fields.keys() - {"server_names"}):
                self._mark("filter_chain_match", match)
            is_by_name = all(match.fields.keys() <= _AFTER_SERVER_NAME for match in matches)
            names = [(match.at("server_names").names() if is_by_name else []) or ["*"] for match in matches]
            port = chains[0].listener.at("address", "socket_address", "port_value").text
            by_port.setdefault(port, []).append(_Domains(zip(names, own, strict=True)))
        return by_port

    def _read_manager(self, manager: Value, table: Value) -> Choice:
        filters = manager.at("http_filters").listed()
        answering = [entry for entry in filters if not is_harmless(entry) or filter_name(entry) == "health_check"]
        missing = [] if table.fields else [("rds", manager.at("rds"))]
        return self._may_answer([*(("http_filters", entry) for entry in answering), *missing])

    def _read_table(self, table: Value) -> _Domains[_Host] | None:
        hosts = table.at("virtual_hosts").listed()
        return _Domains((host.at("domains").names() or ["*"], self._read_host(host)) for host in hosts) if table.fields else None

    def _read_host(self, host: Value) -> _Host:
        """Any route of a matching tree may be the one."""
        rules = []
        for entry in list_entries(host):
            match = Match(entry.at("match"))
            unevaluated = tuple(self._mark(name, value) for name, value in match.unevaluated)
            rules.append(_Rule(match, self._read_action(Entry(entry.at("route"), entry, host, Value())), unevaluated))
        is_open = {"require_tls": host.at("require_tls").text.upper() not in ("", "NONE"), "matcher": "matcher" in host.fields}
        before = self._may_answer((name, host.at(name)) for name in is_open if is_open[name])
        if is_open["matcher"]:
            return _Host([], RuleIndex([]), _unite([before, *(rule.choice for rule in rules)]))
        return _Host(rules, RuleIndex(((), [rule.match.prefix]) for rule in rules), before)

    def _read_action(self, entry: Entry) -> Choice:
        """A redirect or a direct response has no action. A cluster that is not in the files may come from xDS."""
        routes, shares = tuple(self._routes.get(id(entry.entry), ())), entry.list_shares()
        if not entry.action.fields:
            return Choice(may_answer=True)
        if entry.is_by_header or not shares or not shares.keys() <= self._resources.clusters.keys():
            return self._may_answer([("cluster_header" if entry.is_by_header else "cluster", entry.action)])._replace(routes=routes)
        return Choice(tuple(route for route in routes if route.share))


def _enter(entrance: _Entrance, request: Request) -> Choice | None:
    """None if no virtual host is for the request."""
    if entrance.hosts is None:
        return entrance.before
    settings = entrance.network_filter.fields
    name, port = split_host(request.host)
    switches = {option for option in settings if is_on(settings[option])}
    is_stripped = bool(port) and bool(switches & {"strip_any_host_port", "strip_matching_host_port"})
    request = Request(name if is_stripped else request.host, _normalize(request.target, switches), request.method)
    ignores_port = port and is_on(entrance.table.at("ignore_port_in_host_matching"))
    hosts = entrance.hosts.find(name if ignores_port else request.host.lower())
    return _unite([entrance.before, *(choice for host in hosts for choice in _try_rules(host, request))]) if hosts else None


def _normalize(target: str, switches: set[str]) -> str:
    path, mark, query = target.partition("?")
    if "merge_slashes" in switches:
        path = _SLASHES.sub("/", path)
    if "normalize_path" in switches and re.search(r"/(?:\.|%2e)", path, re.I):
        segments = re.sub("(?i)%2e", ".", path).replace("//", "/\0/")  # unlike normpath, it keeps empty segments
        path = posixpath.normpath(segments).replace("\0", "").removesuffix("/") + "/" * segments.endswith(("/", "/.", "/.."))
    return path + mark + query


def _try_rules(host: _Host, request: Request) -> Iterator[Choice]:
    yield host.before
    for position in host.rule_index.find("", request.target.partition("?")[0] or None):
        match, choice, unevaluated = host.rules[position]
        truth = match.test(request)
        if truth is not False:
            yield choice
        if truth:
            return
        if truth is None:
            yield Choice(unevaluated=unevaluated)
    yield Choice(may_answer=True)


def _unite(choices: Iterable[Choice]) -> Choice:
    listed = list(choices)
    routes = dict.fromkeys(route for choice in listed for route in choice.routes)
    unevaluated = dict.fromkeys(rule for choice in listed for rule in choice.unevaluated)
    return Choice(tuple(routes), any(choice.may_answer for choice in listed), tuple(unevaluated))
