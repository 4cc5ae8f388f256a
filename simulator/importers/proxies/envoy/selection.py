"""Finds the clusters of a bootstrap file, an xDS file or a config dump, and collects the fields that apply to one of them."""

from collections.abc import Iterator
from functools import cached_property
from itertools import islice
from pathlib import Path

from simulator.engine.words import N_
from simulator.importers.diagram.common import name_list
from simulator.importers.proxies import redaction, routing
from simulator.importers.proxies.envoy import vocabulary
from simulator.importers.proxies.envoy.own_addresses import explain_loopback
from simulator.importers.proxies.envoy.resources import CLUSTER_FIELDS, Resources
from simulator.importers.proxies.envoy.routes import Route, describe_requests, find_check_host
from simulator.importers.proxies.envoy.routing import Router
from simulator.importers.proxies.envoy.split_files import SplitFiles
from simulator.importers.proxies.envoy.unread import filter_name, unread, unread_filters
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.redaction import ADDRESS, OMITTED, UNREADABLE
from simulator.importers.proxies.role_checks import Setting, find_role_checks
from simulator.importers.proxies.selection import DataPath, Original, Selection, Words, choose, may_hide_servers
from simulator.importers.proxies.tree import Value
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.proxy_origin import Finding, Scope

_STATUSES = ("UNKNOWN", "HEALTHY", "UNHEALTHY", "DRAINING", "TIMEOUT", "DEGRADED")
_FILTERS = {
    "ratelimit": "rules",
    "rate_limit_quota": "rules",
    "fault": "rules",
    "adaptive_concurrency": "rules",
    "cache": "cache",
    "admission_control": "rules",
    "connection_limit": "rules",
    "stateful_session": "not_modelled",
    "bandwidth_limit": "minor",
}
_OTHERS_LISTED = 100
_RESOURCES = {"static_resources", "dynamic_resources"}
_INHERITED = ("retry_policy", "hedge_policy", "rate_limits")
_PROTOCOL_GROUPS = {
    "common_http_protocol_options",
    "http2_protocol_options",
    "explicit_http_config",
    "use_downstream_protocol_config",
    "auto_config",
}


