"""Reads Traefik's routing rules from the labels of Compose services."""

import re
from collections.abc import Iterator, Mapping

from simulator.importers.compose.addresses import command_text
from simulator.importers.compose.composition import Route
from simulator.importers.compose.rules import MAX_PATH_LENGTH, Rule, routes_of
from simulator.importers.compose.services import Service, as_mapping
from simulator.importers.compose.sizes import instances
from simulator.importers.diagram.kinds import kind_of
from simulator.importers.report.fields import HARMLESS, mark
from simulator.systems.architecture.options.common_options import MAX_INSTANCES

EXTERNAL_PROXY = "traefik (external)"
_RULE_LABEL = re.compile(r"traefik\.(?:http\.routers\.[^.]+|(?:[^.]+\.)?frontend)\.rule")
_SERVICE_LABEL = re.compile(r"traefik\.http\.routers\.[^.]+\.service")
_MATCHER = re.compile(r"(?<![!\w])(Host|Path)[A-Za-z]*+(?:\(((?>\s*+(?:`[^`]*+`|\"[^\"]*+\")\s*+,?)++)\)|:([^;]++))")
"""A matcher as versions 2 and 3 write it, PathPrefix(`/api`), or as version 1 does, PathPrefix:/api."""

_CONDITION = re.compile(r"(?<![\w/.-])(?:Headers?|HeadersRegexp|HeaderRegexp|Method|Query|QueryRegexp|ClientIP)[(:]|![A-Z(]")
_HARMLESS_LABEL = re.compile(
    r"traefik\.(?:docker\.network|swarm\.network|port|protocol|backend|.*\.(?:entrypoints|tls(?:\..*)?|server\.(?:port|scheme)|passhostheader)"
    r"|http\.middlewares\.[^.]+\.(?:redirect|headers|stripprefix|addprefix|replacepath|compress).*)"
)
_MAX_RULE_LENGTH = 2000


def traefik_routes(services: Mapping[str, Service]) -> dict[str, tuple[Route, ...]]:
    """The routes of each Traefik proxy. If the file has rules but no proxy, they are those of EXTERNAL_PROXY."""
    proxies = [name for name, service in services.items() if _is_traefik(str(service.get("image")))]
    labels = {name: _labels(service) for name, service in services.items() if name not in proxies}
    if not proxies and any(_RULE_LABEL.fullmatch(label) for own in labels.values() for label in own):
        proxies = [EXTERNAL_PROXY]
    for name, service in services.items():  # rules have no effect without a proxy, or on the proxy itself
        is_dashboard = name in proxies and any(value.endswith("@internal") for value in _labels(service).values())
        unread = "minor" if is_dashboard else "other_file" if name in proxies or not proxies else ""
        _mark_labels(service, {label: unread for label, value in _labels(service).items() if _reason(label, value) == "route"})
    enabled = {proxy: {name: own for name, own in labels.items() if _is_enabled(own, services.get(proxy, {}))} for proxy in proxies}
    by_members = {frozenset(members): members for members in enabled.values()}
    routes = {key: routes_of(_weighted(_chosen(members, services), services)) for key, members in by_members.items()}
    return {proxy: routes[frozenset(members)] for proxy, members in enabled.items()}


def parse_rule(text: str, target: str) -> list[Rule]:
    """One rule for each path that a Traefik rule matches. Further hosts are aliases of the first."""
    values: dict[str, list[str]] = {"Host": [], "Path": []}
    for matcher, quoted, bare in _MATCHER.findall(text[:_MAX_RULE_LENGTH]):
        values[matcher] += re.findall(r"[`\"]([^`\"]+)[`\"]", quoted) if quoted else [value.strip() for value in bare.split(",")]
    return [Rule(next(iter(values["Host"]), ""), path, target) for path in values["Path"] or [""]]


def has_condition(rule: str) -> bool:
    """Whether a rule matches on more than hosts and paths, or negates a matcher."""
    return _CONDITION.search(rule[:_MAX_RULE_LENGTH]) is not None


def _mark_labels(service: Service, reasons: Mapping[str, str]) -> None:
    """Record what became of the Traefik labels. `reasons` replace the usual ones."""
    for labels in (as_mapping(as_mapping(service.get("deploy")).get("labels")), as_mapping(service.get("labels"))):
        for written, value in labels.items():
            label = str(written).lower()
            if label.startswith("traefik."):
                mark(labels, reasons.get(label) or _reason(label, str(value)), written)


