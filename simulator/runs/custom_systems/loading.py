"""Imports the modules of a folder, validates what they register, and collects their errors."""

import sys
from collections.abc import Callable
from importlib import import_module, invalidate_caches
from importlib.machinery import SOURCE_SUFFIXES, FileFinder, SourceFileLoader
from importlib.util import find_spec
from pathlib import Path
from re import fullmatch
from types import CodeType
from typing import Any

from simulator.engine.actor import Node
from simulator.engine.hot_reload import staging
from simulator.engine.system import System, registered
from simulator.engine.words import N_
from simulator.parts.balancing import hot_reload
from simulator.parts.balancing.strategies import Strategy
from simulator.runs import Mistake, Phrase
from simulator.runs.custom_systems import files, limits
from simulator.runs.custom_systems.found import Found
from simulator.runs.custom_systems.load_errors import Slip, line_of, raised, slip_at, slip_of
from simulator.scenarios.checked import checked

NAME = r"[a-z][a-z0-9_]{0,39}"
SAID = {
    "name": N_("A module name must start with a letter and contain only lower-case letters, digits and _, up to 40 characters."),
    "taken": N_("{name} is already the name of a Python module or an installed package. Rename the file."),
    "known": N_("{name} conflicts with a built-in name in distviz. Rename the file."),
    "cast": N_("The decorated function must return a mapping from node names to classes, such as {example}."),
}


def load(folder: Path, old: Found) -> Found:
    """Reimport every module of `folder`, replacing those in `old`."""
    found = Found()
    _forget(folder)
    _look_in(folder, found.sources)
    with staging() as systems, hot_reload.apart(old.strategies) as strategies:
        for name, file in files.modules(folder).items():
            slip = _misnamed(folder, name, file) or _import(folder, name, found.sources)
            if slip is None and name in systems and name in registered().keys() - old.systems.keys():
                slip = slip_at(folder, file, 1, Phrase(SAID["known"], name=name), [])
            if slip is not None:
                found.slips[name] = slip
    registers: list[tuple[dict[str, Any], dict[str, Any]]] = [(systems, found.systems), (strategies, found.strategies)]
    for new, good in registers:
        for name, entry in new.items():
            if name not in files.modules(folder):
                continue  # registered by a helper module, which only its importers may register
            if name not in found.slips and (slip := _tried(folder, name, entry, found.sources)):
                found.slips[name] = slip
            if name not in found.slips:
                good[name] = entry
    return found


class _Fresh(SourceFileLoader):
    """Always compiles from source. Cached bytecode is validated by a modification time with a resolution of one second."""

    sources: dict[str, list[str]]

    def get_code(self, fullname: str) -> CodeType:
        path = self.get_filename(fullname)
        content = self.get_data(path)
        self.sources[path] = content.decode("utf-8", "replace").splitlines()
        return self.source_to_code(content, path)


_hooks: list[Callable[[str], FileFinder]] = []


def _look_in(folder: Path, sources: dict[str, list[str]]) -> None:
    """Append `folder` to the import path. It stays there for imports that handlers make at run time."""
    loader = type("Fresh", (_Fresh,), {"sources": sources})

    def hook(path: str) -> FileFinder:
        if not files.lies_in(path, folder):
            raise ImportError(path)
        return FileFinder(path, (loader, SOURCE_SUFFIXES))

    sys.path_hooks[:] = [hook, *(path_hook for path_hook in sys.path_hooks if path_hook not in _hooks)]
    _hooks[:] = [hook]
    sys.path[:] = [path for path in sys.path if path != str(folder)] + [str(folder)]
    for path in [path for path in sys.path_importer_cache if files.lies_in(path, folder)]:
        del sys.path_importer_cache[path]
    invalidate_caches()


def _forget(folder: Path) -> None:
    for name, module in list(sys.modules.items()):
        if files.lies_in(getattr(module, "__file__", None) or "", folder):
            del sys.modules[name]


def _misnamed(folder: Path, name: str, file: Path) -> Slip | None:
    """An error if the module's name is invalid or is shadowed by another module."""
    if not fullmatch(NAME, name):
        return slip_at(folder, file, 1, Phrase(SAID["name"]), [])
    spec = find_spec(name)
    if spec is None or spec.origin != str(file):
        return slip_at(folder, file, 1, Phrase(SAID["taken"], name=name), [])
    return None


def _import(folder: Path, name: str, sources: dict[str, list[str]]) -> Slip | None:
    return _told(folder, name, sources, lambda: import_module(name))


def _tried(folder: Path, name: str, entry: System | Strategy, sources: dict[str, list[str]]) -> Slip | None:
    """An error if the default config of a system or strategy is invalid, or does not produce valid nodes."""
    file = files.modules(folder)[name]
    try:
        return _told(folder, name, sources, lambda: _begin(entry))
    except Mistake as slip:
        option = slip.field.rpartition(".")[2]
        return slip_at(folder, file, line_of(file, option), slip.sentence if isinstance(slip.sentence, Phrase) else Phrase(slip.sentence))


def _begin(entry: System | Strategy) -> None:
    """Validate the default config as the form would, and build its cast of nodes. Raises Mistake for an invalid option."""
    config: Any = entry.config
    config.model_json_schema()
    options = checked(config, config().model_dump(mode="json"), "config")
    if isinstance(entry, System) and entry.cast is not None:
        nodes = entry.cast(options)
        kinds = list(nodes.values()) if isinstance(nodes, dict) else []
        if not kinds or not all(isinstance(kind, type) and issubclass(kind, Node) for kind in kinds):
            raise Mistake(f"config.{entry.cast.__name__}", Phrase(SAID["cast"], example='{"node-0": Server}'))


def _told(folder: Path, name: str, sources: dict[str, list[str]], work: Callable[[], Any]) -> Slip | None:
    """Call `work` under the watchdog, and convert an exception from custom code to a LoadError."""
    try:
        with limits.loading(folder):
            work()
    except Mistake:
        raise
    except (Exception, SystemExit) as error:  # user code may raise anything
        return slip_of(error, folder, sources, name) or slip_at(folder, files.modules(folder)[name], 1, raised(error), module=name)
    return None
