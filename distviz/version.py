"""The version of distviz, and the command lines that ask for it."""

from itertools import takewhile

from distviz import places


def number() -> str:
    """The version of the installed package, or the one in a checkout's pyproject.toml."""
    import tomllib  # these take 30 ms, and every command imports this module
    from importlib import metadata

    if places.INSTALLED:
        return metadata.version("distviz")
    return str(tomllib.loads((places.PACKAGE.parent / "pyproject.toml").read_text(encoding="utf-8"))["project"]["version"])


def version() -> str:
    """The version as the command line prints it."""
    return number() if places.INSTALLED else f"{number()} (checkout)"


def asks_for_version(words: list[str]) -> bool:
    """Whether the arguments are `version`, or contain `--version` or an abbreviation of it. Django would print its own version."""
    options = takewhile(lambda word: word != "--", words)
    return words[:1] == ["version"] or any(word.startswith("--vers") and "--version".startswith(word) for word in options)
