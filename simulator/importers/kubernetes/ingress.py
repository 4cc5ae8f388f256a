"""Turns Ingress, HTTPRoute and Istio VirtualService objects into load balancers with routes."""

import re
from collections.abc import Iterator
from dataclasses import replace

from simulator.importers.compose.composition import Component, Exposure
from simulator.importers.compose.rules import Rule, routes_of
from simulator.importers.diagram.common import Json
from simulator.importers.kubernetes.cluster import Cluster
from simulator.importers.kubernetes.manifests import Manifest, entries, field, string
from simulator.importers.kubernetes.quantities import quantity

_CONTROLLER = re.compile(r"ingress-nginx/controller|nginx-ingress|haproxy-ingress|kubernetes-ingress|(?:^|/)traefik(?:[:@]|$)")
_MAX_MATCHES = 16


def with_ingress(cluster: Cluster) -> tuple[Component, ...]:
    """All components, with a load balancer for each Ingress or Gateway. An ingress controller in the manifests serves every Ingress."""
    controller = next((name for name, component in cluster.components.items() if _CONTROLLER.search(component.image)), None)
    rules: dict[tuple[str, str], list[Rule]] = {}
    for manifest in cluster.of_kind("Ingress", "HTTPRoute", "GRPCRoute", "VirtualService"):
        if manifest.kind == "Ingress":
            key, written = ((controller, "controller") if controller else (manifest.name, "ingress")), _of_ingress(manifest)
        elif gateway := _gateway(manifest):
            key, written = (gateway, "gateway"), _of_route(manifest)
        else:
            continue
        for rule in written:
            if target := cluster.resolve(rule.target, manifest.namespace):
                rules.setdefault(key, []).append(rule._replace(target=target))
            else:
                cluster.missing_services.append(rule.target)
    for (name, noun), found in rules.items():
        if routes := routes_of([rule for rule in found if cluster.serves(rule.target) and rule.target != controller and rule.weight]):
            proxy = cluster.components[name if noun == "controller" else cluster.add(name, noun, "proxy")]
            cluster.components[proxy.name] = replace(proxy, kind="proxy", role="server", exposure=Exposure.PUBLIC, routes=routes)
    return tuple(cluster.components.values())


def _of_ingress(ingress: Manifest) -> Iterator[Rule]:
    backends = [(string(rule, "host"), string(path, "path"), path.get("backend"))
                for rule in entries(ingress.body, "spec", "rules") for path in entries(rule, "http", "paths")]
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
