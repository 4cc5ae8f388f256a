"""Infers the dependencies between the services of a Compose file."""

from collections.abc import Iterator, Mapping

from simulator.importers.compose.addresses import command_text
from simulator.importers.compose.composition import Exposure, Link, Route
from simulator.importers.compose.lifecycle import exposure
from simulator.importers.compose.references import Reference, References, links_from, references_in
from simulator.importers.compose.services import Service, as_mapping
from simulator.importers.compose.settings import command_reason, remark_setting, setting_reason
from simulator.importers.diagram.kinds import ComponentKind
from simulator.importers.report.fields import HARMLESS, mark

_ORDER: tuple[ComponentKind, ...] = ("proxy", "service", "cache", "queue", "store")


def links(
    services: Mapping[str, Service], kinds: Mapping[str, ComponentKind], routes: Mapping[str, tuple[Route, ...]]
) -> tuple[tuple[Link, ...], References]:
    """One link for each dependent pair, with all the evidence for it, and what each service's settings refer to."""
    hosts = _hosts(services)
    read = {name: list(_references(service, hosts)) for name, service in services.items()}
    found: dict[tuple[str, str], Link] = {}
    for name, own in read.items():
        references = [*own, *(Reference(route.target, "labels") for route in routes.get(name, ()))]
        found |= {(name, link.target): link for link in links_from(name, references) if link.target in services}
    for first, second in _private_pairs(services):
        source, target = sorted((first, second), key=lambda name: _ORDER.index(kinds[name]))
        if (first, second) not in found and (second, first) not in found and _is_next_tier(kinds[source], kinds[target], services[target]):
            found[source, target] = Link(source, target, ("networks",))
    positions = {name: position for position, name in enumerate(services)}
    return tuple(sorted(found.values(), key=lambda link: (positions[link.source], positions[link.target]))), read


def _hosts(services: Mapping[str, Service]) -> dict[str, str]:
    """Service names by network host name."""
    hosts: dict[str, str] = {}
    for name, service in services.items():
        networks = map(as_mapping, as_mapping(mark(service, "evidence", "networks")).values())
        aliases = [alias for network in networks for alias in as_mapping(network.get("aliases"))]
        names = [mark(service, "evidence", key) for key in ("container_name", "hostname")]
        hosts |= {str(host).lower(): name for host in (*names, *aliases) if host}
    return hosts | {name.lower(): name for name in services}


def _references(service: Service, hosts: Mapping[str, str]) -> Iterator[Reference]:
    """The services that a service refers to, each with the setting that does so."""
    for target in as_mapping(mark(service, "evidence", "depends_on")):
        yield Reference(target, "depends_on")
    linked = [name.partition(":") for name in as_mapping(mark(service, "evidence", "links"))]
    for target, _colon, _alias in linked:
        yield Reference(target, "links")
    hosts = {**hosts, **{alias.lower(): target for target, _colon, alias in linked if alias}}
    for name, value in as_mapping(mark(service, HARMLESS, "environment")).items():  # each variable is reported instead
        found = list(references_in(str(name), str(value), "environment", hosts.get))
        remark_setting(service, "environment", str(name), setting_reason(str(name), found, str(value)))
        yield from found
    for key in ("entrypoint", "command"):
        found = list(references_in(key, command_text(service.get(key)), "command", hosts.get))
        mark(service, command_reason(command_text(service.get(key)), found), key)
        yield from found


def _is_next_tier(caller: ComponentKind, callee: ComponentKind, service: Service) -> bool:
    """Whether a shared network suggests a call. It does not between peers, such as two front ends that each publish a port."""
    if callee == "service":
        return caller == "proxy" and exposure(service) != Exposure.PUBLIC
    return callee != "proxy" and caller in ("proxy", "service")


def _private_pairs(services: Mapping[str, Service]) -> Iterator[tuple[str, str]]:
    """Pairs of services that are the only members of a network."""
    members: dict[str, list[str]] = {}
    for name, service in services.items():
        for network in as_mapping(service.get("networks")):
            members.setdefault(network, []).append(name)
    for names in members.values():
        if len(names) == 2:
            yield names[0], names[1]
