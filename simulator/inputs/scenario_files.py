"""Finds the scenario that a command line names, without loading any system or any other scenario."""

import json
import sys
from codecs import BOM_UTF8
from collections.abc import Iterable
from difflib import get_close_matches
from importlib import import_module
from pathlib import Path
from pkgutil import iter_modules
from typing import TYPE_CHECKING

from simulator.inputs.errors import InputError
from simulator.parts.plugins import SYSTEMS, plugins
from simulator.scenarios.files import builtin_files

if TYPE_CHECKING:
    from simulator.inputs.documents import RunDocument


def installed_systems() -> list[str]:
    """The keys of the built-in systems and of those of plugins. Only the latter have to be loaded for that."""
    if not plugins(SYSTEMS):
        return [module.name for module in iter_modules([str(Path(__file__).parents[1] / "systems")])]
    import_module("simulator.systems")
    from simulator.engine.system import system_keys

    return system_keys()


def check_name(name: str, own_keys: Iterable[str] = ()) -> None:
    """Raise InputError, with the keys that exist, if `name` looks like a key but is neither one nor a file."""
    if name == "-" or "/" in name or Path(name).suffix or Path(name).exists():
        return
    keys = sorted({*builtin_files(), *own_keys})
    if name not in keys and name.replace("-", "_") not in (systems := installed_systems()) and not _is_unlisted(name):
        keys += [key for key in systems if key not in keys]
        similar = get_close_matches(name, keys)
        hint = f"\nDid you mean {' or '.join(similar)}?" if similar else ""
        raise InputError(f"{name} is neither a file nor the key of a built-in scenario. The keys are: {', '.join(keys)}.{hint}")


def _is_unlisted(name: str) -> bool:
    from simulator.engine.system import UNLISTED_MODULES

    return name in UNLISTED_MODULES


def document_in(name: str) -> "RunDocument":
    """The run's document in the file `name`, or one around the Scenario in it. A system's key means its default scenario."""
    from simulator.custom_systems import folder
    from simulator.custom_systems.keys import custom_scenario
    from simulator.engine.system import find_system
    from simulator.inputs.documents import FORMAT, check_document
    from simulator.scenarios.checked import loaded
    from simulator.scenarios.default_scenario import default_scenario
    from simulator.scenarios.document import parse

    if custom := custom_scenario(name):
        return {"scenario": custom.document()}
    if file := builtin_files().get(name):
        return {"scenario": parse(file.read_bytes()).document()}
    if not Path(name).is_file() and (system := find_system(name.replace("-", "_"))):
        return {"scenario": default_scenario(system).document()}
    check_name(name, folder.scenarios())
    if name.endswith(".py") and Path(name).is_file():
        raise InputError(
            f"{name} is a Python file, not a scenario. To run its system, pass its key and folder: "
            f"{Path(name).stem} --systems {Path(name).parent}"
        )
    text = sys.stdin.buffer.read() if name == "-" else Path(name).read_bytes()
    if not text.removeprefix(BOM_UTF8).strip():
        raise InputError("Standard input is empty." if name == "-" else "The file is empty.")
    if f'"{FORMAT}"'.encode() not in text:
        return {"scenario": loaded(text)}
    try:
        return check_document(json.loads(text))  # with recordings it is larger than a Scenario may be
    except (json.JSONDecodeError, UnicodeDecodeError) as trouble:
        raise InputError(f"{name} is not valid JSON: {trouble}.") from None
