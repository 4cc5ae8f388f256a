"""Numba's decorators, with typed stand-ins for platforms where Numba cannot be installed. There, kernel functions stay plain Python."""

from collections.abc import Callable
from types import SimpleNamespace
from typing import TYPE_CHECKING, Generic, ParamSpec, Protocol, TypeVar

from simulator.engine.runtime import compiled

P = ParamSpec("P")
R = TypeVar("R")
F = TypeVar("F")

if compiled.POSSIBLE or TYPE_CHECKING:
    from numba import types
    from numba.core.codegen import JITCodeLibrary
    from numba.core.compiler import Compiler
    from numba.extending import intrinsic
else:
    types = SimpleNamespace(int64=None, float64=None)
    JITCodeLibrary = Compiler = object

    def intrinsic(function: F) -> F:
        """Stand-in: only compiled code calls an intrinsic."""
        return function


# mypy checks against the stand-ins: Numba's own stubs lack the private options that inner.py sets.
if compiled.POSSIBLE and not TYPE_CHECKING:
    from numba import njit
    from numba.core.dispatcher import Dispatcher
    from numba.extending import overload, register_jitable
else:

    class Dispatcher(Generic[P, R]):
        """A decorated function. interpretation.py runs its `py_func`."""

        def __init__(self, py_func: Callable[P, R], **options: object) -> None:
            self.py_func, self.targetoptions = py_func, options

        def __call__(self, *arguments: P.args, **keywords: P.kwargs) -> R:
            """Call the undecorated function."""
            return self.py_func(*arguments, **keywords)

    def njit(**options: object) -> "Decorator":
        """Stand-in that compiles nothing."""

        def decorate(function: Callable[P, R], /) -> Dispatcher[P, R]:
            return Dispatcher(function, **options)

        return decorate

    def overload(_function: Callable[P, R], **_options: object) -> Callable[[F], F]:
        """Stand-in: plain Python calls the original function."""
        return lambda implementation: implementation

    def register_jitable(**_options: object) -> Callable[[F], F]:
        """Stand-in that registers nothing."""
        return lambda function: function


class Decorator(Protocol):
    """The result of `njit(...)`. A decorated function keeps its signature."""

    def __call__(self, function: Callable[P, R], /) -> "Dispatcher[P, R]":
        """Mark a function for compilation."""


__all__ = ["Compiler", "Decorator", "Dispatcher", "JITCodeLibrary", "intrinsic", "njit", "overload", "register_jitable", "types"]
