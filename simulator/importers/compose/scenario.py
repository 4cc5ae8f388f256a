"""Builds a scenario from a Compose file or from Kubernetes manifests."""

from collections.abc import Iterator, Mapping
from pathlib import Path

from simulator.importers.compose.composition import Composition, Exposure
from simulator.importers.compose.cores import CORES
from simulator.importers.compose.diagram import HIT_SHARE, WORK_MS, Diagram
from simulator.importers.compose.load import MAX_VISITS
from simulator.importers.compose.naming import is_omitted_by_name
from simulator.importers.compose.report import import_report
from simulator.importers.diagram.bounds import check_diagram
from simulator.importers.diagram.common import ImportedScenario, Json, Sentence, duration_s, localized, name_list
from simulator.scenarios.document import FORMAT

_SENTENCES = Path(__file__).parent / "scenario.json"
_OF_CALLS = ("guessed_calls", "cycles", "startup_order", "equal_splits")
_MAX_LISTED, _LIST_CHARACTERS = 30, 1800
"""All lists share these characters, because a scenario's text is limited."""


def scenario_of_compose(
    composition: Composition, name: str, *, cores: Mapping[str, int] | None = None, rate_per_s: float | None = None
) -> ImportedScenario:
    """The scenario document (for `parse`) of a Composition, titled after `name`. Raises Mistake if no valid diagram can be built.

    `cores` and `rate_per_s` replace guesses, as described in Diagram.
    """
    diagram = Diagram(composition, cores, rate_per_s)
    check_diagram(diagram.components)
    links: Json = {"links": diagram.links} if diagram.links else {}
    guesses = [*_assumptions(diagram, rate_per_s is None), *_lists(diagram, composition)]
    text: list[Sentence] = [(f"source_{composition.source}", {}), *sorted(guesses, key=lambda sentence: sentence[0] not in _OF_CALLS)]
    return {
        "format": FORMAT,
        "system": "architecture",
        "title": localized(_SENTENCES, [(f"title_{composition.source}", {"name": name[:100]})]),
        "text": localized(_SENTENCES, text),
        "watch_for": localized(_SENTENCES, [("try", {})]),
        "duration_s": duration_s(diagram.rate_per_s),
        "config": {"parts": diagram.components, **links},
        "import_report": import_report(composition, diagram),
    }


def _assumptions(diagram: Diagram, guessed_rate: bool) -> Iterator[Sentence]:
    yield "times", {"work": f"{WORK_MS['service']:g}", "store": f"{WORK_MS['store']:g}", "other": f"{WORK_MS['proxy']:g}"}
    yield "guessed_rate" if guessed_rate else "given_rate", {"rate": f"{diagram.rate_per_s:.10g}"}
    if any("hit_share" in component for component in diagram.components):
        yield "hit_rate", {"percent": f"{100 * HIT_SHARE:g}"}
    if any("memory_mb" in component for component in diagram.components):
        yield "memory", {}
    yield "timeouts" if diagram.links else "default_timeouts", {}
    if len(diagram.requests) > 1:
        yield "equal_requests", {}


def _lists(diagram: Diagram, composition: Composition) -> Iterator[Sentence]:
    """The components and calls that were guessed, approximated or left out."""
    topology, components = diagram.topology, diagram.topology.components
    queues = [name for name, component in components.items() if component.kind == "queue"]
    reached = topology.reachable(topology.entries)
    brokers = [name for name in queues if topology.callees[name]]
    unlimited = [name for name in diagram.guessed_cores if name not in brokers]
    lists = {
        "exposed" if components[topology.entries[0]].exposure != Exposure.NONE else "uncalled": topology.entries,
        "proxied": [
            name
            for name, component in components.items()
            if component.exposure == Exposure.PUBLIC and component.kind == "service" and name not in topology.entries and name in reached
        ],
        "default_cores": [name for name in unlimited if diagram.cpus[name] == CORES],
        "reserved_cores": [name for name in unlimited if diagram.cpus[name] > CORES],
        "fractional": [
            name for name, cpus in diagram.cpus.items() if cpus % 1 and components[name].kind != "service" and name not in brokers
        ],
        "per_node": [name for name, component in components.items() if "instances" in component.guessed],
        "implied": [name for name, component in components.items() if component.is_implied and component.kind == "proxy"],
        "guessed_calls": [f"{source} → {target}" for source, target in topology.guessed_links],
        "equal_splits": [f"{name} → {' / '.join(topology.callees[name])}" for name in diagram.guessed_splits],
        "named_kinds": [name for name, component in components.items() if "kind" in component.by_name],
        "named_workers": [name for name, component in components.items() if "role" in component.by_name and component.role == "worker"],
        "startup_order": [f"{source} → {target}" for source, target in topology.startup_links],
        "task_queues": topology.brokers,
        "no_consumer": [name for name in queues if not topology.callees[name]],
        "several_consumers": [name for name in queues if len(topology.callees[name]) > 1],
        "autoscaled": [str(spec["name"]) for spec in diagram.components if "autoscaling" in spec],
        "external": [name for name, component in components.items() if component.role == "external"],
        "sampled": [name for name in components if diagram.load.shares[name] < 1],
        "jobs": topology.jobs,
        "omitted": topology.omitted,
        "named_omitted": [component.name for component in composition.components if is_omitted_by_name(component)],
        "cycles": [f"{source} → {target}" for source, target in topology.cyclic_links],
        "idle": [name for name in components if name not in reached],
    }
    most = _LIST_CHARACTERS // sum(map(bool, lists.values()))
    for key, names in lists.items():
        if names:
            listed = name_list(names, _MAX_LISTED)
            listed = listed if len(listed) <= most else f"{listed[:most].rsplit(', ', 1)[0]}, …"
            yield key, {"names": listed, "cores": CORES, "visits": f"{MAX_VISITS:g}"}
