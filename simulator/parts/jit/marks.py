"""Marks kernel functions for the compilers without importing one. numba_extensions.py gives the marks their meaning in Numba."""

from collections.abc import Callable
from functools import update_wrapper
from typing import Generic, ParamSpec, Protocol, TypeVar

P = ParamSpec("P")
R = TypeVar("R")


class Dispatcher(Generic[P, R]):
    """A marked function. Every backend works from its `py_func`."""

    def __init__(self, py_func: Callable[P, R], forceinline: bool) -> None:
        update_wrapper(self, py_func)
        self.py_func = py_func
        self.forceinline = forceinline

    def __call__(self, *arguments: P.args, **keywords: P.kwargs) -> R:
        """Call the function in plain Python."""
        return self.py_func(*arguments, **keywords)


class Decorator(Protocol):
    """The result of `mark`. A decorated function keeps its signature."""

    def __call__(self, function: Callable[P, R], /) -> Dispatcher[P, R]:
        """Mark a function for compilation."""


def mark(forceinline: bool) -> Decorator:
    """A decorator for kernel functions."""

    def decorate(function: Callable[P, R], /) -> Dispatcher[P, R]:
        return Dispatcher(function, forceinline)

    return decorate
