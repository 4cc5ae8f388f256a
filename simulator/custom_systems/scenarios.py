"""The scenarios in the folder of custom systems. A system without one gets a default, so that it can be run immediately."""

import json
from collections.abc import Mapping
from pathlib import Path

from simulator.custom_systems import files
from simulator.custom_systems.load_errors import LoadError, error_at, line_of
from simulator.engine.system import System, system_keys
from simulator.engine.words import N_
from simulator.scenarios.default_scenario import default_scenario
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.files import builtin_files
from simulator.scenarios.json_lines import line_of_field
from simulator.scenarios.mistake import Mistake, Phrase


def scenarios_of(folder: Path, systems: Mapping[str, System]) -> tuple[dict[str, ScenarioDocument], dict[str, LoadError]]:
    """The valid scenarios by key, and the errors by file name."""
    found: dict[str, ScenarioDocument] = {}
    errors: dict[str, LoadError] = {}
    for file in files.scenarios(folder):
        try:
            if file.stem in builtin_files(system_keys()):
                raise Mistake("", Phrase(N_("{name} conflicts with a built-in name in distviz. Rename the file."), name=file.stem))
            found[file.stem] = parse(file.read_bytes())
        except Mistake as problem:
            errors[file.name] = error_at(folder, file, _line(file, problem), problem.sentence, module=file.name)
    covered = {document.system for document in found.values()}
    for name, system in systems.items():
        if name in covered:
            continue
        try:
            found[_free(name.replace("_", "-"), found)] = default_scenario(system)
        except Mistake as problem:  # for example, a title that is too long
            file = files.modules(folder)[name]
            errors[name] = error_at(folder, file, line_of(file, problem.field), problem.sentence, module=name)
    return found, errors


def _free(key: str, found: Mapping[str, ScenarioDocument]) -> str:
    return f"{key}-first" if key in found or key in builtin_files(system_keys()) else key


def _line(file: Path, problem: Mistake) -> int:
    """The line of a JSON file that a validation error refers to."""
    try:
        content = file.read_bytes()
        json.loads(content)
    except json.JSONDecodeError as failure:
        return failure.lineno
    except (ValueError, RecursionError):  # not text, a number with thousands of digits, or nested too deeply
        return 1
    return line_of_field(content.decode(json.detect_encoding(content), "replace"), problem.field)
