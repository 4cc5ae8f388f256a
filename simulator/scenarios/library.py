"""The built-in Scenarios: one JSON file each, in a folder named after its system; those of a plugin in its folder `scenarios`."""

from functools import cache
from pathlib import Path

from simulator.engine.system import system_keys
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.files import BUILTIN, json_files, plugin_folders, system_folders
from simulator.scenarios.mistake import Mistake

FOLDER = BUILTIN


@cache
def builtin() -> dict[str, ScenarioDocument]:
    """Every built-in Scenario by key (its file's name), in the order of the gallery.

    Load balancers come first, and architectures, made of all the others, last.
    """
    documents = {key: _parsed(file) for key, file in builtin_files().items()}
    return dict(sorted(documents.items(), key=lambda item: (_rank(item[1]), item[1].system, item[1].order, item[0])))


def builtin_files() -> dict[str, Path]:
    """The file of every built-in Scenario by key, without parsing any or importing any system."""
    keys = system_keys()
    return {file.stem: file for file in json_files([folder for folder in system_folders() if folder.name in keys] + plugin_folders())}


def builtin_scenario(key: str) -> ScenarioDocument | None:
    """The built-in Scenario called `key`, or None. Parses no other, and imports only its system."""
    file = builtin_files().get(key)
    return _parsed(file) if file else None


def _rank(document: ScenarioDocument) -> tuple[bool, bool]:
    return document.facts.compiled, document.facts.kernel == "actors"


def _parsed(file: Path) -> ScenarioDocument:
    try:
        return parse(file.read_bytes())
    except Mistake as mistake:
        raise AssertionError(f"built-in scenario {file.name}: {mistake.field}: {mistake.sentence}") from None
