"""What the callers of a run share with its kernel's backend (parts/backends), without importing NumPy."""

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from contextvars import ContextVar
from importlib.util import find_spec
from typing import NamedTuple

POSSIBLE = find_spec("numba") is not None
"""Whether Numba is installed: it does not support every platform."""

names: list[str] = []
"""The functions that Numba had to compile in this process."""


class BackendError(Exception):
    """A kernel cannot run, for a reason that its user can fix. Interfaces show the message without a traceback."""

    def __init__(self, template: str, values: dict[str, str]) -> None:
        super().__init__(template, values)
        self.template, self.values = template, values

    def __str__(self) -> str:
        return self.template.format_map(self.values)


class Workload(NamedTuple):
    """The work that a run is part of."""

    runs: float = 1  # how many similar runs this process will compute
    on_compile: Callable[[], None] | None = None  # called before Numba compiles a kernel; without it, Numba may not


_workload: ContextVar[Workload] = ContextVar("workload")


def current_workload() -> Workload:
    """What the enclosing blocks have declared."""
    return _workload.get(Workload())


def expect_runs(runs: float) -> AbstractContextManager[None]:
    """Declare that a run in this block is one of so many."""
    return _declare(current_workload()._replace(runs=max(runs, 1)))


def allow_compiling(on_compile: Callable[[], None]) -> AbstractContextManager[None]:
    """Allow minutes of compilation in this block, which a server's job cannot afford. An outer block keeps its own `on_compile`."""
    outer = current_workload()
    return _declare(outer._replace(on_compile=outer.on_compile or on_compile))


def mute_notice() -> None:
    """Compile without calling `on_compile`, for the rest of the enclosing block."""
    if current_workload().on_compile:
        _workload.set(current_workload()._replace(on_compile=lambda: None))


@contextmanager
def _declare(workload: Workload) -> Iterator[None]:
    token = _workload.set(workload)
    try:
        yield
    finally:
        _workload.reset(token)
