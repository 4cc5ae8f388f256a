"""The folder of one's own systems, as this process knows it. Whoever begins something asks for `refresh` first: a page, a task."""

from dataclasses import dataclass, field
from pathlib import Path
from threading import Lock
from typing import TYPE_CHECKING, Any

from django.conf import settings

from simulator.engine import ENGINE_VERSION
from simulator.engine import system as systems
from simulator.engine.checked_node import NodeError
from simulator.engine.hot_reload import clear_derived
from simulator.runs import Phrase
from simulator.runs.custom_systems import files
from simulator.runs.custom_systems.found import Found
from simulator.runs.custom_systems.load_errors import Slip, broken, raised, slip_of

if TYPE_CHECKING:
    from simulator.scenarios.document import ScenarioDocument

JSON = dict[str, Any]
LOADED_AT_MOST = 3
VERSION_AT_MOST = 8
"""Characters of an engine's version in the database."""


@dataclass
class Folder:
    """What was loaded of the folder `path` when its files had that `stamp`.

    `found` has what can be used; of a module that is broken now, what it was before: pages can still show it. `codes`: see files.code.
    `stored`: whether the database has its Scenarios.
    """

    path: Path
    stamp: str = ""
    found: Found = field(default_factory=Found)
    codes: dict[str, str] = field(default_factory=dict)
    scenarios: dict[str, "ScenarioDocument"] = field(default_factory=dict)
    stored: bool = False


_known: list[Folder] = []
_one_at_a_time = Lock()


def refresh(path: Path | None = None) -> bool:
    """Use the files of the folder as they are now; whether anything has changed. `path`: instead of the one in the settings."""
    if path is None and not settings.DISTVIZ_SYSTEMS:
        return False
    folder = (path or Path(settings.DISTVIZ_SYSTEMS)).resolve()
    with _one_at_a_time:
        for attempt in range(LOADED_AT_MOST):  # again where a file was saved meanwhile: its code must be what its digits stand for
            before = _known[0] if _known else Folder(folder)
            stamp = files.stamp(folder)
            if (before.path, before.stamp) == (folder, stamp):
                return attempt > 0
            _known[:] = [_loaded(folder, stamp, before.found)]
    return True


def _loaded(folder: Path, stamp: str, old: Found) -> Folder:
    """Offer what the files hold now in the place of what was offered before."""
    from simulator.parts.balancing import hot_reload
    from simulator.runs.custom_systems.loading import load  # with all systems, for which others do not wait
    from simulator.runs.custom_systems.scenarios import scenarios_of

    found = load(folder, old)
    found.systems |= {name: one for name, one in old.systems.items() if name in found.slips}
    found.strategies |= {name: one for name, one in old.strategies.items() if name in found.slips}
    systems.exchange(old.systems, found.systems)
    if old.strategies or found.strategies:
        hot_reload.exchange(old.strategies, found.strategies)
    clear_derived()
    made = Folder(folder, stamp, found, {name: files.code(folder, name) for name in files.modules(folder)})
    made.scenarios, slips = scenarios_of(folder, found.systems)
    found.slips |= slips
    return made


def current() -> Folder | None:
    """The folder, as it was at the last `refresh`; None without one."""
    return _known[0] if _known else None


def scenarios() -> dict[str, "ScenarioDocument"]:
    """Its Scenarios, by key."""
    return _known[0].scenarios if _known else {}


def slips() -> list[Slip]:
    """All that is wrong in the folder."""
    return list(broken(_known[0].found.slips)) if _known else []


def file_of(name: str) -> Path | None:
    """Where the system or the strategy called `name` lies in the folder; None for all others."""
    return files.modules(_known[0].path).get(name) if _known and name in _known[0].codes else None


def engine_of(document: JSON) -> str:
    """What computes a Scenario now: the engine, and for a system or a strategy of the folder some digits that stand for its code."""
    name = _own(document)
    return f"{ENGINE_VERSION}+{_known[0].codes[name]}"[:VERSION_AT_MOST] if name else ENGINE_VERSION


def needs_sound(document: JSON) -> None:
    """Mistake where the system or the strategy that a Scenario asks for cannot be used as its file is now."""
    name = _own(document)
    slip = _known[0].found.slips.get(name) if name else None
    if slip is not None:
        raise slip.mistake()


def folder_of(document: JSON) -> Path | None:
    """The folder, where a Scenario runs code of it."""
    return _known[0].path if _own(document) else None


def blamed(error: BaseException) -> Phrase | None:
    """What is to be said of an error that code of the folder raised, or of any custom node that breaks a rule; None of all others."""
    slip = slip_of(error, _known[0].path, _known[0].found.sources) if _known else None
    if slip is None and isinstance(error, NodeError):
        return raised(error)
    return slip.sentence() if slip else None


def _own(document: JSON) -> str:
    """The module of the folder that decides what a Scenario computes; "" where none does."""
    if not _known:
        return ""
    strategy = document.get("config", {}).get("strategy")
    names = [document["system"], strategy.get("name") if isinstance(strategy, dict) else None]
    return next((name for name in names if name in _known[0].codes), "")
