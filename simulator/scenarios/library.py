"""The built-in Scenarios: one JSON file each, in a folder named after its system; those of a plugin in its folder `scenarios`."""

from functools import cache
from pathlib import Path

from simulator.engine.system import registered
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.files import BUILTIN, json_files, plugin_folders, system_folders
from simulator.scenarios.mistake import Mistake

FOLDER = BUILTIN


@cache
def builtin() -> dict[str, ScenarioDocument]:
    """Every built-in Scenario by key (its file's name), in the order of the gallery.

    Load balancers come first, and architectures, made of all the others, last.
    """
    files = json_files([folder for folder in system_folders() if folder.name in registered()] + plugin_folders())
    documents = {file.stem: _parsed(file) for file in files}
    return dict(sorted(documents.items(), key=lambda item: (_rank(item[1]), item[1].system, item[1].order, item[0])))


def _rank(document: ScenarioDocument) -> tuple[bool, bool]:
    return document.facts.compiled, document.facts.kernel == "actors"


def _parsed(file: Path) -> ScenarioDocument:
    try:
        return parse(file.read_bytes())
    except Mistake as mistake:
        raise AssertionError(f"built-in scenario {file.name}: {mistake.field}: {mistake.sentence}") from None
