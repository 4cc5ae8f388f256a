"""Detects beats and other texts that were copied from a built-in scenario, and may no longer be true once its setup is changed."""

import json
from collections.abc import Mapping
from functools import cache
from hashlib import sha256
from operator import itemgetter
from pathlib import Path
from typing import TypedDict, cast

from simulator.engine.clock import ns_from_s
from simulator.engine.system import system_named
from simulator.scenarios.action_validation import check_actions
from simulator.scenarios.checked import checked, loaded
from simulator.scenarios.document_json import ScenarioJson
from simulator.scenarios.files import BUILTIN, json_files, system_folders

TEXTS = ("title", "summary", "text", "watch_for")


class Setup(TypedDict):
    """The parts of a scenario that decide what happens in a run."""

    system: str
    config: dict[str, object]
    seed: int
    duration_s: float
    actions: list[dict[str, object]]


def borrowed(beats: list[dict[str, object]], setup: Setup) -> bool:
    """Whether `beats` come from a built-in scenario with a different setup.

    `setup` has system, config, seed, duration_s and actions, validated and with all defaults.
    """
    signature = _signature(beats)
    original = _files_of_system(setup["system"]).get(signature) or _files_by_beats().get(signature)  # usually the first has it
    return original is not None and _in_order(_setup_of(original)) != _in_order(setup)


def inherited_texts(document: Mapping[str, object]) -> list[str]:
    """The names of the texts of `document` that are those of a built-in scenario of its system, in all languages or in one."""
    originals = _texts_of_system(str(document["system"]))
    return [name for name in TEXTS if document.get(name) and document[name] in originals[name]]


@cache
def _texts_of_system(system: str) -> dict[str, list[object]]:
    files = json_files([folder for folder in system_folders() if folder.name == system])
    documents = [json.loads(file.read_bytes()) for file in files]
    written = {name: [document[name] for document in documents if name in document] for name in TEXTS}
    return {
        name: [*texts, *(version for text in texts if isinstance(text, dict) for version in text.values())]
        for name, texts in written.items()
    }


def _in_order(setup: Setup) -> Setup:
    """Sort the actions by time, as the forms do. That changes nothing in the run."""
    return setup | {"actions": sorted(setup["actions"], key=itemgetter("at_ns"))}


def _signature(beats: list[dict[str, object]]) -> str:
    return sha256(json.dumps([beat["text"] for beat in beats], sort_keys=True).encode()).hexdigest()[:16]


@cache
def _files_by_beats() -> dict[str, Path]:
    """The files of the built-in Scenarios by the signature of their beats, also in the wordings of earlier versions."""
    files = json_files(system_folders())
    by_key = {file.stem: file for file in files}
    former = {signature: by_key[key] for signature, key in json.loads((BUILTIN / "former_beats.json").read_bytes()).items()}
    return former | _by_signature(files)


@cache
def _files_of_system(system: str) -> dict[str, Path]:
    return _by_signature(json_files([folder for folder in system_folders() if folder.name == system]))


def _by_signature(files: list[Path]) -> dict[str, Path]:
    documents = {file: json.loads(file.read_text(encoding="utf-8")) for file in files}
    return {_signature(document["beats"]): file for file, document in documents.items() if document.get("beats")}


@cache
def _setup_of(file: Path) -> Setup:
    raw = cast(ScenarioJson, loaded(file.read_bytes()))
    facts = system_named(raw["system"])
    options = checked(facts.config, raw.get("config", {}), "config")
    duration_s = raw.get("duration_s", 60)
    actions = check_actions(facts, options, raw.get("actions", ()), ns_from_s(duration_s))
    return {
        "system": raw["system"],
        "config": options.model_dump(mode="json"),
        "seed": raw.get("seed", 1),
        "duration_s": duration_s,
        "actions": [action.document() for action in actions],
    }
