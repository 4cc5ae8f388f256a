"""Finds the scenario that a command line names, without loading any system or any other scenario."""

import json
import sys
from collections.abc import Iterable
from difflib import get_close_matches
from pathlib import Path

from django.core.management.base import CommandError

from simulator.scenarios.files import json_files, plugin_folders, system_folders


def builtin_files() -> dict[str, Path]:
    """The file of every built-in scenario by its key, those of plugins included."""
    return {file.stem: file for file in json_files(system_folders() + plugin_folders())}


def check_name(name: str, own_keys: Iterable[str] = ()) -> None:
    """Raise CommandError, with the keys that exist, if `name` looks like a key but is neither one nor a file."""
    if name == "-" or "/" in name or name.endswith(".json") or Path(name).exists():
        return
    keys = sorted({*builtin_files(), *own_keys})
    if name not in keys:
        similar = get_close_matches(name, keys)
        hint = f"\nDid you mean {' or '.join(similar)}?" if similar else ""
        raise CommandError(f"{name} is neither a file nor the key of a built-in scenario. The keys are: {', '.join(keys)}.{hint}")


def document_in(name: str) -> dict[str, object]:
    """The run's document in the file `name`, or one around the Scenario in it."""
    from simulator.runs.custom_systems import folder
    from simulator.runs.custom_systems.keys import custom_scenario
    from simulator.runs.runs.documents import FORMAT, check_document
    from simulator.scenarios.checked import loaded
    from simulator.scenarios.document import parse

    if custom := custom_scenario(name):
        return {"scenario": custom.document()}
    if file := builtin_files().get(name):
        return {"scenario": parse(file.read_bytes()).document()}
    check_name(name, folder.scenarios())
    text = sys.stdin.buffer.read() if name == "-" else Path(name).read_bytes()
    if f'"{FORMAT}"'.encode() not in text:
        return {"scenario": loaded(text)}
    try:
        return check_document(json.loads(text))  # with recordings it is larger than a Scenario may be
    except (json.JSONDecodeError, UnicodeDecodeError) as trouble:
        raise CommandError(f"{name} is not valid JSON: {trouble}.") from None
