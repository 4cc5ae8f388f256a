"""Infers the dependencies between the services of a Compose file."""

from collections.abc import Iterator, Mapping

from simulator.importers.compose.addresses import command_text, hosts_in, hosts_in_setting
from simulator.importers.compose.composition import Evidence, Link
from simulator.importers.compose.services import Service, as_mapping
from simulator.importers.compose.traefik import traefik_routes
from simulator.importers.diagram.kinds import ComponentKind

_ORDER: tuple[ComponentKind, ...] = ("proxy", "service", "cache", "queue", "store")


def links(services: Mapping[str, Service], kinds: Mapping[str, ComponentKind]) -> tuple[Link, ...]:
    """One link for each dependent pair, with all the evidence for it."""
    hosts = _hosts(services)
    found: dict[tuple[str, str], list[Evidence]] = {}
    for name, service in services.items():
        for target, evidence in _references(service, hosts):
            if target in services and target != name and evidence not in found.setdefault((name, target), []):
                found[name, target].append(evidence)
    for proxy, routes in traefik_routes(services).items():
        for target in dict.fromkeys(route.target for route in routes):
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
        yield from ((hosts[host], "environment") for host in hosts_in_setting(str(name), str(value)) if host in hosts)
    for command in (service.get("entrypoint"), service.get("command")):
        yield from ((hosts[host], "command") for host in hosts_in(command_text(command)) if host in hosts)


def _private_pairs(services: Mapping[str, Service]) -> Iterator[tuple[str, str]]:
    """Pairs of services that are the only members of a network."""
    members: dict[str, list[str]] = {}
    for name, service in services.items():
        for network in as_mapping(service.get("networks")):
            members.setdefault(network, []).append(name)
    for names in members.values():
        if len(names) == 2:
            yield names[0], names[1]
