"""Runs the conformance checks on the folder of custom systems. Needs neither Django's setup nor a database."""

import re
from collections.abc import Callable, Sequence
from contextlib import redirect_stdout
from importlib import import_module
from io import StringIO
from pathlib import Path

from simulator.conformance import CheckResult, Finding, Location, Report, check_strategy, check_system
from simulator.conformance.checks import Progress, check_arguments
from simulator.custom_systems import folder
from simulator.custom_systems.load_errors import LoadError, distinct_errors
from simulator.engine.system import system_keys
from simulator.engine.words import N_
from simulator.parts.balancing.strategies import strategies
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.spelling import did_you_mean

ADVICE = {".py": "Fix the file: nothing in it can run until it loads.", ".json": "The scenario was refused: update the file or delete it."}


def check_folder(
    path: Path | None, keys: Sequence[str] = (), seeds: int | None = None, begin: Callable[[str], Progress | None] = lambda _key: None
) -> list[Report]:
    """A report for each file that failed to load, then for each system and strategy in `keys`, or in the folder if there are no keys.

    `keys` may also name installed systems. `begin(key)` is called before each, and may return a progress callback.
    Raises Mistake if there is nothing to check, or if a key is unknown.
    """
    check_arguments(seeds)
    import_module("simulator.systems")
    loaded = _load(path)
    errors = loaded.found.errors
    own = [name for name in (*loaded.found.systems, *loaded.found.strategies) if name not in errors]
    names = list(dict.fromkeys(_resolve(key, loaded) for key in keys)) or own
    if not names and not errors:
        raise Mistake(
            "systems",
            f"{path} has no system or strategy. Generate one with: distviz new-system NAME --systems {path}"
            if path
            else "Name a folder with --systems DIR, or the key of an installed system.",
        )
    selected = {name: error for name, error in errors.items() if _is_relevant(loaded, name, error, names if keys else None)}
    reports = [_file_report(loaded.path, error) for error in distinct_errors(selected)]
    for name in (name for name in names if name not in errors):
        if name in loaded.found.strategies or name not in system_keys():
            reports.append(check_strategy(name, progress=begin(name)))
        else:
            scenarios = {key: document for key, document in loaded.scenarios.items() if document.system == name}
            reports.append(check_system(name, scenarios if name in own else None, seeds=seeds, progress=begin(name)))
    return reports


def _load(path: Path | None) -> folder.Folder:
    if path is not None and not path.is_dir():
        hint = f" Pass the folder that holds it: --systems {path.parent}" if path.is_file() else ""
        raise Mistake("systems", Phrase(N_("{path} is not a folder.{hint}"), path=str(path), hint=hint))
    if path is None:
        return folder.current() or folder.Folder(Path())
    with redirect_stdout(StringIO()):  # a module may print when it is imported
        folder.refresh(path)
    return folder.current() or folder.Folder(path)


def _resolve(key: str, loaded: folder.Folder) -> str:
    """The name of the system or strategy that `key` means. A file's name and a scenario's key are accepted too."""
    stem = key.removesuffix(".py")
    known = [*system_keys(), *strategies(), *(name for name in loaded.found.errors if not name.endswith(".json"))]
    for name in (stem, stem.replace("-", "_")):
        if name in known:
            return name
    if key in loaded.scenarios:
        return loaded.scenarios[key].system
    if stem in loaded.codes:
        sentence = N_("{name}.py registers nothing: it has no function that is decorated with @actors or @strategy.")
        raise Mistake("key", Phrase(sentence, name=stem))
    if Path(key).exists():
        sentence = N_("{name} is a path. Pass the folder with --systems, and optionally the name of a system in it.")
        raise Mistake("key", Phrase(sentence, name=key))
    own = [*loaded.found.systems, *loaded.found.strategies]
    listed = f"The folder has: {', '.join(own)}." if own else f"The systems are: {', '.join(system_keys())}."
    raise Mistake("key", Phrase(N_("There is no system or strategy {name}. {hint}"), name=key, hint=did_you_mean(key, known) or listed))


def _is_relevant(loaded: folder.Folder, name: str, error: LoadError, names: list[str] | None) -> bool:
    """Whether the error concerns one of `names`. A scenario's does not count while its system is broken."""
    if not name.endswith(".json"):
        return names is None or name in names
    text = (loaded.path / error.file).read_text(encoding="utf-8", errors="replace")
    found = re.search(r'"system"\s*:\s*"([^"]*)"', text)
    system = found[1].replace("-", "_") if found else None
    return system not in loaded.found.errors and (names is None or system is None or system in names)


def _file_report(path: Path, error: LoadError) -> Report:
    location = Location(str(path / error.file), error.line, error.text)
    finding = Finding("failure", str(error.message), ADVICE.get(Path(error.file).suffix, ""), location)
    return Report(error.file, "file", (CheckResult("loading", "The file loads", (finding,)),))
