"""Reads the routes of the Gateway API, at a Gateway or between services."""

from simulator.importers.compose.composition import Policy
from simulator.importers.diagram.common import Json
from simulator.importers.durations import duration_ms, timeout_ms
from simulator.importers.kubernetes.manifests import Manifest, entries, mapping, marked, string, strings
from simulator.importers.kubernetes.route_rules import Backend, Match, RouteRule, Routes, retries_of, weight_of
from simulator.importers.report.fields import HARMLESS, mark, mark_whole, remark, take

KINDS = ("HTTPRoute", "GRPCRoute", "TCPRoute", "TLSRoute")
_SERVER_ERRORS = {"500", "502", "503", "504"}
_HARMLESS_FILTERS = ("RequestHeaderModifier", "ResponseHeaderModifier", "URLRewrite", "CORS")


def routes(route: Manifest) -> Routes:
    """The rules of a route, and where they apply."""
    spec, gateways, services = mapping(route.body, "spec"), [], []
    for parent in entries(spec, "parentRefs"):
        if marked(parent, "connects", "kind") == "Service":
            services.append(_host(parent, "connects"))
        else:
            gateways.append(marked(parent, "connects", "name"))
    mark(spec, "route", "hostnames")
    listeners = (marked(parent, "connects", "sectionName") or marked(parent, "connects", "port") for parent in entries(spec, "parentRefs"))
    hosts = tuple(strings(spec, "hostnames") or filter(None, listeners))  # a listener has a host name or a port of its own
    return Routes([_rule(route, rule, hosts) for rule in entries(spec, "rules")], gateways, services)


def _rule(route: Manifest, rule: Json, hosts: tuple[str, ...]) -> RouteRule:
    backends = entries(rule, "backendRefs")
    for found in (found for owner in (rule, *backends) for found in entries(owner, "filters")):
        kind = string(found, "type")
        mark_whole(found, HARMLESS if kind in _HARMLESS_FILTERS else "not_modelled", f"[{kind}]")
    return RouteRule(
        route,
        rule,
        hosts,
        [*map(_match, entries(rule, "matches"))],
        [Backend(_host(backend, "route"), weight_of(backend, 1), backend) for backend in backends],
        _policy(rule),
    )


def _host(reference: Json, reason: str) -> str:
    return f"{marked(reference, reason, 'name')}.{marked(reference, reason, 'namespace')}".rstrip(".")


def _match(match: Json) -> Match:
    grpc = [name for key in ("service", "method") if (name := marked(match, "route", "method", key))]
    path = "/".join(["", *grpc]) or marked(match, "route", "path", "value")
    conditions = [key for key in ("headers", "queryParams", "method") if not mapping(match, key) and mark(match, HARMLESS, key)]
    is_prefix = marked(match, "route", "path", "type") in ("", "PathPrefix")
    return Match(path, is_prefix, f"matches.{conditions[0]}" if conditions else "", conditions[:1] != ["method"])


def _policy(rule: Json) -> Policy:
    total, attempt = (take(rule, "timeouts", key, parse=timeout_ms, option="links.timeout_ms") for key in ("request", "backendRequest"))
    if total and attempt and "retry" not in rule:
        mark(rule, "overridden", "timeouts", "request" if attempt <= total else "backendRequest")
    if not isinstance(retry := rule.get("retry"), dict):
        return Policy(total, attempt)
    retries, backoff = retries_of(retry, "attempts"), take(retry, "backoff", parse=duration_ms, option="links.backoff_ms")
    if retries is None:
        remark(retry, "unstated_retries")
    if total and retries != 0:
        mark(rule, "sets", "timeouts", "request", option="links.total_timeout_ms")
    mark(retry, "as_default", "codes")
    if not set(strings(retry, "codes")) >= _SERVER_ERRORS:
        remark(retry, "retry_conditions")
    policy = Policy(total, attempt, 1 if retries is None else retries)
    return policy._replace(backoff_ms=backoff, backoff_is_minimum=True) if backoff else policy
