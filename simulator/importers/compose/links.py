"""Infers the dependencies between the services of a Compose file."""

import re
from collections.abc import Iterator, Mapping

from simulator.importers.compose.composition import Evidence, Link
from simulator.importers.compose.services import Service, as_mapping
from simulator.importers.diagram.kinds import ComponentKind, kind_of

_HOST = re.compile(
    r"(?P<before>//|@|^|[\s=,;|'\"(\[])(?P<host>[a-z0-9][\w.-]*)(?P<after>:(?=\d|\$|$|[\s,;])|(?=[/\s,;|'\")\]?]|$))", re.I | re.A)
_HOST_OPTION = re.compile(r"(?:-h|--?host(?:name)?|server|host|address|data source)[\s=]+\Z", re.I)
_ADDRESS_SETTING = re.compile(
    r"\w*?(?:HOSTS?|HOSTNAME|ADDR|ADDRESS|ADDRESSES|URLS?|URI|ENDPOINTS?|SERVERS?|BROKERS?|NODES?|PEERS?|UPSTREAMS?|SERVICE|SEEDS|POINTS|CONNECT)",
    re.I)
_CALLER_SETTING = re.compile(r"CORS|ORIGIN|ALLOWED|CALLBACK|REDIRECT|PUBLIC|EXTERNAL|ADVERTISED|LISTENERS", re.I)
"""Settings that name a service's callers, or its own address."""

_ORDER: tuple[ComponentKind, ...] = ("proxy", "service", "cache", "queue", "store")


def links(services: Mapping[str, Service], kinds: Mapping[str, ComponentKind]) -> tuple[Link, ...]:
    """One link for each dependent pair, with all the evidence for it."""
    hosts = _hosts(services)
    found: dict[tuple[str, str], list[Evidence]] = {}
    for name, service in services.items():
        for target, evidence in _references(service, hosts):
            if target in services and target != name and evidence not in found.setdefault((name, target), []):
                found[name, target].append(evidence)
    for proxy, target in _routed_by_labels(services):
        found.setdefault((proxy, target), []).append("labels")
    for first, second in _private_pairs(services):
        if (first, second) not in found and (second, first) not in found:
            found[(first, second) if _ORDER.index(kinds[first]) <= _ORDER.index(kinds[second]) else (second, first)] = ["networks"]
    positions = {name: position for position, name in enumerate(services)}
    return tuple(Link(*pair, tuple(found[pair])) for pair in sorted(found, key=lambda pair: (positions[pair[0]], positions[pair[1]])))


def _hosts(services: Mapping[str, Service]) -> dict[str, str]:
    """Service names by network host name."""
    hosts: dict[str, str] = {}
    for name, service in services.items():
        networks = map(as_mapping, as_mapping(service.get("networks")).values())
        aliases = [alias for network in networks for alias in as_mapping(network.get("aliases"))]
        hosts |= {str(host).lower(): name for host in (service.get("container_name"), service.get("hostname"), *aliases) if host}
    return hosts | {name.lower(): name for name in services}


def _references(service: Service, hosts: Mapping[str, str]) -> Iterator[tuple[str, Evidence]]:
    """The services that a service refers to, each with the setting that does so."""
    for target in as_mapping(service.get("depends_on")):
        yield target, "depends_on"
    linked = [name.partition(":") for name in as_mapping(service.get("links"))]
    for target, _colon, _alias in linked:
        yield target, "links"
    hosts = {**hosts, **{alias.lower(): target for target, _colon, alias in linked if alias}}
    for name, value in as_mapping(service.get("environment")).items():
        if not _CALLER_SETTING.search(str(name)):
            for target in _addresses(str(value), hosts, _ADDRESS_SETTING.fullmatch(str(name)) is not None):
                yield target, "environment"
    for command in (service.get("entrypoint"), service.get("command")):
        for target in _addresses(_words(command), hosts, False):
            yield target, "command"


def _routed_by_labels(services: Mapping[str, Service]) -> Iterator[tuple[str, str]]:
    """Pairs of a Traefik proxy and a service whose labels make it route HTTP requests there."""
    proxies = [name for name, service in services.items()
               if "traefik" in str(service.get("image")).rpartition("/")[2] and kind_of(str(service.get("image"))) == "proxy"
               and not re.search(r"auth|cert", str(service.get("image")).rpartition("/")[2])]
    for name, service in services.items():
        written = as_mapping(as_mapping(service.get("deploy")).get("labels")) | as_mapping(service.get("labels"))
        labels = {label.lower(): str(value).lower() for label, value in written.items() if label.lower().startswith("traefik.")}
        protocols = {label.split(".")[1] for label in labels}
        routed = "http" in protocols or (labels and not protocols & {"tcp", "udp"})
        if routed and labels.get("traefik.enable") != "false" and name not in proxies:
            yield from ((proxy, name) for proxy in proxies)


def _words(command: object) -> str:
    return " ".join(map(str, command)) if isinstance(command, list) else str(command or "")


def _addresses(text: str, hosts: Mapping[str, str], expected: bool) -> Iterator[str]:
    """The services whose addresses occur in `text`. A bare host name counts only if an address is `expected`."""
    for found in _HOST.finditer(text):
        target = hosts.get(found["host"].lower())
        start = found.start("host")
        if target and (expected or found["before"] in ("//", "@") or found["after"]
                       or _HOST_OPTION.search(text, max(0, start - 20), start)):
            yield target


def _private_pairs(services: Mapping[str, Service]) -> Iterator[tuple[str, str]]:
    """Pairs of services that are the only members of a network."""
    members: dict[str, list[str]] = {}
    for name, service in services.items():
        for network in as_mapping(service.get("networks")):
            members.setdefault(network, []).append(name)
    for names in members.values():
        if len(names) == 2:
            yield names[0], names[1]
