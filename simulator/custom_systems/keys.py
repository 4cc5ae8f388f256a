"""Resolves a scenario's key against the folder of custom systems."""

from pathlib import Path
from typing import TYPE_CHECKING

from simulator.custom_systems import folder
from simulator.scenarios.mistake import Mistake, Phrase

if TYPE_CHECKING:
    from simulator.scenarios.document import ScenarioDocument


def custom_scenario(key: str) -> "ScenarioDocument | None":
    """The folder's scenario with this key, or None. A system's name, with hyphens or underscores, means its default scenario.

    Raises Mistake if the key names a file of the folder that failed to load.
    """
    loaded = folder.current()
    if loaded is None:
        return None
    from simulator.engine.system import system_keys
    from simulator.scenarios.default_scenario import default_scenario
    from simulator.scenarios.files import builtin_files

    if key in loaded.scenarios:
        return loaded.scenarios[key]
    if key in builtin_files(system_keys()) or Path(key).is_file():
        return None
    module, errors = key.replace("-", "_"), loaded.found.errors
    refused = errors.get(f"{key}.json") or errors.get(module) or errors.get(key)
    if refused is not None:
        what = "The scenario {key} was refused" if refused.file.endswith(".json") else "The system {key} could not be loaded"
        raise Mistake("scenario", Phrase(what + ": {reason}", key=key, reason=refused.sentence()))
    return default_scenario(loaded.found.systems[module]) if module in loaded.found.systems else None
