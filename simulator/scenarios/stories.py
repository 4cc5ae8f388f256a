"""Whose story a Scenario tells: programs and forms take a built-in Scenario, change its options, and send its beats along."""

import json
from functools import cache
from hashlib import sha256
from pathlib import Path
from typing import Any

from simulator.engine.clock import ns_from_s
from simulator.engine.system import registered
from simulator.scenarios.action_validation import check_actions
from simulator.scenarios.checked import checked, loaded
from simulator.scenarios.files import BUILTIN, json_files, system_folders


def borrowed(beats: list[dict[str, Any]], played: dict[str, Any]) -> bool:
    """Whether `beats` are those of a built-in Scenario in which something else happens.

    played: what decides what happens, checked and with all defaults: system, config, seed, duration_s and actions.
    """
    original = _told().get(_signature(beats))
    return original is not None and _in_order(_played(original)) != _in_order(played)


def _in_order(played: dict[str, Any]) -> dict[str, Any]:
    """Forms sort the actions by time, which changes nothing in the run."""
    return played | {"actions": sorted(played["actions"], key=lambda action: action["at_ns"])}


def _signature(beats: list[dict[str, Any]]) -> str:
    return sha256(json.dumps([beat["text"] for beat in beats], sort_keys=True).encode()).hexdigest()[:16]


@cache
def _told() -> dict[str, Path]:
    """The files of the built-in Scenarios by the signature of their beats, also in the wordings of earlier versions."""
    documents = {file: json.loads(file.read_text(encoding="utf-8")) for file in json_files(system_folders())}
    by_key = {file.stem: file for file in documents}
    former = {signature: by_key[key] for signature, key in json.loads((BUILTIN / "former_beats.json").read_bytes()).items()}
    return former | {_signature(document["beats"]): file for file, document in documents.items() if document.get("beats")}


@cache
def _played(file: Path) -> dict[str, Any]:
    raw = loaded(file.read_bytes())
    facts = registered()[raw["system"]]
    options = checked(facts.config, raw.get("config", {}), "config")
    duration_s = raw.get("duration_s", 60)
    actions = check_actions(facts, options, raw.get("actions", ()), ns_from_s(duration_s))
    return {"system": raw["system"], "config": options.model_dump(mode="json"), "seed": raw.get("seed", 1), "duration_s": duration_s,
            "actions": [action.document() for action in actions]}
