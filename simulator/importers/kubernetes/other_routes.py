"""Reads Traefik's IngressRoute and TraefikService, and OpenShift's Route."""

from collections.abc import Iterator, Sequence

from simulator.importers.compose.composition import Policy
from simulator.importers.compose.traefik import has_condition, parse_rule
from simulator.importers.diagram.common import Json
from simulator.importers.durations import timeout_ms
from simulator.importers.kubernetes.manifests import Manifest, entries, mapping, marked, string, strings
from simulator.importers.kubernetes.route_rules import Backend, Match, RouteRule, Routes, weight_of
from simulator.importers.report.fields import take
from simulator.importers.yaml_files.expansion import Budget

_OPENSHIFT_WEIGHT, _MAX_DEPTH = 100, 5


class Traefik:
    """Reads IngressRoutes, whose services may be weighted TraefikServices."""

    def __init__(self, objects: Sequence[Manifest], budget: Budget):
        self._services = {(found.namespace, found.name): found for found in objects if found.kind == "TraefikService"}
        self._redirects = {found.name for found in objects if "redirectScheme" in mapping(found.body, "spec")}
        self._budget = budget

    def routes(self, route: Manifest) -> Routes:
        """The rules of an IngressRoute."""
        rules, points = [], strings(route.body, "spec", "entryPoints")
        is_plain = bool(points) and set(points) <= {"web", "http"}
        for rule in entries(route.body, "spec", "routes"):
            text = marked(rule, "route", "match")
            parsed = parse_rule(text, "")
            matches = [Match(found.path, True, "match" if has_condition(text) else "", "Method" not in text) for found in parsed]
            redirects = is_plain and any(self._is_redirect(string(middleware, "name")) for middleware in entries(rule, "middlewares"))
            backends = [] if redirects else [*self._backends(entries(rule, "services"), route.namespace)]
            rules.append(
                RouteRule(route, rule, (parsed[0].host, *(f"{parsed[0].host}:{point}" for point in points[:1])), matches, backends)
            )
        return Routes(rules, ["traefik"])

    def _is_redirect(self, middleware: str) -> bool:
        return middleware in self._redirects or "redirect" in middleware.lower()

    def _backends(self, services: list[Json], namespace: str, depth: int = 0) -> Iterator[Backend]:
        self._budget.take(len(services))
        for service in services:
            name, own = marked(service, "route", "name"), marked(service, "route", "namespace") or namespace
            weight = weight_of(service, 1)
            if marked(service, "route", "kind") != "TraefikService":
                yield Backend(f"{name}.{own}", weight, service)
            elif (nested := self._services.get((own, name))) and depth < _MAX_DEPTH:
                spec = mapping(nested.body, "spec")
                members = entries(spec, "weighted", "services") or entries(spec, "highestRandomWeight", "services")
                inner = [*self._backends(members or [mapping(spec, "mirroring")], own, depth + 1)]
                total = sum(backend.weight for backend in inner) or 1
                yield from (backend._replace(weight=weight * backend.weight / total) for backend in inner)
            else:
                yield Backend("", weight, service)


def of_openshift(route: Manifest) -> Routes:
    """The one rule of a Route."""
    spec = mapping(route.body, "spec")
    targets = [target for target in (mapping(spec, "to"), *entries(spec, "alternateBackends")) if target]
    backends = [Backend(marked(target, "route", "name"), weight_of(target, _OPENSHIFT_WEIGHT), target) for target in targets]
    annotations = mapping(route.body, "metadata", "annotations")
    timeout = take(annotations, "haproxy.router.openshift.io/timeout", parse=_haproxy_timeout_ms, option="links.timeout_ms")
    host, path = marked(spec, "route", "host") or route.name, marked(spec, "route", "path")
    return Routes([RouteRule(route, spec, (host,), [Match(path)], backends, Policy(attempt_ms=timeout))], ["router"])


def _haproxy_timeout_ms(value: object) -> float | None:
    return timeout_ms(value) or timeout_ms(f"{value}ms")
