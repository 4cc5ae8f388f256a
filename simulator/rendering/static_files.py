"""Finds the browser's files by their static names, such as `distviz/main.js`."""

from collections.abc import Callable
from pathlib import Path

_TOP = Path(__file__).resolve().parents[2]
_INSTALLED = _TOP / "distviz" / "site" / "static"
FOLDER = _INSTALLED if _INSTALLED.is_dir() else _TOP / "static"
"""Next to the code in a checkout, and inside the package `distviz` in a wheel."""

_finders: list[Callable[[str], str | None]] = []


def use_finder(finder: Callable[[str], str | None]) -> None:
    """From now on, let a server's `finder` give the path of each file. It may know further folders."""
    _finders[:] = [finder]


def exists(name: str) -> bool:
    """Whether there is such a file."""
    return _path(name).is_file()


def read(name: str) -> str:
    """The text of a file."""
    return _path(name).read_text(encoding="utf-8")


def _path(name: str) -> Path:
    found = _finders[0](name) if _finders else None
    return Path(found) if found else FOLDER / name
