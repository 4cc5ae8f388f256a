"""Compiler state of this process: the functions that it had to compile, and whether it may compile at all."""

from collections.abc import Callable
from importlib.util import find_spec

POSSIBLE = find_spec("numba") is not None
"""Whether there is a compiler: Numba cannot be installed on every platform."""

names: list[str] = []

begun: Callable[[str], None] | None = None
"""Called with the name of each function when its compilation starts."""

quickly = [False]
"""Whether only quick compilations (seconds) are allowed now. Those that take minutes raise NotCompiled."""

elsewhere = [False]
"""Whether another process does the compiling. A kernel that is not ready then runs in plain Python, or raises NotCompiled."""


class NotCompiled(Exception):
    """The run is too large for plain Python, and its kernel is not compiled yet."""
