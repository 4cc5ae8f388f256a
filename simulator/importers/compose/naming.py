"""Classifies components by the words in their names and images, and corrects that where the file states how they are used."""

import re
from collections.abc import Collection, Sequence
from dataclasses import replace

from simulator.importers.compose.composition import Component, Link
from simulator.importers.compose.roles import names_a_tool
from simulator.importers.diagram.kinds import ComponentKind, is_known_tool_image, is_monitoring, kind_by_name, kind_of, program_of

_PACKAGING = re.compile(
    r"alpine|bitnami|ce|cluster|community|cp|db|ee|enterprise|ha|image|local|management|oss|repmgr|server|stack"
    r"|unprivileged|v?\d+"
)
"""Words that leave no doubt about the product in an image's name, as in cp-kafka."""

_APPLICATION = re.compile(r"-(?:api|app|service|worker|consumer|producer)\Z")
_STARTED = re.compile(r"(?:\S{0,200}[/-])?(nginx|haproxy|envoy|postgres|mysql|mongo|redis)(?:d|-server|-entrypoint\.sh)?(?:\s|\Z)")
"""A command that starts a known server in an image of another name."""

_PORTS: dict[str, ComponentKind] = {**dict.fromkeys(("1433", "3306", "5432", "9042", "27017"), "store"), "6379": "cache", "11211": "cache"}
_WITHOUT_HTTP = re.compile(r"redis|valkey|keydb|memcache|postg|mysql|maria|mongo|mssql|oracle|cassandra|kafka")
_HTTP = {"http", "https", "grpc", "grpcs", "ws", "wss"}
_SCHEMES: dict[str, ComponentKind] = {
    **dict.fromkeys(("postgres", "postgresql", "mysql", "mariadb", "mongodb", "sqlserver"), "store"),
    **dict.fromkeys(("amqp", "amqps", "kafka", "nats", "mqtt"), "queue"),
    **dict.fromkeys(("redis", "rediss", "memcached"), "cache"),
}
EVERYDAY = re.compile(r"collector|exporter|commander|flower|sentinel|tempo|loki")
"""Names of tools that also occur in the names of applications, such as pdf-exporter."""

TOOL_CONTEXT = ("celery", "log", "logs", "metrics", "node", "telemetry", "trace", "traces")


def classified(
    name: str, image: str, built: bool = False, command: str = "", ports: Collection[str] = (), entrypoint: str = ""
) -> tuple[ComponentKind, bool]:
    """The likely kind of a container, and whether that rests on a word in a name instead of on a known image."""
    program, kind = program_of(image), kind_of(image, built)
    if kind == "service" or _APPLICATION.search(program):
        started = _STARTED.match(entrypoint.strip()) or _STARTED.match(command.strip())
        hints = [kind_by_name(name), kind_of(started[1] if started else ""), kind_of("".join(_words(name)[-1:])) if built else "service"]
        hints += [_PORTS[port] for port in ports] if all(port in _PORTS for port in ports) else []
        guess = next((hint for hint in hints if hint != "service"), hints[0])
        return guess, guess != "service"
    return kind, any(kind_of(word) == "service" and not _PACKAGING.fullmatch(word) for word in _words(program))


def is_tool_image(name: str, image: str) -> bool:
    """Whether the image is a monitoring tool. If its tag names the component, the repository only holds a project's images."""
    tag = image.rpartition("/")[2].partition(":")[2].lower()
    return is_monitoring(image) and not (len(name) > 2 and tag.startswith(name.lower()) and not is_monitoring(name))


def corrected(components: Sequence[Component], links: Sequence[Link], routed: Collection[str] = ()) -> list[Component]:
    """The components without the guesses that the links contradict. `routed`: further targets of HTTP routes."""
    by_name = {component.name: component for component in components}
    targets = {*routed, *(route.target for component in components for route in component.routes)}
    incoming: dict[str, list[Link]] = {name: [Link("", name, ("labels",), ("http",))] if name in targets else [] for name in by_name}
    uses: dict[str, list[Component]] = {name: [] for name in by_name}
    for link in links:
        uses[link.source].append(by_name[link.target])
        if not by_name[link.source].is_omitted:
            incoming[link.target].append(link)
    return [
        _with_stated_role(_with_stated_kind(component, incoming[name], uses[name]), incoming[name], uses[name])
        for name, component in by_name.items()
    ]


def is_omitted_by_name(component: Component) -> bool:
    """Whether only a word in its name or image keeps the component out of the diagram."""
    role = "server" if "role" in component.by_name else component.role
    has_tool_image = is_known_tool_image(component.image) or names_a_tool(EVERYDAY.sub("", program_of(component.image)))
    is_known_tool = component.monitoring and has_tool_image
    return component.is_omitted and not replace(component, role=role, monitoring=is_known_tool).is_omitted


def _with_stated_kind(component: Component, incoming: list[Link], uses: list[Component]) -> Component:
    """The protocol that callers use decides, unless the image is a known product."""
    if program_of(component.image) == "localstack" and any(link.is_for_jobs for link in incoming):  # it emulates SQS as well as S3
        return replace(component, kind="queue")
    schemes = {scheme for link in incoming for scheme in link.schemes}
    stated = {_SCHEMES[scheme] for scheme in schemes if scheme in _SCHEMES}
    is_guess = "kind" in component.by_name and component.kind != "proxy"
    if is_guess and (component.kind in stated or stated == {"cache"}):  # Redis also serves as a queue or a database
        return _settled(component, "kind") if component.kind in stated else component
    if len(stated) == 1 and (is_guess or (component.kind == "service" and not uses)):  # a connection pool uses its database
        return _settled(replace(component, kind=stated.pop()), "kind")
    products = [word for word in _words(f"{component.name} {program_of(component.image)}") if kind_of(word) != "service"]
    if is_guess and schemes and schemes <= _HTTP and all(map(_WITHOUT_HTTP.match, products)):
        return _settled(replace(component, kind="service"), "kind")
    return component


def _with_stated_role(component: Component, incoming: list[Link], uses: list[Component]) -> Component:
    """A component that others call is a server. So is a supposed worker that others depend on and that has no broker."""
    is_called = any(link.is_call for link in incoming)
    if "role" in component.by_name and component.role in ("job", "worker"):
        has_broker = any(used.kind == "queue" or (used.kind == "cache" and "memcache" not in used.image) for used in uses)
        if is_called or (component.role == "worker" and incoming and not has_broker):
            component = _settled(replace(component, role="server"), "role")
    if is_called and _is_application(component):
        role = "server" if component.role == "infrastructure" and "role" in component.by_name else component.role
        component = replace(component, monitoring=False, role=role)
        return component if role == "worker" else _settled(component, "role")
    return component


def _is_application(component: Component) -> bool:
    """Whether only an everyday word, as part of a longer name, made it look like a tool. Applications call tools too."""
    names = [component.name.lower(), program_of(component.image)]
    text = " ".join(names)
    if not EVERYDAY.search(text) or EVERYDAY.fullmatch(names[1] or names[0]) or names_a_tool(EVERYDAY.sub("", text)):
        return False
    return not any(word in TOOL_CONTEXT or kind_of(word) != "service" for word in _words(text))


def _settled(component: Component, field: str) -> Component:
    return replace(component, by_name=tuple(name for name in component.by_name if name != field))


def _words(text: str) -> list[str]:
    return re.findall(r"[a-z0-9]+", text.lower())