class Configuration:
    """The clusters and routes of a file, and of the files that it names."""

    def __init__(self, text: str, include_root: Path | None = None, files: dict[str, bytes] | None = None) -> None:
        self._files = SplitFiles(text, include_root, {} if files is None else files)
        self._mappings = self._files.mappings
        self._resources = Resources(self._mappings)
        self._bootstraps = [value for value in self._mappings if value.fields.keys() & _RESOURCES]
        self._file_rows = sorted(self._files.findings, key=lambda found: found.reason == "included")[:_OTHERS_LISTED]
        unrouted = set() if self._resources.routes.keys() & self._resources.clusters.keys() else self._resources.services
        self._clusters = {name: cluster for name, cluster in self._resources.clusters.items() if name not in unrouted}

    def names(self) -> list[str]:
        """The clusters. If no route shows which ones get traffic, those that Envoy itself calls are left out."""
        if not self._clusters and any(value.at("kind").text in ("ConfigMap", "Secret") for value in self._mappings):
            raise Mistake("file", N_("This is a Kubernetes ConfigMap. Save the Envoy configuration in it as a file of its own."))
        if not self._clusters and self._files.missing:
            sentence = N_("The Envoy configuration names files that were not found: {names}. Put them beside it, or upload them with it.")
            raise Mistake("file", Phrase(sentence, names=name_list(list(dict.fromkeys(self._files.missing)), 5)))
        if not self._clusters:
            raise Mistake(
                "file", N_("The Envoy configuration has no clusters. If they come from xDS, use the output of /config_dump?include_eds.")
            )
        return list(self._clusters)

    def list_serverless(self) -> dict[str, str]:
        """The clusters with routes that lead back into Envoy, each with the cause."""
        admins = [value.at("admin", "address") for value in self._bootstraps]
        causes = {name: explain_loopback(self._find_assignment(name), admins) for name in self._clusters if name in self._resources.routes}
        return {name: cause for name, cause in causes.items() if cause}

    def list_routes(self) -> list[routing.Route]:
        """In the order of the files."""
        return [route for routes in self._listed.values() for route in routes]

    def choose_route(self, request: routing.Request) -> routing.Choice:
        """As Envoy would."""
        return self._router.choose_route(request)

    def list_unevaluated(self) -> list[routing.Unevaluated]:
        """The fields that can leave a choice open."""
        return list(dict.fromkeys(self._router.unevaluated))

    def select(self, wanted: str, position: int | None = None) -> Selection:
        """The fields of one cluster and of its route at `position`, or else of the first that is likely to carry most traffic."""
        name = wanted if wanted in self._clusters else choose(self.names(), wanted)
        cluster, selection, routes = self._clusters[name], Selection(name, places=self._files.places), self._resources.routes.get(name, [])
        assignment = self._find_assignment(name)
        _add_endpoints(selection, cluster, assignment)
        selection.label = redaction.identifier(name, selection.addresses)
        header = Original([], f"cluster {name}", path=cluster.path)
        selection.add("pool", ["cluster", selection.label, *(["json"] if self._files.is_json(cluster) else [])], ("", cluster.line), header)
        _add_cluster(selection, cluster)
        selection.findings += find_role_checks(list(_check_settings(cluster, assignment)), selection.addresses)
        if routes:
            route = routes[position] if position is not None and position < len(routes) else min(routes, key=lambda route: route.kind)
            _add_route(selection, route)
            selection.findings += [*_unread_route(route), *self._unread_listener(route), *describe_requests(routes)]
            _add_other_routes(selection, route, routes)
        else:
            selection.findings.append(finding("route", "no_route"))
        selection.findings += self._file_rows
        for bootstrap in self._bootstraps:
            selection.findings += unread(bootstrap, _RESOURCES)
        others = islice((other for other in self._resources.clusters.values() if other is not cluster), _OTHERS_LISTED)
        selection.findings += [finding(f"cluster {OMITTED}", "other_upstream", "", other.line) for other in others]
        return selection

    def _find_assignment(self, name: str) -> Value:
        cluster = self._clusters[name]
        service = cluster.at("eds_cluster_config", "service_name").text or name
        return cluster.fields.get("load_assignment") or self._resources.assignments.get(service, Value())

    @cached_property
    def _listed(self) -> dict[int, list[routing.Route]]:
        """By the identity of their entry."""
        found = [(route, name, position) for name in self._clusters for position, route in enumerate(self._resources.routes.get(name, ()))]
        has_sites = len({id(route.host) for route, _, _ in found if not route.is_tcp}) > 1
        entries = {id(route.entry): route for route, _, _ in found}
        described = {key: (self._name_route(route, has_sites), route.kind, route.list_shares()) for key, route in entries.items()}
        listed: dict[int, list[routing.Route]] = {}
        for route, pool, position in sorted(found, key=lambda each: each[0].entry.line):
            name, kind, shares = described[id(route.entry)]
            place = self._files.places.locate_line(route.entry.line)
            listed.setdefault(id(route.entry), []).append(routing.Route(pool, position, name, kind, *place, shares.get(pool, 1.0)))
        return listed

    @cached_property
    def _router(self) -> Router:
        return Router(self._resources, self._listed, self._files.places.locate_line)

    def _name_route(self, route: Route, has_sites: bool) -> str:
        if route.is_tcp:
            listener = self._resources.find_chain(route.entry).listener
            port = listener.at("address", "socket_address", "port_value").text
            return f":{port}" if port else listener.at("name").text or "tcp_proxy"
        domain = "".join(domain.text for domain in route.host.at("domains").items[:1]) if has_sites else ""
        path = route.path or route.entry.at("name").text or "/"
        return path if domain in ("", "*") else f"{domain}{path}" if path.startswith("/") else f"{domain} {path}"

    def _unread_listener(self, route: Route) -> Iterator[Finding]:
        """The listener and the filter chain through which a route's requests come."""
        listener, chain = self._resources.find_chain(route.entry if route.is_tcp else route.manager)
        yield from unread(listener, ("filter_chains", "default_filter_chain"))
        yield from unread(chain, ("filters",))
        yield from unread_filters(chain.at("filters"), ())


