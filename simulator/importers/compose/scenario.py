"""Builds a scenario from a Compose file."""

from collections.abc import Iterator
from pathlib import Path

from simulator.importers.compose.composition import Composition
from simulator.importers.compose.diagram import CORES, WORK_MS, Diagram
from simulator.importers.diagram.bounds import check_diagram
from simulator.importers.diagram.common import ImportedScenario, Sentence, clients, duration_s, localized, name_list
from simulator.scenarios.document import FORMAT

_SENTENCES = Path(__file__).parent / "scenario.json"


def scenario_of_compose(composition: Composition, name: str) -> ImportedScenario:
    """The scenario document (for `parse`) of a Composition, titled after `name`. Raises Mistake if no valid diagram can be built."""
    diagram = Diagram(composition)
    client_specs = clients([(diagram.names[entry], "", 1.0) for entry in diagram.entries], diagram.rate_per_s)
    check_diagram([*client_specs, *diagram.components])
    return {
        "format": FORMAT, "system": "architecture", "title": localized(_SENTENCES, [("title", {"name": name[:100]})]),
        "text": localized(_SENTENCES, _text(diagram)), "watch_for": localized(_SENTENCES, [("try", {})]),
        "duration_s": duration_s(diagram.rate_per_s), "config": {"parts": [*client_specs, *diagram.components]}}


def _text(diagram: Diagram) -> Iterator[Sentence]:
    """The scenario's description: facts from the file, assumptions and approximations."""
    yield "said", {}
    yield "assumed", {"cores": CORES, "rate": f"{diagram.rate_per_s:.10g}", "work": f"{WORK_MS['service']:g}",
                      "store": f"{WORK_MS['store']:g}"}
    yield "entries", {"names": name_list(diagram.names[entry] for entry in diagram.entries)}
    if diagram.omitted:
        yield "left", {"names": name_list(diagram.omitted)}
    if diagram.cyclic_links:
        yield "cut", {"names": name_list(f"{source} → {target}" for source, target in diagram.cyclic_links)}
    if diagram.standalone_caches:
        yield "alike", {"names": name_list(diagram.standalone_caches)}
    if diagram.unreachable:
        yield "alone", {"names": name_list(diagram.unreachable)}
