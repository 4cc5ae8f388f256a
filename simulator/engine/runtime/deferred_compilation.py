"""Lets small runs use the interpreted kernel instead of waiting for the compiler, in a process that has no background compiler.

Both kernels give the same trace. Runs share a budget, so a long series of small runs ends up compiling, like one large run.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass


@dataclass
class Budget:
    """The work that may still be interpreted. 1 is the largest run that a system interprets, which takes less time than compiling."""

    on_compile: Callable[[], None]
    left: float = 1.0

    def spend(self, work: float) -> bool:
        """Whether `work`, whose kernel is not compiled, should be interpreted. If not, the caller compiles the kernel."""
        if work > self.left:
            self.on_compile()
            return False
        self.left -= work
        return True


_current: ContextVar[Budget | None] = ContextVar("interpretation_budget", default=None)


@contextmanager
def deferring(on_compile: Callable[[], None], work: float = 1.0) -> Iterator[None]:
    """Give the runs that are prepared in this block one budget of `work`. `on_compile` is called before a kernel is compiled.

    A block inside another one shares the outer budget.
    """
    token = _current.set(_current.get() or Budget(on_compile, work))
    try:
        yield
    finally:
        _current.reset(token)


def current_budget() -> Budget | None:
    """The budget of the enclosing `deferring` block. Without one, a missing kernel is handled as engine/runtime/compiled.py describes."""
    return _current.get()
