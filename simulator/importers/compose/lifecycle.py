"""What a Compose file says about how its services run: which publish ports, and which are jobs."""

import re
from collections.abc import Mapping, Sequence

from simulator.importers.compose.addresses import command_text
from simulator.importers.compose.composition import Exposure, Link, Role
from simulator.importers.compose.roles import role_of
from simulator.importers.compose.services import Service, as_mapping
from simulator.importers.diagram.kinds import ComponentKind

_LOOPBACK = ("127.", "[::1]", "::1", "localhost")
_UNRESOLVED = re.compile(r"\$\{\w+\}")


def exposure(service: Service) -> Exposure:
    """How `ports` make the service reachable."""
    ports = service.get("ports")
    return max(map(_exposure, ports), default=Exposure.NONE) if isinstance(ports, list) else Exposure.NONE


def _exposure(port: object) -> Exposure:
    if isinstance(port, dict):
        address, published, protocol = str(port.get("host_ip", "")), port.get("published"), str(port.get("protocol"))
    else:
        mapping, _slash, protocol = _UNRESOLVED.sub("1", str(port)).partition("/")
        address, _colon, published = mapping.rpartition(":")[0].rpartition(":")
    if protocol.lower() == "udp":
        return Exposure.NONE
    return Exposure.PUBLIC if published and not address.startswith(_LOOPBACK) else Exposure.LOCAL


def roles_of(services: Mapping[str, Service], kinds: Mapping[str, ComponentKind], links: Sequence[Link]) -> dict[str, Role]:
    """The role of each service. What the file states counts for more than what a name suggests."""
    completed = {name for service in services.values() for name, options in as_mapping(service.get("depends_on")).items()
                 if as_mapping(options).get("condition") == "service_completed_successfully"}
    addressed, needed = {link.target for link in links if link.is_call}, {link.target for link in links}
    found: dict[str, Role] = {}
    for name, service in services.items():
        command = f"{command_text(service.get('entrypoint'))} {command_text(service.get('command'))}".strip()
        role = role_of(name, str(service.get("image") or ""), command)
        listens = name in addressed or bool(service.get("ports") or service.get("expose"))
        if name in completed or str(as_mapping(service.get("deploy")).get("mode")).endswith("-job"):
            role = "job"
        elif role == "job" and (listens or (kinds[name] != "service" and not command)):
            role = "server"
        elif role == "server" and kinds[name] == "service" and not listens and name not in needed and _never_restarts(service):
            role = "job"
        found[name] = role
    return found


def _never_restarts(service: Service) -> bool:
    policy = as_mapping(as_mapping(service.get("deploy")).get("restart_policy"))
    return service.get("restart") in ("no", False) or policy.get("condition") == "none"