def _add(selection: Selection, scope: Scope, words: Words, line: int, path: DataPath = ()) -> None:
    selection.add(scope, words, ("", line), Original(words, " ".join(words), path=path))


def _add_route(selection: Selection, route: Route) -> None:
    for scope, words, line in _route_fields(route):
        _add(selection, scope, words, line, _find_block(route, words[0]).path)


def _add_other_routes(selection: Selection, route: Route, routes: list[Route]) -> None:
    """A side route with other settings has them on purpose, and one with weights also serves other clusters. Each may name the host."""
    for other in routes:
        selection.routes.append(Selection(selection.name))
        _add_route(selection.routes[-1], other)
    selection.position = next(position for position, other in enumerate(routes) if other is route)
    own = [directive.words for directive in selection.routes[selection.position].directives]
    for other, selected in zip(routes, selection.routes, strict=True):
        is_same = [directive.words for directive in selected.directives] == own
        selected.is_fixed = not is_same and (other.is_side or "weighted_clusters" in other.action.fields)
        reason = "same_route" if is_same else "side_route" if other.is_side else "other_route"
        if other is not route:
            selection.findings.append(finding("route", reason, "", other.action.line, line=route.action.line))
    selection.host = find_check_host([route, *routes])
    if selection.host:
        selection.findings.append(finding("Host", "names_host"))


def _find_block(route: Route, header: str) -> Value:
    """The mapping that a directive stands for; an empty one if the directive is a field."""
    if header == "stateful_session":
        return next(entry for entry in route.manager.at("http_filters").listed() if filter_name(entry) == header)
    return {"route": route.action, "tcp_proxy": route.action, "virtual_host": route.host}.get(header, Value())


def _add_cluster(selection: Selection, cluster: Value) -> None:
    for name, value in cluster.fields.items():
        if name in vocabulary.CLUSTER:
            for words, line in vocabulary.flattened(name, value):
                _add(selection, "pool", words, line)
    read = {*vocabulary.CLUSTER, *CLUSTER_FIELDS - {"cluster_type"}, *_PROTOCOL_GROUPS, "type", "typed_extension_protocol_options"}
    selection.findings += unread(cluster, read)
    if (kind := cluster.at("type")).text.upper() in ("LOGICAL_DNS", "ORIGINAL_DST"):
        selection.findings.append(
            finding(f"type {kind.text.upper()}", "minor" if "DNS" in kind.text.upper() else "not_modelled", "", kind.line)
        )
    _add_protocol(selection, cluster)
    for options in cluster.at("typed_extension_protocol_options").fields.values():
        selection.findings += unread(options, _PROTOCOL_GROUPS)
        _add_protocol(selection, options)
    for policy in cluster.at("load_balancing_policy", "policies").listed()[:1]:
        extension = policy.at("typed_extension_config")
        text = (extension.at("typed_config", "@type").text or extension.at("name").text).upper()
        _add(
            selection,
            "pool",
            ["load_balancing_policy", next((name for name in vocabulary.POLICIES if f".{name}" in text), UNREADABLE)],
            policy.line,
        )
        for words, line in vocabulary.flattened("load_balancing_policy", extension.at("typed_config")):
            if "." in words[0]:
                _add(selection, "pool", words, line)
    if http2 := next(filter(None, (value.fields.get("http2_protocol_options") for value in cluster.walk())), None):
        _add(selection, "pool", ["http2"], http2.line)
        selection.findings.append(finding("http2_protocol_options", "unknown_check", "", http2.line))  # a check speaks HTTP/1.1


