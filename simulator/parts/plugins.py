"""Discovers the systems and strategies that installed packages provide through entry points."""

from functools import cache
from importlib.metadata import EntryPoint, distributions, entry_points
from pathlib import Path
from types import ModuleType

SYSTEMS, STRATEGIES = "distviz.systems", "distviz.strategies"


@cache
def plugins(group: str) -> tuple[ModuleType, ...]:
    """Import the modules of an entry point group. If one fails, the ImportError names its package."""
    return tuple(_load(entry_point) for entry_point in sorted(entry_points(group=group))) if _any_installed() else ()


def folders() -> list[Path]:
    """The source location of each plugin: a package's folder or a module's file."""
    files = [Path(str(module.__file__)) for group in (SYSTEMS, STRATEGIES) for module in plugins(group)]
    return [file.parent if file.name == "__init__.py" else file for file in files]


@cache
def _any_installed() -> bool:
    """Whether a package may declare a plugin. Parsing all entry points takes five times as long, for each group."""
    return any("distviz." in (package.read_text("entry_points.txt") or "") for package in distributions())


def _load(entry_point: EntryPoint) -> ModuleType:
    try:
        return entry_point.load()
    except Exception as error:
        package = entry_point.dist.name if entry_point.dist else entry_point.value
        raise ImportError(f"{package} cannot be used by distviz: {type(error).__name__} in {entry_point.value}: {error}") from error
