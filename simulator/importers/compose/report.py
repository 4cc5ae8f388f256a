"""Completes the import report once the diagram is built, so that it claims no setting that the diagram does not have."""

from collections.abc import Iterator

from simulator.importers.compose.composition import NO_POLICY, Composition
from simulator.importers.compose.diagram import Diagram
from simulator.importers.compose.naming import is_omitted_by_name
from simulator.importers.compose.tools import is_evident_tool
from simulator.importers.diagram.common import Json
from simulator.importers.report.entries import Finding, condensed
from simulator.systems.architecture.options.route_options import MAX_ROUTES

_OF_COMPONENTS = ("instances", "cores", "memory_mb", "rollout", "autoscaling", "readiness_probe", "liveness_probe")
_SUSPICIONS = ("tuning", "address_and_tuning", "command_tuning", "outside", "other_file", "mounted_config")
"""These only may matter, so they follow the rules that certainly do."""


def import_report(composition: Composition, diagram: Diagram) -> list[Json]:
    """The scenario's `import_report`."""
    found = [*_of_calls(diagram), *_of_routes(diagram), *diagram.timeouts.findings, *_of_fields(composition, diagram)]
    found.sort(key=lambda finding: (finding.reason in _SUSPICIONS, finding.field))  # the order of a file's keys does not matter
    return [entry.model_dump(mode="json", exclude_defaults=True) for entry in condensed(found)]


def _of_calls(diagram: Diagram) -> Iterator[Finding]:
    """The calls that only the diagram has, and the dependencies that only the file has."""
    topology = diagram.topology
    routed = {(name, route.target) for name, component in topology.components.items() for route in component.routes}
    calls = {
        "guessed_call": topology.guessed_links,
        "cyclic_call": [call for call in topology.cyclic_links if call not in routed],  # a dropped route has its own entry
        "startup_order": topology.startup_links,
    }
    for reason, pairs in calls.items():
        yield from (Finding("", reason, f"{source} → {target}") for source, target in pairs)


def _of_fields(composition: Composition, diagram: Diagram) -> Iterator[Finding]:
    specs = {spec["name"]: spec for spec in diagram.components}
    by_name = {component.name for component in composition.components if is_omitted_by_name(component) and not is_evident_tool(component)}
    has_uncalled = bool(_uncalled(diagram))
    for finding in composition.findings:
        name = composition.places.get(finding.place)
        option = "cores" if finding.reason == "cpu_request" else str(finding.values.get("option", "")).partition(".")[0]
        if name is not None and name not in diagram.names:
            yield Finding("", "omitted_by_name" if name in by_name else "omitted", finding.place)
        elif name is not None and option in _OF_COMPONENTS and option not in specs[diagram.names[name]]:
            yield Finding(finding.field, "not_scalable" if option == "autoscaling" else "not_for_kind", finding.place)
        elif name is not None and finding.reason == "address" and diagram.topology.components[name].kind not in ("service", "proxy"):
            yield Finding(finding.field, "not_for_kind", finding.place)
        elif option in ("links", "routes") and finding.reason == "sets" and has_uncalled:
            yield finding._replace(reason="sets_if_called")
        elif option == "links" and diagram.timeouts.findings:
            yield finding._replace(reason="sets_unless")
        else:
            yield finding


def _uncalled(diagram: Diagram) -> list[str]:
    """The components whose policy in the mesh is on no link. A proxy with rules applies its own policies, and a queue none."""
    components = diagram.topology.components
    return [
        name
        for name, component in components.items()
        if component.policy != NO_POLICY
        and all(components[caller].routes or components[caller].kind == "queue" for caller in diagram.topology.callers(name))
    ]


def _of_routes(diagram: Diagram) -> Iterator[Finding]:
    for name, component in diagram.topology.components.items():
        callees = diagram.topology.callees[name]
        kept = [route for route in component.routes if route.target in callees]
        dropped = [route for route in component.routes if route.target in diagram.names and route.target not in callees]
        yield from (Finding("", "route_dropped", f"{name} → {route.target}") for route in dropped)
        feeders = {diagram.topology.components[caller].kind for caller in diagram.topology.callers(name)}
        if component.role == "worker" and "queue" not in feeders:
            yield Finding("", "unfed_worker", name)
        if component.role != "worker" and "queue" in feeders:
            yield Finding("", "guessed_consumer", name)
        if len(kept) > MAX_ROUTES:
            yield Finding("", "merged_routes", name, {"most": MAX_ROUTES})
        elif len(kept) > 1 and name not in diagram.routes:
            yield Finding("routes", "not_for_kind", name)
    yield from (Finding("", "proxy_store", f"{name} → {target}") for name, target in diagram.topology.proxy_stores)
    yield from (Finding("", "no_callers", name) for name in _uncalled(diagram))
    yield from (Finding("", "cluster_member", name, {"name": first}) for name, first in diagram.topology.cluster_members.items())
    for entry in diagram.topology.entries:
        unused = {route.path for route in diagram.routes.get(entry, ())} - {path for name, path in diagram.requests if name == entry}
        yield from (Finding(path, "operational_path", entry) for path in sorted(unused))
    if len(diagram.topology.entries) > 1:
        yield from (Finding("", "several_entries", entry) for entry in diagram.topology.entries)
    yield from (Finding("", "equal_split", name) for name in diagram.guessed_splits)
