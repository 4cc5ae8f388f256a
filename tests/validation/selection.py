"""Chooses cases by name for the command line, and prepares Django for the comparison."""

import os
from collections.abc import Iterable
from fnmatch import fnmatchcase

import django


def selected(names: Iterable[str], patterns: list[str]) -> list[str]:
    """The names that match a pattern, or all of them without patterns. Exits if a pattern matches nothing."""
    names, patterns = list(names), [pattern for text in patterns for pattern in text.split(",") if pattern]
    for pattern in patterns:
        if not any(fnmatchcase(name, pattern) for name in names):
            raise SystemExit(f"No case matches {pattern}. The cases are: {', '.join(names)}.")
    return [name for name in names if not patterns or any(fnmatchcase(name, pattern) for pattern in patterns)]


def set_up_django() -> None:
    """`simulate` needs no database, but its modules import the models."""
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "distviz.settings")
    django.setup()
