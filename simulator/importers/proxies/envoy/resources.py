"""Finds the clusters, listeners and routes of a bootstrap file, of xDS files or of a config dump, wherever they are in them."""

import re
from collections.abc import Sequence
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.importers.proxies.envoy.routes import Route
from simulator.importers.proxies.tree import Value
from simulator.scenarios.mistake import Mistake

CLUSTER_FIELDS = {"load_assignment", "lb_policy", "eds_cluster_config", "cluster_type", "hosts", "load_balancing_policy"}
_MAX_ROUTES = 50_000
_SERVICES = (("envoy_grpc", "cluster_name"), ("collector_cluster",), ("http_uri", "cluster"), ("server_uri", "cluster"))


class Chain(NamedTuple):
    """A filter chain and its listener. Both are empty if the files have routes without them."""

    listener: Value = Value()
    chain: Value = Value()


class Resources:
    """routes: by the name of their cluster. tables: each route configuration with a connection manager that uses it, either may be empty.

    services: the clusters that Envoy itself calls, as for xDS, tracing or authorization.
    """

    def __init__(self, mappings: Sequence[Value]) -> None:
        self.clusters: dict[str, Value] = {}
        self.assignments: dict[str, Value] = {}
        self.routes: dict[str, list[Route]] = {}
        self.tables: list[tuple[Value, Value]] = []
        self.tcp_proxies: list[Route] = []
        self.services: set[str] = set()
        self._chains: dict[int, Chain] = {}
        self._count = 0
        for value in mappings:
            self._collect(value)
        self._collect_routes(mappings)

    def find_chain(self, network_filter: Value) -> Chain:
        """Where a connection manager or a TCP proxy is."""
        return self._chains.get(id(network_filter), Chain())

    def _collect(self, value: Value) -> None:
        fields = value.fields
        if "name" in fields and value.at("name").text and fields.keys() & CLUSTER_FIELDS and "filter_chains" not in fields:
            self.clusters.setdefault(value.at("name").text, value)
        elif "cluster_name" in fields and "endpoints" in fields:
            self.assignments.setdefault(value.at("cluster_name").text, value)
        self.services.update(value.at(*path).text for path in _SERVICES if path[0] in fields)
        self.services.update(fields["cluster_names"].names() if "cluster_names" in fields else ())
        for chain in (chain for name in ("filter_chains", "default_filter_chain") if name in fields for chain in fields[name].listed()):
            filters = (inner for entry in chain.at("filters").listed() for inner in (entry, *entry.fields.values()))
            self._chains.update(dict.fromkeys(map(id, filters), Chain(value, chain)))

    def _collect_routes(self, mappings: Sequence[Value]) -> None:
        inline = {id(value.fields["route_config"]): value for value in mappings if "route_config" in value.fields}
        by_name: dict[str, list[Value]] = {}
        for value in (value for value in mappings if "rds" in value.fields):
            by_name.setdefault(value.at("rds", "route_config_name").text, []).append(value)
        unresolved = dict(by_name)
        for value in mappings:
            if "virtual_hosts" in value.fields:
                owner = inline.get(id(value), Value())
                is_inline = bool(owner.fields) and not owner.fields.keys() & {"version_info", "last_updated"}  # unlike in a config dump
                self._add_table(value, [owner] if is_inline else unresolved.pop(value.at("name").text, [owner]))
            elif value.fields.keys() & {"typed_config", "config"} and _is_tcp_proxy(value):
                action = value.at("typed_config" if "typed_config" in value.fields else "config")
                self.tcp_proxies.append(Route(action, value, Value(), Value(), True))
                self._register(self.tcp_proxies[-1])
        self.tables += [(Value(), manager) for managers in unresolved.values() for manager in managers]

    def _add_table(self, table: Value, managers: Sequence[Value]) -> None:
        self.tables += [(table, manager) for manager in managers]
        for host in table.at("virtual_hosts").listed():
            for entry in list_entries(host):
                self._register(Route(entry.at("route"), entry, host, managers[-1], table=table))

    def _register(self, route: Route) -> None:
        """A header may name any cluster."""
        names = [name for name in self.clusters if name not in self.services] if route.is_by_header else route.list_shares()
        self._count += len(names)
        if self._count > _MAX_ROUTES:
            raise Mistake("file", N_("The configuration is too large."), status=413)
        for name in names:
            self.routes.setdefault(name, []).append(route)


def list_entries(host: Value) -> list[Value]:
    """The routes of a virtual host, including those in a matching tree."""
    in_tree = [value for value in host.at("matcher").walk() if "match" in value.fields]
    return [*host.at("routes").listed(), *in_tree]


def _is_tcp_proxy(entry: Value) -> bool:
    return bool(re.search("tcp_?proxy", entry.at("name").text + entry.at("typed_config", "@type").text, re.I))
