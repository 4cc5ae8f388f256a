"""The version of distviz, and the command lines that ask for it."""

import tomllib
from importlib import metadata
from itertools import takewhile

from distviz import places


def version() -> str:
    """The version of the installed package, or the one in a checkout's pyproject.toml."""
    if places.INSTALLED:
        return metadata.version("distviz")
    project = tomllib.loads((places.PACKAGE.parent / "pyproject.toml").read_text(encoding="utf-8"))
    return f"{project['project']['version']} (checkout)"


def asks_for_version(words: list[str]) -> bool:
    """Whether the arguments are `version`, or contain `--version` or an abbreviation of it. Django would print its own version."""
    options = takewhile(lambda word: word != "--", words)
    return words[:1] == ["version"] or any(word.startswith("--vers") and "--version".startswith(word) for word in options)
