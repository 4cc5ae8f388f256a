"""The built-in Scenarios: one JSON file each, in a folder named after its system; those of a plugin in its folder `scenarios`."""

from functools import cache
from pathlib import Path

from simulator.engine.system import system_keys
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.files import BUILTIN, builtin_files
from simulator.scenarios.mistake import Mistake

FOLDER = BUILTIN


@cache
def builtin() -> dict[str, ScenarioDocument]:
    """Every built-in Scenario by key (its file's name), in the order of the gallery.

    Load balancers come first, and architectures, made of all the others, last.
    """
    documents = {key: _parsed(file) for key, file in builtin_files(system_keys()).items()}
    return dict(sorted(documents.items(), key=lambda item: (_rank(item[1]), item[1].system, item[1].order, item[0])))


def builtin_scenario(key: str) -> ScenarioDocument | None:
    """The built-in Scenario called `key`, or None. Parses no other, and imports only its system."""
    file = builtin_files(system_keys()).get(key)
    return _parsed(file) if file else None


def _rank(document: ScenarioDocument) -> tuple[bool, bool]:
    return document.facts.compiled, document.facts.kernel == "actors"


def _parsed(file: Path) -> ScenarioDocument:
    try:
        return parse(file.read_bytes())
    except Mistake as mistake:
        raise AssertionError(f"built-in scenario {file.name}: {mistake.field}: {mistake.sentence}") from None
