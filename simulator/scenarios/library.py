"""The built-in Scenarios: one JSON file each, in a folder named after its system; those of a plugin in its folder `scenarios`."""

import json
from functools import cache
from pathlib import Path

from simulator.engine.system import system_keys, system_named
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.files import builtin_files
from simulator.scenarios.mistake import Mistake


@cache
def builtin() -> dict[str, ScenarioDocument]:
    """Every built-in Scenario by key (its file's name), in the order of the gallery.

    Load balancers come first, and architectures, made of all the others, last. Validating them all takes seconds, so a server
    uses the functions below.
    """
    documents = {key: _parsed(file) for key, file in builtin_files(system_keys()).items()}
    return dict(sorted(documents.items(), key=lambda item: _rank(item[0], item[1].system, item[1].order)))


def builtin_scenario(key: str) -> ScenarioDocument | None:
    """The built-in Scenario called `key`, or None. Parses no other, and imports only its system."""
    file = builtin_files(system_keys()).get(key)
    return _parsed(file) if file else None


@cache
def builtin_named(key: str) -> ScenarioDocument:
    """`builtin()[key]`, without parsing the others."""
    return _parsed(builtin_files(system_keys())[key])


@cache
def builtin_index() -> dict[str, str]:
    """The system of every built-in Scenario by its key, in the order of `builtin`. Validates none."""
    raw = {key: json.loads(file.read_bytes()) for key, file in builtin_files(system_keys()).items()}
    default_order = ScenarioDocument.model_fields["order"].default
    keys = sorted(raw, key=lambda key: _rank(key, raw[key]["system"], raw[key].get("order", default_order)))
    return {key: raw[key]["system"] for key in keys}


def _rank(key: str, system: str, order: int) -> tuple[bool, bool, str, int, str]:
    facts = system_named(system)
    return facts.compiled, facts.kernel == "actors", system, order, key


def _parsed(file: Path) -> ScenarioDocument:
    try:
        return parse(file.read_bytes())
    except Mistake as mistake:
        raise AssertionError(f"built-in scenario {file.name}: {mistake.field}: {mistake.sentence}") from None
