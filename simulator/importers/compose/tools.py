"""Tells monitoring and admin tools, whose absence changes no prediction, from applications that only have a similar name."""

import re

from simulator.importers.compose.composition import Component
from simulator.importers.compose.naming import EVERYDAY, TOOL_CONTEXT
from simulator.importers.compose.roles import names_a_tool
from simulator.importers.diagram.kinds import kind_of, program_of

_APPLICATION = re.compile(r"[-_](?:api|app|service|backend|frontend|worker)\Z")
_OF_TOOLS = (*TOOL_CONTEXT, "mher", "prom", "blackbox", "statsd", "jmx", "snmp")
"""Publishers and subjects of tools, as in mher/flower and prom/blackbox-exporter."""


def is_evident_tool(component: Component) -> bool:
    """Whether its name or image has a tool's own name, as grafana/loki, or a product beside an everyday word, as redis-commander."""
    if not (component.monitoring or component.role == "infrastructure") or _APPLICATION.search(
        program_of(component.image or component.name)
    ):
        return False
    text = f"{component.name} {component.image.partition(':')[0]} {program_of(component.image)}".lower().replace("/", " ")
    rest = EVERYDAY.sub("", text)
    return names_a_tool(rest) or any(word in _OF_TOOLS or kind_of(word) != "service" for word in re.findall(r"[a-z0-9]+", rest))
