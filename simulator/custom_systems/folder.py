"""This process's view of the folder of custom systems. Every request and task calls `refresh` first."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from threading import Lock
from typing import TYPE_CHECKING

from simulator.custom_systems import files
from simulator.engine import ENGINE_VERSION
from simulator.engine import system as systems
from simulator.engine.custom.hot_reload import clear_derived
from simulator.engine.custom.node_warnings import NodeError
from simulator.scenarios.mistake import Phrase

if TYPE_CHECKING:  # most commands have no folder, and start more quickly without its modules
    from simulator.custom_systems.found import FolderContents
    from simulator.custom_systems.load_errors import LoadError
    from simulator.scenarios.document import ScenarioDocument

MAX_LOADED = 3
MAX_VERSION_LENGTH = 8
"""The length of the engine version column in the database."""


def _nothing_found() -> "FolderContents":
    from simulator.custom_systems.found import FolderContents

    return FolderContents()


@dataclass
class Folder:
    """The folder `path` as loaded when its files had the hash `stamp`.

    `found` keeps the last working version of a broken module, so that pages can still show it. `codes` holds the hashes from `files.code`.
    `stored` is true once the scenarios are in the database.
    """

    path: Path
    stamp: str = ""
    found: "FolderContents" = field(default_factory=_nothing_found)
    codes: dict[str, str] = field(default_factory=dict)
    scenarios: dict[str, "ScenarioDocument"] = field(default_factory=dict)
    stored: bool = False


_current: list[Folder] = []
_lock = Lock()


def refresh(path: Path | str | None = None) -> bool:
    """Reload the folder if its files have changed, and return whether they have. Without `path`, nothing happens."""
    if not path:
        return False
    folder = Path(path).resolve()
    with _lock:
        for attempt in range(MAX_LOADED):  # retry if a file was saved during loading: the code must match its hash
            before = _current[0] if _current else Folder(folder)
            stamp = files.stamp(folder)
            if (before.path, before.stamp) == (folder, stamp):
                return attempt > 0
            _current[:] = [_loaded(folder, stamp, before)]
    return True


def _loaded(folder: Path, stamp: str, before: Folder) -> Folder:
    """Load the folder, and replace the previously registered systems and strategies."""
    from simulator.custom_systems.loading import forget, load  # deferred, because it imports pydantic
    from simulator.custom_systems.scenarios import scenarios_of

    if before.path != folder:
        forget(before.path)
    old = before.found
    found = load(folder, old)
    found.systems |= {name: system for name, system in old.systems.items() if name in found.errors}
    found.strategies |= {name: strategy for name, strategy in old.strategies.items() if name in found.errors}
    systems.exchange(old.systems, found.systems)
    if old.strategies or found.strategies:
        from simulator.parts.balancing import hot_reload

        hot_reload.replace_strategies(old.strategies, found.strategies)
    clear_derived()
    loaded = Folder(folder, stamp, found, {name: files.code(folder, name) for name in files.modules(folder)})
    loaded.scenarios, errors = scenarios_of(folder, found.systems)
    found.errors |= errors
    return loaded


def current() -> Folder | None:
    """The folder as of the last `refresh`, or None if none is configured."""
    return _current[0] if _current else None


def scenarios() -> dict[str, "ScenarioDocument"]:
    """The folder's scenarios by key."""
    return _current[0].scenarios if _current else {}


def load_errors() -> list["LoadError"]:
    """The folder's load errors."""
    from simulator.custom_systems.load_errors import distinct_errors

    return list(distinct_errors(_current[0].found.errors)) if _current else []


def file_of(name: str) -> Path | None:
    """The file of the custom system or strategy `name`, or None if it is not in the folder."""
    return files.modules(_current[0].path).get(name) if _current and name in _current[0].codes else None


def engine_of(document: Mapping[str, object]) -> str:
    """The engine version for a scenario, with a source hash appended if it uses a custom system or strategy."""
    name = _custom_module(document)
    return f"{ENGINE_VERSION}+{_current[0].codes[name]}"[:MAX_VERSION_LENGTH] if name else ENGINE_VERSION


def check_loadable(document: Mapping[str, object]) -> None:
    """Raise Mistake if the scenario uses a custom system or strategy that failed to load."""
    name = _custom_module(document)
    problem = _current[0].found.errors.get(name) if name else None
    if problem is not None:
        raise problem.mistake()


def folder_of(document: Mapping[str, object]) -> Path | None:
    """The folder, if the scenario runs code from it."""
    return _current[0].path if _custom_module(document) else None


def custom_error_message(error: BaseException) -> Phrase | None:
    """A message for an error raised by custom code, or for a node that misuses the node API. None for all other errors."""
    from simulator.custom_systems.load_errors import error_message, locate_error

    problem = locate_error(error, _current[0].path, _current[0].found.sources) if _current else None
    if problem is None and isinstance(error, NodeError):
        return error_message(error)
    return problem.sentence() if problem else None


def _custom_module(document: Mapping[str, object]) -> str:
    """The name of the custom module that the scenario uses, or ""."""
    if not _current:
        return ""
    config = document.get("config")
    strategy = config.get("strategy") if isinstance(config, dict) else None
    names = [document["system"], strategy.get("name") if isinstance(strategy, dict) else None]
    return next((name for name in names if isinstance(name, str) and name in _current[0].codes), "")
