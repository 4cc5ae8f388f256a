"""Imports the modules of a folder, validates what they register, and collects their errors."""

import sys
from collections.abc import Callable
from contextlib import AbstractContextManager, nullcontext
from functools import partial
from importlib import import_module, invalidate_caches
from importlib.machinery import SOURCE_SUFFIXES, FileFinder, SourceFileLoader
from importlib.util import find_spec
from pathlib import Path
from re import fullmatch
from types import CodeType
from typing import TypeVar

from pydantic import BaseModel

from simulator.custom_systems import files, limits
from simulator.custom_systems.found import FolderContents
from simulator.custom_systems.load_errors import LoadError, error_at, error_message, line_of, locate_error
from simulator.engine.actor import Node
from simulator.engine.custom.hot_reload import staging
from simulator.engine.system import System, system_keys
from simulator.engine.words import N_
from simulator.parts.balancing.strategies import Strategy
from simulator.scenarios.checked import checked
from simulator.scenarios.mistake import Mistake, Phrase

Entry = TypeVar("Entry", System, Strategy)

NAME = r"[a-z][a-z0-9_]{0,39}"
MESSAGES = {
    "name": N_("A module name must start with a letter and contain only lower-case letters, digits and _, up to 40 characters."),
    "taken": N_("{name} is already the name of a Python module or an installed package. Rename the file."),
    "known": N_("{name} conflicts with a built-in name in distviz. Rename the file."),
    "cast": N_("The decorated function must return a mapping from node names to classes, such as {example}."),
}


def load(folder: Path, old: FolderContents) -> FolderContents:
    """Reimport every module of `folder`, replacing those in `old`."""
    import_module("simulator.systems")  # first, so that the folder cannot take the name of a built-in system or a plugin
    found = FolderContents()
    _unload(folder)
    _add_to_path(folder, found.sources)
    with staging() as systems, _collect_strategies(folder, old) as strategies:
        for name, file in files.modules(folder).items():
            problem = _misnamed(folder, name, file) or _guarded(folder, name, found.sources, partial(import_module, name))
            if problem is None and name in systems and name in system_keys() and name not in old.systems:
                problem = error_at(folder, file, 1, Phrase(MESSAGES["known"], name=name), [])
            if problem is not None:
                found.errors[name] = problem
    found.systems = _valid(folder, systems, found)
    found.strategies = _valid(folder, strategies, found)
    return found


def forget(folder: Path) -> None:
    """Take a folder that was loaded off the import path, so that another one can have modules of the same names."""
    _unload(folder)
    sys.path[:] = [path for path in sys.path if path != str(folder)]


def _collect_strategies(folder: Path, old: FolderContents) -> AbstractContextManager[dict[str, Strategy]]:
    """Collects the folder's strategies. That imports the built-in ones and NumPy, so a folder that cannot have any skips it."""
    if not files.mentions(folder, b"strateg"):
        return nullcontext({})
    from simulator.parts.balancing import hot_reload

    return hot_reload.collect_registrations(old.strategies)


def _valid(folder: Path, entries: dict[str, Entry], found: FolderContents) -> dict[str, Entry]:
    """The registered entries that pass validation. The errors of the others are added to `found`."""
    valid = {}
    for name, entry in entries.items():
        if name not in files.modules(folder):
            continue  # registered by a helper module, which only its importers may register
        if name not in found.errors and (problem := _validate(folder, name, entry, found.sources)):
            found.errors[name] = problem
        if name not in found.errors:
            valid[name] = entry
    return valid


class _SourceOnlyLoader(SourceFileLoader):
    """Always compiles from source. Cached bytecode is validated by a modification time with a resolution of one second."""

    sources: dict[str, list[str]]

    def get_code(self, fullname: str) -> CodeType:
        path = self.get_filename(fullname)
        content = self.get_data(path)
        self.sources[path] = content.decode("utf-8", "replace").splitlines()
        return self.source_to_code(content, path)


_hooks: list[Callable[[str], FileFinder]] = []


def _add_to_path(folder: Path, sources: dict[str, list[str]]) -> None:
    """Append `folder` to the import path. It stays there for imports that handlers make at run time."""
    loader = type("Fresh", (_SourceOnlyLoader,), {"sources": sources})

    def hook(path: str) -> FileFinder:
        if not files.is_inside(path, folder):
            raise ImportError(path)
        return FileFinder(path, (loader, SOURCE_SUFFIXES))

    sys.path_hooks[:] = [hook, *(path_hook for path_hook in sys.path_hooks if path_hook not in _hooks)]
    _hooks[:] = [hook]
    sys.path[:] = [path for path in sys.path if path != str(folder)] + [str(folder)]
    for path in [path for path in sys.path_importer_cache if files.is_inside(path, folder)]:
        del sys.path_importer_cache[path]
    invalidate_caches()


def _unload(folder: Path) -> None:
    for name, module in list(sys.modules.items()):
        if files.is_inside(getattr(module, "__file__", None) or "", folder):
            del sys.modules[name]


def _misnamed(folder: Path, name: str, file: Path) -> LoadError | None:
    """An error if the module's name is invalid or is shadowed by another module."""
    if not fullmatch(NAME, name):
        return error_at(folder, file, 1, Phrase(MESSAGES["name"]), [])
    spec = find_spec(name)
    if spec is None or spec.origin != str(file):
        return error_at(folder, file, 1, Phrase(MESSAGES["taken"], name=name), [])
    return None


def _validate(folder: Path, name: str, entry: System | Strategy, sources: dict[str, list[str]]) -> LoadError | None:
    """An error if the default config of a system or strategy is invalid, or does not produce valid nodes."""
    file = files.modules(folder)[name]
    try:
        return _guarded(folder, name, sources, lambda: _instantiate(entry))
    except Mistake as problem:
        option = problem.field.rpartition(".")[2]
        return error_at(folder, file, line_of(file, option), problem.sentence)


def _instantiate(entry: System | Strategy) -> None:
    """Validate the default config as the form would, and build its cast of nodes. Raises Mistake for an invalid option."""
    config: type[BaseModel] = entry.config
    config.model_json_schema()
    options = checked(config, config().model_dump(mode="json"), "config")
    if isinstance(entry, System) and entry.actors.cast is not None:
        nodes = entry.actors.cast(options)
        kinds = list(nodes.values()) if isinstance(nodes, dict) else []
        if not kinds or not all(isinstance(kind, type) and issubclass(kind, Node) for kind in kinds):
            raise Mistake(f"config.{entry.actors.cast.__name__}", Phrase(MESSAGES["cast"], example='{"node-0": Server}'))


def _guarded(folder: Path, name: str, sources: dict[str, list[str]], work: Callable[[], object]) -> LoadError | None:
    """Call `work` under the watchdog, and convert an exception from custom code to a LoadError."""
    try:
        with limits.loading(folder):
            work()
    except Mistake:
        raise
    except (Exception, SystemExit) as error:  # user code may raise anything
        return locate_error(error, folder, sources, name) or error_at(
            folder, files.modules(folder)[name], 1, error_message(error), module=name
        )
    return None
