"""Reads Istio's VirtualServices, and the subsets of its DestinationRules."""

from collections.abc import Iterator

from simulator.importers.compose.composition import NO_POLICY, Policy
from simulator.importers.diagram.common import Json
from simulator.importers.durations import duration_ms, timeout_ms
from simulator.importers.kubernetes.manifests import Manifest, entries, mapping, marked, string, strings
from simulator.importers.kubernetes.route_rules import Backend, Match, RouteRule, Routes, retries_of, weight_of
from simulator.importers.report.fields import HARMLESS, mark, remark, take

_OPTIONAL = ("headers", "queryParams", "sourceLabels", "sourceNamespace")
_USUAL = ("method", "authority", "withoutHeaders", "scheme", "port", "sniHosts", "destinationSubnets")
_ANY_PATH = (".*", "/.*", "^/.*", "^.*$", "^/.*$", "/(.*)")


def routes(service: Manifest) -> Routes:
    """The rules of a VirtualService, and where they apply. Without gateways, that is between services."""
    spec = mapping(service.body, "spec")
    hosts, gateways = strings(spec, "hosts"), _gateways(spec) or ("mesh",)
    mark(spec, "connects", "hosts")
    written = next(filter(None, (entries(spec, protocol) for protocol in ("http", "tcp", "tls"))), [])
    rules = [
        RouteRule(service, rule, tuple(hosts), [*map(_match, entries(rule, "match"))], [*_backends(rule)], _policy(rule), True)
        for rule in written
    ]
    return Routes(rules, [name for name in gateways if name != "mesh"], hosts if "mesh" in gateways else [])


def subsets(rule: Manifest) -> dict[str, Json]:
    """The labels of each subset of a DestinationRule."""
    found = entries(rule.body, "spec", "subsets")
    for subset in found:
        mark(subset, "connects", "labels")
    return {marked(subset, "connects", "name"): mapping(subset, "labels") for subset in found}


def _gateways(node: Json) -> tuple[str, ...]:
    mark(node, "connects", "gateways")
    return tuple(name.rpartition("/")[2] for name in strings(node, "gateways"))


def _match(match: Json) -> Match:
    prefix, exact, regex = (marked(match, "route", "uri", key) for key in ("prefix", "exact", "regex"))
    regex = "" if regex in _ANY_PATH else regex
    conditions = [key for key in (*_OPTIONAL, *_USUAL) if mark(match, HARMLESS, key)]
    condition = conditions[0] if conditions else ""
    return Match(
        prefix or exact or regex, not (exact or regex), condition and f"match.{condition}", condition in _OPTIONAL, _gateways(match)
    )


def _backends(rule: Json) -> Iterator[Backend]:
    """A single destination gets everything. Among several, a missing weight is 0."""
    destinations = entries(rule, "route")
    is_weighted = len(destinations) > 1 and any(string(destination, "weight") not in ("", "0") for destination in destinations)
    for destination in destinations:
        host, subset = (marked(destination, "route", "destination", key) for key in ("host", "subset"))
        mark(destination, "as_default", "weight")
        yield Backend(host, weight_of(destination, 0) if is_weighted else 1, destination, subset)


def _policy(rule: Json) -> Policy:
    total, written = take(rule, "timeout", parse=timeout_ms, option="links.timeout_ms"), mapping(rule, "retries")
    retries = retries_of(written, "attempts") or 0
    if not retries:  # Istio then drops the whole retry policy
        for key in written.keys() - {"attempts"}:
            mark(written, "no_retries", key)
        return Policy(total)
    if total:
        mark(rule, "sets", "timeout", option="links.total_timeout_ms")
    attempt = take(written, "perTryTimeout", parse=timeout_ms, option="links.timeout_ms")
    backoff = take(written, "backoff", parse=duration_ms, option="links.backoff_ms")
    if "5xx" not in marked(written, "as_default", "retryOn").replace(" ", "").split(","):
        mark(written, "retry_conditions", "retryOn") if "retryOn" in written else remark(written, "retry_conditions")
    return Policy(total, attempt, retries, backoff or NO_POLICY.backoff_ms)