def _add_protocol(selection: Selection, holder: Value) -> None:
    """The HTTP options of a cluster, or of its typed extension, which has replaced them."""
    common = holder.at("common_http_protocol_options")
    read = {"idle_timeout": vocabulary.IDLE_TIMEOUT, "max_requests_per_connection": "max_requests_per_connection"}
    for words, line in (found for name in read if name in common.fields for found in vocabulary.flattened(read[name], common.at(name))):
        _add(selection, "pool", words, line)
    selection.findings += unread(common, read)
    for group in (holder, *(holder.at(name) for name in sorted(_PROTOCOL_GROUPS))):
        selection.findings += unread(group.at("http2_protocol_options"), ())


def _unread_route(route: Route) -> Iterator[Finding]:
    """A per-route filter configuration is read only if it is a local rate limit."""
    yield from unread(route.action, (*vocabulary.ROUTE, "cluster", "weighted_clusters", "hash_policy"))
    yield from (finding("hash_policy", "not_modelled", "", policy.line) for policy in route.action.at("hash_policy").listed()[1:])
    if route.is_tcp:
        return
    match = route.entry.at("match")
    if match.at("prefix").text != "/" or len(match.fields) > 1:
        yield finding("match", "routing", "", match.line)
    for holder, read in ((route.entry, ("match", "route")), (route.host, ("routes", *_INHERITED))):
        yield from unread(holder, (*read, "typed_per_filter_config"))
        for name, value in holder.at("typed_per_filter_config").fields.items():
            if "token_bucket" not in value.fields and not name.endswith("cors"):
                yield finding("typed_per_filter_config", "not_modelled", "", value.line)
    yield from (
        finding(name, "overridden", "", route.host.at(name).line, line=route.action.at(name).line)
        for name in _INHERITED
        if name in route.host.fields and name in route.action.fields
    )
    yield from unread(_rate_limit(route), ("token_bucket", "filter_enabled", "filter_enforced", "descriptors", "status"))
    yield from unread(route.table, ("virtual_hosts",))
    yield from unread(route.manager, ("route_config", "rds", "http_filters"))
    yield from unread_filters(route.manager.at("http_filters"), (*_FILTERS, "local_ratelimit"))


def _check_settings(cluster: Value, assignment: Value) -> Iterator[Setting]:
    """The paths and ports of HTTP health checks, which the directives do not keep."""
    for check in cluster.at("health_checks").listed():
        if path := check.at("http_health_check").fields.get("path"):
            yield Setting(f"health_checks.http_health_check.path {OMITTED}", f"http_health_check {path.text}", "", path.line)
    for value in assignment.walk():
        if port := value.at("health_check_config").fields.get("port_value"):
            yield Setting(f"health_check_config.port_value {OMITTED}", f"port {port.text}", "", port.line)


def _add_endpoints(selection: Selection, cluster: Value, assignment: Value) -> None:
    for host in cluster.at("hosts").listed():  # the v2 API
        _add_endpoint(selection, host, host, [])
    selection.findings += unread(assignment, ("cluster_name", "endpoints", "policy"))
    for locality in assignment.at("endpoints").listed():
        selection.findings += unread(locality, ("priority", "load_balancing_weight", "lb_endpoints"))
        priority = [f"priority={redaction.number(locality.at('priority').text)}"] if "priority" in locality.fields else []
        if "load_balancing_weight" in locality.fields:
            _add(selection, "pool", ["endpoints.load_balancing_weight", OMITTED], locality.at("load_balancing_weight").line)
        for entry in locality.at("lb_endpoints").listed():
            selection.findings += [
                *unread(entry, ("endpoint", "load_balancing_weight", "health_status")),
                *unread(entry.at("endpoint"), ()),
            ]
            weight, status = entry.at("load_balancing_weight"), entry.at("health_status").text.upper()
            written = weight.text or weight.at("value").text
            parameters = [f"load_balancing_weight={redaction.number(written)}"] if written else []
            parameters += [f"health_status={status if status in _STATUSES else UNREADABLE}"] if status else []
            _add_endpoint(selection, entry, entry.at("endpoint", "address"), parameters + priority)
    if "policy" in assignment.fields:
        _add(selection, "pool", ["load_assignment.policy", OMITTED], assignment.at("policy").line)


