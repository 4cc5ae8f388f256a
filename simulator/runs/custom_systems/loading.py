"""Imports the modules of a folder as they are now, tries what they register, and keeps whatever is wrong with them."""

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
    """Import every module of `folder` anew, in the place of what is in `old`."""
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
        for name, one in new.items():
            if name not in files.modules(folder):
                continue  # of a part that others import: it is theirs to register
            if name not in found.slips and (slip := _tried(folder, name, one, found.sources)):
                found.slips[name] = slip
            if name not in found.slips:
                good[name] = one
    return found


class _Fresh(SourceFileLoader):
    """Compiles what the file says now: bytecode on disk is told apart by the second in which its file was saved."""

    sources: dict[str, list[str]]

    def get_code(self, fullname: str) -> CodeType:
        path = self.get_filename(fullname)
        content = self.get_data(path)
        self.sources[path] = content.decode("utf-8", "replace").splitlines()
        return self.source_to_code(content, path)


_hooks: list[Callable[[str], FileFinder]] = []


def _look_in(folder: Path, sources: dict[str, list[str]]) -> None:
    """Have modules found in `folder`, after all others; also those that a handler imports when it runs."""
    loader = type("Fresh", (_Fresh,), {"sources": sources})

    def hook(path: str) -> FileFinder:
        if not files.lies_in(path, folder):
            raise ImportError(path)
        return FileFinder(path, (loader, SOURCE_SUFFIXES))

    sys.path_hooks[:] = [hook, *(one for one in sys.path_hooks if one not in _hooks)]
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
    """What is wrong with the name of a module: Python must be able to import it, and find no other."""
    if not fullmatch(NAME, name):
        return slip_at(folder, file, 1, Phrase(SAID["name"]), [])
    spec = find_spec(name)
    if spec is None or spec.origin != str(file):
        return slip_at(folder, file, 1, Phrase(SAID["taken"], name=name), [])
    return None


def _import(folder: Path, name: str, sources: dict[str, list[str]]) -> Slip | None:
    return _told(folder, name, sources, lambda: import_module(name))


def _tried(folder: Path, name: str, one: System | Strategy, sources: dict[str, list[str]]) -> Slip | None:
    """What is wrong with the Config of a system or a strategy, or with the nodes that it asks for."""
    file = files.modules(folder)[name]
    try:
        return _told(folder, name, sources, lambda: _begin(one))
    except Mistake as slip:
        option = slip.field.rpartition(".")[2]
        return slip_at(folder, file, line_of(file, option), slip.sentence if isinstance(slip.sentence, Phrase) else Phrase(slip.sentence))


def _begin(one: System | Strategy) -> None:
    """Make the usual Config as a form would, and ask for its nodes. Mistake where an option cannot be what it is."""
    config: Any = one.config
    config.model_json_schema()
    options = checked(config, config().model_dump(mode="json"), "config")
    if isinstance(one, System) and one.cast is not None:
        nodes = one.cast(options)
        kinds = list(nodes.values()) if isinstance(nodes, dict) else []
        if not kinds or not all(isinstance(kind, type) and issubclass(kind, Node) for kind in kinds):
            raise Mistake(f"config.{one.cast.__name__}", Phrase(SAID["cast"], example='{"node-0": Server}'))


def _told(folder: Path, name: str, sources: dict[str, list[str]], work: Callable[[], Any]) -> Slip | None:
    """Do it; where code of the folder fails, say where."""
    try:
        with limits.loading(folder):
            work()
    except Mistake:
        raise
    except (Exception, SystemExit) as error:  # somebody's own code: whatever it raises is told to them
        return slip_of(error, folder, sources, name) or slip_at(folder, files.modules(folder)[name], 1, raised(error), module=name)
    return None
