"""The types of a strategy's arguments; strategies/__init__.py documents them. Arrays may be NumPy arrays, buffers or lists."""

from collections.abc import MutableSequence, Sequence
from typing import Protocol

Integers = Sequence[int]
Floats = Sequence[float]
Cells = MutableSequence[float]


class Rows(Protocol):
    """A float array with one row per server."""

    def __getitem__(self, index: tuple[int, int], /) -> float: ...

    def __setitem__(self, index: tuple[int, int], value: float, /) -> None: ...
