"""Turns Ingresses and routes into load balancers: at a gateway, and in front of the Services that a service mesh routes."""

import re
from collections import Counter
from collections.abc import Callable, Collection, Iterator
from dataclasses import replace
from itertools import chain

from simulator.importers.compose.composition import NO_POLICY, Exposure, Policy, Route
from simulator.importers.compose.rules import Rule, routes_of
from simulator.importers.compose.tools import is_evident_tool
from simulator.importers.diagram.common import rounded
from simulator.importers.durations import seconds_timeout_ms
from simulator.importers.kubernetes import gateway_api, istio, other_routes
from simulator.importers.kubernetes.backends import Backends
from simulator.importers.kubernetes.canaries import PREFIX, is_canary, selects_requests, split
from simulator.importers.kubernetes.cluster import Cluster
from simulator.importers.kubernetes.manifests import Manifest, entries, mapping, marked, string
from simulator.importers.kubernetes.route_rules import Outcomes, RouteRule, Routes, retries_of
from simulator.importers.report.entries import Finding
from simulator.importers.report.fields import mark, mark_whole, remark, take
from simulator.importers.yaml_files.expansion import Budget

_CONTROLLER = re.compile(r"ingress-nginx/controller|nginx-ingress|haproxy-ingress|kubernetes-ingress|(?:^|/)traefik(?:[:@]|$)")
_PRODUCT = re.compile(r"nginx|traefik|haproxy|kong|contour|istio|apisix|\b(?:alb|gce)\b")
_READERS: dict[str, Callable[[Manifest], Routes]] = {
    **dict.fromkeys(gateway_api.KINDS, gateway_api.routes),
    "VirtualService": istio.routes,
    "Route": other_routes.of_openshift,
}
_PREFIXES = (PREFIX, "nginx.org/")
_NGINX_READ_TIMEOUT_MS = 60_000.0


