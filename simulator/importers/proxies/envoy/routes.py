"""A route to a cluster, and what it shows about its requests."""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from simulator.importers.proxies.envoy.matchers import PATH_FIELDS
from simulator.importers.proxies.envoy.unread import filter_name
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.route_signs import are_side_paths, find_host, is_credential, mentions_upgrade
from simulator.importers.proxies.routing import Kind
from simulator.importers.proxies.tree import Value
from simulator.scenarios.proxy_origin import Finding

_REWRITES = ("prefix_rewrite", "regex_rewrite", "path_rewrite_policy", "path_rewrite")
_REWRITING_FILTERS = ("ext_authz", "ext_proc", "credential_injector", "aws_request_signing", "gcp_authn", "grpc_json_transcoder")
_COMPUTED_HOSTS = {"auto_host_rewrite", "host_rewrite_header", "host_rewrite_path_regex"}
_COMPUTED_CLUSTERS = {"cluster_header", "cluster_specifier_plugin", "inline_cluster_specifier_plugin"}
_UPGRADES = ("upgrade_configs", "use_websocket")

Sign = tuple[str, Value]


class Route(NamedTuple):
    """`action` names the cluster: a route action or a TCP proxy. The others are the mappings around it, or empty."""

    action: Value
    entry: Value
    host: Value
    manager: Value
    is_tcp: bool = False
    table: Value = Value()

    @property
    def is_side(self) -> bool:
        """Whether it gets none of the site's ordinary requests."""
        match = self.entry.at("match")
        paths = [match.at(kind).text for kind in ("path", "prefix", "path_separated_prefix") if kind in match.fields]
        return are_side_paths(paths) or mentions_upgrade(header.at("name").text for header in match.at("headers").listed())

    @property
    def is_by_header(self) -> bool:
        """Whether the request or a plugin names the cluster."""
        holders = (self.action, *self.action.at("weighted_clusters", "clusters").listed())
        return any(holder.fields.keys() & _COMPUTED_CLUSTERS for holder in holders)

    @property
    def kind(self) -> Kind:
        """How much traffic it usually carries."""
        match = self.entry.at("match")
        if self.is_side:
            return Kind.SIDE
        if match.fields.keys() - {"prefix", "path_separated_prefix", "case_sensitive"}:
            return Kind.SPECIFIC
        return Kind.PREFIX if self.path.strip("/") else Kind.CATCH_ALL

    @property
    def path(self) -> str:
        """What it matches, as the file has it."""
        match = self.entry.at("match")
        values = (
            *map(match.at, PATH_FIELDS),
            match.at("safe_regex", "regex"),
            match.at("path_match_policy", "typed_config", "path_template"),
        )
        return "".join(value.text for value in values)

    def list_shares(self) -> dict[str, float]:
        """The clusters that it names, each with its share of the requests."""
        weights = Counter({self.action.at("cluster").text: 1} if "cluster" in self.action.fields else {})
        for entry in self.action.at("weighted_clusters", "clusters").listed():
            weight = entry.at("weight").text or entry.at("weight", "value").text or "1"
            weights[entry.at("name").text] += int(weight[:12]) if weight.isdecimal() else 1
        total = weights.total() or 1
        return {name: weight / total for name, weight in weights.items() if name}


def find_check_host(routes: Sequence[Route]) -> str:
    """The Host that the servers get, if the file names it. The first route is the simulated one."""
    action = routes[0].action
    if action.fields.keys() & _COMPUTED_HOSTS:
        return ""
    written = [action.at(name).text for name in ("host_rewrite_literal", "host_rewrite") if name in action.fields]
    hosts = {id(route.host): route.host for route in routes}
    return find_host(written or [domain.text for host in hosts.values() for domain in host.at("domains").items])


def describe_requests(routes: Sequence[Route]) -> Iterator[Finding]:
    """Whether any of the routes to a cluster rewrites requests, or keeps them open. One line is reported for each."""
    holders = {id(each): each for route in routes for each in (route.action, route.entry, route.host, route.table, route.manager)}
    rewrites = [sign for holder in holders.values() for sign in _list_rewrites(holder)]
    upgrades = [(name, holder.at(name)) for holder in holders.values() for name in _UPGRADES if name in holder.fields]
    upgrades += [("tcp_proxy", route.action) for route in routes if route.is_tcp]
    for reason, signs in (("rewrites_path", rewrites), ("upgrades", upgrades)):
        yield from (finding(name, reason, "", value.line) for name, value in signs[:1])


def _list_rewrites(holder: Value) -> Iterator[Sign]:
    yield from ((name, holder.at(name)) for name in _REWRITES if name in holder.fields)
    for header in holder.at("request_headers_to_add").listed():
        if is_credential(header.at("header", "key").text):
            yield "request_headers_to_add", header
    yield from (("http_filters", entry) for entry in holder.at("http_filters").listed() if filter_name(entry) in _REWRITING_FILTERS)
