"""Guesses the calls that a file leaves out because the addresses are built into the images. The scenario's text lists each."""

import re
from collections.abc import Mapping

from simulator.importers.compose.composition import Component, Exposure
from simulator.importers.diagram.kinds import kind_by_name

Callees = dict[str, list[str]]

_DATA = ("store", "cache", "queue")
_FRONT_END = re.compile(r"front|gateway|(?:page|\bweb|\bui)\b", re.I)
_USER_INTERFACE = re.compile(r"front|(?<![a-z])(?:(?:web)?ui|spa)(?![a-z])", re.I)
_APPLICATION_SERVER = re.compile(r"(?<![a-z])(?:api|app|appserver|back-?end)(?![a-z])|\Aserver\Z", re.I)
_SERVES_NO_FILES = re.compile(r"traefik|haproxy|envoy", re.I)
_MIN_BACKENDS = 3
"""One or two services without callers may be background processes. More are taken for the backends of the front end."""


def add_guesses(components: Mapping[str, Component], callees: Callees) -> list[tuple[str, str]]:
    """Add calls to components that have no callers, and return these calls."""
    states_calls = {name for name, targets in callees.items() if targets}
    added: list[tuple[str, str]] = []

    def orphans() -> list[Component]:
        called = {target for targets in callees.values() for target in targets}
        return [component for name, component in components.items() if name not in called]

    def add(source: str, targets: list[Component]) -> None:
        callees[source] += [target.name for target in targets]
        added.extend((source, target.name) for target in targets)

    services = [component for component in components.values() if component.kind == "service" and component.role != "external"]
    owners = {_stem(service.name): service.name for service in services}
    for orphan in orphans():  # "orders-db" belongs to "orders"
        if orphan.kind in _DATA and _stem(orphan.name) and _stem(orphan.name) in owners:
            add(owners[_stem(orphan.name)], [orphan])
    application = services[0] if len(services) == 1 else _application_server(services)
    if application and (len(services) == 1 or application.name not in states_calls):
        add(application.name, [orphan for orphan in orphans() if orphan.kind in _DATA])
    for name, proxy in components.items():  # its configuration is in another file
        if proxy.kind == "proxy" and proxy.exposure == Exposure.PUBLIC and not callees[name]:
            add(name, [orphan for orphan in orphans() if orphan.kind == "service" and _is_backend(orphan)])
            if not callees[name] and _SERVES_NO_FILES.search(proxy.image):
                add(name, [orphan for orphan in orphans() if orphan.kind == "service" and orphan.role == "server"])
    fronts = _fronts(components, callees)
    if len(fronts) == 1 and fronts[0] not in states_calls:
        backends = [orphan for orphan in orphans() if orphan.kind != "queue" and _is_backend(orphan) and orphan.name != fronts[0]]
        many = [backend for backend in backends if backend.kind == "service"]
        likely = many if len(many) >= _MIN_BACKENDS else [backend for backend in many if backend is application]
        add(fronts[0], [backend for backend in backends if backend.expects_calls] or likely)
    return added


def _application_server(services: list[Component]) -> Component | None:
    """The middle one of three tiers: the only server behind a user interface, or the only one behind a front end that is named like it."""
    servers = [service for service in services if service.role == "server"]
    interfaces = [server for server in servers if _USER_INTERFACE.search(server.name)]
    others = [server for server in servers if server not in interfaces]
    if interfaces and len(others) == 1:
        return others[0]
    named = [server for server in others if _APPLICATION_SERVER.search(server.name) and not _FRONT_END.search(server.name)]
    has_front = any(_FRONT_END.search(server.name) or server.exposure == Exposure.PUBLIC for server in servers if server not in named)
    return named[0] if len(named) == 1 and (interfaces or has_front) else None


def _stem(name: str) -> str:
    """A name without the words that only state a component's kind."""
    words = re.split(r"[-_. ]+", name.lower())
    return "".join(word for word in words if kind_by_name(word) not in _DATA and word not in ("service", "svc")).removesuffix("service")


def _is_backend(component: Component) -> bool:
    return component.role == "server" and (component.exposure != Exposure.PUBLIC or component.kind in _DATA)


def _fronts(components: Mapping[str, Component], callees: Callees) -> list[str]:
    """The services that get requests from outside, directly or through proxies. If none is exposed, those named like a front end."""
    found = [name for name, component in components.items() if component.exposure == Exposure.PUBLIC and component.kind not in _DATA]
    found = found or [name for name, component in components.items() if component.expects_calls and _FRONT_END.search(name)]
    for name in found:
        if components[name].kind == "proxy":
            found += [target for target in callees[name] if target not in found]
    return [name for name in found if components[name].kind == "service"]