def _add_endpoint(selection: Selection, entry: Value, address: Value, parameters: list[str]) -> None:
    host, port = address.at("socket_address", "address").text, address.at("socket_address", "port_value").text
    written = (f"[{host}]:{port}" if ":" in host else f"{host}:{port}") if host else address.at("pipe", "path").text or ADDRESS
    selection.add_server(written, written)
    original = Original(["endpoint", written, *parameters], "", path=entry.path)
    selection.add("pool", ["endpoint", ADDRESS, *parameters], ("", entry.line), original)
    if may_hide_servers(host):
        selection.findings.append(finding(f"endpoint {ADDRESS}", "host_name", "", entry.line))


def _route_fields(route: Route) -> list[tuple[Scope, list[str], int]]:
    """A route's retry or hedge policy replaces that of its virtual host as a whole."""
    action = route.action.fields
    found: list[tuple[Scope, list[str], int]] = [("route", ["tcp_proxy" if route.is_tcp else "route"], route.action.line)]
    inherited = [name for name in _INHERITED if name not in action and name in route.host.fields]
    if inherited:
        found.append(("inherited", ["virtual_host"], route.host.line))
    found += [("inherited", words, line) for name in inherited for words, line in vocabulary.flattened(name, route.host.at(name))]
    found += [
        ("route", words, line) for name in vocabulary.ROUTE if name in action for words, line in vocabulary.flattened(name, action[name])
    ]
    if "weighted_clusters" in action:
        found.append(("route", ["weighted_clusters", OMITTED], action["weighted_clusters"].line))
    for policy in route.action.at("hash_policy").listed()[:1]:
        is_path = policy.at("header", "header_name").text == ":path"
        by_address = policy.fields.keys() & {"connection_properties", "source_ip"}
        found.append(("route", ["hash_policy", "path" if is_path else "source_ip" if by_address else OMITTED], policy.line))
    return found + [("process", words, line) for words, line in _filters(route)]


def _rate_limit(route: Route) -> Value:
    """The most specific configuration of the local rate limit; empty if there is none."""
    filters = route.manager.at("http_filters").listed()
    limit = next((entry.at("typed_config") for entry in reversed(filters) if filter_name(entry) == "local_ratelimit"), Value())
    for holder in (route.host, route.entry):
        limit = next((value for value in holder.at("typed_per_filter_config").fields.values() if "token_bucket" in value.fields), limit)
    return limit


def _filter_fields(entry: Value) -> Iterator[tuple[list[str], int]]:
    name, settings = filter_name(entry), entry.at("typed_config")
    cookie = settings.at("session_state", "typed_config", "cookie")
    if name == "stateful_session" and cookie.fields and settings.at("strict").text.lower() != "true":
        yield [name], entry.line
        if "ttl" in cookie.fields:
            yield from vocabulary.flattened(vocabulary.COOKIE_TTL, cookie.at("ttl"))
    elif name in _FILTERS:
        yield ["http_filters", name, _FILTERS[name]], entry.line


def _filters(route: Route) -> list[tuple[list[str], int]]:
    """The HTTP filters that reject, delay or answer requests."""
    found = [field for entry in route.manager.at("http_filters").listed() for field in _filter_fields(entry)]
    limit = _rate_limit(route)
    if "token_bucket" in limit.fields:
        found += vocabulary.flattened("token_bucket", limit.at("token_bucket"))
        found += [
            ([name, redaction.number(limit.at(name, "default_value", "numerator").text or "0")], limit.at(name).line)
            for name in ("filter_enabled", "filter_enforced")
            if name in limit.fields
        ]
        found += [(["descriptors", OMITTED], limit.at("descriptors").line)] * ("descriptors" in limit.fields)
    return found