def _reason(label: str, value: str) -> str:
    if _SERVICE_LABEL.fullmatch(label):
        return "other_file" if "@" in value and not value.endswith(("@docker", "@swarm", "@internal")) else "route"
    if label == "traefik.enable" or _RULE_LABEL.fullmatch(label):
        return "route"
    return HARMLESS if _HARMLESS_LABEL.fullmatch(label) else "not_modelled"


def _is_traefik(image: str) -> bool:
    program = image.rpartition("/")[2].lower()
    return "traefik" in program and kind_of(image) == "proxy" and not re.search(r"auth|cert", program)


def _labels(service: Service) -> dict[str, str]:
    written = as_mapping(as_mapping(service.get("deploy")).get("labels")) | as_mapping(service.get("labels"))
    return {label.lower(): str(value) for label, value in written.items() if label.lower().startswith("traefik.")}


def _is_enabled(labels: Mapping[str, str], proxy: Service) -> bool:
    if "traefik.enable" in labels:
        return labels["traefik.enable"].lower() != "false"
    return "exposedbydefault=false" not in command_text(proxy.get("command")).lower()


def _chosen(members: Mapping[str, Mapping[str, str]], services: Mapping[str, Service]) -> list[Rule]:
    """The rules that get requests. One with a condition gets none if another covers its path."""
    providers: dict[str, list[str]] = {}
    for name, labels in members.items():
        for provided in {label.split(".")[3] for label in labels if label.startswith("traefik.http.services.")}:
            providers.setdefault(provided, []).append(name)
    written = [(name, *found) for name, labels in members.items() for found in _rules(name, labels, providers)]
    plain = {rule.location for name, label, rule in written if not has_condition(members[name].get(label, ""))}
    chosen = []
    reasons: dict[str, dict[str, str]] = {name: {} for name in members}
    for name, label, rule in written:
        text, path = members[name].get(label, ""), rule.path or "/"
        covering = [path] if "Method" in text else [path[:end] for end in range(min(len(path), MAX_PATH_LENGTH) + 1)]
        if has_condition(text):
            reasons[name][label] = "conditional" if any((rule.host.lower(), prefix) in plain for prefix in covering) else "assumed_match"
        chosen += [rule] * (reasons[name].get(label) != "conditional")
    routers: dict[tuple[str, str], dict[tuple[str, str], str]] = {}
    for name, label, rule in written:
        if label not in reasons[name]:
            routers.setdefault((rule.host.lower(), rule.path), {})[name, label] = rule.target
    for rivals in routers.values():
        if len({label for _name, label in rivals}) > 1 and len(set(rivals.values())) > 1:
            for name, label in rivals:
                reasons[name][label] = "same_rule"
    for name, own in reasons.items():
        _mark_labels(services[name], own)
    return chosen


def _weighted(rules: list[Rule], services: Mapping[str, Service]) -> list[Rule]:
    """Traefik balances over containers, so services that share a rule do so by their replicas."""
    targets: dict[tuple[str, str], set[str]] = {}
    for rule in rules:
        targets.setdefault((rule.host.lower(), rule.path), set()).add(rule.target)
    replicas = {name: min(instances(services[name]), MAX_INSTANCES) for name in {rule.target for rule in rules}}
    return [rule._replace(weight=replicas[rule.target] or 1) if len(targets[rule.host.lower(), rule.path]) > 1 else rule for rule in rules]


def _rules(name: str, labels: Mapping[str, str], providers: Mapping[str, list[str]]) -> Iterator[tuple[str, Rule]]:
    """The rules of a container, each with its label. A router may name the service of other containers."""
    protocols = {label.split(".")[1] for label in labels}
    if not labels or ("http" not in protocols and protocols & {"tcp", "udp"}):
        return
    written = {label: rule for label, rule in labels.items() if _RULE_LABEL.fullmatch(label)}
    for label, text in written.items():
        service = labels.get(f"{label.removesuffix('rule')}service", "").lower()
        if not service.endswith("@internal"):  # Traefik's own dashboard
            yield from ((label, rule) for target in providers.get(service.partition("@")[0], [name]) for rule in parse_rule(text, target))
    joined = (label.split(".")[3] for label in labels if label.startswith("traefik.http.services."))
    if not written and all(len(providers[service]) == 1 for service in joined):  # otherwise it shares the router of another
        yield "", Rule(name, "", name)  # the default rule matches the service's name as the host
