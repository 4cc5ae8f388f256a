"""What a system declares about its kernel, and the compiled kernel that a backend makes of it."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from enum import StrEnum
from types import FunctionType
from typing import NamedTuple

from simulator.parts.balancing.strategies import Strategy
from simulator.parts.jit.interface import EntryPoint, Method
from simulator.parts.jit.lean import Rules


class Backend(StrEnum):
    """A way to run a kernel."""

    WASM = "wasm"
    NUMBA = "numba"
    PYTHON = "python"


class NumbaCost(NamedTuple):
    """Approximate CPU times. Only their ratio matters, so they hold on other machines too."""

    compile_s: float
    saved_s: float  # against WebAssembly, for each unit of the work that the system passes to `choice.load_kernel`


@dataclass(frozen=True, eq=False)
class KernelDefinition:
    """A kernel's source and calling conventions."""

    system: str
    example_state: Callable[[], NamedTuple]  # all its States have arrays of the same types
    entry_points: Mapping[str, EntryPoint]  # "run" is the event loop
    methods: Mapping[str, Method]  # named like the functions of a Strategy
    adapt: Callable[[FunctionType, str], FunctionType]  # wraps such a function as the method of that name
    variants: Mapping[Rules, NumbaCost]  # the rules for which the event loop is specialized; () is the full kernel
    direct_records: bool = False  # it never indexes records from the end


class CompiledKernel(NamedTuple):
    """A kernel that is ready to be called."""

    backend: Backend
    entry_points: Mapping[str, Callable[..., int]]
    methods: Mapping[Strategy, tuple[int, ...]]  # the entries for the address table


class StrategyError(Exception):
    """A backend cannot compile the strategy of this name. The compiler's own error is the cause."""