class Routing:
    """The rules of all Ingresses and routes. An ingress controller in the manifests serves those of its class.

    targets: the components that rules lead to. selective_canaries, unmatched_canaries: names for the import's remarks.
    findings: the routes that lead to no component of the diagram.
    """

    def __init__(self, cluster: Cluster):
        self._cluster, self._backends = cluster, Backends(cluster)
        self._controller = next((name for name, component in cluster.components.items() if _CONTROLLER.search(component.image)), None)
        self._rules: dict[tuple[str, str], list[Rule]] = {}
        self._meshed: set[str] = set()
        self.targets: set[str] = set()
        self.unmatched_canaries: list[str] = []
        self.findings: list[Finding] = []
        self._read_ingresses()
        self._read_routes()
        self.targets |= {rule.target for rule in chain(*self._rules.values())}
        self.selective_canaries = [ingress.name for ingress in cluster.of_kind("Ingress") if selects_requests(ingress)]

    def add_balancers(self, called: Collection[str]) -> None:
        """Add a load balancer to the cluster for each Ingress or Gateway. Targets that get no requests become standby components.

        `called`: the components that workloads have the address of.
        """
        cluster = self._cluster
        behind = {rule.target for rule in chain(*self._rules.values())}
        self._backends.bypassed |= {name for name, pods in cluster.spread.items() if not behind.isdisjoint(pods)}
        for name in self._backends.bypassed:
            if not behind.isdisjoint(cluster.spread[name]):  # clients use the gateway, and not the Service's own node port
                cluster.components[name] = replace(cluster.components[name], exposure=Exposure.NONE)
            if not (cluster.components[name].exposure or name in called or name in self._meshed):
                del cluster.components[name]
        for (name, noun), rules in self._rules.items():
            used = [rule for rule in rules if cluster.serves(rule.target) and rule.weight]
            omitted = (rule.target for rule in rules if rule.weight and not cluster.serves(rule.target))
            for target in omitted:
                reason = "monitoring" if is_evident_tool(cluster.components[target]) else "omitted_target"
                self.findings.append(Finding("", reason, f"{name} → {target}"))
            if routes := routes_of(used):
                proxy = cluster.components[name if noun == "controller" else cluster.add(name, noun, "proxy")]
                cluster.components[proxy.name] = replace(proxy, kind="proxy", role="server", exposure=Exposure.PUBLIC, routes=routes)
        routed = {name for proxy in cluster.components.values() for route in proxy.routes for name in (proxy.name, route.target)}
        passed_over = {name for balancer in self._backends.bypassed for name in cluster.spread[balancer]}
        for name in (self.targets | passed_over) - routed - self._meshed:
            if cluster.components[name].role == "server":
                cluster.components[name] = replace(cluster.components[name], role="standby")

    def _read_ingresses(self) -> None:
        read = {ingress: list(self._of_ingress(ingress)) for ingress in self._cluster.of_kind("Ingress")}
        merged, unmatched = split(read)
        counts = Counter(ingress for ingress, _rule in unmatched)
        claims: dict[tuple[str, str], set[str]] = {}
        for ingress, rules in merged.items():
            if not rules:
                mark_whole(ingress.body, "missing_target")
            targets: dict[tuple[str, str], set[str]] = {}
            for rule in (rule for rule in rules if rule.host):
                targets.setdefault(rule.location, set()).add(rule.target)
            if any(claims.setdefault(place, own) != own for place, own in targets.items()):
                remark(ingress.body, "same_rule", ".spec.rules")
            written = string(ingress.body, "spec", "ingressClassName")
            written = written or string(ingress.body, "metadata", "annotations", "kubernetes.io/ingress.class")
            self._add((ingress.name, "ingress"), rules, self._is_served(written, rules))
        for ingress, rule in unmatched:
            (mark_whole if counts[ingress] == len(read[ingress]) else remark)(ingress.body, "unmatched_canary", ".spec.rules")
            self.targets |= self._backends.pods(rule.target, 0).keys()
            self.unmatched_canaries.append(ingress.name)

    def _of_ingress(self, ingress: Manifest) -> Iterator[Rule]:
        spec, policy = mapping(ingress.body, "spec"), NO_POLICY if is_canary(ingress) else _ingress_policy(ingress)
        paths = [(marked(rule, "route", "host"), path) for rule in entries(spec, "rules") for path in entries(rule, "http", "paths")]
        backends = [(host, marked(path, "route", "path"), mapping(path, "backend")) for host, path in paths]
        takes_all = any(string(path, "path") in ("", "/") and path.get("pathType") != "Exact" for _host, path in paths)
        default = mapping(spec, "defaultBackend") or mapping(spec, "backend")
        for host, path, backend in [*backends, *[("", "", default)] * bool(default)]:
            service = marked(backend, "route", "service", "name") or marked(backend, "route", "serviceName")
            target = self._cluster.resolve(service, ingress.namespace)
            if backend is default and takes_all:
                mark_whole(backend, "default_backend")
                self.targets |= self._backends.pods(target, 0).keys() if target else set()
            elif target:
                yield Rule(host, path, target, 1.0, policy)
            else:
                self._cluster.missing_services += [service] if service else []
                mark_whole(backend, "missing_target")

    def _read_routes(self) -> None:
        cluster, outcomes = self._cluster, Outcomes()
        at_gateways: dict[tuple[str, bool], list[RouteRule]] = {}
        at_services: dict[Manifest, list[RouteRule]] = {}
        routes: dict[RouteRule, list[Route]] = {}  # resolved before any Service is rerouted
        budget = Budget()
        readers = {**_READERS, "IngressRoute": other_routes.Traefik(cluster.of_kind("TraefikService", "Middleware"), budget).routes}
        for manifest in cluster.of_kind(*readers):
            rules, gateways, hosts = readers[manifest.kind](manifest)
            services = dict.fromkeys(service for host in hosts if (service := cluster.service(host, manifest.namespace)))
            budget.take(len(rules) * (len(gateways) + len(services)))
            routes |= {rule: self._routes(rule) for rule in rules if gateways or services}
            rules = [rule for rule in rules if routes.get(rule) or not rule.backends]  # one that leads nowhere hides no other
            for gateway in dict.fromkeys(gateways):
                at_gateways.setdefault((gateway, manifest.kind == "IngressRoute"), []).extend(rules)
            for service in services:
                at_services.setdefault(service, []).extend(rules)
            if not gateways and not services:
                mark_whole(manifest.body, "unbound_route")
        for (gateway, is_ingress), rules in at_gateways.items():
            chosen = outcomes.of_gateway(rules, gateway)
            found = [Rule(host, path, to.target, to.weight, to.policy) for rule, host, path in chosen for to in routes[rule]]
            self._add((gateway, "gateway"), found, is_ingress and self._is_served("traefik", found))
        for service, rules in at_services.items():
            if rule := outcomes.of_service(rules):
                weighted = [route for route in routes[rule] if route.weight]
                self._reroute(service, rule, [route for route in weighted if cluster.serves(route.target)] or weighted[:1])
        outcomes.report()

    def _routes(self, rule: RouteRule) -> list[Route]:
        routes = self._backends.of_rule(rule)
        if rule.backends and not routes:
            mark_whole(rule.node, "missing_target")
        self.targets |= {route.target for route in routes if self._cluster.components[route.target].kind in ("service", "proxy")}
        return routes

    def _is_served(self, ingress_class: str, rules: list[Rule]) -> bool:
        """Whether the controller in the manifests serves these rules: it is not their backend, and their class names no other product."""
        image = self._cluster.components[self._controller].image if self._controller else ""
        product = _PRODUCT.search(ingress_class)
        return all(rule.target != self._controller for rule in rules) and (not product or product[0] in image)

    def _add(self, balancer: tuple[str, str], rules: list[Rule], is_served: bool) -> None:
        self._rules.setdefault((self._controller, "controller") if self._controller and is_served else balancer, []).extend(
            rule._replace(target=target, weight=rounded(weight))
            for rule in rules
            for target, weight in self._backends.pods(rule.target, rule.weight).items()
        )

    def _reroute(self, service: Manifest, rule: RouteRule, routes: list[Route]) -> None:
        """A Service needs a load balancer of its own only to split calls, or to keep its policy from the callers of another."""
        cluster = self._cluster
        if not routes:
            remark(rule.node, "not_modelled")
            return
        if before := cluster.resolve(service.name, service.namespace):
            self.targets |= {name for name in self._backends.pods(before, 0) if cluster.components[name].kind in ("service", "proxy")}
        target = routes[0].target
        if len(routes) == 1 and (rule.policy == NO_POLICY or cluster.is_only_service(service, target) or not cluster.serves(target)):
            if rule.policy != NO_POLICY:
                cluster.components[target] = replace(cluster.components[target], policy=rule.policy)
            self._meshed.add(cluster.reroute(service, target))
        elif all(cluster.components[route.target].kind in ("service", "proxy") for route in routes):
            self._meshed.add(cluster.reroute(service, tuple(routes)))
        else:
            mark_whole(rule.node, "not_modelled")


def _ingress_policy(ingress: Manifest) -> Policy:
    annotations = mapping(ingress.body, "metadata", "annotations")
    timeouts = [
        take(annotations, f"{prefix}proxy-read-timeout", parse=seconds_timeout_ms, option="links.timeout_ms") for prefix in _PREFIXES
    ]
    timeout = next(filter(None, timeouts), None)
    conditions, tries = f"{PREFIX}proxy-next-upstream", f"{PREFIX}proxy-next-upstream-tries"
    if string(annotations, conditions).lower() in ("off", "false"):
        mark(annotations, "as_default", conditions)
    elif string(annotations, tries) != "0" and (retries := retries_of(annotations, tries, includes_first=True)):  # 0 means no limit
        mark(annotations, "retry_conditions", tries)
        return Policy(None, timeout or _NGINX_READ_TIMEOUT_MS, retries, 0.0)
    return Policy(attempt_ms=timeout)
