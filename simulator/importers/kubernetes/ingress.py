"""Turns Ingress, HTTPRoute and Istio VirtualService objects into load balancers with routes."""

import re
from collections.abc import Iterator
from dataclasses import replace
from itertools import chain

from simulator.importers.compose.composition import Exposure
from simulator.importers.compose.rules import Rule, routes_of
from simulator.importers.diagram.common import Json
from simulator.importers.kubernetes.canaries import selects_requests, split
from simulator.importers.kubernetes.cluster import Cluster
from simulator.importers.kubernetes.manifests import Manifest, entries, field, string
from simulator.importers.kubernetes.quantities import quantity

_CONTROLLER = re.compile(r"ingress-nginx/controller|nginx-ingress|haproxy-ingress|kubernetes-ingress|(?:^|/)traefik(?:[:@]|$)")
_MAX_MATCHES = 16


class Routing:
    """The rules of all Ingresses and Gateways. An ingress controller in the manifests serves every Ingress.

    targets: the components that rules lead to. selective_canaries, unmatched_canaries: names for the import's remarks.
    """

    def __init__(self, cluster: Cluster):
        self._cluster = cluster
        self._controller = next((name for name, component in cluster.components.items() if _CONTROLLER.search(component.image)), None)
        self._rules: dict[tuple[str, str], list[Rule]] = {}
        ingresses, unmatched = split({ingress: self._resolved(ingress, _of_ingress(ingress)) for ingress in cluster.of_kind("Ingress")})
        for ingress, rules in ingresses.items():
            self._rules.setdefault((self._controller, "controller") if self._controller else (ingress.name, "ingress"), []).extend(rules)
        for route in cluster.of_kind("HTTPRoute", "GRPCRoute", "VirtualService"):
            if gateway := _gateway(route):
                self._rules.setdefault((gateway, "gateway"), []).extend(self._resolved(route, _of_route(route)))
        self.targets = {rule.target for rule in chain(*self._rules.values(), (rule for _ingress, rule in unmatched))}
        self.selective_canaries = [ingress.name for ingress in cluster.of_kind("Ingress") if selects_requests(ingress)]
        self.unmatched_canaries = [ingress.name for ingress, _rule in unmatched]

    def add_balancers(self) -> None:
        """Add a load balancer to the cluster for each Ingress or Gateway. Targets that get no requests become standby components."""
        cluster, idle = self._cluster, set(self.targets)
        for (name, noun), rules in self._rules.items():
            used = [rule for rule in rules if cluster.serves(rule.target) and rule.target != self._controller and rule.weight]
            if routes := routes_of(used):
                proxy = cluster.components[name if noun == "controller" else cluster.add(name, noun, "proxy")]
                cluster.components[proxy.name] = replace(proxy, kind="proxy", role="server", exposure=Exposure.PUBLIC, routes=routes)
                idle -= {proxy.name, *(route.target for route in routes)}
        for name in idle:
            if cluster.components[name].role == "server":
                cluster.components[name] = replace(cluster.components[name], role="standby")

    def _resolved(self, manifest: Manifest, rules: Iterator[Rule]) -> list[Rule]:
        found = []
        for rule in rules:
            if target := self._cluster.resolve(rule.target, manifest.namespace):
                found.append(rule._replace(target=target))
            else:
                self._cluster.missing_services.append(rule.target)
        return found


def _of_ingress(ingress: Manifest) -> Iterator[Rule]:
    backends = [
        (string(rule, "host"), string(path, "path"), path.get("backend"))
        for rule in entries(ingress.body, "spec", "rules")
        for path in entries(rule, "http", "paths")
    ]
    if not any(path in ("", "/") for _host, path, _backend in backends):
        backends += [("", "", field(ingress.body, "spec", key)) for key in ("defaultBackend", "backend")]
    for host, path, backend in backends:
        if service := string(backend, "service", "name") or string(backend, "serviceName"):
            yield Rule(host, path, service)


def _gateway(route: Manifest) -> str:
    """The gateway that a route is attached to. Empty for a route inside a service mesh."""
    if route.kind == "VirtualService":
        return next((name.rpartition("/")[2] for name in _strings(route.body, "gateways") if name != "mesh"), "")
    parents = entries(route.body, "spec", "parentRefs")
    return next((string(parent, "name") for parent in parents if parent.get("kind") in (None, "Gateway")), "")


def _of_route(route: Manifest) -> Iterator[Rule]:
    """The rules of an HTTPRoute or a VirtualService, which differ only in their keys."""
    host = next(iter(_strings(route.body, "hostnames") or _strings(route.body, "hosts")), "")
    for rule in entries(route.body, "spec", "rules") or entries(route.body, "spec", "http"):
        matches = (entries(rule, "matches") or entries(rule, "match"))[:_MAX_MATCHES]
        paths = [string(match, "path", "value") or string(match, "uri", "prefix") or string(match, "uri", "exact") for match in matches]
        for backend in entries(rule, "backendRefs") or entries(rule, "route"):
            service = string(backend, "destination", "host") or f"{string(backend, 'name')}.{string(backend, 'namespace')}".rstrip(".")
            weight = quantity(backend.get("weight"))
            yield from (Rule(host, path, service, 1.0 if weight is None else min(weight, 1e6)) for path in paths or [""] if service)


def _strings(body: Json, key: str) -> list[str]:
    found = field(body, "spec", key)
    return [value for value in found if isinstance(value, str)] if isinstance(found, list) else []
