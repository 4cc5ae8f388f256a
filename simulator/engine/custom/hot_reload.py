"""Hot reloading of custom systems.

The loader imports a file inside `staging()` and then publishes everything at once, so no task sees a half-registered file.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any, Protocol, TypeVar


class Cached(Protocol):
    """A function decorated with functools.cache."""

    def cache_clear(self) -> None:
        """Empty the cache."""


Entry = TypeVar("Entry")
Function = TypeVar("Function", bound=Cached)

_staged: list[dict[str, Any]] = []
_derived: list[Callable[[], None]] = []


@contextmanager
def staging() -> Iterator[dict[str, Any]]:
    """Divert all registrations into the yielded dict, by key."""
    _staged.append({})
    try:
        yield _staged[-1]
    finally:
        _staged.pop()


def is_staging() -> bool:
    """Whether the folder of custom systems is being imported."""
    return bool(_staged)


def target_registry(registry: dict[str, Entry]) -> dict[str, Entry]:
    """The dict in which to register now: the staging dict if there is one, otherwise `registry`."""
    return _staged[-1] if _staged else registry


def derived(function: Function) -> Function:
    """Decorator for a cached function that depends on the registry, so that `clear_derived` empties its cache."""
    _derived.append(function.cache_clear)
    return function


def clear_derived() -> None:
    """Empty all caches that depend on the registry. Call it after the registry has changed."""
    for clear in _derived:
        clear()
