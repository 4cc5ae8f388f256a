"""Systems that come, change and go while distviz runs: those in a folder of one's own.

Whoever loads them does so `apart`, and offers all of them at once: nobody ever sees half of what a file registers.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any, Protocol, TypeVar


class Kept(Protocol):
    """A function with a cache, as functools makes them."""

    def cache_clear(self) -> None:
        """Forget all answers."""


K = TypeVar("K", bound=Kept)

_apart: list[dict[str, Any]] = []
_derived: list[Callable[[], None]] = []


@contextmanager
def apart() -> Iterator[dict[str, Any]]:
    """What registers itself meanwhile is in the dict that this yields, by key, and nowhere else."""
    found: dict[str, Any] = {}
    _apart.append(found)
    try:
        yield found
    finally:
        _apart.pop()


def place(known: dict[str, Any]) -> dict[str, Any]:
    """Where a system registers itself now: `known`, unless it is loaded `apart`."""
    return _apart[-1] if _apart else known


def derived(function: K) -> K:
    """Decorates a function whose cache holds what follows from all that is registered: `forget` empties it."""
    _derived.append(function.cache_clear)
    return function


def forget() -> None:
    """Something else is registered now: forget what followed from what was."""
    for clear in _derived:
        clear()
