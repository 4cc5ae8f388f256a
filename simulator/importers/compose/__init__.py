"""Compose importer: reads a Compose file into components and links, and builds a scenario from them.

1. document.py loads the YAML, and services.py resolves merging, `extends` and variables. importers/yaml_files bounds the expanded
   size, because a short file can describe a huge one.
2. naming.py classifies each service and sizes.py reads its replicas and limits. links.py infers dependencies, also from host names in
   settings (addresses.py, references.py), and traefik.py reads routes. The result is a Composition (composition.py).
3. topology.py decides where requests enter and who calls whom. diagram.py builds the diagram, load.py chooses a request rate and
   timeouts that do not overload it, timeouts.py adds those that the file states, and scenario.py assembles the document.

The Kubernetes importer also produces a Composition, and shares step 3. Neither format describes request handling, so each component
gets a default service time and calls its dependencies sequentially. The scenario's text lists every guessed call (guesses.py).
The readers record what they consume for the import report (report.py), and known_fields.py says what to report of the rest.
"""

from collections.abc import Mapping
from dataclasses import replace
from typing import BinaryIO

from simulator.importers.compose.addresses import command_text
from simulator.importers.compose.companions import with_companions
from simulator.importers.compose.composition import Component, Composition, Exposure
from simulator.importers.compose.document import documents
from simulator.importers.compose.known_fields import findings_of
from simulator.importers.compose.lifecycle import container_ports, exposure, with_roles
from simulator.importers.compose.links import links as links_of
from simulator.importers.compose.naming import classified, corrected, is_tool_image
from simulator.importers.compose.references import outside_remarks
from simulator.importers.compose.scenario import scenario_of_compose
from simulator.importers.compose.services import Service
from simulator.importers.compose.services import services as services_of
from simulator.importers.compose.sizes import cpus, instances, memory_bytes, reserved_cpus
from simulator.importers.compose.traefik import EXTERNAL_PROXY, traefik_routes
from simulator.importers.report.entries import Finding
from simulator.importers.report.fields import mark
from simulator.scenarios.mistake import Phrase

__all__ = ["Composition", "read_compose", "scenario_of_compose"]


def read_compose(file: BinaryIO, variables: Mapping[str, str] | None = None, name: str = "") -> Composition:
    """Parse the Compose file called `name`. `variables` are those of its .env file. Raises Mistake for an invalid file."""
    remarks: list[Phrase] = []
    written = documents(file)
    found = services_of(written, variables or {}, remarks, name)
    components = [_component(name, service) for name, service in found.items()]
    kinds = {component.name: component.kind for component in components}
    routes = traefik_routes(found)
    dependencies, references = links_of(found, kinds, routes)
    components = [replace(component, routes=routes.get(component.name, ())) for component in with_roles(components, found, dependencies)]
    while (changed := corrected(components, dependencies)) != components:  # the links of a component count once it is not omitted
        components = changed
    remarks += outside_remarks(components, references)
    components = with_companions(components, dependencies)
    findings = tuple(findings_of(written, found, components))
    live = {component.name for component in components if not component.is_omitted}
    if EXTERNAL_PROXY not in found and any(route.target in live for route in routes.get(EXTERNAL_PROXY, ())):
        components.append(
            Component(EXTERNAL_PROXY, "traefik", "proxy", exposure=Exposure.PUBLIC, routes=routes[EXTERNAL_PROXY], is_implied=True)
        )
        findings = (*findings, Finding("", "external_proxy", EXTERNAL_PROXY))
    return Composition(tuple(components), dependencies, tuple(dict.fromkeys(remarks)), "compose", findings, {name: name for name in found})


def _component(name: str, service: Service) -> Component:
    image, profiles = str(mark(service, "evidence", "image") or ""), mark(service, "evidence", "profiles") or ()
    mark(service, "evidence", "build")
    command, entrypoint = (command_text(service.get(key)) for key in ("command", "entrypoint"))
    kind, by_name = classified(name, image, "build" in service, command, container_ports(service), entrypoint)
    return Component(
        name,
        image,
        kind,
        instances(service),
        cpus(service),
        memory_bytes(service),
        tuple(map(str, profiles)) if isinstance(profiles, list) and "" not in profiles else (),  # "" is always active
        kind == "service" and is_tool_image(name, image or name),
        exposure=exposure(service),
        reserved_cpus=reserved_cpus(service),
        by_name=("kind",) if by_name else (),
        has_command=bool(command or entrypoint),
    )
