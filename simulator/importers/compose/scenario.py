"""Builds a scenario from a Compose file."""

from collections.abc import Iterator
from pathlib import Path

from simulator.importers.compose.composition import Composition
from simulator.importers.compose.diagram import CORES, WORK_MS, Drawing
from simulator.importers.diagram.bounds import check_diagram
from simulator.importers.diagram.common import ImportedScenario, Said, clients, duration_s, listed, told
from simulator.scenarios.document import FORMAT

_SENTENCES = Path(__file__).parent / "scenario.json"


def scenario_of_compose(composition: Composition, name: str) -> ImportedScenario:
    """The scenario document (for `parse`) of a Composition, titled after `name`. Raises Mistake if no valid diagram can be built."""
    drawing = Drawing(composition)
    senders = clients([(drawing.names[entry], "", 1.0) for entry in drawing.entries], drawing.rate_per_s)
    check_diagram([*senders, *drawing.parts])
    return {
        "format": FORMAT, "system": "architecture", "title": told(_SENTENCES, [("title", {"name": name[:100]})]),
        "text": told(_SENTENCES, _text(drawing)), "watch_for": told(_SENTENCES, [("try", {})]),
        "duration_s": duration_s(drawing.rate_per_s), "config": {"parts": [*senders, *drawing.parts]}}


def _text(drawing: Drawing) -> Iterator[Said]:
    """The scenario's description: facts from the file, assumptions and approximations."""
    yield "said", {}
    yield "assumed", {"cores": CORES, "rate": f"{drawing.rate_per_s:.10g}", "work": f"{WORK_MS['service']:g}",
                      "store": f"{WORK_MS['store']:g}"}
    yield "entries", {"names": listed(drawing.names[entry] for entry in drawing.entries)}
    if drawing.left:
        yield "left", {"names": listed(drawing.left)}
    if drawing.cut:
        yield "cut", {"names": listed(f"{source} → {target}" for source, target in drawing.cut)}
    if drawing.alike:
        yield "alike", {"names": listed(drawing.alike)}
    if drawing.alone:
        yield "alone", {"names": listed(drawing.alone)}
